package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// directoryNames has names of directories, and how kgen prints them.
var directoryNames = map[string]struct{ name, printed string }{
	"line_break": {"a\n\t::error::b", `a\n\t::error::b`},
	"terminal":   {"a\r\x1b]0;b\a", `a\r\x1b]0;b\a`},
	"direction":  {"a\u202eb", `a\u202eb`},
	"printable":  {"Gro\u0308ße é\u00a0名", "Gro\u0308ße é\u00a0名"},
}

// A pathCase is a command that prints a path. In its fields, DIR stands for the name of a directory.
type pathCase struct {
	args string // separated by spaces
	want string // a part of the output, with forward slashes
}

func TestListsAndNotesEscapePaths(t *testing.T) {
	testPaths(t, map[string]pathCase{
		"generate": {"generate -v -schemas DIR/schemas -out DIR/new", "created DIR/new/note.go\n"},
		"check":    {"-check -schemas DIR/schemas -out DIR/new", "missing DIR/new/note.go\n"},
		"diff":     {"-diff -v -schemas DIR/schemas -out DIR/new", "missing DIR/new/note.go\n"},
		"note":     {"-report text -schemas DIR/schemas -out DIR/new", "has not generated into DIR/new before\n"},
		"lint":     {"lint -v DIR/schemas", "DIR/schemas: 1 message, 0 diagnostics\n"},
		"compare":  {"compare -v DIR/schemas DIR/schemas", "DIR/schemas: 1 message, 1 version, 0 fields\n"},
	})
}

func TestInitEscapesPaths(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	t.Parallel()
	const name, printed = "a\u202eb", `a\u202eb`
	root := t.TempDir()
	if err := writeKgenModule(filepath.Join(root, name)); err != nil {
		t.Fatal(err)
	}

	got := outputIn(t, root, "init", name+"/wire", "-only", "Heartbeat")

	if want := " files in " + printed + "/wire.\n"; !strings.Contains(got, want) || strings.Contains(got, name) {
		t.Errorf("got %q, want %q and no raw name", got, want)
	}
}

// testPaths runs each case with each of directoryNames.
func testPaths(t *testing.T, cases map[string]pathCase) {
	t.Parallel()
	for kind, dir := range directoryNames {
		for command, tt := range cases {
			t.Run(kind+"/"+command, func(t *testing.T) {
				root := writePathTree(t, dir.name)
				args := strings.Fields(tt.args)
				for i := range args {
					args[i] = strings.ReplaceAll(args[i], "DIR", dir.name)
				}

				got := outputIn(t, root, args...)

				want := strings.ReplaceAll(tt.want, "DIR", dir.printed)
				if !strings.Contains(filepath.ToSlash(got), filepath.ToSlash(want)) {
					t.Errorf("got %q, want it to contain %q", got, want)
				}
				unprefixed := strings.ReplaceAll(got, "\nkgen: ", "\n") // each line of an error has that prefix
				if dir.name != dir.printed && strings.Contains(unprefixed, dir.name) {
					t.Errorf("got %q, which has the raw name", got)
				}
			})
		}
	}
}

// writePathTree returns a new directory, in which the files for a pathCase are below name.
func writePathTree(t *testing.T, name string) string {
	t.Helper()
	root := t.TempDir()
	dir := filepath.Join(root, name)
	if err := os.Mkdir(dir, 0o755); err != nil {
		t.Skipf("%q cannot be the name of a directory here: %v", name, err)
	}

	for file, text := range map[string]string{
		"schemas/Note.json": `{"type": "data", "name": "Note", "validVersions": "0", "flexibleVersions": "none", "fields": []}`,
	} {
		writeFile(t, filepath.Join(dir, file), text)
	}
	return root
}

// outputIn runs kgen in dir, and returns all that it prints, whatever its exit code.
func outputIn(t *testing.T, dir string, args ...string) string {
	t.Helper()
	cmd := exec.Command("kgen", args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "GOWORK=off")

	out, err := cmd.CombinedOutput()
	if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	return string(out)
}
