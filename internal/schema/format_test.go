package schema

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// formatted returns text as Format writes it. The schema need not be valid
// beyond its syntax.
func formatted(t *testing.T, text string) string {
	t.Helper()
	file, diagnostics := Parse("Test.json", "Test.json", []byte(text))
	if file == nil {
		t.Fatal(diagnostics)
	}
	return file.Format()
}

// TestFormat: short members must share lines, and comments must stay with the
// same value.
func TestFormat(t *testing.T) {
	got := formatted(t, `// the license
{"type": "data", "name": "A \"test\"",   "empty": [ ],
  "after": [1 , // one
    2],
  "valid": true, // after a member
  "next": null,
  "before": [
    // one
    1],
  // before a member
  "single": 1,
  "end": [1
    // end of the list
  ],
  "nested": [[1, 2], 3], "last": {"a":1 , "b":[true,false]
  // end of an object
  }
}`)

	const want = `{
  "type": "data", "name": "A \"test\"", "empty": [],
  "after": [
    1, // one
    2
  ],
  "valid": true, // after a member
  "next": null,
  "before": [
    // one
    1
  ],
  // before a member
  "single": 1,
  "end": [
    1
    // end of the list
  ],
  "nested": [
    [1, 2],
    3
  ],
  "last": {
    "a": 1, "b": [true, false]
    // end of an object
  }
}
`
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// TestFormatWidth: a line must be filled up to the width, but not beyond.
func TestFormatWidth(t *testing.T) {
	for length, end := range map[int]string{
		86: `, "b": 1, "c": 2` + "\n}\n",
		87: `, "b": 1,` + "\n" + `  "c": 2` + "\n}\n",
	} {
		text := strings.Repeat("x", length)
		if got, want := formatted(t, `{"a": "`+text+`", "b": 1, "c": 2}`), "{\n  \"a\": \""+text+`"`+end; got != want {
			t.Errorf("found\n%s\nwant\n%s", got, want)
		}
	}
}
