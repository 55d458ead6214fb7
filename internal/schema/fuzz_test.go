package schema

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/google/go-cmp/cmp"
)

var fuzzSeeds = []string{
	`{}`,
	`{"a": [1, -2.5e3, true, null, "x\u00e4\n"], "b": {"c": {}}}`,
	"\ufeff// license\r\n{\r\n  \"name\": \"X\", // trailing\r\n  /* block\r\n */ \"fields\": []\r\n}\r\n",
	"{\"a\": 1, \"a\": 1, \"a\": 2}",
	"{\"a\": 1\n\"b\": 2}",
	"{\"a\": [1,]}",
	"# no\n{}",
	"{\"ä\": \"\\ud83d\\ude00\"}",
	"{\"a\": \"\xff\"}",
	"{\r\"a\":\r/**/0}",
	"\xff\xfe{\x00\"\x00\xe4\x00\"\x00:\x000\x00}\x00",
	"\xfe\xff\x00{\xd8\x00",
}

// Parse must never panic, must return only positions that are in the text and
// fit the node, and must agree with encoding/json on which texts are valid and
// what they contain.
func FuzzParse(f *testing.F) {
	for _, seed := range fuzzSeeds {
		f.Add([]byte(seed))
	}

	f.Fuzz(func(t *testing.T, text []byte) {
		file, diagnostics := Parse("X.json", "X.json", text)
		text, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), text)

		offsets := lineOffsets(text)
		for _, diagnostic := range diagnostics {
			checkPos(t, text, offsets, diagnostic.Pos)
			if diagnostic.Also != nil {
				checkPos(t, text, offsets, diagnostic.Also.Pos)
			}
		}

		wrong := slices.ContainsFunc(diagnostics, func(f Diagnostic) bool { return f.Rule == RuleSyntax })
		if (file == nil) != wrong {
			t.Fatalf("file %v with diagnostics %v", file, diagnostics)
		}
		if file != nil {
			checkTree(t, text, offsets, file.Root)
		}
		compareWithJSON(t, text, file, diagnostics)
	})
}

// lineOffsets returns the offset of the start of each line.
func lineOffsets(text []byte) []int {
	text = bytes.ReplaceAll(text, []byte("\r\n"), []byte(" \n")) // same length
	offsets := []int{0}
	for i, c := range text {
		if c == '\n' || c == '\r' {
			offsets = append(offsets, i+1)
		}
	}
	return offsets
}

// checkPos checks that pos is in text, and returns its offset.
func checkPos(t *testing.T, text []byte, offsets []int, pos Pos) int {
	t.Helper()
	if pos.Line < 1 || len(offsets) < pos.Line || pos.Col < 1 {
		t.Fatalf("position %s is not in the text, which has %d lines", pos, len(offsets))
	}
	offset := offsets[pos.Line-1] + pos.Col - 1
	if offset > len(text) || (pos.Line < len(offsets) && offset >= offsets[pos.Line]) {
		t.Fatalf("position %s is after the end of its line", pos)
	}
	return offset
}

func checkTree(t *testing.T, text []byte, offsets []int, v *Value) {
	t.Helper()
	starts := [...]string{Null: "n", Bool: "tf", Number: "-0123456789", String: `"`, Array: "[", Object: "{"}
	first := text[checkPos(t, text, offsets, v.Pos)]
	if bytes.IndexByte([]byte(starts[v.Kind]), first) < 0 {
		t.Fatalf("value of kind %d at %s starts with %q", v.Kind, v.Pos, first)
	}

	for _, list := range [][]Comment{v.Comments, v.Trailing, v.EndComments} {
		checkComments(t, text, offsets, list)
	}
	for _, item := range v.Items {
		checkTree(t, text, offsets, item)
	}
	for _, m := range v.Members {
		if c := text[checkPos(t, text, offsets, m.KeyPos)]; c != '"' {
			t.Fatalf("key at %s starts with %q", m.KeyPos, c)
		}
		checkComments(t, text, offsets, m.Comments)
		checkTree(t, text, offsets, m.Value)
	}
}

func checkComments(t *testing.T, text []byte, offsets []int, list []Comment) {
	t.Helper()
	for _, c := range list {
		if first := text[checkPos(t, text, offsets, c.Pos)]; first != '/' {
			t.Fatalf("comment at %s starts with %q", c.Pos, first)
		}
		if len(c.Lines) == 0 {
			t.Fatalf("comment at %s has no lines", c.Pos)
		}
	}
}

// compareWithJSON compares the results of Parse and encoding/json. It skips
// texts that only one of them accepts: those with comments, and those with
// invalid UTF-8 or half surrogate pairs, where Parse is stricter.
func compareWithJSON(t *testing.T, text []byte, file *File, diagnostics []Diagnostic) {
	t.Helper()
	if file != nil && !bytes.ContainsRune(text, '/') {
		var want any
		decoder := json.NewDecoder(bytes.NewReader(text))
		decoder.UseNumber()
		if err := decoder.Decode(&want); err != nil {
			t.Fatalf("Parse accepts the text, but encoding/json does not: %v", err)
		}
		if len(diagnostics) == 0 {
			if diff := cmp.Diff(want, plain(file.Root)); diff != "" {
				t.Fatalf("tree differs from the result of encoding/json (-want +got):\n%s", diff)
			}
		}
	}

	if file == nil && diagnostics[0].Rule == RuleSyntax && json.Valid(text) && utf8.Valid(text) {
		object := bytes.HasPrefix(bytes.TrimLeft(text, " \t\r\n"), []byte("{"))
		deep := bytes.Count(text, []byte("{"))+bytes.Count(text, []byte("[")) > maxDepth
		if object && !deep && !bytes.Contains(text, []byte(`\u`)) {
			t.Fatalf("encoding/json accepts the text, but Parse does not: %v", diagnostics[0])
		}
	}
}

// plain converts v to the types that encoding/json uses.
func plain(v *Value) any {
	switch v.Kind {
	case Bool:
		return v.Text == "true"
	case Number:
		return json.Number(v.Text)
	case String:
		return v.Text
	case Array:
		list := []any{}
		for _, item := range v.Items {
			list = append(list, plain(item))
		}
		return list
	case Object:
		object := map[string]any{}
		for _, m := range v.Members {
			object[m.Key] = plain(m.Value)
		}
		return object
	}
	return nil
}
