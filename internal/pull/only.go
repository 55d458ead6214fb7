package pull

// This file applies [Origin.Only]. A selection changes only which files upstream seems to have,
// so a wider one adds copies and a narrower one removes them, as a revision would.

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/model/prune"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
)

// A Selection has the names of messages and APIs, sorted and joined with commas. The empty one selects all schemas.
type Selection string

// All asks [Run] for all schemas, whereas an empty selection asks for the recorded one.
const All Selection = "*"

var selectionText = regexp.MustCompile(`^(\w+(,\w+)*)?$`)

// With returns s with more names.
func (s Selection) With(names ...string) Selection {
	names = append(s.names(), names...)
	slices.Sort(names)
	return Selection(strings.Join(slices.Compact(names), ","))
}

func (s Selection) names() []string {
	return strings.FieldsFunc(string(s), func(c rune) bool { return c == ',' })
}

// flag returns the arguments of kgen pull that ask for s.
func (s Selection) flag() string {
	if s == "" {
		return "-all"
	}
	return "-only " + string(s)
}

func (s Selection) check() error {
	if !selectionText.MatchString(string(s)) {
		return fmt.Errorf("invalid selection %q; want names of messages or APIs", s)
	}
	return nil
}

// Selected returns the selection that the directory at path records. It is empty if there is no valid record.
func Selected(path string) Selection {
	text, _ := os.ReadFile(filepath.Join(path, recordName))
	r, err := parseRecord(string(text))
	if err != nil {
		return ""
	}
	return r.Only
}

// narrow removes the schemas that the selection of s omits.
func (s *snapshot) narrow() error {
	names := s.record.Only.names()
	if len(names) == 0 {
		return nil
	}

	files, unparsed := s.parse()
	if err := (prune.Selection{Names: names}).Check(schemacheck.Outline(files, unparsed)); err != nil {
		return err
	}

	needed := schemacheck.Needed(files, unparsed, names)
	for _, name := range s.schemaNames() {
		if !needed[name] {
			s.omitted = append(s.omitted, name)
			delete(s.texts, name)
			delete(s.record.sums, name)
		}
	}
	return nil
}

// parse parses the schemas of s. Their paths are their names.
func (s *snapshot) parse() (files []*schema.File, unparsed []schema.Unparsed) {
	for _, name := range s.schemaNames() {
		if file, _ := schema.Parse(name, name, []byte(s.texts[name])); file != nil {
			files = append(files, file)
		} else {
			unparsed = append(unparsed, schema.Unparsed{Path: name, Name: name, Text: s.texts[name]})
		}
	}
	return files, unparsed
}

// schemaNames returns the sorted names of the files of s, without the license notices.
func (s *snapshot) schemaNames() []string {
	isNotice := func(name string) bool { return !strings.EqualFold(filepath.Ext(name), ".json") }
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.texts)), isNotice)
}

// classifyOmitted adds the files that the selection omits to the result. It fails if one is an edited copy.
// That file could stay only as the user's own, without the base that a wider selection needs to merge it.
func (p *plan) classifyOmitted() error {
	var edited []string
	for _, name := range p.upstream.omitted {
		base, ours := p.dir.record.sums[name], p.dir.sum(name)

		switch {
		case ours == absent:
		case base == absent:
			p.result.Unselected = append(p.result.Unselected, name)
		case ours == base:
			p.result.HasNarrowed = true
		default:
			edited = append(edited, name)
		}
	}

	if len(edited) > 0 {
		return fmt.Errorf("%s omits files that you have edited:%s\n"+
			"add their APIs to -only, or delete the files to discard your edits, and pull again",
			p.result.New.Only.flag(), p.dir.list(edited))
	}
	return nil
}
