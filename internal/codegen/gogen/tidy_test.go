package gogen

import "testing"

func TestJoinElseIf(t *testing.T) {
	text := func(f File, err error) string {
		if err != nil {
			t.Fatal(err)
		}
		return string(f.Content)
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
		if got := text(tidy("", function(source), "")); got != text(formatSource("", function(want))) {
			t.Errorf("else %q became\n%s", source, got)
		}
	}
}
