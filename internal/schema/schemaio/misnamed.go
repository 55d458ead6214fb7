package schemaio

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// This file finds the schemas that a directory or a pattern skips for their name. Among the sources, they get
// a note. Among the overlays they are an error, because the original would silently stay in effect.
//
//	file                        misnamed
//	A.jsonc, A.txt, A.json.bak  yes
//	the same, beside A.json     no: a backup, or one is made from the other
//	.A.jsonc                    no: hidden
//	tsconfig.jsonc, README.md   no: the content is not a schema

// findMisnamed adds the misnamed files among others to f.misnamed. The schemas are the *.json files beside them.
//
// It examines only files on disk. A tarball's are not extracted, and in a partial clone,
// the attempt to read a missing file would fail the whole source.
func (f *finder) findMisnamed(schemas, others []location) {
	isTaken := map[string]bool{}
	for _, file := range schemas {
		isTaken[twinKey(file)] = true
	}

	for _, file := range others {
		if file.packed || isHidden(file.name) || isTaken[twinKey(file)] {
			continue
		}
		if text, _ := readFile(file.fsys, file.name); looksLikeSchema(text) && startsWithObject(text) {
			f.misnamed = append(f.misnamed, file)
		}
	}
}

// twinKey is equal for A.json and its variants in the same directory, such as A.json.orig and an editor's #A.json#.
func twinKey(file location) string {
	name := path.Base(file.name)
	stem, _, _ := strings.Cut(strings.TrimPrefix(name, "#"), ".")
	return strings.TrimSuffix(file.id(), name) + stem
}

// objectStart matches a text that begins with a JSON object, perhaps after comments.
var objectStart = regexp.MustCompile(`^(?:\s|//.*\n|/\*(?:[^*]|\*+[^*/])*\*+/)*\{`)

// startsWithObject tells a schema, even a malformed one, from a document or a patch that quotes one.
func startsWithObject(text []byte) bool {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), text)
	return err == nil && objectStart.Match(text)
}

// findMisnamedMatches calls findMisnamed for the matches of a pattern on disk.
func (f *finder) findMisnamedMatches(matches []target) {
	var schemas, others []location
	for _, match := range matches {
		if file := inOwnDir(match).location; isSchema(file.name) {
			schemas = append(schemas, file)
		} else {
			others = append(others, file)
		}
	}
	f.findMisnamed(schemas, others)
}

// MisnamedNote names the schemas that the sources have skipped for their name, or is empty if there are none.
func (l Loaded) MisnamedNote() string {
	isInOmissions := func(name string) bool { // as a *.jsonc file that a pattern has skipped
		return slices.ContainsFunc(l.Omissions, func(note string) bool { return strings.Contains(note, name) })
	}
	names := slices.DeleteFunc(unreadNames(l.misnamed, l.seen), isInOmissions)
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("skipping %s; to use a schema, end its name in .json", abridge(names))
}

// unreadNames returns the names of the files that no source or overlay has read after all, each once.
func unreadNames(files []location, seen map[string]bool) []string {
	var names []string
	isNamed := map[string]bool{} // several sources can skip the same file
	for _, file := range files {
		if id := file.id(); !seen[id] && !isNamed[id] {
			names = append(names, file.String())
			isNamed[id] = true
		}
	}
	return names
}
