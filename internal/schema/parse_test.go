package schema

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// outline prints each key and value with its position on a line, to compare it
// with expected text.
func outline(v *Value) string {
	var b strings.Builder
	var walk func(v *Value, depth int)
	walk = func(v *Value, depth int) {
		indent := strings.Repeat("  ", depth)
		switch v.Kind {
		case Object:
			fmt.Fprintf(&b, "{} %s\n", v.Pos)
			for _, m := range v.Members {
				fmt.Fprintf(&b, "%s  %s %s: ", indent, m.KeyPos, m.Key)
				walk(m.Value, depth+1)
			}
		case Array:
			fmt.Fprintf(&b, "[] %s\n", v.Pos)
			for _, item := range v.Items {
				fmt.Fprintf(&b, "%s  - ", indent)
				walk(item, depth+1)
			}
		default:
			fmt.Fprintf(&b, "%s %q\n", v.Pos, v.Text)
		}
	}

	walk(v, 0)
	return b.String()
}

func mustParse(t *testing.T, text string) *File {
	t.Helper()
	file, diagnostics := Parse("dir/X.json", "X.json", []byte(text))
	if len(diagnostics) > 0 {
		t.Fatalf("unexpected diagnostics: %v", diagnostics)
	}
	return file
}

func TestParsePositions(t *testing.T) {
	tests := []struct{ name, text, want string }{
		{"one line", `{"a": 1, "b": [true, null]}`, `{} 1:1
  1:2 a: 1:7 "1"
  1:10 b: [] 1:15
    - 1:16 "true"
    - 1:22 "null"
`},
		{"comments do not shift lines", "// one\n/* two\n three */ {\n  // four\n\t\"a\": /* x */ \"b\" }", `{} 3:11
  5:2 a: 5:15 "b"
`},
		{"CRLF", "{\r\n  \"a\": 1,\r\n  // c\r\n  \"b\": 2\r\n}\r\n", `{} 1:1
  2:3 a: 2:8 "1"
  4:3 b: 4:8 "2"
`},
		{"lone CR", "{\r\"a\": 1,\r// c\r\"b\": 2}", `{} 1:1
  2:1 a: 2:6 "1"
  4:1 b: 4:6 "2"
`},
		{"byte order mark", "\ufeff{ \"a\": 1,\n\"b\": 2}", `{} 1:1
  1:3 a: 1:8 "1"
  2:1 b: 2:6 "2"
`},
		{"columns count bytes", `{"ä€😀": "ö", "b": 2}`, `{} 1:1
  1:2 ä€😀: 1:15 "ö"
  1:21 b: 1:26 "2"
`},
		{"non-ASCII in comments", "/* ä */ { \"a\": 1 } // ö", `{} 1:10
  1:12 a: 1:17 "1"
`},
		{"empty", `{"a": {}, "b": [ ]}`, `{} 1:1
  1:2 a: {} 1:7
  1:11 b: [] 1:16
`},
		{"numbers keep their literal", `{"a": -0.50e+3, "b": 0, "c": 12E2, "d": -7}`, `{} 1:1
  1:2 a: 1:7 "-0.50e+3"
  1:17 b: 1:22 "0"
  1:25 c: 1:30 "12E2"
  1:36 d: 1:41 "-7"
`},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			file := mustParse(t, test.text)
			if diff := cmp.Diff(test.want, outline(file.Root)); diff != "" {
				t.Errorf("tree differs (-want +got):\n%s", diff)
			}
			if file.Path != "dir/X.json" || file.Name != "X.json" {
				t.Errorf("path is %q, name is %q", file.Path, file.Name)
			}
		})
	}
}

