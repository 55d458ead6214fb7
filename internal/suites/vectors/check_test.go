package vectors

import (
	"encoding/hex"
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/generated"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testvector"
	"github.com/kgen-go/kgen/kwire"
)

func newChecker(t *testing.T) *Checker {
	t.Helper()
	c, err := NewChecker(messages.Package("kafka"))
	if err != nil {
		t.Fatal(err)
	}
	return c
}

const good = `{"message": "HeartbeatRequest", "type": "request", "version": 4, "kind": "smallest", "n": 0, "apiKey": 12, "headerVersion": 2,
	"frame": "00000019 000c 0004 00000000 0000 00 0267 00000001 026d 00 01 0502aabb",
	"size": 14, "hex": "0267 00000001 026d 00 01 0502aabb", "unknownTags": 1,
	"json": {"groupId": "g", "generationId": 1, "memberId": "m", "groupInstanceId": null}}`

// parseVector parses a vector whose digits may have spaces between them.
func parseVector(t *testing.T, text string) *testvector.Vector {
	t.Helper()
	var v testvector.Vector
	var fields map[string]any
	if err := json.Unmarshal([]byte(text), &fields); err != nil {
		t.Fatal(err)
	}
	for _, key := range []string{"frame", "hex"} {
		fields[key] = strings.ReplaceAll(fields[key].(string), " ", "")
	}

	b, err := json.Marshal(fields)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(b, &v); err != nil {
		t.Fatal(err)
	}
	return &v
}

// Check must find no problems with a correct vector, and detect a change to any
// part of it.
func TestCheckFinds(t *testing.T) {
	check := func(text string) (body, frame []string) {
		return newChecker(t).Check(parseVector(t, text))
	}
	if body, frame := check(good); len(body)+len(frame) > 0 {
		t.Errorf("problems with a correct vector: %q, %q", body, frame)
	}

	for _, change := range []struct {
		old, new, problem string
		inFrame           bool
	}{
		{`"groupId": "g"`, `"groupId": "h"`, "GroupId: got g, want h", false},
		{`"groupId": "g", `, ``, "GroupId: got g, want ", false},
		{`"groupInstanceId": null`, `"groupInstanceId": ""`, `GroupInstanceId: got null, want ""`, false},
		{`"unknownTags": 1`, `"unknownTags": 2`, "1 unknown tagged fields, want 2", false},
		{`"size": 14`, `"size": 13`, "the body has 14 bytes, but Kafka's size is 13", false},
		{`"hex": "0267 00000001 026d 00 01 0502aabb"`, `"hex": "820067 00000001 026d 00 01 0502aabb"`,
			"14 bytes, want 15; byte 0 is 02, want 82", false},
		{`"hex": "0267 00000001 026d 00 01 0502aabb"`, `"hex": "0267 00000001 026d 00 01 0502aa"`,
			"need 2 bytes, have 1", false},
		{`"version": 4`, `"version": 3`, "decoding: ", false},
		{`"version": 4`, `"version": 5`, "Info has versions 0-4", false},
		{`"message": "HeartbeatRequest"`, `"message": "Heartbeat"`, "no such message", false},
		{`"type": "request"`, `"type": "data"`, "Info has request", false},
		{`"apiKey": 12`, `"apiKey": 13`, "Info has API key 12, want 13", false},
		{`"headerVersion": 2`, `"headerVersion": 1`, "Info has header version 2, want 1", false},
		{`"frame": "00000019 000c 0004 00000000`, `"frame": "00000019 000c 0004 00000001`,
			"CorrelationId: got 1, want 0", true},
		{`00000000 0000 00 0267`, `00000000 0000 00 0268`, "GroupId: got h, want g", true},
		{`"frame": "00000019`, `"frame": "0000001a`, "splitting the frame", true},
	} {
		text := strings.Replace(good, change.old, change.new, 1)
		if text == good {
			t.Errorf("the vector does not contain %q", change.old)
		}

		body, frame := check(text)
		problems := body
		if change.inFrame {
			problems = frame
		}

		if !strings.Contains(strings.Join(problems, "\n"), change.problem) {
			t.Errorf("%q instead of %q: got problems %q and %q, want %q",
				change.new, change.old, body, frame, change.problem)
		}
	}
}

