package input_test

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/input"
)

// sample has 20 bytes. The last ones look like hexadecimal digits if they are
// printed as text.
var sample = []byte("\x00\x00\x00\x21\x00\x15\x00\x02 cafe babe \x02beef")[:20]

func TestAuto(t *testing.T) {
	tests := map[string]string{
		"digits":             "000000210015000220636166652062616265200262",
		"digits with blanks": "00000021 00150002\n20 63 61 66 65 20 62 61 62 65 20 02\n",
		"a Go literal":       `"\x00\x00\x00\x21\x00\x15\x00\x02\x20\x63\x61\x66\x65\x20\x62\x61\x62\x65\x20\x02"`,
		"a C array": "{0x00, 0x00, 0x00, 0x21, 0x00, 0x15, 0x00, 0x02, 0x20, 0x63,\n" +
			"0x61, 0x66, 0x65, 0x20, 0x62, 0x61, 0x62, 0x65, 0x20, 0x02}",
		"colons":          "00:00:00:21:00:15:00:02:20:63:61:66:65:20:62:61:62:65:20:02",
		"base64":          "AAAAIQAVAAIgY2FmZSBiYWJlIAI=",
		"base64 unpadded": "AAAAIQAVAAIgY2FmZSBiYWJlIAI",
		"raw":             string(sample),
		"xxd": "00000000: 0000 0021 0015 0002 2063 6166 6520 6261  ...!.... cafe ba\n" +
			"00000010: 6265 2002                                be .\n",
		"hexdump -C": "00000000  00 00 00 21 00 15 00 02  20 63 61 66 65 20 62 61  |...!.... cafe ba|\n" +
			"00000010  62 65 20 02                                       |be .|\n00000014\n",
		"xxd, copied from a web page": "" +
			"00000000:\u00a00000\u00a00021\u00a00015\u00a00002\u00a02063\u00a06166\u00a06520\u00a06261" +
			"\u00a0\u00a0...!....\u00a0cafe\u00a0ba\n" +
			"00000010:\u00a06265\u00a02002\u00a0\u00a0be\u00a0.\n",
		"Wireshark": "0000   00 00 00 21 00 15 00 02 20 63 61 66 65 20 62 61   ...!.... cafe ba\n" +
			"0010   62 65 20 02                                       be .\n",
		"a layout": "       0  1  2  3  4  5  6  7  8  9  A  B  C  D  E  F\n" +
			"0000  00 00 00 21 00 15 00 02 20 63 61 66 65 20 62 61\n0010  62 65 20 02\n",
		"one line of groups": "00000021 00150002 20636166 65206261 62652002",
		"Netty": "         +-------------------------------------------------+\n" +
			"         |  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |\n" +
			"+--------+-------------------------------------------------+----------------+\n" +
			"|00000000| 00 00 00 21 00 15 00 02 20 63 61 66 65 20 62 61 |...!.... cafe ba|\n" +
			"|00000010| 62 65 20 02                                     |be .            |\n" +
			"+--------+-------------------------------------------------+----------------+",
		"Format-Hex of Windows PowerShell": "           Path: C:\\temp\\request.bin\r\n\r\n" +
			"           00 01 02 03 04 05 06 07 08 09 0A 0B 0C 0D 0E 0F\r\n\r\n" +
			"00000000   00 00 00 21 00 15 00 02 20 63 61 66 65 20 62 61  ...!.... cafe ba\r\n" +
			"00000010   62 65 20 02                                      be .\r\n",
		"Format-Hex of PowerShell 7": "   Label: String (System.String) <2A5F6F8B>\n\n" +
			"          Offset Bytes                                           Ascii\n" +
			"                 00 01 02 03 04 05 06 07 08 09 0A 0B 0C 0D 0E 0F\n" +
			"          ------ ----------------------------------------------- -----\n" +
			"0000000000000000 00 00 00 21 00 15 00 02 20 63 61 66 65 20 62 61 ...!.... cafe ba\n" +
			"0000000000000010 62 65 20 02                                     be .\n",
		"special characters after the bytes": "" +
			"00000000: 00 00 00 21 00 15 00 02 20 63 61 66 65 20 62 61  ···!···· cafe ba\n" +
			"00000010: 62 65 20 02                                      be ·\n",
		"control characters after the bytes": "" +
			"00000000   00 00 00 21 00 15 00 02 20 63 61 66 65 20 62 61  ...!.\x15.\x02 cafe ba\r\n" +
			"00000010   62 65 20 02                                      be \x02\r\n",
		"Windows-1252 after the bytes": "" +
			"00000000   00 00 00 21 00 15 00 02 20 63 61 66 65 20 62 61  \xb7\xb7\xb7!\xb7\xb7\xb7\xb7 cafe ba\r\n" +
			"00000010   62 65 20 02                                      be \xb7\r\n",
		"a test in Go": "// The header and the body.\nvar request = []byte{\n" +
			"\t0x00, 0x00, 0x00, 0x21, // size\n" +
			"\t0x00, 0x15, 0x00, 0x02, /* key,\n version */\n" +
			"\t' ', 'c', 'a', 'f', 'e', ' ', 'b', 'a', 'b', 'e', ' ',\n\t0x02,\n}\n",
		"an assignment": "b=[0,0,0,33,0,21,0,2,32,99,97,102,101,32,98,97,98,101,32,2]",
		"a test in Python": "[\n  0, 0, 0, 33,  # size\n" +
			"  0, 21, 0, 2, 32, 99, 97, 102, 101, 32, 98, 97, 98, 101, 32, 2,\n]",
		"strings and pluses": `"\x00\x00\x00!" +` + "\n\t" + `"\x00\x15\x00\x02" + " cafe babe \x02"`,
		"old line ends": "00000000: 0000 0021 0015 0002 2063 6166 6520 6261  ...!.... cafe ba\r" +
			"00000010: 6265 2002                                be .\r",
		"od": "0000000 00 00 00 21 00 15 00 02 20 63 61 66 65 20 62 61\n0000020 62 65 20 02\n0000024\n",
		"Follow TCP Stream of Wireshark": "" +
			"00000000  00 00 00 21 00 15 00 02  20 63 61 66 65 20 62 61  ...!....  cafe ba\n" +
			"00000010  62 65 20 02                                       be .\n",
		"both sides of a stream": "00000000  00 00 00 21 00 15                                 ...!..\n" +
			"\t00000000  00 02 20 63 61 66 65 20  62 61 62 65 20             .. cafe  babe \n" +
			"00000006  02                                                .\n",
		"both sides with spaces": "00000000  00 00 00 21 00                                    ...!.\n" +
			"00000005  15 00                                             ..\n\n" +
			"    00000000  02 20 63 61 66 65 20 62  61 62 65 20 02             . cafe b abe .\n",
		"an indented dump": "    00000000  00 00 00 21 00 15 00 02  20 63 61 66 65 20 62 61  |...!.... cafe ba|\n" +
			"    00000010  62 65 20 02                                       |be .|\n",
		"a packet of Wireshark": "0000  45 00 00 3c 00 01 40 00 40 06 00 00 0a 00 00 01   E..<..@.@.......\n" +
			"0010  0a 00 00 02 c3 50 23 84 00 00 00 01 00 00 00 01   .....P#.........\n" +
			"0020  50 18 02 00 00 00 00 00 00 00 00 21 00 15 00 02   P..........!....\n" +
			"0030  20 63 61 66 65 20 62 61 62 65 20 02                cafe babe .\n",
		"a packet with Ethernet as a hex stream": "0000000000000000000000000800" +
			"4500003c000140004006000" + "00a0000010a000002c350238400000001000000015018020000000000" +
			"000000210015000220636166652062616265" + "2002",
		"a packet with IPv6": "60000000" + "002806400000000000000000000000000000000100000000000000000000000000000001" +
			"c350238400000001000000015018020000000000" +
			"000000210015000220636166652062616265" + "2002",
		"tcpdump -x": "12:00:00.000000 IP 10.0.0.1.50000 > 10.0.0.2.9092: Flags [P.], " +
			"seq 1:21, ack 1, win 512, length 20\n" +
			"\t0x0000:  4500 003c 0001 4000 4006 0000 0a00 0001\n\t0x0010:  0a00 0002 c350 2384 0000 0001 0000 0001\n" +
			"\t0x0020:  5018 0200 0000 0000 0000 0021 0015 0002\n\t0x0030:  2063 6166 6520 6261 6265 2002\n",
		"tcpdump -X": "\t0x0000:  4500 003c 0001 4000 4006 0000 0a00 0001  E..<..@.@.......\n" +
			"\t0x0010:  0a00 0002 c350 2384 0000 0001 0000 0001  .....P#.........\n" +
			"\t0x0020:  5018 0200 0000 0000 0000 0021 0015 0002  P..........!....\n" +
			"\t0x0030:  2063 6166 6520 6261 6265 2002            .cafe.babe..\n",
		"a JSON string": `"000000210015000220636166652062616265200 2"`[:39] + `02"`,
		"text of digits": "0000   00 00 00 21 00 15 00 02 20 63   aa bb\n" +
			"000a   61 66 65 20 62 61 62 65 20 02   cc dd\n",
	}

	for name, text := range tests {
		want := sample
		if name == "digits" {
			want = append(bytes.Clone(sample), 'b')
		}

		got, err := input.Read([]byte(text), input.Auto)
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}

// TestEscapes: ambiguous escapes must be rejected. For example, Rust writes a
// zero as \0 even before digits, where other languages have octal escapes of up
// to three digits.
func TestEscapes(t *testing.T) {
	for text, want := range map[string]string{
		`"\0\0\0!\0"`:          "\x00\x00\x00!\x00",
		`"\000\0005\023"`:      "\x00\x005\x13",
		`b"\0\0\05\x12"`:       "may be",
		`"\0\01\0"`:            "may be",
		`"\x13\012"`:           "may be",
		`"\u0000\u007f"`:       "\x00\x7f",
		`"\x00\u0080"`:         "\x00\xc2\x80", // only Go has both
		`"\u0000\u00ff"`:       "may be",
		`"\u0000\u20ac\u00ff"`: "may be",
		`"\u0000\ufffd"`:       "are lost",
	} {
		got, err := input.Read([]byte(text), input.Auto)
		if err != nil {
			got = []byte(err.Error())
		}
		if !strings.Contains(string(got), want) || (err == nil && string(got) != want) {
			t.Errorf("%s: found %q, want %q", text, got, want)
		}
	}
}

func TestErrors(t *testing.T) {
	tests := []struct {
		text string
		form input.Form
		want string
	}{
		{"0000002", input.Hex, "odd number of digits"},
		{"00zz", input.Hex, `"z" in line 1, column 3`},
		{"not: bytes?", input.Auto, "not hex"},
		{"AA*A", input.Base64, "not base64"},
		{"hello", input.Dump, "line 1"},
		{"", input.Dump, "no line begins"},
		{"0000 00 01\n0003 02\n", input.Dump, "line 1: found 2 bytes"},
		{"0000 00 01\nffffffff 02\n", input.Dump, "too far"},
	}
	for _, test := range tests {
		if _, err := input.Read([]byte(test.text), test.form); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%q as %s: found the error %v, want one with %q", test.text, test.form, err, test.want)
		}
	}
}

