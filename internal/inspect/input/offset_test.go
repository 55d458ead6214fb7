package input_test

import (
	"encoding/hex"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/input"
)

// The first group of plain hex, such as a frame's size, must not be dropped as an offset.
func TestHexThatLooksLikeADumpIsRefusedWithAdviceThatWorks(t *testing.T) {
	for name, text := range map[string]string{
		"two spaces, then bytes":     "00000006  00 00 00 05 00 1b",
		"two spaces, then fields":    "00000006  00000005 001b",
		"two spaces between fields":  "00000006  00 00 00 05  00 1b",
		"two spaces, then long row":  "00000013  00 2f 00 00 00 00 00 07 00 02 6d 65 00 01 67 00 00 00 00",
		"three spaces":               "00000006   00 00 00 05 00 1b",
		"colon, then fields":         "00000006: 00000005 001b",
		"bar":                        "00000006 | 00 00 00 05 00 1b",
		"field that passes for text": "0000000c  00 00 00 05 00 00 00 00 01  000000",
		"body that starts with zero": "00000000  00 1b",
		"one field in each line":     "0000000a\n0012\n0000\n00000001\nffff",
		"two lines":                  "0000000a  0012 0000\n0000000b ffff",
		"size equals correlation ID": "00000006\n00000006 00 1b",
	} {
		t.Run(name, func(t *testing.T) {
			groups := strings.Fields(strings.NewReplacer(":", "", "|", "").Replace(text))

			b, err := input.Read([]byte(text), input.Auto)

			want := `"` + groups[0] + `" may be bytes or an offset; if it is hex, write it on one line`
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("Read(%q) = %x, %v, want an error with %q", text, b, err, want)
			}
			b, err = input.Read([]byte(strings.Join(groups, " ")), input.Auto)
			if err != nil || hex.EncodeToString(b) != strings.Join(groups, "") {
				t.Errorf("with single spaces, Read() = %x, %v, want %s", b, err, groups)
			}
		})
	}
}

func TestRowIsReadIfSomethingConfirmsItsOffset(t *testing.T) {
	for name, test := range map[string]struct {
		text string
		form input.Form
	}{
		"text":                  {"00000010: 006d 65  .me", input.Auto},
		"stale text in borders": {"00000010  00 6d 65  |.xy|", input.Auto},
		"next offset":           {"00000010  00 6d 65\n00000013", input.Auto},
		"odd number of digits":  {"0000020    00  6d  65", input.Auto},
		"heading":               {"      00 01 02\n0000  00 6d 65", input.Auto},
		"Wireshark's start":     {"0000   00 6d 65", input.Auto},
		"form is given":         {"00000010  00 6d 65", input.Dump},
	} {
		t.Run(name, func(t *testing.T) {
			b, err := input.Read([]byte(test.text), test.form)

			if err != nil || string(b) != "\x00me" {
				t.Errorf("Read(%q) = %x, %v, want the bytes after the offset", test.text, b, err)
			}
		})
	}
}
