package model

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/schema"
)

// A selection determines which schemas matter for [Options.Only]. A broken schema may not
// state its name correctly, so its file name and its API key count too.
type selection struct {
	only     []string
	selected []*messageSpec
	expected map[string]string // names that the selected messages can have, by folded name
	declared map[string]bool   // names of the selected messages
	unpaired []*messageSpec    // selected requests and responses whose API lacks its other half
}

func newSelection(only []string, messages []*messageSpec) *selection {
	s := &selection{only: only, expected: map[string]string{}, declared: map[string]bool{}}
	for _, m := range messages {
		if s.includes(m) {
			s.selected = append(s.selected, m)
			s.declared[m.name.value] = true
		}
	}
	for _, m := range s.selected {
		if s.includesAPI(m) && partner(s.selected, m) == nil {
			s.unpaired = append(s.unpaired, m)
		}
	}
	names := []string{"RequestHeader", "ResponseHeader"}
	for _, name := range only {
		names = append(names, name+"Request", name+"Response")
		if isAPI := s.declared[name+"Request"] || s.declared[name+"Response"]; !isAPI {
			names = append(names, name)
		}
	}
	for _, name := range names {
		s.expected[fold(name)] = name
	}
	return s
}

// includes reports whether m is selected. Headers always are.
func (s *selection) includes(m *messageSpec) bool {
	return m.is(Header) || slices.Contains(s.only, m.name.value) || s.includesAPI(m)
}

func (s *selection) includesAPI(m *messageSpec) bool {
	return m.is(Request, Response) && slices.Contains(s.only, m.baseName())
}

// related returns the selected messages and their partners. Only these can conflict with one another.
func (s *selection) related(messages []*messageSpec) []*messageSpec {
	keep := map[*messageSpec]bool{}
	for _, m := range s.selected {
		keep[m] = true
		keep[cmp.Or(partner(messages, m), partnerByKey(messages, m))] = true
	}
	return slices.DeleteFunc(slices.Clone(messages), func(m *messageSpec) bool { return !keep[m] })
}

// partnerByKey returns the message that forms a pair with m, judging by types and keys, or nil.
// It skips messages that have a partner by name.
func partnerByKey(messages []*messageSpec, m *messageSpec) *messageSpec {
	partnerType, paired := partners[m.likelyType()]
	if !paired {
		return nil
	}
	for _, p := range messages {
		sameKey := p.apiKey.given && p.apiKey.value == m.apiKey.value
		if sameKey && p.is(partnerType) && partner(messages, p) == nil {
			return p
		}
	}
	return nil
}

// filter returns the diagnostics of the files that hold a selected message or seem meant to.
// It adds one for each valid message that misses the selection only because of its name.
func (s *selection) filter(all []schema.Diagnostic, messages []*messageSpec, unparsed []schema.Unparsed) []schema.Diagnostic {
	relevant := map[string]bool{} // by path
	for _, file := range unparsed {
		relevant[file.Path] = s.mayInclude(file)
	}
	otherHalf := map[*messageSpec]*messageSpec{}
	for _, m := range s.unpaired {
		otherHalf[partnerByKey(messages, m)] = m
	}
	invalid := pathsWithErrors(all)
	var kept []schema.Diagnostic
	for _, m := range messages {
		path := m.file.Path
		byFileName := s.missing(stem(m.file.Name))
		switch {
		case s.includes(m):
			relevant[path] = true
		case invalid[path]:
			relevant[path] = byFileName != "" || s.missing(m.name.value) != "" || otherHalf[m] != nil
		case byFileName != "" && fold(byFileName) != fold(m.name.value):
			text := fmt.Sprintf("-only selects %s, but this file declares %s", byFileName, m)
			kept = append(kept, schema.Diagnostic{
				Path:    path,
				Pos:     m.namePos(),
				Message: text,
				Rule:    SelectionRule,
			})
		case otherHalf[m] != nil:
			text := fmt.Sprintf("-only omits %s, although it has the apiKey of %s", m, otherHalf[m])
			kept = append(kept, schema.Diagnostic{
				Path:    path,
				Pos:     m.namePos(),
				Message: text,
				Rule:    SelectionRule,
				Warning: true,
			})
		}
	}
	for _, diagnostic := range all {
		if relevant[diagnostic.Path] {
			kept = append(kept, diagnostic)
		}
	}
	return schema.SortDiagnostics(kept)
}

// SelectionRule is the rule ID of diagnostics about flags that select messages and versions.
const SelectionRule = "selection"

// missing returns the expected message that name resembles if no schema declares it, or "".
func (s *selection) missing(name string) string {
	if expected := s.expected[fold(name)]; !s.declared[expected] {
		return expected
	}
	return ""
}

// identifyingMember matches the keys that identify a message, even if quotes or the colon are missing.
var identifyingMember = regexp.MustCompile(`\b(name|apiKey|type)["':][\s"':]*(-?\w+)`)

// mayInclude reports whether a file with syntax errors may hold a selected message.
func (s *selection) mayInclude(file schema.Unparsed) bool {
	if s.expected[fold(stem(file.Name))] != "" {
		return true
	}
	hasName := false
	for _, match := range identifyingMember.FindAllStringSubmatch(file.Text, -1) {
		key, value := match[1], match[2]
		hasKey := func(m *messageSpec) bool { return strconv.FormatInt(m.apiKey.value, 10) == value }
		switch {
		case key == "name" && s.missing(value) != "",
			key == "type" && value == string(Header),
			key == "apiKey" && slices.ContainsFunc(s.unpaired, hasKey):
			return true
		case key == "name":
			hasName = true
		}
	}
	// A file without any name could be whatever is missing.
	isMissing := func(name string) bool { return s.missing(name) != "" }
	return !hasName && (len(s.unpaired) > 0 || slices.ContainsFunc(s.only, isMissing))
}

// fold normalizes a name so that FetchRequest and fetch_request are equal.
func fold(name string) string { return separators.Replace(strings.ToLower(name)) }

var separators = strings.NewReplacer("_", "", "-", "", ".", "", " ", "")

func stem(fileName string) string { return strings.TrimSuffix(fileName, filepath.Ext(fileName)) }