// wrong is a message with the decoder of a test.
type wrong struct {
	kafka.HeartbeatRequest
	decode func(src []byte) error
}

func (m *wrong) DecodeWith(src []byte, _ int16, _ kwire.DecodeFlags) error { return m.decode(src) }

var kept []byte

func nullAt(i int) error { return &kwire.Error{Offset: i, Err: kwire.ErrNullNotAllowed} }

// attack must detect decoders that accept invalid input, panic or allocate too
// much, and find no problems with the generated decoder.
func TestAttackFinds(t *testing.T) {
	m := newChecker(t).Models["HeartbeatRequest"]
	v := parseVector(t, good)

	h := &hostile{pkg: messages.Package("kafka")}
	if problems := h.attack(v, m); len(problems) > 0 || h.inputs < 100 {
		t.Errorf("%d inputs, want 100 or more; problems with the generated decoder: %q", h.inputs, problems)
	}

	for problem, decode := range map[string]func([]byte) error{
		"returns no error":      func([]byte) error { return nil },
		"panic decoding":        func(src []byte) error { return nullAt(int(src[3])) },
		"allocates":             func([]byte) error { kept = make([]byte, 1<<20); return nullAt(0) },
		"want bad varint":       func([]byte) error { return nullAt(0) },
		"want null not allowed": func([]byte) error { return kwire.ErrBadVarint },
		"at byte 0 returns no error": func(src []byte) error {
			if src[0] == 0xff {
				return nil
			}
			return nullAt(0)
		},
	} {
		h := &hostile{pkg: generated.Package{New: func(string) kwire.Message { return &wrong{decode: decode} }}}
		if problems := strings.Join(h.attack(v, m), "\n"); !strings.Contains(problems, problem) {
			t.Errorf("want the problem %q, got: %.500s", problem, problems)
		}
	}
}

// prefixes must find all lengths, counts and markers in a body.
func TestPrefixes(t *testing.T) {
	tests := []struct {
		message string
		version int16
		body    string
		want    []prefix
	}{
		{
			"HeartbeatRequest", 3, "000167 00000001 00016d ffff",
			[]prefix{
				{classicString, 0, 2, false, false},
				{classicString, 7, 2, false, false},
				{classicString, 10, 2, true, false},
			},
		},
		{
			"DescribeTopicPartitionsRequest", 0, "02 0261 00 000007d0 01 0274 00000001 00 00",
			[]prefix{
				{compactLen, 0, 1, false, false},
				{compactLen, 1, 1, false, false},
				{tagCount, 3, 1, false, false},
				{marker, 8, 1, true, false},
				{compactLen, 9, 1, false, false},
				{tagCount, 15, 1, false, false},
				{tagCount, 16, 1, false, false},
			},
		},
		{
			// The last tagged field is unknown. Its tag and its size need two bytes each.
			"ApiVersionsResponse", 3, "0000 01 00000000 02 0008 02 0266 0000 0000 00 c801 8000",
			[]prefix{
				{compactLen, 2, 1, false, false},
				{tagCount, 7, 1, false, false},
				{tagSize, 9, 1, false, false},
				{compactLen, 10, 1, false, true},
				{compactLen, 11, 1, false, true},
				{tagCount, 17, 1, false, true},
				{tagSize, 20, 2, false, false},
			},
		},
	}

	c := newChecker(t)
	for _, test := range tests {
		body, err := hex.DecodeString(strings.ReplaceAll(test.body, " ", ""))
		if err != nil {
			t.Fatal(err)
		}

		got, length := prefixes(c.Models[test.message], test.version, body)
		if diff := cmp.Diff(test.want, got, cmp.AllowUnexported(prefix{})); diff != "" || length != len(body) {
			t.Errorf("%s: got length %d, want %d; prefixes (-want +got):\n%s", test.message, length, len(body), diff)
		}
	}
}
