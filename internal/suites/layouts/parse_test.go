package layouts_test

import (
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/suites/layouts"
)

const example = `# A comment.

PaintRequest key=7 versions=1-4 flexible=3+ header1=1-2 header2=3+
	walls []struct versions=2-3 null=3+
		color string null classic=3
	coats int8 versions=4 tag=0
`

func TestParse(t *testing.T) {
	versions := func(first, last int) layouts.Range { return layouts.Range{From: first, Below: last + 1} }
	color := &layouts.Field{
		Name:     "color",
		Type:     "string",
		Tag:      layouts.None,
		Versions: versions(2, 3),
		Null:     versions(2, 3),
		Classic:  versions(3, 3),
	}
	walls := &layouts.Field{
		Name:     "walls",
		Type:     "struct",
		Array:    true,
		Tag:      layouts.None,
		Versions: versions(2, 3),
		Null:     versions(3, 3),
		Fields:   []*layouts.Field{color},
	}
	want := []*layouts.Message{{
		Name:     "PaintRequest",
		Key:      7,
		Versions: versions(1, 4),
		Flexible: versions(3, 4),
		Headers:  [3]layouts.Range{1: versions(1, 2), 2: versions(3, 4)},
		Fields:   []*layouts.Field{walls, {Name: "coats", Type: "int8", Tag: 0, Versions: versions(4, 4)}},
	}}

	if diff := cmp.Diff(want, parse(t, example)); diff != "" {
		t.Errorf("messages (-want +got):\n%s", diff)
	}
}

func TestParseCRLF(t *testing.T) {
	lf := strings.ReplaceAll(stored, "\r\n", "\n")
	crlf := strings.ReplaceAll(lf, "\n", "\r\n")

	if want, got := parse(t, lf), parse(t, crlf); !reflect.DeepEqual(want, got) {
		t.Errorf("messages (-LF +CRLF):\n%s", cmp.Diff(want, got))
	}
}

// message starts most of the malformed texts.
const message = "A versions=1-3 flexible=3\n"

var malformed = []struct{ name, text, want string }{
	{"invalid name", "1A versions=0", `line 1: invalid name "1A"`},
	{"no versions", "A key=1", "line 1: message A has no versions"},
	{"duplicate message", message + message, "line 2: duplicate message A"},
	{"key too large", "A key=32768 versions=0", `line 1: "key=32768": want a number from 0 to 32767`},
	{"reversed range", "A versions=2-1", `line 1: "versions=2-1": want a range within 0-32767`},
	{"unknown attribute", "A versions=0 header3", `line 1: unknown or duplicate attribute "header3"`},
	{"field without a message", "\tx bool", "line 1: field x is not in a message or struct"},
	{"field in a scalar", message + "\tx bool\n\t\ty bool", "line 3: field y is not in a message or struct"},
	{"spaces", message + "  x bool", "line 2: indent with tabs only"},
	{"no type", message + "\tx", "line 2: field x has no type"},
	{"unknown type", message + "\tx [][]bool", `line 2: unknown type "[][]bool"`},
	{"range beyond the parent", message + "\tx bool versions=4+", `line 2: "versions=4+": want a range within 1-3`},
	{"duplicate attribute", message + "\tx string null null", `line 2: unknown or duplicate attribute "null"`},
	{"null number", message + "\tx int8 null", "line 2: type int8 cannot be null"},
	{"classic number", message + "\tx int8 classic", "line 2: type int8 has no length"},
	{"tag in a classic version", message + "\tx int8 tag=0", "line 2: field x is tagged in a version that is not flexible"},
}

func TestParseErrors(t *testing.T) {
	for _, test := range malformed {
		t.Run(test.name, func(t *testing.T) {
			if _, err := layouts.Parse(test.text); err == nil || err.Error() != test.want {
				t.Errorf("Parse() = %v, want %q", err, test.want)
			}
		})
	}
}

// Parse must return an error with a line, or messages that survive Format.
func FuzzParse(f *testing.F) {
	f.Add(example)
	f.Add(strings.ReplaceAll(example, "\n", "\r\n"))
	for _, test := range malformed {
		f.Add(test.text)
	}

	f.Fuzz(func(t *testing.T, text string) {
		messages, err := layouts.Parse(text)
		if err != nil {
			if !strings.HasPrefix(err.Error(), "line ") {
				t.Errorf("error %q has no line", err)
			}
			return
		}

		if again := parse(t, layouts.Format(messages)); !reflect.DeepEqual(messages, again) {
			t.Errorf("messages (-parsed +formatted and parsed):\n%s", cmp.Diff(messages, again))
		}
	})
}
