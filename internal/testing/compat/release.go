package compat

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/tools/txtar"
)

// A Release is the record of what a released version offered.
type Release struct {
	Name string
	tree *tree // to compare with
}

// The files of a record.
const (
	apiFile       = "api.txt"         // exported names that no earlier release has
	moduleFile    = "module.txtar"    // a user's module: schemas, generated packages, programs, stored files
	commandsFile  = "commands.txt"    // facts about command lines
	messagesFile  = "messages.jsonl"  // messages as encoding/json wrote them
	linksFile     = "links.jsonl"     // links to the page that decodes bytes
	templatesFile = "templates.txtar" // the built-in templates, which users copy as overrides
)

func (r Release) path(file string) string { return r.tree.path(recordsFolder, r.Name, file) }

// lines reads a file of the record that has one item a line.
func (r Release) lines(file string) ([]string, error) {
	text, err := os.ReadFile(r.path(file))
	if err != nil {
		return nil, err
	}
	return splitLines(text), nil
}

// unpack writes the module of the release to dir. It takes kgen from today's tree.
func (r Release) unpack(dir string) error {
	archive, err := txtar.ParseFile(r.path(moduleFile))
	if err != nil {
		return err
	}
	return unpack(archive, dir, r.tree.root)
}

// CheckAPI compares the exported names of the release with today's.
func (r Release) CheckAPI() ([]Problem, error) {
	today, err := r.tree.api()
	if err != nil {
		return nil, err
	}
	recorded, err := r.lines(apiFile)
	if err != nil {
		return nil, err
	}
	return missingNames(recorded, today), nil
}

func missingNames(recorded, today []string) []Problem {
	var list []Problem
	for _, item := range missing(recorded, today) {
		now := "gone"
		if same := sameName(item, today); same != "" {
			now = same
		}
		list = append(list, Problem{item, now, restoreName})
	}
	return list
}

// CheckStored reads the messages and links that the release wrote.
func (r Release) CheckStored() ([]Problem, error) {
	lines, err := r.lines(messagesFile)
	if err != nil {
		return nil, err
	}
	messages, err := parseLines[storedMessage](lines)
	if err != nil {
		return nil, err
	}
	var list []Problem
	add := func(item, now string) {
		if now != "" {
			list = append(list, Problem{item, now, restoreData})
		}
	}
	for _, m := range messages {
		add(fmt.Sprintf("JSON of %s v%d", m.Message, m.Version), m.problem())
	}
	if lines, err = r.lines(linksFile); err != nil {
		return nil, err
	}
	links, err := parseLines[storedLink](lines)
	if err != nil {
		return nil, err
	}
	for _, link := range links {
		add("decoder link "+link.Link, link.problem())
	}
	return list, nil
}

// CheckModule type-checks the packages that the release generated, and the programs
// written for it. It unpacks them to the empty folder dir.
func (r Release) CheckModule(dir string) ([]Problem, error) {
	if err := r.unpack(dir); err != nil {
		return nil, err
	}
	folders, err := packagesIn(dir)
	if err != nil {
		return nil, err
	}
	s := r.tree.sources.with(folders)
	var list []Problem
	for _, path := range slices.Sorted(maps.Keys(folders)) {
		files, err := s.parse(folders[path], true)
		if err != nil {
			return nil, err
		}
		_, failures := s.check(path, files, false)
		for _, failure := range failures {
			place := s.files.Position(failure.Pos)
			file, err := filepath.Rel(dir, place.Filename)
			if err != nil {
				return nil, err
			}
			list = append(list, Problem{filepath.ToSlash(file) + " compiles", fmt.Sprintf("line %d: %s", place.Line, failure.Msg), restoreCode})
		}
	}
	return list, nil
}

// packagesIn returns the folders of the packages in a module, by import path.
func packagesIn(dir string) (map[string]string, error) {
	folders := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" {
			return err
		}
		folder := filepath.Dir(path)
		relative, err := filepath.Rel(dir, folder)
		folders[appPath+"/"+filepath.ToSlash(relative)] = folder
		return err
	})
	return folders, err
}

// CheckTool runs the recorded command lines in the working directory, which must be
// empty, on a copy of the module. The first of them generate its packages again, and
// these must still export all that they did.
func (r Release) CheckTool(tool Tool) ([]Problem, error) {
	dir, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	if err := r.unpack(dir); err != nil {
		return nil, err
	}
	before, err := r.generatedAPI(dir)
	if err != nil {
		return nil, err
	}
	items, err := r.lines(commandsFile)
	if err != nil {
		return nil, err
	}
	broken, err := tool.broken(items)
	if err != nil {
		return nil, err
	}
	var list []Problem
	for _, item := range items {
		if now, found := broken[item]; found {
			list = append(list, Problem{item, now, restoreTool})
		}
	}
	after, err := r.generatedAPI(dir)
	if err != nil {
		return nil, err
	}
	return append(list, missingNames(before, after)...), nil
}

// generatedAPI lists what the packages that the release generated export in dir.
func (r Release) generatedAPI(dir string) ([]string, error) {
	folders, err := packagesIn(dir)
	if err != nil {
		return nil, err
	}
	return r.tree.sources.with(folders).exported(slices.Collect(maps.Keys(folders)))
}
