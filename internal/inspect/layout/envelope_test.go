package layout_test

import (
	"encoding/hex"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// The parts of a MetadataRequest v9 as bytes and as JSON.
const (
	metadataSize   = "00000016"
	metadataHeader = "0003 0009 00000007 0002 6d65 00" // API key, version, correlation ID, client ID, no tags
	metadataBody   = "02 03 6162 00 01 00 00 00"       // one topic, three flags, no tags

	metadataHeaderJSON = `{"requestApiKey":3,"requestApiVersion":9,"correlationId":7,"clientId":"me"}`
	metadataBodyJSON   = `{"topics":[{"name":"ab"}],"allowAutoTopicCreation":true,` +
		`"includeClusterAuthorizedOperations":false,"includeTopicAuthorizedOperations":false}`
)

// decodeValues decodes a MetadataRequest v9 with its values.
func decodeValues(t *testing.T, parts layout.Parts, digits string) *layout.Decoded {
	t.Helper()
	catalog := embedded(t)
	d, err := catalog.Decode(hextest.Bytes(t, digits), find(t, catalog, "MetadataRequest"), 9, parts,
		layout.Options{Values: true})
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// TestEnvelope: opening the envelope of a message must restore its bytes.
func TestEnvelope(t *testing.T) {
	catalog := embedded(t)
	for _, test := range []struct {
		parts        layout.Parts
		digits, want string
	}{
		{layout.BodyOnly, metadataBody,
			`{"message":"MetadataRequest","version":9,"parts":"body","body":` + metadataBodyJSON + `}`},
		{layout.WithHeader, metadataHeader + metadataBody,
			`{"message":"MetadataRequest","version":9,"parts":"header","header":` + metadataHeaderJSON +
				`,"body":` + metadataBodyJSON + `}`},
		{layout.WholeFrame, metadataSize + metadataHeader + metadataBody,
			`{"message":"MetadataRequest","version":9,"parts":"frame","header":` + metadataHeaderJSON +
				`,"body":` + metadataBodyJSON + `}`},
	} {
		d := decodeValues(t, test.parts, test.digits)
		text, err := d.Envelope()
		if diff := cmp.Diff(test.want, string(text)); err != nil || diff != "" {
			t.Errorf("%v (-want +got):\n%s", err, diff)
		}

		back, err := catalog.Open(text)
		if err != nil || hex.EncodeToString(back) != strings.ReplaceAll(test.digits, " ", "") {
			t.Errorf("opening %s returned %x, error %v, want %s", text, back, err, test.digits)
		}
		if !catalog.Reversible(d) {
			t.Errorf("Reversible returned false for %s", test.digits)
		}
	}

	if _, err := decodeValues(t, layout.BodyOnly, "02").Envelope(); err == nil ||
		!strings.HasPrefix(err.Error(), "MetadataRequest v9 is corrupt: array length ") {
		t.Errorf("corrupt message: found the error %v", err)
	}
}

// TestNotReversible: Reversible must return false for messages that Kafka would
// encode differently, and for values that JSON cannot represent.
func TestNotReversible(t *testing.T) {
	for name, digits := range map[string]string{
		"needless zeros in a varint": metadataHeader + "02 8300 6162 00 01 00 00 00",
		"a client ID not in UTF-8":   "0003 0009 00000007 0002 6dff 00" + metadataBody,
		"a topic not in UTF-8":       metadataHeader + "02 03 61ff 00 01 00 00 00",
	} {
		if d := decodeValues(t, layout.WithHeader, digits); d.Fault != nil || embedded(t).Reversible(d) {
			t.Errorf("%s: Reversible returned true; fault %v", name, d.Fault)
		}
	}

	if d := decodeValues(t, layout.BodyOnly, metadataBody+"ff"); !embedded(t).Reversible(d) {
		t.Error("Reversible returned false because of bytes after the message")
	}
}

// TestOpenRejections changes one thing in a valid envelope. Opening it must fail.
func TestOpenRejections(t *testing.T) {
	tooLong := strings.Repeat("x", 32768)
	good := `{"message":"MetadataRequest","version":9,"parts":"header","header":` + metadataHeaderJSON +
		`,"body":` + metadataBodyJSON + `}`

	for _, test := range []struct{ old, new, want string }{
		{good, `[]`, "want an object, found array"},
		{`"version":9`, `"version":9.0`, `invalid "version": found number 9.0`},
		{`"message":"MetadataRequest",`, ``, `"message" is missing`},
		{`"message"`, `"more":1,"message"`, `unknown field "more"`},
		{`"MetadataRequest"`, `"Metadata"`, `unknown message "Metadata"`},
		{`"version":9,`, ``, `"version" is missing`},
		{`"parts":"header"`, `"parts":"all"`, `invalid "parts" "all": want body, header, frame or prefix`},
		{`"body":` + metadataBodyJSON, `"body":null`, "want an object, found null"},
		{`,"body":` + metadataBodyJSON, ``, `"body" is missing`},
		{`"parts":"header"`, `"parts":"prefix"`, `"header" is not allowed if "parts" is "prefix"`},
		{`"parts":"header"`, `"parts":"body"`, `"header" is not allowed if "parts" is "body"`},
		{`"header":` + metadataHeaderJSON + `,`, ``, `"header" is missing`},
		{`"version":9`, `"version":99`, "MetadataRequest has no version 99"},
		{`"correlationId":7`, `"correlationId":"7"`, "RequestHeader v2: CorrelationId: want a number"},
		{`"clientId":"me"`, `"clientId":"` + tooLong + `"`,
			"RequestHeader v2: ClientId: a string of 32768 bytes is too long"},
		{`"name":"ab"`, `"name":"` + tooLong + `"`,
			"MetadataRequest v9: Topics[0].Name: a string of 32768 bytes is too long"},
		{`"name":"ab"`, `"name":7`, "MetadataRequest v9: Topics[0].Name: want a string"},
		{`"MetadataRequest"`, `"LeaderChangeMessage"`, "LeaderChangeMessage has no version 9"},
		{`"MetadataRequest","version":9`, `"LeaderChangeMessage","version":0`,
			"LeaderChangeMessage is not a request or response, so it has no header"},
	} {
		_, err := embedded(t).Open([]byte(strings.Replace(good, test.old, test.new, 1)))
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("with %.100s: found the error %v, want %s", test.new, err, test.want)
		}
	}
}

// TestIdentify: a request must be identified by its header.
func TestIdentify(t *testing.T) {
	for _, test := range []struct {
		digits string
		parts  layout.Parts
		want   string // the error or the name of the message
	}{
		{"0003 0009", layout.WithHeader, "MetadataRequest"},
		{"00000016 0003 0009", layout.WholeFrame, "MetadataRequest"},
		{"0003 00", layout.WithHeader, "3 bytes cannot be a request"},
		{"00000016 0003 00", layout.WholeFrame, "7 bytes cannot be a request"},
		{"7fff 0000", layout.WithHeader, "unknown API key 32767"},
		{"0003 7fff", layout.WithHeader, "unknown version 32767 of MetadataRequest (known: 0-13)"},
	} {
		m, version, err := embedded(t).Identify(hextest.Bytes(t, test.digits), test.parts)

		got := ""
		if err != nil {
			got = err.Error()
		} else {
			got = m.Name
		}
		if got != test.want || (err == nil && version != 9) {
			t.Errorf("%s: %s v%d, want %s", test.digits, got, version, test.want)
		}
	}
}
