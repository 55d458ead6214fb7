package cmdline

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestSplit(t *testing.T) {
	tests := map[string][]string{
		"":                               nil,
		" \t\r\n":                        nil,
		"go tool kgen  -only\tA,B\r\n":   {"go", "tool", "kgen", "-only", "A,B"},
		`-schemas "my schemas" -v`:       {"-schemas", "my schemas", "-v"},
		`"a \"b\" \\ \u00e9" ""`:         {`a "b" \ é`, ""},
		`-schemas=x"y`:                   {`-schemas=x"y`},
		`kgen -schemas C:\kafka\schemas`: {"kgen", "-schemas", `C:\kafka\schemas`},
	}
	for line, want := range tests {
		got, err := Split(line)
		if err != nil {
			t.Errorf("Split(%q): %v", line, err)
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("Split(%q) (-want +got):\n%s", line, d)
		}
	}

	for _, line := range []string{`"a`, `"a"b`, `"\q"`} {
		if got, err := Split(line); err == nil {
			t.Errorf("Split(%q) = %q, want an error", line, got)
		}
	}
}

// FuzzWords: Join must write one line that Split reads back.
func FuzzWords(f *testing.F) {
	f.Add("-schemas", "my schemas")
	f.Add("", `"`)
	f.Add("\u2028\n", "\xff\\")

	f.Fuzz(func(t *testing.T, a, b string) {
		words := []string{a, b}
		line := Join(words)
		if strings.ContainsAny(line, "\r\n") {
			t.Fatalf("Join(%q) = %q, want one line", words, line)
		}

		got, err := Split(line)
		if err != nil {
			t.Fatalf("%q: %v", line, err)
		}
		if d := cmp.Diff(words, got); d != "" {
			t.Errorf("%q (-want +got):\n%s", line, d)
		}
	})
}
