package schema

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/schemas"
)

// Parse must report several syntax errors of a text, but not the consequences
// of a single one.
func TestParseSeveralErrors(t *testing.T) {
	tests := []struct {
		name, text string
		want       []string
	}{
		{"commas", "{\"a\": 1\n\"b\": [1, 2,],\n, \"c\": 3,\n}", []string{
			`2:1: missing comma before '"'`,
			`2:11: a comma before the closing ']' is not allowed`,
			`3:1: want a key, found ','`,
			`3:9: a comma before the closing '}' is not allowed`,
		}},
		{"values", "{\"a\": True, \"b\": 010, \"c\": 0xff, \"d\": , \"e\": [yes\n]}", []string{
			`1:7: "True" is not a JSON value: strings need double quotes`,
			`1:18: a number cannot have leading zeros`,
			`1:28: not a JSON number (write hex values in double quotes)`,
			`1:39: want a value, found ','`,
			`1:47: "yes" is not a JSON value: strings need double quotes`,
		}},
		{"numbers", `{"a": [0x1F , 01-02, 1.2.3, 1e5e+5],}`, []string{
			`1:8: not a JSON number (write hex values in double quotes)`,
			`1:15: a number cannot have leading zeros`,
			`1:22: not a JSON number (write hex values in double quotes)`,
			`1:29: not a JSON number (write hex values in double quotes)`,
			`1:36: a comma before the closing '}' is not allowed`,
		}},
		{"missing commas before all kinds of items", `{"a": [0 1 -2 [] {} "b"]}`, []string{
			`1:10: missing comma before '1'`,
			`1:12: missing comma before '-'`,
			`1:15: missing comma before '['`,
			`1:18: missing comma before '{'`,
			`1:21: missing comma before '"'`,
		}},
		{"no last value", `{"a": {"b": }, "c": [1,]}`, []string{
			`1:13: want a value, found '}'`,
			`1:23: a comma before the closing ']' is not allowed`,
		}},
		{"strings", `{"a": "\x \u12", "b": "` + "\t" + `"}`, []string{
			`1:8: unknown escape sequence in a string: JSON has \" \\ \/ \b \f \n \r \t and \u with four hex digits`,
			`1:11: \u needs four hex digits`,
			`1:24: control character 0x09 in a string: write it as \u0009`,
		}},
		{"keys and comments", "{name: 1, # one\n type : 2 # two\n}", []string{
			`1:2: want a key in double quotes, found 'n'`,
			`1:11: '#' does not start a comment: use // or /* */`,
			`2:2: want a key in double quotes, found 't'`,
			`2:11: '#' does not start a comment: use // or /* */`,
		}},
		{"bare key twice", "{a: 1,\n\"a\": 1}", []string{
			`1:2: want a key in double quotes, found 'a'`,
			`2:1: duplicate key "a"`,
		}},
		{"hash comment before a lone CR", "{# one\r\"a\": 1,}", []string{
			`1:2: '#' does not start a comment: use // or /* */`,
			`2:7: a comma before the closing '}' is not allowed`,
		}},
		{"missing bracket at the end", "{\"a\": 1,,\n\n\"b\": [1}", []string{
			`1:9: want a key, found ','`,
			`3:8: missing ']' before '}'`,
		}},
		{"another encoding", "{\"a\": \"\xe4 \xf6\", // \xfc\n\"b\": 1,}", []string{
			`1:8: found byte 0xe4, which is not UTF-8`,
			`2:7: a comma before the closing '}' is not allowed`,
		}},

		{"missing opening quote", "{\"a\": x\", \"b\": 1,\n\"c\": 1,}", []string{
			`1:7: "x" is not a JSON value: strings need double quotes`,
		}},
		{"missing opening quote before a digit", "{\"a\": 2nd\", \"b\": 1,\n\"c\": 1,}", []string{
			`1:7: not a JSON number (write hex values in double quotes)`,
		}},
		{"no quotes", `{"a": Nodes, note: all}`, []string{
			`1:7: "Nodes" is not a JSON value: strings need double quotes`,
		}},
		{"missing closing quote", "{\"a\": \"x, \"b\": 1,\n\"c\": 1,}", []string{`1:12: missing comma before 'b'`}},
		{"extra quote", "{\"a\": \"x\"\", \"b\": 1,\n\"c\": 1,}", []string{`1:10: missing comma before '"'`}},
		{"quotes in a string", `{"a": "say "yes" now", "b": 1}`, []string{`1:13: missing comma before 'y'`}},
		{"quotes in a string in an array", `{"a": ["say "yes now"]}`, []string{`1:14: missing comma before 'y'`}},
		{"second error on the same line", `{"a": 1,, "b": 2 3}`, []string{`1:9: want a key, found ','`}},
		{"second error on the next line", "{\"a\": 1,,\n\"b\": [1}", []string{`1:9: want a key, found ','`}},
		{"second error without an element in between", "{\"a\": 1,,\n\n\n+}", []string{`1:9: want a key, found ','`}},
		{"line end in a string", "{\"a\": \"x\\\n\", \"b\": 1}", []string{
			`1:9: unknown escape sequence in a string: JSON has \" \\ \/ \b \f \n \r \t and \u with four hex digits`,
		}},
	}

	for _, test := range tests {
		file, diagnostics := Parse("X.json", "X.json", []byte(test.text))
		if file != nil {
			t.Errorf("%s: got a file", test.name)
		}

		var got []string
		for _, f := range diagnostics {
			got = append(got, f.Pos.String()+": "+f.Message)
		}
		if d := cmp.Diff(test.want, got); d != "" {
			t.Errorf("%s (-want +got):\n%s", test.name, d)
		}
	}
}