// TestTools parses the output of the tools that are installed on this machine.
func TestTools(t *testing.T) {
	data := make([]byte, 400) // some tools omit repeated lines, such as the last 100 zeros
	for i := range 300 {
		data[i] = byte(i)
	}

	for _, command := range []string{
		"xxd",
		"xxd -c 8",
		"xxd -p",
		"hexdump -C",
		"od -A x -t x1 -v",
		"od -tx1",
		"od -A d -tx1",
		"od -t x1z",
		"xxd -i",
		"hexdump -C -v",
		"base64",
		"base64 -w 0",
	} {
		t.Run(command, func(t *testing.T) {
			for _, n := range []int{1, 7, 8, 9, 16, 17, 300, 400} {
				args := strings.Fields(command)
				cmd := exec.Command(args[0], args[1:]...)
				cmd.Stdin = bytes.NewReader(data[:n])
				text, err := cmd.Output()
				if err != nil {
					t.Skipf("needs %s: %v", command, err)
				}

				got, err := input.Read(text, input.Auto)
				if err != nil || !bytes.Equal(got, data[:n]) {
					t.Errorf("%d bytes: found %x, error %v\n%s", n, got, err, text)
				}
			}
		})
	}
}

func FuzzRead(f *testing.F) {
	f.Add("00000000: 0000 0021 0015 0002  ...!....\n", "dump")
	f.Add("00000000  00 01  ..\n\t00000000  02\n00000002  03\n", "auto")
	f.Add("0x00, 0x01", "hex")
	f.Add("AAEC", "base64")
	f.Add("b = bytes()", "auto")
	f.Add("[0, 10, -1]", "auto")
	f.Add(`b"\x00\n"`, "auto")
	f.Add("0000000 00 01\n*\n0000020\n", "auto")
	f.Add("\t0x0000:  4500 0029 0001 4000 4006 0000\n", "auto")

	f.Fuzz(func(t *testing.T, text, form string) {
		got, err := input.Read([]byte(text), input.Form(form))
		if err != nil {
			return
		}

		// Only dumps, in which an asterisk replaces repeated lines, may be shorter.
		if len(got) > len(text) && !strings.Contains(text, "*") {
			t.Errorf("found %d bytes in a text of %d", len(got), len(text))
		}

		// The result must be the same after writing and parsing it in other forms.
		for form, again := range map[input.Form]string{
			input.Hex:    hex.EncodeToString(got),
			input.Base64: base64.StdEncoding.EncodeToString(got),
			input.Raw:    string(got),
		} {
			if back, err := input.Read([]byte(again), form); err != nil || !bytes.Equal(back, got) {
				t.Errorf("%x as %s: found %x, error %v", got, form, back, err)
			}
		}
	})
}
