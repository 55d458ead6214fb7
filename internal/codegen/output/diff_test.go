package output

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

func TestDiff(t *testing.T) {
	dir := writeTree(t, map[string]string{
		"changed.go": header + "a\nb\nc\nd\ne\nf\n",
		"no_eol.go":  header + "a",
		"same.go":    generated(""),
		"crlf.go":    strings.ReplaceAll(generated(""), "\n", "\r\n"), // not changed
		"stale.go":   header + "package p\n",
	})
	plan := compare(t, dir,
		File{"changed.go", []byte(header + "a\nb\nc\nd\nE\nf\n")},
		File{"new.go", []byte(header + "package p\n")},
		File{"no_eol.go", []byte(header + "a\n")},
		File{"same.go", []byte(generated(""))},
		File{"crlf.go", []byte(generated(""))},
	)

	want := strings.ReplaceAll(`diff a/gen/kafka/changed.go b/gen/kafka/changed.go
--- a/gen/kafka/changed.go
+++ b/gen/kafka/changed.go
@@ -3,5 +3,5 @@
 b
 c
 d
-e
+E
 f
diff /dev/null b/gen/kafka/new.go
--- /dev/null
+++ b/gen/kafka/new.go
@@ -0,0 +1,2 @@
+HEADER
+package p
diff a/gen/kafka/no_eol.go b/gen/kafka/no_eol.go
--- a/gen/kafka/no_eol.go
+++ b/gen/kafka/no_eol.go
@@ -1,2 +1,2 @@
 HEADER
-a
\ No newline at end of file
+a
diff a/gen/kafka/stale.go /dev/null
--- a/gen/kafka/stale.go
+++ /dev/null
@@ -1,2 +0,0 @@
-HEADER
-package p
`, "HEADER\n", header)
	if d := cmp.Diff(want, string(plan.Diff("gen/kafka"))); d != "" {
		t.Errorf("diff (-want +got):\n%s", d)
	}
}

// TestDiffApplies: applying the diff with git must have the same result as
// Apply.
func TestDiffApplies(t *testing.T) {
	git, err := exec.LookPath("git")
	if err != nil {
		t.Skip("needs git")
	}
	long := strings.Repeat("line\n\n}\n", 200)
	tree := map[string]string{
		"changed.go":    generated("first\n" + long + "middle\n" + long + "last\n"),
		"crlf.go":       strings.ReplaceAll(generated("// old\n"), "\n", "\r\n"),
		"gets_eol.go":   generated("// end"),
		"loses_eol.go":  generated("// end\n"),
		"stale.go":      generated(""),
		"stale_crlf.go": strings.ReplaceAll(generated(""), "\n", "\r\n"),
		"hand.go":       "package p\n",
	}
	files := []File{
		{"changed.go", []byte(generated("FIRST\n" + long + "MIDDLE\n" + long + "LAST\n"))},
		{"crlf.go", []byte(generated("// new\n"))},
		{"gets_eol.go", []byte(generated("// end\n"))},
		{"loses_eol.go", []byte(generated("// end"))},
		{"new.go", []byte(generated("// new\n"))},
		{"new_no_eol.go", []byte(generated("// new"))},
	}

	patched := writeTree(t, tree)
	cmd := exec.Command(git, "apply", "-")
	cmd.Dir = patched
	// Ignore the user's settings, and repositories that contain the temporary
	// directory.
	cmd.Env = append(gitrepo.Isolated(t, os.Environ()), "GIT_CEILING_DIRECTORIES="+filepath.Dir(patched))
	cmd.Stdin = strings.NewReader(string(compare(t, patched, files...).Diff("")))
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("git apply: %v\n%s", err, out)
	}

	written := writeTree(t, tree)
	if err := compare(t, written, files...).write(t.Context()); err != nil {
		t.Fatal(err)
	}

	if d := cmp.Diff(readTree(t, written), readTree(t, patched)); d != "" {
		t.Errorf("files (-written +patched):\n%s", d)
	}
}

func TestDiffQuotesUnprintablePaths(t *testing.T) {
	for name, tt := range map[string]struct{ dir, want string }{
		"printable":  {"my Gro\u0308ße", "b/my Gro\u0308ße/new.go"},
		"line_break": {"a\n::error::\t\"b\\", `"b/a\012::error::\011\042b\134/new.go"`},
		"terminal":   {"a\x1b[2J b", `"b/a\033[2J b/new.go"`},
		"direction":  {"é\u202e1", `"b/\303\251\342\200\2561/new.go"`},
	} {
		t.Run(name, func(t *testing.T) {
			old := map[string]string{"changed.go": generated("// old\n"), "stale.go": generated("")}
			want := map[string]string{"changed.go": generated("// new\n"), "new.go": generated("")}
			plan := compare(t, writeTree(t, old),
				File{"changed.go", []byte(want["changed.go"])},
				File{"new.go", []byte(want["new.go"])},
			)

			patch := string(plan.Diff(tt.dir))

			if !strings.Contains(patch, "\n--- /dev/null\n+++ "+tt.want+"\n") {
				t.Errorf("the patch does not create %s:\n%q", tt.want, patch)
			}
			if d := cmp.Diff(want, applyIn(t, tt.dir, old, patch)); d != "" {
				t.Errorf("files (-want +patched):\n%s", d)
			}
		})
	}
}

// applyIn writes files to a directory called name, runs git apply in its parent, and returns the files after that.
func applyIn(t *testing.T, name string, files map[string]string, patch string) map[string]string {
	t.Helper()
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	root := t.TempDir()
	dir := filepath.Join(root, name)
	if err := os.Rename(writeTree(t, files), dir); err != nil {
		t.Skipf("%q cannot be the name of a directory here: %v", name, err)
	}

	cmd := exec.Command("git", "apply", "-")
	cmd.Dir = root
	cmd.Env = append(gitrepo.Isolated(t, os.Environ()), "GIT_CEILING_DIRECTORIES="+filepath.Dir(root))
	cmd.Stdin = strings.NewReader(patch)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("git apply: %v\n%s", err, out)
	}
	return readTree(t, dir)
}
