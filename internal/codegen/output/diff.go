package output

import (
	"bytes"
	"path"

	"github.com/rogpeppe/go-internal/diff"
)

// Diff returns the changes that Apply would make, as a unified diff for git
// apply or patch -p1. It is empty if nothing would change. The path of each
// file consists of prefix, which must use forward slashes, and the file name.
//
// If an outdated file has CRLF line endings, the diff replaces all its lines,
// because Apply replaces the line endings too.
func (p *Plan) Diff(prefix string) []byte {
	const none = "/dev/null"
	var out bytes.Buffer
	for _, c := range p.Changes {
		oldName := "a/" + path.Join(prefix, c.Name)
		newName := "b/" + path.Join(prefix, c.Name)
		switch c.Action {
		case Keep:
			continue
		case Create:
			oldName = none
		case Remove:
			newName = none
		}
		out.Write(diff.Diff(oldName, c.old, newName, c.new))
	}
	return out.Bytes()
}
