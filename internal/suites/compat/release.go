package compat

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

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
	commandsFile  = "commands.txt"    // assertions about command lines
	messagesFile  = "messages.jsonl"  // messages as encoding/json wrote them
	linksFile     = "links.jsonl"     // links to the browser decoder
	templatesFile = "templates.txtar" // the built-in templates, which users copy as overrides
)

func (r Release) path(file string) string { return r.tree.path(recordsDir, r.Name, file) }

// lines reads a file of the record that has one item per line.
func (r Release) lines(file string) ([]string, error) {
	text, err := os.ReadFile(r.path(file))
	if err != nil {
		return nil, err
	}
	return splitLines(text), nil
}

// unpack extracts the release's module to dir, using kgen from the working tree.
func (r Release) unpack(dir string) error {
	archive, err := txtar.ParseFile(r.path(moduleFile))
	if err != nil {
		return err
	}
	return unpack(archive, dir, r.tree.root)
}

// CheckAPI compares the exported names of the release with the current ones.
func (r Release) CheckAPI() ([]Problem, error) {
	current, err := r.tree.api()
	if err != nil {
		return nil, err
	}
	recorded, err := r.lines(apiFile)
	if err != nil {
		return nil, err
	}
	return missingNames(recorded, current), nil
}

func missingNames(recorded, current []string) []Problem {
	var list []Problem
	for _, item := range missing(recorded, current) {
		now := "gone"
		if same := sameName(item, current); same != "" {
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
	lines, err = r.lines(linksFile)
	if err != nil {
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
// written for it. It unpacks them to dir, which must be empty.
func (r Release) CheckModule(dir string) ([]Problem, error) {
	if err := r.unpack(dir); err != nil {
		return nil, err
	}
	dirs, err := packagesIn(dir)
	if err != nil {
		return nil, err
	}
	s := r.tree.sources.with(dirs)
	var list []Problem
	for _, path := range slices.Sorted(maps.Keys(dirs)) {
		files, err := s.parse(dirs[path], true)
		if err != nil {
			return nil, err
		}
		_, failures := s.check(path, files, false)
		for _, failure := range failures {
			pos := s.files.Position(failure.Pos)
			file, err := filepath.Rel(dir, pos.Filename)
			if err != nil {
				return nil, err
			}
			list = append(list, Problem{filepath.ToSlash(file) + " compiles", fmt.Sprintf("line %d: %s", pos.Line, failure.Msg), restoreCode})
		}
	}
	return list, nil
}

// packagesIn maps the import paths of a module's packages to their directories.
func packagesIn(dir string) (map[string]string, error) {
	dirs := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" {
			return err
		}
		pkgDir := filepath.Dir(path)
		relative, err := filepath.Rel(dir, pkgDir)
		dirs[appPath+"/"+filepath.ToSlash(relative)] = pkgDir
		return err
	})
	return dirs, err
}

// CheckTool extracts the module to the working directory, which must be empty, and
// replays the recorded command lines. These regenerate the module's packages, which
// must keep their exported API.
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

// generatedAPI lists the exported API of the module in dir.
func (r Release) generatedAPI(dir string) ([]string, error) {
	dirs, err := packagesIn(dir)
	if err != nil {
		return nil, err
	}
	// -standalone copies the runtime's internal packages too, but users cannot import them.
	isPrivate := func(path string) bool { return strings.Contains(path, "/kwire/internal/") }
	paths := slices.DeleteFunc(slices.Collect(maps.Keys(dirs)), isPrivate)
	return r.tree.sources.with(dirs).exported(paths)
}
