package output

import (
	"bytes"
	"encoding/xml"
	"io"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
)

var markupNotices = []struct {
	name   string
	file   string
	notice string
	want   string
}{
	{"row of dashes in XML", "a.xml", "Terms\n-----", "<!-- Terms -->\n<!-- - - - - - -->\n"},
	{"dashes in a Go comment", "a.xml", "// A -- B", "<!-- A - - B -->\n"},
	{"arrow in XML", "a.xml", "A --> B", "<!-- A - -> B -->\n"},
	{"XML comment in XML", "a.xml", "<!-- Ours -->", "<!-- <!- - Ours - -> -->\n"},
	{"form feed in XML", "a.xml", "A\n\f\nB", "<!-- A -->\n<!--  -->\n<!-- B -->\n"},
	{"arrow in HTML", "a.html", "-----\nA ---> B", "<!-- ----- -->\n<!-- A --- > B -->\n"},
	{"arrow in Markdown", "a.md", "A -- B -->", "<!-- A -- B -- > -->\n"},
	{"other end of a comment in HTML", "a.html", "A --!> B", "<!-- A --! > B -->\n"},
}

func TestBelowKeepsDashesInsideComment(t *testing.T) {
	for _, test := range markupNotices {
		t.Run(test.name, func(t *testing.T) {
			got := Below(test.notice, test.file, nil)

			if diff := cmp.Diff(test.want+"\n", string(got)); diff != "" {
				t.Errorf("Below(%q, %q) (-want +got):\n%s", test.notice, test.file, diff)
			}
		})
	}
}

// No license may hide kgen's header, or put anything but well-formed comments into an XML file.
func FuzzBelowInMarkup(f *testing.F) {
	for _, test := range markupNotices {
		f.Add(test.notice)
	}

	f.Fuzz(func(t *testing.T, license string) {
		if !utf8.ValidString(license) || strings.ContainsAny(license, "\ufffe\uffff") {
			return // not text
		}

		for _, name := range []string{"a.xml", "a.html", "a.md"} {
			header, _ := Header(name)
			if got := Below(license, name, []byte(header)); !IsOwn(name, got) {
				t.Errorf("Below(%q, %q) = %q, which hides the header", license, name, got)
			}
		}

		got := Below(license, "a.xml", nil)
		decoder := xml.NewDecoder(bytes.NewReader(got))
		for {
			token, err := decoder.Token()
			if err == io.EOF {
				return
			}

			_, isComment := token.(xml.Comment)
			text, isText := token.(xml.CharData)
			isSpace := isText && len(bytes.TrimSpace(text)) == 0
			if !isComment && !isSpace {
				t.Fatalf("Below(%q) = %q, which has the token %q and the error %v", license, got, token, err)
			}
		}
	})
}
