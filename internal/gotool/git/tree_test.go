package git

import (
	"io/fs"
	"slices"
	"testing"
)

const twoEntries = "100644 a b.json\x00\x00\x01" + "040000 dir\x00 \xff"

func TestParseTree(t *testing.T) {
	got, err := parseTree([]byte(twoEntries), 2)
	if want := []Entry{{"a b.json", 0, "0001"}, {"dir", fs.ModeDir, "20ff"}}; err != nil || !slices.Equal(got, want) {
		t.Errorf("parseTree() = %v, %v, want %v", got, err, want)
	}

	if got, err := parseTree([]byte(twoEntries[:len(twoEntries)-1]), 2); err == nil {
		t.Errorf("truncated: parseTree() = %v, want an error", got)
	}
}

func FuzzParseTree(f *testing.F) {
	f.Add([]byte(twoEntries))
	f.Fuzz(func(t *testing.T, data []byte) {
		entries, _ := parseTree(data, 2)
		for _, e := range entries {
			if len(e.ID) != 4 {
				t.Errorf("ID %q does not have 2 bytes", e.ID)
			}
		}
	})
}
