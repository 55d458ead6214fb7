package input_test

import (
	"encoding/hex"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/input"
)

// The advice for each reading.
const (
	oneLine   = "if it is hex, write it on one line, with one space and no other character between the groups"
	keepBytes = "if it is a dump, keep only the bytes"
)

// checkRefused checks that detecting the form of text fails with an error that contains want.
func checkRefused(t *testing.T, text, want string) {
	t.Helper()
	b, err := input.Read([]byte(text), input.Auto)
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("Read(%q) = %x, %v, want an error with %q", text, b, err, want)
	}
}

// checkBytes checks that text has the bytes that want gives in hex, with any spaces.
func checkBytes(t *testing.T, text string, form input.Form, want string) {
	t.Helper()
	b, err := input.Read([]byte(text), form)
	if err != nil || hex.EncodeToString(b) != strings.ReplaceAll(want, " ", "") {
		t.Errorf("Read(%q, %s) = %x, %v, want %s", text, form, b, err, want)
	}
}

// The first group of plain hex, such as a frame's size, must not be dropped as an offset. But the same
// text may be a dump, so the advice for each reading must give the bytes of that reading.
func TestHexThatLooksLikeADumpIsRefusedWithAdviceThatWorks(t *testing.T) {
	for name, test := range map[string]struct {
		text   string
		asDump string // the bytes after the offsets, or "" if the text is invalid as a dump
	}{
		"two spaces, then bytes":     {"00000006  00 00 00 05 00 1b", "00 00 00 05 00 1b"},
		"two spaces, then a request": {"0000000a  00 12 00 00 00 00 00 01 ff ff", "00 12 00 00 00 00 00 01 ff ff"},
		"two spaces, then fields":    {"00000006  00000005 001b", ""},
		"two spaces, then all fields of a request": {
			"00000029  0015 0002 00000007 0002 6d65 00 02 07 6f7264657273 02 00000000 000000000000002a 00 00 00007530 00",
			"",
		},
		"two spaces between fields":  {"00000006  00 00 00 05  00 1b", ""},
		"two spaces, then long row":  {"00000013  00 2f 00 00 00 00 00 07 00 02 6d 65 00 01 67 00 00 00 00", ""},
		"three spaces":               {"00000006   00 00 00 05 00 1b", "00 00 00 05 00 1b"},
		"colon, then fields":         {"00000006: 00000005 001b", "00000005 001b"},
		"bar":                        {"00000006 | 00 00 00 05 00 1b", "00 00 00 05 00 1b"},
		"field that passes for text": {"0000000c  00 00 00 05 00 00 00 00 01  000000", "00 00 00 05 00 00 00 00 01"},
		"body that starts with zero": {"00000000  00 1b", "00 1b"},
		"one field in each line":     {"0000000a\n0012\n0000\n00000001\nffff", ""},
		"two lines":                  {"0000000a  0012 0000\n0000000b ffff", ""},
		"size equals correlation ID": {"00000006\n00000006 00 1b", "00 1b"},
	} {
		t.Run(name, func(t *testing.T) {
			groups := strings.Fields(strings.NewReplacer(":", "", "|", "").Replace(test.text))
			dumpAdvice := keepBytes
			if test.asDump == "" {
				dumpAdvice = "as a dump, it is invalid: line "
			}

			checkRefused(t, test.text, `"`+groups[0]+`" may be bytes or an offset; `+oneLine+"; "+dumpAdvice)

			asHex := strings.Join(groups, " ")
			checkBytes(t, asHex, input.Auto, asHex)
			if test.asDump != "" {
				checkBytes(t, test.asDump, input.Auto, test.asDump)
				checkBytes(t, test.text, input.Dump, test.asDump)
			}
		})
	}
}

func TestUnconfirmedRowIsRefusedWithAdviceThatWorks(t *testing.T) {
	for name, test := range map[string]struct{ text, bytes string }{
		"hexdump without text": {
			"00000010  00 6d 65 00 01 67 00 00  00 01 02 03 04 05 06 07",
			"00 6d 65 00 01 67 00 00  00 01 02 03 04 05 06 07",
		},
		"xxd without text":           {"00000010: 006d 6500 01", "006d 6500 01"},
		"Wireshark's second row":     {"0010   00 6d 65", "00 6d 65"},
		"stale text":                 {"00000010  00 6d 65  .xy", "00 6d 65"},
		"stale text, not ASCII":      {"00000010  e9 6d 65  éxy", "e9 6d 65"},
		"stale text, with a control": {"00000010  01 6d 65  \x01xy", "01 6d 65"},
		"line of dashes after it":    {"00000010  00 6d 65\n---", "00 6d 65"},
	} {
		t.Run(name, func(t *testing.T) {
			checkRefused(t, test.text, keepBytes)

			checkBytes(t, test.bytes, input.Auto, test.bytes)
			checkBytes(t, test.text, input.Dump, test.bytes)
		})
	}
}

// The time that tcpdump prints before a packet can start with an even number of digits.
func TestTimeOfAPacketIsNotTakenForHex(t *testing.T) {
	for name, time := range map[string]string{
		"date":    "2024-05-06 07:08:09.000000",
		"seconds": "1714979289.000000",
	} {
		t.Run(name, func(t *testing.T) {
			checkRefused(t, time+" IP a > b\n\t0x0000:  4500 0028\n", "this looks like a dump, but is invalid")
		})
	}
}

func TestRowIsReadIfSomethingConfirmsItsOffset(t *testing.T) {
	for name, test := range map[string]struct {
		text string
		form input.Form
	}{
		"text":                   {"00000010: 006d 65  .me", input.Auto},
		"text that is not ASCII": {"00000010  00 6d 65  ·me", input.Auto},
		"stale text in borders":  {"00000010  00 6d 65  |.xy|", input.Auto},
		"next offset":            {"00000010  00 6d 65\n00000013", input.Auto},
		"odd number of digits":   {"0000020    00  6d  65", input.Auto},
		"heading":                {"      00 01 02\n0000  00 6d 65", input.Auto},
		"Wireshark's start":      {"0000   00 6d 65", input.Auto},
		"form is given":          {"00000010  00 6d 65", input.Dump},
	} {
		t.Run(name, func(t *testing.T) {
			checkBytes(t, test.text, test.form, "00 6d 65")
		})
	}
}
