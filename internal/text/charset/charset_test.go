package charset_test

import (
	"bytes"
	"testing"
	"unicode/utf8"

	"github.com/kgen-go/kgen/internal/text/charset"
)

func TestUTF8(t *testing.T) {
	for text, want := range map[string]string{
		"":                                 "",
		"ä\r\n":                            "ä\r\n",
		"\xef\xbb\xbf{}":                   "{}",
		"\xe4":                             "\xe4", // not UTF-8; callers report it
		"\xff\xfe":                         "",
		"\xff\xfe\xe4\x00\n\x00":           "ä\n",
		"\xfe\xff\x00\xe4\x00\n":           "ä\n",
		"\xff\xfe\x3d\xd8\x00\xde\xfd\xff": "😀\ufffd",
		"\xfe\xff\x00a\xd8\x3d\x00b":       "error: the text is not valid UTF-16 at byte 4",
		"\xfe\xff\xde\x00":                 "error: the text is not valid UTF-16 at byte 2",
		"\xff\xfea\x00b":                   "error: the text is not valid UTF-16 at byte 4",
	} {
		got, err := charset.UTF8([]byte(text))
		if err != nil {
			got = []byte("error: " + err.Error())
		}
		if string(got) != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

// FuzzUTF8: text in UTF-16 must become valid UTF-8 or be rejected. Other text must
// not change, apart from the mark.
func FuzzUTF8(f *testing.F) {
	f.Add([]byte("\xff\xfea\x00"))
	f.Add([]byte("\xfe\xff\xd8\x3d\xde\x00"))
	f.Add([]byte("\xef\xbb\xbfa"))

	f.Fuzz(func(t *testing.T, text []byte) {
		got, err := charset.UTF8(text)
		if charset.IsUTF16(text) {
			if err == nil && !utf8.Valid(got) {
				t.Errorf("%q became %q", text, got)
			}
		} else if err != nil || !bytes.HasSuffix(text, got) || len(text) > len(got)+3 {
			t.Errorf("%q became %q, error %v", text, got, err)
		}
	})
}
