package cases

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/generated"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testvector"
)

// The runner must detect wrong vectors, and find no problems with correct ones.
func TestVectorFinds(t *testing.T) {
	const value = `"json": {"groupId": "g", "generationId": 1, "memberId": "m"}`
	for _, test := range []struct {
		vector, problem string // the problem is empty for correct vectors
	}{
		{`{"version": 4, ` + value + `, "hex": "026700000001026d0000"}`, ""},
		{
			`{"version": 4, ` + value + `, "hex": "026700000002026d0000"}`,
			"encoding returns 10 bytes, want 10; byte 5 is 01, want 02",
		},
		{`{"version": 4, ` + value + `, "hex": "026700000002026d0000"}`, "decoding: GenerationId: got 2, want 1"},
		{`{"do": "decode", "version": 4, ` + value + `, "hex": "026700000001026d00010900"}`, "UnknownTags: got "},
		{
			`{"do": "decode", "version": 4, ` + value + `, "hex": "82006700000001026d0000"}`,
			"after decoding: encoding returns 10 bytes, want 11",
		},
		{
			`{"do": "decode", "version": 4, ` + value + `, "hex": "82006700000001026d0000", "encodeAgain": "026700000001026d0000"}`,
			"",
		},
		{
			`{"do": "decode", "version": 4, "hex": "0267", "error": "short-buffer", "mentions": ["GenerationId", "byte 2"]}`,
			"",
		},
		{
			`{"do": "decode", "version": 4, "hex": "0267", "error": "short-buffer", "mentions": ["MemberId"]}`,
			`does not contain "MemberId"`,
		},
		{`{"do": "decode", "version": 4, "hex": "0267", "error": "bad-length"}`, "want bad-length"},
		{`{"do": "decode", "version": 4, "hex": "0267", "error": "other"}`, `unknown error class "other"`},
		{
			`{"do": "decode", "version": 4, "hex": "026700000001026d0000", "error": "short-buffer"}`,
			"error <nil>, want short-buffer",
		},
		{
			`{"do": "decode", "version": 4, ` + value + `, "hex": "026700000001026d000001"}`,
			"decoding: HeartbeatRequest v4: at byte 10: 1 byte after the end",
		},
		{
			`{"do": "decode", "version": 4, "lenient": true, ` + value + `, "hex": "026700000001026d000001", "encodeAgain": "026700000001026d0000"}`,
			"",
		},
		{`{"do": "encode", "version": 5, "json": {}, "error": "unsupported-version", "mentions": ["5"]}`, ""},
		{
			`{"do": "encode", "version": 4, "json": {"other": 1}, "hex": ""}`,
			"other: HeartbeatRequest does not have this field",
		},
		{`{"do": "read", "version": 4}`, `invalid do: "read"`},
		{`{"version": 4, ` + value + `}`, "missing hex"},
		{`{"version": 4, "hex": "0267", "error": "short-buffer"}`, "need do"},
		{`{"do": "encode", "version": 4}`, "missing json"},
		{`{"do": "decode", "version": 4, "hex": "026700000001026d0000"}`, "missing json"},
		{`{"message": "Heartbeat", "do": "decode", "version": 4}`, "no such message"},
	} {
		var v testvector.Vector
		if err := json.Unmarshal([]byte(test.vector), &v); err != nil {
			t.Fatal(err)
		}
		if v.Message == "" {
			v.Message = "HeartbeatRequest"
		}

		r := newRunner(messages.Package("kafka"))
		r.run(&Case{Vectors: []testvector.Vector{v}})

		problems := strings.Join(r.problems, "\n")
		if !strings.Contains(problems, test.problem) || (test.problem == "") != (problems == "") {
			t.Errorf("%s\nproblems: %q, want %q", test.vector, problems, test.problem)
		}
	}
}

