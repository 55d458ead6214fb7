package input_test

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/input"
)

func TestWrappedBase64OfMostlyZerosIsRead(t *testing.T) {
	want := make([]byte, 60)
	copy(want[11:], []byte{2, 0, 0, 1, 2, 1, 2})
	text := "AAAAAAAAAAAAAAACAAABAgEC" + strings.Repeat("A", 52) + "\nAAAA\n" // as the base64 command wraps it

	got, err := input.Read([]byte(text), input.Auto)

	if err != nil || !bytes.Equal(got, want) {
		t.Errorf("Read(%q) = %x, %v, want %x", text, got, err, want)
	}
}

var near = regexp.MustCompile(`, near "(?:[^"\\]|\\.)*",`)

// withoutNeighbors returns the text of err without the characters around a position.
func withoutNeighbors(err error) string { return near.ReplaceAllString(err.Error(), "") }

func TestHexWithCommentsIsNoDumpWithAWrongOffset(t *testing.T) {
	const text = "00000002  # size (2)\n# body\n001b"

	got, err := input.Read([]byte(text), input.Auto)

	if want := []byte{0, 0, 0, 2, 0, 0x1b}; err != nil || !bytes.Equal(got, want) {
		t.Errorf("Read(%q) = %x, %v, want %x", text, got, err, want)
	}
}

func TestCommentAtTheStartOfALineIsNoWrongOffset(t *testing.T) {
	for name, text := range map[string]string{
		"before digits": "00000002  # size (2)\n#0000\n001b",
		"after digits":  "00000002  # size (2)\n001b# body",
		"in two lines":  "00000002  /* size (2), to\ndecode it */\n001b",
	} {
		t.Run(name, func(t *testing.T) {
			got, err := input.Read([]byte(text), input.Auto)

			if want := []byte{0, 0, 0, 2, 0, 0x1b}; err != nil || !bytes.Equal(got, want) {
				t.Errorf("Read(%q) = %x, %v, want %x", text, got, err, want)
			}
		})
	}
}

func TestBase64WithMarginsIsNoDumpWithAWrongOffset(t *testing.T) {
	text := strings.Repeat("A", 64) + "  \nAAAAgAAA"

	got, err := input.Read([]byte(text), input.Auto)

	if want := append(make([]byte, 51), 0x80, 0, 0); err != nil || !bytes.Equal(got, want) {
		t.Errorf("Read(%q) = %x, %v, want %x", text, got, err, want)
	}
}

func TestErrorQuotesTheNeighbors(t *testing.T) {
	for text, want := range map[string]string{
		"payload: 00 00 00 06":                         `"p" in line 1, column 1, near "payload: 00",`,
		`Response: b'\x00\x00'`:                        `"R" in line 1, column 1, near "Response: b'",`,
		`bytearray(b'\x00\x01`:                         `near "bytearray(b'`,
		"00 01\n02 0g\n04":                             `near "02 0g",`,
		strings.Repeat("00", 900) + "abcdefl123456789": `column 1807, near "000000abcdefl12345678`,
	} {
		if b, err := input.Read([]byte(text), input.Auto); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Read(%.30q) = %x, %v, want an error with %q", text, b, err, want)
		}
	}
}

