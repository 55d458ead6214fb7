package directive

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// source has directives of every form. No line here begins with a directive, because
// the go command would run it.
const source = "// Package a has directives.\npackage a\n\n" +
	"//go:generate -command gen kgen -only \"Fetch, Produce\"\n" +
	"//go:generate gen -v\n" +
	"//go:generate\tkgen -package $GOPACKAGE -schemas \"my schemas\" $DOLLAR{X} $GOFILE:$GOLINE\n" +
	"// go:generate not a directive\n" +
	"//go:generated neither\n"

func TestParse(t *testing.T) {
	got, err := parse("dir/a.go", []byte(source))
	if err != nil {
		t.Fatal(err)
	}
	want := []Directive{
		{File: "dir/a.go", Line: 5, Text: "//go:generate gen -v", Package: "a", Words: []string{"kgen", "-only", "Fetch, Produce", "-v"}},
		{
			File: "dir/a.go", Line: 6, Package: "a",
			Text:  "//go:generate\tkgen -package $GOPACKAGE -schemas \"my schemas\" $DOLLAR{X} $GOFILE:$GOLINE",
			Words: []string{"kgen", "-package", "a", "-schemas", "my schemas", "${X}", "a.go:6"},
		},
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("directives (-want +got):\n%s", d)
	}
}

// TestParseInvalid: what go generate rejects must be an error with its place,
// after the directives that go generate has run by then.
func TestParseInvalid(t *testing.T) {
	for _, line := range []string{
		"//go:generate \"a\n", "//go:generate \n", "//go:generate -command\n", "//go:generate a",
		"//go:generate " + strings.Repeat("x", maxLine) + "\n",
	} {
		got, err := parse("a.go", []byte("package a\n//go:generate one\n"+line))
		if err == nil || !strings.HasPrefix(err.Error(), "a.go:3: ") {
			t.Errorf("%.30q: error %v, want one at a.go:3", line, err)
		}
		if len(got) != 1 {
			t.Errorf("%.30q: %d directives, want the first one", line, len(got))
		}
	}
}

// TestList holds the listing against files that the go command reads, skips,
// ignores and rejects.
func TestList(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	dir := t.TempDir()
	for name, content := range map[string]string{
		"go.mod":          "module example.com/a\n\ngo 1.24.0\n\nignore ./old\n",
		"a/a.go":          source,
		"a/a_test.go":     "package a_test\n\n//go:generate test\n",
		"a/z_windows.go":  "package a\n\n//go:generate windows\n",
		"a/z_linux.go":    "package a\n\n//go:generate linux\n",
		"bad/b.go":        "package bad\n\n//go:generate \"b\n",
		"bad/c.go":        "package bad\n\n//go:generate c\n",
		"old/a.go":        "package old\n\n//go:generate old\n",
		"sub/go.mod":      "module example.com/sub\n",
		"sub/a.go":        "package sub\n\n//go:generate sub\n",
		"testdata/a.go":   "package testdata\n\n//go:generate testdata\n",
		"conflict/a.go":   "<<<<<<< HEAD\n//go:generate conflict\npackage conflict\n",
		"conflict/doc.go": "package conflict\n\n//go:generate sound\n",
	} {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(dir)
	t.Setenv("GOOS", "linux")
	l := List([]string{"./..."})
	if l.Err != nil {
		t.Error(l.Err)
	}
	commands := func(directives []Directive) []string {
		var lines []string
		for _, d := range directives {
			lines = append(lines, d.Place()+" "+strings.Join(d.Words, "|"))
		}
		return lines
	}
	want := []string{
		"a/a.go:5 kgen|-only|Fetch, Produce|-v",
		"a/a.go:6 kgen|-package|a|-schemas|my schemas|${X}|a.go:6",
		"a/z_linux.go:3 linux",
		"a/a_test.go:3 test",
		"conflict/doc.go:3 sound",
	}
	if d := cmp.Diff(want, commands(l.Directives)); d != "" {
		t.Errorf("directives (-want +got):\n%s", d)
	}
	if d := cmp.Diff([]string{"a/z_windows.go:3 windows"}, commands(l.Skipped)); d != "" {
		t.Errorf("skipped directives (-want +got):\n%s", d)
	}
	if d := cmp.Diff([]string{".", "a", "bad", "conflict"}, l.Folders); d != "" {
		t.Errorf("folders (-want +got):\n%s", d)
	}
	if len(l.Warnings) != 1 || !strings.Contains(l.Warnings[0], "bad/b.go:3: ") {
		t.Errorf("warnings %q, want one about bad/b.go:3", l.Warnings)
	}

	// Without the go command the result is the same, but for go.mod's ignore.
	t.Setenv("PATH", "")
	without := List([]string{"./a"})
	if len(without.Warnings) != 1 || !strings.Contains(without.Warnings[0], exec.ErrNotFound.Error()) {
		t.Errorf("warnings %q, want one about the missing go command", without.Warnings)
	}
	if len(without.Directives) != 4 || len(without.Skipped) != 1 {
		t.Errorf("without the go command: %q, skipped %q", commands(without.Directives), commands(without.Skipped))
	}
}

// FuzzParse: no text may cause a panic, and each directive must have a command.
func FuzzParse(f *testing.F) {
	f.Add([]byte(source))
	f.Add([]byte("package a\n//go:generate -command a\n//go:generate a\n"))
	f.Fuzz(func(t *testing.T, text []byte) {
		directives, _ := parse("a.go", text)
		for _, d := range directives {
			if len(d.Words) == 0 {
				t.Errorf("%s has no command", d.Place())
			}
		}
	})
}