func TestParseKinds(t *testing.T) {
	file := mustParse(t, `{"a": null, "b": true, "b2": false, "c": 1, "d": "", "e": [], "f": {}}`)
	var got []Kind
	for _, m := range file.Root.Members {
		got = append(got, m.Value.Kind)
	}
	if diff := cmp.Diff([]Kind{Null, Bool, Bool, Number, String, Array, Object}, got); diff != "" {
		t.Errorf("kinds differ (-want +got):\n%s", diff)
	}

	for _, number := range []string{"0", "-0", "10", "0.5", "-12.25", "1e5", "1E-5", "2.5e+10"} {
		if got := mustParse(t, `{"a": `+number+`}`).Root.Members[0].Value; got.Kind != Number || got.Text != number {
			t.Errorf("%s is read as %v", number, got)
		}
	}

	if m := file.Root.Member("c"); m == nil || m.Value.Text != "1" {
		t.Errorf("Member(c) = %v", m)
	}
	if m := file.Root.Member("z"); m != nil {
		t.Errorf("Member(z) = %v, want nil", m)
	}
}

func TestParseEscapes(t *testing.T) {
	file := mustParse(t, `{"a": "\" \\ \/ \b\f\n\r\t \u0041\u00e4\u20AC \ud83d\ude00 ä", "\u006bey": 1}`)
	if got, want := file.Root.Members[0].Value.Text, "\" \\ / \b\f\n\r\t Aä€ 😀 ä"; got != want {
		t.Errorf("text is %q, want %q", got, want)
	}
	if got := file.Root.Members[1].Key; got != "key" {
		t.Errorf("key is %q, want key", got)
	}
}

