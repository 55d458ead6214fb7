package schemaio

import (
	"fmt"
	"path"
	"strings"
)

// This file finds the schemas that a directory or a pattern skips for their extension.
// Without a note, a misnamed overlay would silently leave the original in effect.
//
//	file                        misnamed
//	A.jsonc, A.json.txt         yes
//	A.jsonc, beside A.json      no: one is probably made from the other
//	A.json.bak, .A.jsonc        no: a backup
//	tsconfig.jsonc              no: the content is not a schema

// misnamedExtensions are those that an editor gives to JSON with comments, or adds when it saves text.
var misnamedExtensions = []string{".jsonc", ".json5", ".json.txt", ".jsonc.txt"}

// findMisnamed adds the misnamed files among others to f.misnamed. The schemas are the *.json files beside them.
//
// It examines only files on disk. A tarball's are not extracted, and in a partial clone,
// the attempt to read a missing file would fail the whole source.
func (f *finder) findMisnamed(schemas, others []location) {
	isTaken := map[string]bool{} // by ID, without the extension
	for _, file := range schemas {
		isTaken[strings.TrimSuffix(file.id(), path.Ext(file.name))] = true
	}

	for _, file := range others {
		stem, hasSuchExtension := cutMisnamedExtension(file.id())
		if !hasSuchExtension || file.packed || isHidden(file.name) || isTaken[stem] {
			continue
		}
		if text, _ := readFile(file.fsys, file.name); looksLikeSchema(text) {
			f.misnamed = append(f.misnamed, file)
		}
	}
}

// findMisnamedMatches calls findMisnamed for the matches of a pattern on disk.
// It omits the *.jsonc files, which [finder.selectMatches] selects or names itself.
func (f *finder) findMisnamedMatches(matches []target) {
	var schemas, others []location
	for _, match := range matches {
		switch file := inOwnDir(match).location; {
		case isSchema(file.name):
			schemas = append(schemas, file)
		case !isJSONC(file.name):
			others = append(others, file)
		}
	}
	f.findMisnamed(schemas, others)
}

func cutMisnamedExtension(name string) (stem string, found bool) {
	for _, extension := range misnamedExtensions {
		if end := len(name) - len(extension); end > 0 && strings.EqualFold(name[end:], extension) {
			return name[:end], true
		}
	}
	return name, false
}

// MisnamedNote names the schemas that were skipped for their extension, or is empty if there are none.
// It omits a file that another source or an overlay has read.
func (l Loaded) MisnamedNote() string {
	var names []string
	isNamed := map[string]bool{} // several sources can skip the same file
	for _, file := range l.misnamed {
		if id := file.id(); !l.seen[id] && !isNamed[id] {
			names = append(names, file.String())
			isNamed[id] = true
		}
	}

	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("skipping %s; to use a schema, end its name in .json", abridge(names))
}
