package compare

import (
	"encoding/binary"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf16"
)

func inUTF16(order binary.AppendByteOrder, text string) string {
	var b []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		b = order.AppendUint16(b, unit)
	}
	return string(b)
}

// savedLists has one list in the forms in which people save it.
var savedLists = map[string]string{
	"plain":           "Ping 0-2\nWatch 1\n",
	"no_last_newline": "Ping 0-2\nWatch 1",
	"CRLF":            "\r\nPing 0-2 \r\n\r\nWatch 1\r\n",
	"CR":              "# Removed\rPing 0-2 # March\rWatch 1\r",
	"BOM":             "\ufeffPing 0-2\nWatch 1\n",
	"UTF-16LE":        inUTF16(binary.LittleEndian, "\ufeffPing 0-2\r\nWatch 1\r\n"),
	"UTF-16BE":        inUTF16(binary.BigEndian, "\ufeff# Größe\nPing 0-2\nWatch 1\n"),
	"Windows-1252":    "# Caf\xe9\nPing 0-2\nWatch 1\n",
	"comments":        "// Peek 0\nPing 0-2# since March\nWatch 1 // Peek 0\n",
	"spacing":         "\tPing\t0-2\n  Watch\u00a01  \n",
}

// entries returns the lines of a list in their plain form.
func entries(r *Removals) []string {
	var lines []string
	for _, line := range r.lines {
		lines = append(lines, line.name+" "+line.versions.String())
	}
	return lines
}

func TestListIsReadAsPeopleSaveIt(t *testing.T) {
	for name, text := range savedLists {
		t.Run(name, func(t *testing.T) {
			list, err := ParseRemovals("list", []byte(text))

			if err != nil {
				t.Fatal(err)
			}
			if got, want := entries(list), []string{"Ping 0-2", "Watch 1"}; !slices.Equal(got, want) {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

var malformedLines = []string{
	"Ping", "Ping none", "Ping 0 1", "Ping 0,1", "Ping 2-0", "Ping v0", "Ping 32768", "Ping 0Watch 0", "- Ping 0", "<<<<<<< HEAD",
}

func TestMalformedLineIsAnErrorWithItsPosition(t *testing.T) {
	for _, line := range malformedLines {
		for _, end := range []string{"\n", "\r\n", "\r"} {
			_, err := ParseRemovals("list", []byte("Watch 0"+end+end+line+end))

			want := fmt.Sprintf(`list:3: want a name and the versions that it has lost, as in "Ping 0-2", not %q`, line)
			if err == nil || err.Error() != want {
				t.Errorf("%q: got %v, want %s", line+end, err, want)
			}
		}
	}
}

func TestErrorNamesAWrongEncoding(t *testing.T) {
	for name, text := range map[string]string{
		"UTF-16_appended_to_UTF-8": "Ping 0\n" + inUTF16(binary.LittleEndian, "Watch 0\r\n"),
		"UTF-8_appended_to_UTF-16": inUTF16(binary.LittleEndian, "\ufeffPing 0\r\n") + "Watch 0\n",
		"UTF-16_without_BOM":       inUTF16(binary.LittleEndian, "# Removed\nWatch 0\n"),
		"typographic_dash":         "Ping 0\nWatch 0\u20132\n",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := ParseRemovals("list", []byte(text))

			if err == nil || !strings.HasPrefix(err.Error(), "list:2: ") || !strings.Contains(err.Error(), "save the whole file as UTF-8") {
				t.Errorf("got %v, want an error at list:2 that names the encoding", err)
			}
		})
	}
}

// Any text is either a list that means the same in its plain form, or gives one printable line with a position.
func FuzzParseRemovals(f *testing.F) {
	for _, text := range savedLists {
		f.Add([]byte(text))
	}
	for _, line := range malformedLines {
		f.Add([]byte(line))
	}
	f.Add([]byte("\x1b[2J 0+\n\x1b[2J"))
	position := regexp.MustCompile(`^list:[1-9]\d*: `)

	f.Fuzz(func(t *testing.T, text []byte) {
		list, err := ParseRemovals("list", text)
		if err != nil {
			if !position.MatchString(err.Error()) || strings.ContainsFunc(err.Error(), unicode.IsControl) {
				t.Fatalf("got the error %q, want one printable line with a position", err)
			}
			return
		}

		// The first newline keeps a name from passing for a byte order mark.
		again, err := ParseRemovals("list", []byte("\n"+strings.Join(entries(list), "\n")))
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(entries(again), entries(list)) {
			t.Errorf("the plain form of %q is read as %q", entries(list), entries(again))
		}
	})
}