func TestParseSyntaxErrors(t *testing.T) {
	tests := []struct{ name, text, want string }{
		{"missing comma at the end of a line",
			"// one\n// two\n{\n  \"type\": \"data\",\n  \"name\": \"Bad\"\n  \"validVersions\": \"0\"\n}\n",
			`6:3: missing comma before '"'`},
		{"missing comma in array", `{"a": [1 2]}`, `1:10: missing comma before '2'`},
		{"trailing comma in object", "{\"a\": 1,\n}", `1:8: a comma before the closing '}' is not allowed`},
		{"trailing comma in array", `{"a": [1, /* c */ ]}`, `1:9: a comma before the closing ']' is not allowed`},
		{"two commas", `{"a": 1,, "b": 2}`, `1:9: want a key, found ','`},
		{"comma first", `{"a": [, 1]}`, `1:8: want a value or ']', found ','`},
		{"wrong bracket", `{"a": [1}`, `1:9: missing ']' before '}'`},
		{"wrong bracket after a value", `{"a": 1]`, `1:8: missing '}' before ']'`},
		{"wrong bracket first", `{"a": [}`, `1:8: missing ']' before '}'`},
		{"hash comment at the end", `{} # no`, `1:4: '#' does not start a comment: use // or /* */`},
		{"hash comment", "{\n  # no\n}", `2:3: '#' does not start a comment: use // or /* */`},
		{"single slash", `{"a": 1 / 2}`, `1:9: a single '/' does not start a comment: use // or /* */`},
		{"open block comment", "{\n  /* no end\n}", `2:3: missing "*/" at the end of this comment`},
		{"open comment at the top", `/* {}`, `1:1: missing "*/" at the end of this comment`},
		{"open comment before a colon", `{"a" /* : 1}`, `1:6: missing "*/" at the end of this comment`},
		{"open comment before a value", `{"a": /* 1}`, `1:7: missing "*/" at the end of this comment`},
		{"open comment after the object", `{} /*`, `1:4: missing "*/" at the end of this comment`},
		{"text after the object", "{}\n{}", `2:1: want the end of the file after the schema, found '{'`},
		{"root is an array", "\n []", `2:2: a schema is a JSON object and starts with '{', found '['`},
		{"root is a string", `"a"`, `1:1: a schema is a JSON object and starts with '{', found '"'`},
		{"no text", "", `1:1: a schema is a JSON object and starts with '{', found the end of the file`},
		{"comment only", "// a\n", `2:1: a schema is a JSON object and starts with '{', found the end of the file`},
		{"end in object", `{"a": 1`, `1:8: want ',' or '}', found the end of the file`},
		{"end in array", `{"a": [`, `1:8: want a value or ']', found the end of the file`},
		{"end after comma", `{"a": 1,`, `1:9: want a key, found the end of the file`},
		{"end after key", `{"a"`, `1:5: want ':' after key "a", found the end of the file`},
		{"end after colon", `{"a":`, `1:6: want a value, found the end of the file`},
		{"no colon", `{"a" 1}`, `1:6: want ':' after key "a", found '1'`},
		{"no value", `{"a": }`, `1:7: want a value, found '}'`},
		{"bare key", `{a: 1}`, `1:2: want a key in double quotes, found 'a'`},
		{"single quotes", `{"a": 'b'}`, `1:7: want a value, found '\''`},
		{"bare word with all kinds of characters", `{"a": _zZ_Aa09-}`,
			`1:7: "_zZ_Aa09" is not a JSON value: strings need double quotes`},
		{"bare word at the end", `{"a": tru`, `1:7: "tru" is not a JSON value: strings need double quotes`},
		{"bare word after a bracket", `{"a": {z`, `1:8: want a key in double quotes, found 'z'`},
		{"minus at the end", `{"a": -`, `1:7: not a JSON number (write hex values in double quotes)`},
		{"no whole part", `{"a": -.5}`, `1:7: not a JSON number (write hex values in double quotes)`},
		{"exponent alone", `{"a": -e5}`, `1:7: not a JSON number (write hex values in double quotes)`},
		{"exponent with another letter", `{"a": 1d5}`, `1:7: not a JSON number (write hex values in double quotes)`},
		{"two points", `{"a": 1.5.2}`, `1:7: not a JSON number (write hex values in double quotes)`},
		{"letter after a number", `{"a": 15_}`, `1:7: not a JSON number (write hex values in double quotes)`},
		{"carriage return in a string", "{\"a\": \"b\r\"}", `1:7: this string has no closing '"' on its line`},
		{"end after an escape", `{"a": "\u0041`, `1:7: this string has no closing '"'`},
		{"end in an escape", `{"a": "\u004`, `1:8: \u needs four hex digits`},
		{"end after a backslash", `{"a": "\`,
			`1:8: unknown escape sequence in a string: JSON has \" \\ \/ \b \f \n \r \t and \u with four hex digits`},
		{"underscore in an escape", `{"a": "\u1_23"}`, `1:8: \u needs four hex digits`},
		{"letter in an escape", `{"a": "\u12g4"}`, `1:8: \u needs four hex digits`},
		{"other half without backslash", `{"a": "\ud83dxude00"}`,
			`1:8: \ud83d is half of a surrogate pair: the other half is missing`},
		{"other half with another escape", `{"a": "\ud83d\xde00"}`,
			`1:8: \ud83d is half of a surrogate pair: the other half is missing`},
		{"other half truncated", `{"a": "\ud83d\ude0"}`,
			`1:8: \ud83d is half of a surrogate pair: the other half is missing`},
		{"second byte of a character", "{\"a\": \"\x80\"}", `1:8: found byte 0x80, which is not UTF-8`},
		{"backquotes", "{\"a\": `b`}", "1:7: want a value, found '`'"},
		{"replacement character", "{\"a\": \ufffd}", "1:7: want a value, found '\ufffd'"},
		{"replacement character before invalid UTF-8", "// \ufffd\xc3\n{}", `1:7: found byte 0xc3, which is not UTF-8`},
		{"half a UTF-8 character", "{\"a\": \"\xe2\x82\"}", `1:8: found byte 0xe2, which is not UTF-8`},
		{"bare word", `{"a": True}`, `1:7: "True" is not a JSON value: strings need double quotes`},
		{"open string", "{\"a\": \"b\n}", `1:7: this string has no closing '"' on its line`},
		{"open string at the end", `{"a": "b`, `1:7: this string has no closing '"'`},
		{"control character", "{\"a\": \"b\tc\"}", `1:9: control character 0x09 in a string: write it as \u0009`},
		{"NUL byte", "{\x00}", `1:2: want a key in double quotes, found '\x00'`},
		{"unknown escape", `{"a": "bc\x"}`,
			`1:10: unknown escape sequence in a string: JSON has \" \\ \/ \b \f \n \r \t and \u with four hex digits`},
		{"unknown escape with several bytes", `{"a": "\ä"}`,
			`1:8: unknown escape sequence in a string: JSON has \" \\ \/ \b \f \n \r \t and \u with four hex digits`},
		{"short unicode escape", `{"a": "\u12"}`, `1:8: \u needs four hex digits`},
		{"signed unicode escape", `{"a": "\u+123"}`, `1:8: \u needs four hex digits`},
		{"half a surrogate pair", `{"a": "x\ud83d"}`,
			`1:9: \ud83d is half of a surrogate pair: the other half is missing`},
		{"low half first", `{"a": "\ude00\ud83d"}`,
			`1:8: \ude00 is half of a surrogate pair: the other half is missing`},
		{"invalid UTF-8 in a string", "{\"a\": \"ä\xff\"}", `1:10: found byte 0xff, which is not UTF-8`},
		{"invalid UTF-8 in line comment", "// ä\xc3\n{}", `1:6: found byte 0xc3, which is not UTF-8`},
		{"invalid UTF-8 in block comment", "/* a\nb\xe4 */{}", `2:2: found byte 0xe4, which is not UTF-8`},
		{"invalid UTF-8 first in a line", "/* a\n\xe4 */{}", `2:1: found byte 0xe4, which is not UTF-8`},
		{"invalid UTF-8 elsewhere", "{\xff}", `1:2: want a key in double quotes, found byte 0xff, which is not UTF-8`},
		{"leading zero", `{"a": 010}`, `1:7: a number cannot have leading zeros`},
		{"hex", `{"a": 0x10}`, `1:7: not a JSON number (write hex values in double quotes)`},
		{"no fraction", `{"a": 1.}`, `1:7: not a JSON number (write hex values in double quotes)`},
		{"no exponent", `{"a": 1e+}`, `1:7: not a JSON number (write hex values in double quotes)`},
		{"minus only", `{"a": -}`, `1:7: not a JSON number (write hex values in double quotes)`},
		{"plus", `{"a": +1}`, `1:7: want a value, found '+'`},
		{"byte order mark in the middle", "{\ufeff}", `1:2: want a key in double quotes, found '\ufeff'`},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			file, diagnostics := Parse("X.json", "X.json", slices.Clip([]byte(test.text)))
			if file != nil {
				t.Error("got a file, want none for a syntax error")
			}
			if len(diagnostics) != 1 {
				t.Fatalf("got %d diagnostics, want one: %v", len(diagnostics), diagnostics)
			}

			d := diagnostics[0]
			if got := d.Pos.String() + ": " + d.Message; got != test.want {
				t.Errorf("got  %s\nwant %s", got, test.want)
			}
			if d.Rule != RuleSyntax || d.Warning || d.Path != "X.json" {
				t.Errorf("diagnostic is %+v", d)
			}
		})
	}
}

