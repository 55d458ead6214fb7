package pull

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// storedRecord is in users' repositories, so it must stay readable. The checksum starts the SHA-256 of "abc\n".
const storedRecord = `# Written by kgen pull. Commit this file.
from https://example.com/p.git
path schemas
revision v1.2.0
commit 0123456789012345678901234567890123456789

file edeaaff3f1774ad2 A b.json
`

func TestStoredRecord(t *testing.T) {
	r, err := parseRecord(windows("# A license.\n" + storedRecord))

	check(t, err)
	if diff := cmp.Diff(storedRecord, r.format()); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(map[string]string{"A b.json": checksum("abc")}, r.sums); diff != "" {
		t.Error(diff)
	}
}

func TestStoredSelection(t *testing.T) {
	stored := strings.Replace(storedRecord, "\n\n", "\nonly Ping,Pong\n\n", 1)

	r, err := parseRecord(stored)

	check(t, err)
	if r.Only != "Ping,Pong" || r.format() != stored {
		t.Errorf("got the selection %q and the record:\n%s", r.Only, r.format())
	}
}

func TestWhatCountsAsAnEdit(t *testing.T) {
	for name, tt := range map[string]struct {
		text   string
		isEdit bool
	}{
		"trailingBlanks":  {"a \t\nb \n", false},
		"noFinalNewline":  {"a\nb", false},
		"emptyLastLines":  {"a\nb\n \n\n", false},
		"windows":         {windows("a \nb\n"), false},
		"carriageReturns": {"a\rb\r", false},
		"utf16":           {"\xff\xfea\x00\r\x00\n\x00b\x00", false},
		"indentation":     {"a\n b\n", true},
		"emptyLine":       {"a\n\nb\n", true},
	} {
		t.Run(name, func(t *testing.T) {
			if got := checksum(tt.text) != checksum("a\nb\n"); got != tt.isEdit {
				t.Errorf("%q is an edit: %t, want %t", tt.text, got, tt.isEdit)
			}
		})
	}
}

func TestEditedRecord(t *testing.T) {
	const from = "https://example.com/p.git"
	for name, tt := range map[string]struct {
		old, new string
		isValid  bool
	}{
		"scp":            {from, "git@example.com:team/p.git", true},
		"port":           {from, "ssh://git@[::1]:2222/p", true},
		"alias":          {from, "work:/srv/p", true},
		"helper":         {from, "ext::true", false},
		"scheme":         {from, "helper://example.com/p", false},
		"option":         {from, "--upload-pack=true:p", false},
		"hostOption":     {from, "ssh://-oX/p", false},
		"hostCommand":    {from, "ssh://a$(true)/p", false},
		"token":          {from, "https://token@example.com/p", false},
		"escape":         {from, from + "\x1b[2J", false},
		"revisionOption": {"v1.2.0", "--all", false},
		"commitOption":   {"commit ", "commit --", false},
		"parent":         {"A b.json", "../A.json", false},
		"otherFile":      {"A b.json", "go.mod", false},
		"conflict":       {"path", "<<<<<<< HEAD\npath", false},
		"noChecksum":     {"file e", "file ", false},
		"strayMerge":     {"file", "merged 0123456789abcdef none A.json\nfile", false},
		"selection":      {"path", "only Ping,Pong\npath", true},
		"oddSelection":   {"path", "only $(true)\npath", false},
		"straySelection": {"path", "pending-only Ping\npath", false},
		"bothSides":      {"path", "revision v2\npath", false},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseRecord(strings.Replace(storedRecord, tt.old, tt.new, 1))

			if (err == nil) != tt.isValid {
				t.Errorf("error %v, want valid: %t", err, tt.isValid)
			}
		})
	}
}

func FuzzParseRecord(f *testing.F) {
	f.Add(storedRecord)
	f.Add(storedRecord + "pending " + strings.Repeat("a", 64) + " schemas\nmerged 0123456789abcdef 3-4 A b.json\n")
	f.Add(storedRecord + "only A,B\npending " + strings.Repeat("a", 40) + " schemas\npending-only A\n")
	f.Fuzz(func(t *testing.T, text string) {
		r, err := parseRecord(text)
		if err != nil {
			return
		}
		if again, err := parseRecord(r.format()); err != nil || again.format() != r.format() {
			t.Errorf("%q is read as %q, %v", r.format(), again.format(), err)
		}
	})
}
