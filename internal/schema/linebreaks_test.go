package schema

import (
	"strings"
	"testing"
)

func TestParseNamesLostLineBreaks(t *testing.T) {
	tests := []struct {
		name     string
		text     string
		wantPos  Pos
		wantHint bool
	}{
		{"before the schema", `// License {"a": 1}`, Pos{1, 1}, true},
		{"before a key", `{"a": 1, // one // two "b": 2}`, Pos{1, 10}, true},
		{"before a colon", `{"a" // one : 1}`, Pos{1, 6}, true},
		{"before a value", `{"a": // one 1}`, Pos{1, 7}, true},
		{"in an array", `{"a": [1 // one ]}`, Pos{1, 10}, true},
		{"after a URL", `{"a": "x://y" // one }`, Pos{1, 15}, true},
		{"after intact lines", "// License\n{ // one }", Pos{2, 3}, true},
		{"before blank lines", "{ // one } \t\r\n\r\n", Pos{1, 3}, true},

		{"ordinary comment", `{ // one`, Pos{1, 9}, false},
		{"block comment", `{ /* } */`, Pos{1, 10}, false},
		{"no comment", `{"a": {}`, Pos{1, 9}, false},
		{"comment on an earlier line", "{ // {}\n\"a\": {}", Pos{2, 8}, false},
		{"error before the comment", `{"a" 1 // }`, Pos{1, 6}, false},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			_, got := Parse("A.json", "A.json", []byte(tt.text))

			if len(got) != 1 {
				t.Fatalf("got %v, want one error", got)
			}
			hasHint := strings.Contains(got[0].Message, "line breaks")
			if got[0].Pos != tt.wantPos || hasHint != tt.wantHint {
				t.Errorf("got %v, want position %v and hint %t", got[0], tt.wantPos, tt.wantHint)
			}
		})
	}
}

func TestParseAcceptsBraceInFinalComment(t *testing.T) {
	if _, got := Parse("A.json", "A.json", []byte("{} // {}")); len(got) > 0 {
		t.Errorf("got %v, want no diagnostics", got)
	}
}