// The limit for nesting must not limit the number of arrays on one level.
func TestParseWidth(t *testing.T) {
	mustParse(t, `{"a": [`+strings.Repeat("[{}], ", 300)+`[]]}`)
}

func TestParseDepth(t *testing.T) {
	nested := func(depth int) string { // depth includes the root object
		return `{"a": ` + strings.Repeat("[", depth-1) + strings.Repeat("]", depth-1) + "}"
	}

	mustParse(t, nested(200))
	_, diagnostics := Parse("X.json", "X.json", []byte(nested(201)))
	if len(diagnostics) != 1 ||
		diagnostics[0].Message != "nested more than 200 levels deep" ||
		diagnostics[0].Pos != (Pos{1, 206}) {
		t.Errorf("got %v", diagnostics)
	}

	_, diagnostics = Parse("X.json", "X.json", []byte(strings.Repeat(`{"a":`, 1_000_000)))
	if len(diagnostics) != 1 {
		t.Errorf("got %d diagnostics for a million nested objects, want one", len(diagnostics))
	}
}

func TestParseRepeatedKeys(t *testing.T) {
	t.Run("different values", func(t *testing.T) {
		file, diagnostics := Parse("X.json", "X.json", []byte("{\n  \"a\": 1,\n  \"b\": { \"a\": 1 },\n  \"a\": 2\n}"))
		want := []Diagnostic{{
			Path:    "X.json",
			Pos:     Pos{4, 3},
			Rule:    RuleRepeatedKey,
			Message: `duplicate key "a" with a different value`,
			Also:    &Related{"X.json", Pos{2, 3}, "first used"},
		}}
		if diff := cmp.Diff(want, diagnostics); diff != "" {
			t.Errorf("diagnostics differ (-want +got):\n%s", diff)
		}
		if file == nil || file.Root.Member("a").Value.Text != "1" {
			t.Error("want a file with the first value")
		}
	})

	t.Run("same value", func(t *testing.T) {
		file, diagnostics := Parse("X.json", "X.json", []byte(`{"a": [1, 2], "a": [1, 2], "\u0061": [1, 2]}`))
		var got []string
		for _, d := range diagnostics {
			got = append(got, d.String())
		}
		want := []string{
			`X.json:1:15: warning: duplicate key "a" (first used at 1:2) [json-repeated-key]`,
			`X.json:1:28: warning: duplicate key "a" (first used at 1:2) [json-repeated-key]`,
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("diagnostics differ (-want +got):\n%s", diff)
		}
		if file == nil || len(file.Root.Members) != 1 {
			t.Error("want a file with the first value")
		}
	})

	t.Run("before a syntax error", func(t *testing.T) {
		_, diagnostics := Parse("X.json", "X.json", []byte(`{"a": 1, "a": 2 ]`))
		if len(diagnostics) != 2 || diagnostics[0].Rule != RuleRepeatedKey || diagnostics[1].Rule != RuleSyntax {
			t.Errorf("got %v", diagnostics)
		}
	})
}

