package tap_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/tap"
)

// A client gets the tap's address, or the user gets one warning.
func TestRewriteOrWarn(t *testing.T) {
	const broker, own = "\x02b\x00\x00\x00\x01", "\x0910.0.0.9\x00\x00\x00\x07"
	var (
		// Flexible responses, from the tagged fields of the header on.
		brokers  = "\x02" + number(1) + broker + "\x00\x00"
		metadata = "\x00" + number(0) + brokers + "\x00" + number(1) + "\x01\x00\x00\x00"
		produce  = "\x00\x01" + number(0) + "\x00"
		tagged   = "\x00\x01" + number(0) + "\x01\x09\x06" + broker
	)
	known := catalog(t)

	for _, test := range []struct {
		name, api, response string
		catalog             *layout.Catalog
		isRewritten         bool
		warning             string
	}{
		{"exact", "\x00\x03\x00\x0d", metadata, known, true, ""},
		{"trailing bytes", "\x00\x03\x00\x0d", metadata + "\x00ab", known, true, ""},
		{"trailing bytes in FindCoordinator", "\x00\x0a\x00\x03",
			"\x00" + number(0) + "\x00\x00\x00" + number(1) + broker + "\x00?",
			known, true, ""},
		{"truncated", "\x00\x03\x00\x0d", metadata[:len(metadata)-2], known, false,
			"Metadata v13: the response is malformed at byte"},
		{"padded varint", "\x00\x03\x00\x0d", "\x80" + metadata, known, false,
			"Metadata v13: replacing them would change other bytes"},
		{"newer version, same layout", "\x00\x03\x00\x63", metadata, known, true, ""},
		{"newer version, more fields", "\x00\x03\x00\x63", metadata + number(0), known, false,
			"Metadata v99: the schemas lack this version"},
		{"newer version, no addresses", "\x00\x00\x00\x63", produce, known, false, ""},
		{"newer version, unknown tagged field", "\x00\x00\x00\x63", tagged, known, false,
			"Produce v99: the schemas lack some of its tagged fields"},
		{"known version, unknown tagged field", "\x00\x00\x00\x0a", tagged, known, false, ""},
		{"newer Produce, more fields", "\x00\x00\x00\x63", produce + number(0), known, false,
			"Produce v99: the schemas lack this version"},
		{"malformed in a version without addresses", "\x00\x00\x00\x09", "\x00\x7f", known, false, ""},
		{"API without a schema", "\x00\x03\x00\x0d", metadata, &layout.Catalog{}, false,
			"Metadata v13: the schemas lack this version"},
	} {
		var requests, responses, want []byte
		for id := range 2 {
			requests = append(requests, framed(test.api+number(id)+"\xff\xff\x00")...)
			responses = append(responses, framed(number(id)+test.response)...)
			want = append(want, framed(number(id)+strings.Replace(test.response, broker, own, 1))...)
		}
		if !test.isRewritten {
			want = responses
		}

		var log log
		if _, got := tap.ForwardAndLog(test.catalog, requests, responses, log.add); !bytes.Equal(got, want) {
			t.Errorf("%s: the client received %x, want %x", test.name, got, want)
		}
		checkWarning(t, test.name, log.lines, test.warning)
	}
}

func TestWarnAboutSharedCorrelationID(t *testing.T) {
	for api, want := range map[string]string{
		"\x00\x03\x00\x0d": "Metadata v13: several pending requests have the same correlation ID",
		"\x00\x00\x00\x0a": "", // Produce, which has no response if acks is 0
	} {
		var log log
		tap.ForwardAndLog(catalog(t), bytes.Repeat(framed(api+number(0)+"\xff\xff\x00"), 2), nil, log.add)
		checkWarning(t, "two requests", log.lines, want)
	}
}

func TestWarnAboutTLS(t *testing.T) {
	var log log
	tap.ForwardAndLog(catalog(t), []byte("\x16\x03\x01\x00\x05hello"), nil, log.add)
	checkWarning(t, "TLS", log.lines, "cannot rewrite the addresses in TLS connections")
}

// checkWarning checks that lines is one warning that contains want, or empty if want is.
func checkWarning(t *testing.T, name string, lines []string, want string) {
	t.Helper()
	if want == "" && len(lines) == 0 {
		return
	}
	if want == "" || len(lines) != 1 || !strings.Contains(lines[0], want) ||
		!strings.HasPrefix(lines[0], "warning: clients may bypass the tap: ") {
		t.Errorf("%s: got the log %q, want the warning %q", name, lines, want)
	}
}
