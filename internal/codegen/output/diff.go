package output

import (
	"bytes"
	"fmt"
	"path"
	"strings"

	"github.com/rogpeppe/go-internal/diff"

	"github.com/kgen-go/kgen/internal/text/printable"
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
		out.Write(diff.Diff(patchName(oldName), c.old, patchName(newName), c.new))
	}
	return out.Bytes()
}

// patchName returns name unchanged if it is printable. Otherwise it quotes name as a C string,
// which git apply and GNU patch understand. They would take Go's escapes literally, or reject them.
func patchName(name string) string {
	if printable.Line(name) == name {
		return name
	}

	var b strings.Builder
	for _, c := range []byte(name) {
		isPlain := ' ' <= c && c <= '~' && c != '"' && c != '\\'
		if isPlain {
			b.WriteByte(c)
		} else {
			fmt.Fprintf(&b, `\%03o`, c)
		}
	}
	return `"` + b.String() + `"`
}
