package schema

import (
	"strings"
	"testing"
)

func TestParseNamesMergeConflict(t *testing.T) {
	const conflict = "<<<<<<< yours\n1\n=======\n2\n>>>>>>> v2\n"
	for name, text := range map[string]string{
		"header": "// A\n" + conflict + "{}",
		"object": "{\r\n" + conflict + "}",
		"array":  "{\"a\": [0\n" + conflict + "]}",
		"rest":   "{}\n>>>>>>> v2\n",
	} {
		t.Run(name, func(t *testing.T) {
			_, got := Parse("A.json", "A.json", []byte(text))

			if len(got) != 1 || got[0].Pos != (Pos{2, 1}) || !strings.Contains(got[0].Message, "merge conflict") {
				t.Errorf("got %v, want one merge conflict at 2:1", got)
			}
		})
	}
}

func TestParseAcceptsMarkerInComment(t *testing.T) {
	if file, diagnostics := Parse("A.json", "A.json", []byte("/*\n<<<<<<< yours\n*/ {}")); file == nil {
		t.Error(diagnostics)
	}
}