// The runner must detect wrong expectations about generated code.
func TestWrongExpectationsOfGeneratedCode(t *testing.T) {
	for _, test := range []struct{ expectations, problem string }{
		{
			`{"versions": {"HeartbeatRequest": {"lowest": 0, "highest": 4, "highest_stable": 4, "request_header_version": {"3": 1, "4": 2}}}}`,
			"",
		},
		{
			`{"versions": {"HeartbeatRequest": {"lowest": 1, "highest": 4, "request_header_version": {"3": 1}}}}`,
			"has versions 0-4, want 1-4",
		},
		{
			`{"versions": {"HeartbeatRequest": {"lowest": 0, "highest": 4, "highest_stable": 3, "request_header_version": {"3": 1}}}}`,
			"has highest stable version 4, want 3",
		},
		{
			`{"versions": {"HeartbeatRequest": {"lowest": 0, "highest": 4, "request_header_version": {"3": 2}}}}`,
			"v3 has header version 1, want 2",
		},
		{
			`{"versions": {"HeartbeatRequest": {"lowest": 0, "highest": 4, "request_header_version": {"5": 2}}}}`,
			"header versions for invalid versions",
		},
		{`{"versions": {"HeartbeatRequest": {"lowest": 0, "highest": 4}}}`, "lacks its header versions"},
		{
			`{"versions": {"Heartbeat": {"lowest": 0, "highest": 4, "request_header_version": {"3": 1}}}}`,
			"unknown message Heartbeat",
		},
		{`{"retired": {"HeartbeatRequest": 12}}`, "HeartbeatRequest exists"},
		{`{"retired": {"GoneRequest": 555}}`, "key 555: got error "},
		{`{"new_value": {"groupId": "g"}}`, "new value: "},
		{`{}`, "nothing was checked"},
	} {
		c := Case{}
		if err := strict(json.NewDecoder(strings.NewReader(test.expectations)), &c.Expectations); err != nil {
			t.Fatal(err)
		}

		r := newRunner(messages.Package("kafka"))
		r.run(&c)

		problems := strings.Join(r.problems, "\n")
		if !strings.Contains(problems, test.problem) || (test.problem == "") != (problems == "") {
			t.Errorf("%s\nproblems: %q, want %q", test.expectations, problems, test.problem)
		}
	}
}

// Cases without a package, and files with unknown keys, must cause an error.
func TestMainExitCode(t *testing.T) {
	for text, want := range map[string]int{
		`[{"ID": "heartbeat", "Vectors": [{"message": "HeartbeatRequest", "do": "decode", "version": 4, "hex": "0267", "error": "short-buffer"}]}]`: 0,
		`[{"ID": "heartbeat", "Vectors": [{"message": "HeartbeatRequest", "do": "decode", "version": 4, "hex": "0267", "error": "bad-varint"}]}]`:   1,
		`[{"ID": "heartbeat"}]`:         1,
		`[{"ID": "other"}]`:             1,
		`[{"ID": "heartbeat", "x": 1}]`: 2,
		`[`:                             2,
	} {
		file := filepath.Join(t.TempDir(), "cases.json")
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}

		p := messages.Package("kafka")
		p.Name = "heartbeat"
		if got := Main([]generated.Package{p}, []string{file}); got != want {
			t.Errorf("%s: exit code %d, want %d", text, got, want)
		}
	}
}

const archive = `The correct behavior.
-- Box.json --
{"type": "data", "name": "Box"}
-- vectors.jsonl --
{"version": 0, "json": {"note": "xxx"}, "hex": "04787878"}
-- expected.json --
{"uuid_text": {"a": "b"}}
`

// Parse must read all parts of an archive, and reject anything that would not
// be checked.
func TestParse(t *testing.T) {
	c, err := Parse("a-b_c", []byte(archive))
	if err != nil {
		t.Fatal(err)
	}
	if v := c.Vectors[0]; v.Message != "Box" || string(v.JSON) != `{"note": "xxx"}` || string(v.Hex) != "\x04xxx" {
		t.Errorf("the vector is %+v", v)
	}
	if c.Package() != "abc" || len(c.Schemas) != 1 || c.Expectations.UUIDText["a"] != "b" {
		t.Errorf("got %+v", c)
	}

	for _, change := range []struct{ old, new, want string }{
		{"The correct behavior.\n", "", "missing comment"},
		{"-- expected.json --", "-- other.txt --", "other.txt: want NAME.json"},
		{`"uuid_text"`, `"uuid_texts"`, `expected.json: json: unknown field "uuid_texts"`},
		{`"hex"`, `"bytes"`, `vectors.jsonl: vector 1: json: unknown field "bytes"`},
		{"-- expected.json --", "-- vectors.jsonl --\n-- expected.json --", "vectors.jsonl: duplicate file"},
		{`"b"}}`, `"b"}}, "same_output_runs": 2}`, "expected.json: text after the JSON value"},
		{"04787878", "0", "odd length hex string"},
		{`"version"`, `"message": "Lid", "version"`, `missing schema for message "Lid"`},
	} {
		changed := strings.Replace(archive, change.old, change.new, 1)
		if _, err := Parse("x", []byte(changed)); err == nil || !strings.Contains(err.Error(), change.want) {
			t.Errorf("%q instead of %q: got error %v, want %q", change.new, change.old, err, change.want)
		}
	}

	if list, err := Load(t.TempDir()); err == nil {
		t.Errorf("an empty directory returns %v, want an error", list)
	}
}