// A single wrong character in a valid schema must cause a single diagnostic. The
// test removes, repeats and replaces characters in the embedded schemas.
func TestParseSingleTypo(t *testing.T) {
	names, err := fs.Glob(schemas.FS(), "*/*.json")
	if err != nil {
		t.Fatal(err)
	}

	typos, reported, turn := 0, 0, 0
	// try replaces the bytes from at to end.
	try := func(name, change string, text []byte, at, end int, by ...byte) {
		turn++
		if turn%41 != 0 {
			return
		}
		typos++
		_, diagnostics := Parse(name, name, slices.Concat(text[:at], by, text[end:]))
		switch n := len(slices.DeleteFunc(diagnostics, func(d Diagnostic) bool { return d.Warning })); {
		case n == 1:
			reported++
		case n > 1:
			t.Errorf("%s: %s at byte %d causes %d diagnostics, want 1: %v", name, change, at, n, diagnostics)
		}
	}

	for _, name := range names {
		text, err := fs.ReadFile(schemas.FS(), name)
		if err != nil {
			t.Fatal(err)
		}
		for i, c := range text {
			if strings.ContainsRune(`{}[]",:/\`, rune(c)) {
				try(name, "missing "+string(c), text, i, i+1)
				try(name, "duplicate "+string(c), text, i, i, c)
				try(name, "quote instead of "+string(c), text, i, i+1, '"')
				try(name, "comma instead of "+string(c), text, i, i+1, ',')
			}
		}
	}

	if typos < 1000 {
		t.Errorf("tested only %d typos", typos)
	}
	// Some typos are harmless, such as those in comments and most of those in strings.
	if reported < typos*2/3 {
		t.Errorf("only %d of %d typos cause a diagnostic, want two thirds", reported, typos)
	}
	t.Logf("%d of %d typos cause a diagnostic", reported, typos)
}

// Parse must stop after maxErrors syntax errors.
func TestParseManyErrors(t *testing.T) {
	_, diagnostics := Parse("X.json", "X.json", []byte(`{"a": [`+strings.Repeat(",", 1_000_000)+"]}"))
	if len(diagnostics) != maxErrors {
		t.Errorf("got %d diagnostics, want %d", len(diagnostics), maxErrors)
	}
}
