package gogen

import (
	"go/format"
	"testing"
)

func TestJoinElseIf(t *testing.T) {
	formatted := func(source []byte) string {
		text, err := format.Source(source)
		if err != nil {
			t.Fatalf("%v in\n%s", err, source)
		}
		return string(text)
	}
	function := func(rest string) []byte {
		return []byte("package p\nfunc f() {\nif a {\n} else " + rest + "\ng()\n}\n")
	}

	for source, want := range map[string]string{ // "" means unchanged
		"{\nif b {\ng()\n}\n}":                      "if b {\ng()\n}",
		"{\nif b {\n} else {\nif c {\ng()\n}\n}\n}": "if b {\n} else if c {\ng()\n}",
		"{\nif b {\n}\ng()\n}":                      "",
		"{\nif b {\n}\n// a comment\n}":             "",
		"{\ng(`else { if b {} }`)\n}":               "",
	} {
		if want == "" {
			want = source
		}
		if got := formatted(joinElseIf(function(source))); got != formatted(function(want)) {
			t.Errorf("else %q became\n%s", source, got)
		}
	}
}