func TestErrorSaysWhereAndWhatToDo(t *testing.T) {
	const correct = " is not a hex digit; correct it, or paste only the bytes"
	const odd = " has an odd number of digits; remove the space after it if that splits a byte, or else look for a missing or extra digit"
	for name, test := range map[string]struct{ text, want string }{
		"groups":                {"0000 0021\n0150 00g2", `"g" in line 2, column 8` + correct},
		"margins":               {"\n\n   00 1g", `"g" in line 3, column 8` + correct},
		"Windows":               {"\ufeff0000\r\n0O21\r\n", `"O" in line 2, column 2` + correct},
		"no-break spaces":       {"00\u00a001\u00a0l2", `"l" in line 1, column 7` + correct},
		"like base64":           {"000000210015000g", `"g" in line 1, column 16` + correct},
		"colons":                {"00:21:1z", `"z" in line 1, column 8` + correct},
		"one mark":              {"0x0000002o", `"o" in line 1, column 10` + correct},
		"escapes":               {`\x00\x2o`, `"o" in line 1, column 8` + correct},
		"code with comments":    {"b := []byte{ // not 0x1g\n\t0x00, 0x1g,\n}", `"g" in line 2, column 11` + correct},
		"like a comment":        {"00 01 # 02", `"#" in line 1, column 7` + correct},
		"literal":               {`b"\x00\x2o"`, `"o" in line 1, column 10` + correct},
		"xxd":                   {"00000000: 0000 00l3  ....", `"l" in line 1, column 18 is not a hex digit; correct it`},
		"offset of hexdump":     {"00000000  00 13  |..|\n0000000O  00 01  |..|", `"O" in line 2, column 8` + correct},
		"offset of xxd":         {"00000000: 0013  ..\n0000000O: 0001  ..", `"O" in line 2, column 8` + correct},
		"comma after a frame":   {"00 00 00 13 00 2f 00 00 00 00 00 07 00 02 6d 65 00 01 67 00 00 00 00,", `"," in line 1, column 69` + correct},
		"comma after two bytes": {"001b,", `"," in line 1, column 5` + correct},
		"dash for a zero":       {"00 00 00 13 -0 2f", `"-" in line 1, column 13` + correct},
		"colon without spaces":  {"00000013002f:00000000000700026d65", `":" in line 1, column 13` + correct},
		"first mark missing":    {"00 0x01 0x02", `"00" in line 1, column 1 is not a byte; write one as 0x0f`},
		"last comma":            {"00 00 00 13,", `"," in line 1, column 12` + correct},
		"hexdump":               {"0000  00 13\n0002  00 0g 67", `"g" in line 2, column 11 is not a hex digit; correct it`},
		"dump with margins":     {"\n\n  0000  00 1g\n  0002  00 01", `"g" in line 3, column 13`},
		"dump with any text":    {"0000  00 1g  .\u00e9", `"g" in line 1, column 11`},
		"stream":                {"00000000  00 01\n    00000000  00 1g", `"g" in line 2, column 19`},
		"hex in quotes":         {"\n \"00 1g\"", `"g" in line 2, column 7` + correct},
		"escape and text":       {`b"\x00\x2orders"`, `"o" in line 1, column 10` + correct},
		"cut base64":            {"AAAAFAAAAAkAAAAAAAIGb3JkZ", "not base64: illegal base64 data at input byte 24; copy all of it"},
		"words":                 {"hello, this is not hex", `"h" in line 1, column 1` + correct},
		"decimal":               {"[10,\n 1o]", `"1o" in line 2, column 2 is not a decimal number from -128 to 255; correct it`},
		"missing digit":         {"0000 000 0021", `"000" in line 1, column 6` + odd},
		"space within a byte":   {"0000 00007 530 00", `"00007" in line 1, column 6` + odd},
		"cut within a byte":     {"0000 0021 001", "odd number of digits: 11; at least one is missing or extra"},
		"color codes":           {"00000000: \x1b[1;37m00\x1b[0m\x1b[1;31m13\x1b[0m", "the input has the color codes of a terminal"},
		"color codes in UTF-16": {inUTF16("00000000: \x1b[1;37m00\x1b[0m13"), "the input has the color codes of a terminal"},
	} {
		t.Run(name, func(t *testing.T) {
			b, err := input.Read([]byte(test.text), input.Auto)

			if err == nil || !strings.Contains(withoutNeighbors(err), test.want) {
				t.Errorf("Read(%q) = %x, %v, want an error with %q", test.text, b, err, test.want)
			}
		})
	}
}
