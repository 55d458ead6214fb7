package archtest

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"os/exec"
	"strings"
	"testing"
)

// .gitattributes must mark all generated Go files and no others. Code hosts
// collapse the marked files in diffs.
func TestGeneratedFilesAreMarked(t *testing.T) {
	cmd := exec.Command("git", "ls-files", "*.go")
	cmd.Dir = "../../.."
	list, err := cmd.Output()
	if err != nil {
		t.Skip("needs a checkout that git can read")
	}

	cmd = exec.Command("git", "check-attr", "--stdin", "linguist-generated")
	cmd.Dir = "../../.."
	cmd.Stdin = bytes.NewReader(list)
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}

	files := 0
	for line := range strings.Lines(string(out)) {
		path, value, _ := strings.Cut(strings.TrimSpace(line), ": linguist-generated: ")
		parsed, err := parser.ParseFile(token.NewFileSet(), "../../../"+path, nil,
			parser.ParseComments|parser.PackageClauseOnly)
		if err != nil {
			continue // deleted in the working tree, or invalid Go for a test
		}

		files++
		if generated := ast.IsGenerated(parsed); generated != (value == "set") {
			t.Errorf("%s: generated is %v, but linguist-generated in .gitattributes is %s", path, generated, value)
		}
	}

	if files < 300 {
		t.Errorf("git lists only %d Go files, want 300 or more", files)
	}
}
