package compare

// This file parses the list of kgen compare -removed; approval.go applies it. Users commit such
// lists, so whatever one version of kgen accepts must keep its meaning:
//
//	# Comments start with # or //.
//	Produce 0-2
//	LeaseRecord 0  # rewritten in March

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// Removals is a file that lists the versions that a set no longer has.
type Removals struct {
	path  string // printable
	lines []removal
}

// A removal is a line such as "Produce 0-2".
type removal struct {
	number   int    // from 1
	name     string // see listedName
	versions model.Versions
}

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// ParseRemovals parses the list at path. Like a schema, it can be in UTF-8, or in UTF-16 with
// a byte order mark, and can have all three kinds of line ends.
func ParseRemovals(path string, text []byte) (*Removals, error) {
	r := &Removals{path: printable.Line(path)}
	text, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), text) // it cannot fail

	number := 0
	for line := range strings.Lines(lineEnds.Replace(string(text))) {
		number++
		line, _, _ = strings.Cut(line, "#")
		line, _, _ = strings.Cut(line, "//")
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}

		versions, err := model.ParseVersions(strings.Join(words[1:], " "))
		if err != nil || versions.Empty() {
			return nil, fmt.Errorf("%s:%d: %s", r.path, number, explainMalformed(strings.Join(words, " ")))
		}
		r.lines = append(r.lines, removal{number: number, name: words[0], versions: versions})
	}
	return r, nil
}

// explainMalformed says what is wrong with a line that is no removal.
func explainMalformed(line string) string {
	problem := fmt.Sprintf(`want a name and the versions that it has lost, as in "Ping 0-2", not %.60q`, line)

	// For example, >> in Windows PowerShell appends UTF-16 to any file, and other shells append UTF-8.
	if strings.ContainsFunc(line, func(c rune) bool { return c == 0 || c >= utf8.RuneSelf }) {
		return problem + "; that is not ASCII text, so type it again, and save the whole file as UTF-8"
	}
	return problem
}
