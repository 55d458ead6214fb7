package archtest

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	// runsKgen matches a test that builds or starts the command, or calls its pull.
	runsKgen = regexp.MustCompile(`(\.|\w\+"|kgen)/cmd/kgen"[,)]|\w, "go", "tool", "kgen"|\bPullCommand\b|\bpull\.Run\(|\bkgencmd\.Build\(`)

	// importsOffline matches package offline and the helpers that import it.
	importsOffline = regexp.MustCompile(`/internal/testing/(offline|gitrepo|program)"`)
)

func TestTestsThatRunKgenAreOffline(t *testing.T) {
	tests := map[string][]byte{} // by directory, in all modules
	err := filepath.WalkDir("../../..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, "_test.go") {
			return err
		}
		text, err := os.ReadFile(path)
		dir := filepath.Dir(path)
		tests[dir] = append(tests[dir], text...)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	for dir, text := range tests {
		if filepath.Base(dir) != "archtest" && runsKgen.Match(text) && !importsOffline.Match(text) {
			t.Errorf("the tests in %s run kgen, so they must import internal/testing/offline", dir)
		}
	}
}