// Extra brackets at the end must be a warning: the schemas of Kafka 2.8.2 have
// one. Kafka stops reading at the end of the object.
func TestParseExtraBracket(t *testing.T) {
	file, diagnostics := Parse("X.json", "X.json", []byte("{\n  \"a\": [1]\n} // end\n] }\n"))
	want := []Diagnostic{{
		Path:    "X.json",
		Pos:     Pos{4, 1},
		Rule:    RuleExtraBracket,
		Warning: true,
		Message: "extra ']' after the end of the schema; remove it",
	}}
	if diff := cmp.Diff(want, diagnostics); diff != "" {
		t.Errorf("diagnostics differ (-want +got):\n%s", diff)
	}
	if file == nil || file.Root.Member("a") == nil {
		t.Error("got no file, want one")
	}

	file, diagnostics = Parse("X.json", "X.json", []byte("{} ] {}"))
	if file != nil || len(diagnostics) != 2 ||
		diagnostics[1].Message != "want the end of the file after the schema, found '{'" {
		t.Errorf("a second object must be an error: got file %v, diagnostics %v", file, diagnostics)
	}
}

func TestParseMissingBracketShowsOpeningBracket(t *testing.T) {
	_, diagnostics := Parse("X.json", "X.json", []byte("{\n  \"a\": [\n    1\n}"))
	want := `X.json:4:1: missing ']' before '}' (opening bracket at 2:8) [json-syntax]`
	if len(diagnostics) != 1 || diagnostics[0].String() != want {
		t.Errorf("got %v, want %s", diagnostics, want)
	}
}
