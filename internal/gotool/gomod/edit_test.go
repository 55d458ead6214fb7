package gomod

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

// In kgen's own clone, the command belongs to the main module, so the go command would stamp it.
func TestAddKgenWhereGitCannotReadTheClone(t *testing.T) {
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("needs the go command")
	}
	t.Setenv("GOFLAGS", "-buildvcs=auto")
	t.Setenv("GOWORK", "off")
	t.Setenv("GOPROXY", "off")

	for name, goSum := range map[string]string{
		"tidy":   "",
		"untidy": "example.com/unused v1.0.0/go.mod h1:47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=\n",
	} {
		t.Run(name, func(t *testing.T) {
			clone := t.TempDir()
			err := os.CopyFS(clone, fstest.MapFS{
				".git":             {Mode: fs.ModeDir},
				"go.mod":           {Data: []byte("module " + KgenModule + "\n\ngo 1.25.0\n")},
				"go.sum":           {Data: []byte(goSum)},
				"cmd/kgen/main.go": {Data: []byte("package main\n\nfunc main() {}\n")},
			})
			if err != nil {
				t.Fatal(err)
			}
			edit, err := (&Module{Dir: clone}).Edit(t.Context(), new(Journal))
			if err != nil {
				t.Fatal(err)
			}

			if err := edit.AddKgen(t.Context()); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestChangesEscapePaths(t *testing.T) {
	const start = "module example.com/app\n\ngo 1.25.0\n"

	got := changesBetween(t,
		map[string]string{"go.mod": start},
		map[string]string{"go.mod": start + `replace example.com/lib => "../é\u202e\x1b[2J"` + "\n"},
	)

	want := []string{`Added to go.mod: replace example.com/lib => ../é\u202e\x1b[2J`}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("changes (-want +got):\n%s", d)
	}
}

func TestNoteOnRaisedGoLine(t *testing.T) {
	const (
		link   = "; see https://go.dev/doc/godebug."
		module = "Note: the new go line in go.mod also changes the module's GODEBUG defaults and the checks of go vet" + link
		loops  = " As of go 1.22, loop variables are per iteration. This affects the whole module."
		both   = "Note: the new go lines also change the workspace's GODEBUG defaults and the checks of go vet in this module" + link
		member = "Note: the new go line in go.mod also changes the checks of go vet and, " +
			"outside the workspace, the module's GODEBUG defaults" + link
		workspace = "Note: the new go line also changes the workspace's GODEBUG defaults" + link
	)
	files := func(mod, work string) map[string]string {
		all := map[string]string{"go.mod": "module example.com/app\n" + mod + "\n"}
		if work != "" {
			all["go.work"] = work + "\nuse .\n"
		}
		return all
	}

	for name, tt := range map[string]struct {
		before, after map[string]string
		want          string
	}{
		"unchanged":          {files("go 1.25.0", ""), files("go 1.25.0", ""), ""},
		"patch":              {files("go 1.25", ""), files("go 1.25.0", ""), ""},
		"prerelease":         {files("go 1.25rc1", ""), files("go 1.25.0", ""), ""},
		"release":            {files("go 1.22.3", ""), files("go 1.25.0", ""), module},
		"old_loops":          {files("go 1.9", ""), files("go 1.25.0", ""), module + loops},
		"no_go_line":         {files("", ""), files("go 1.25.0", ""), module + loops},
		"with_workspace":     {files("go 1.21", "go 1.23"), files("go 1.25.0", "go 1.25.0"), both + loops},
		"patch_of_workspace": {files("go 1.23", "go 1.25"), files("go 1.25.0", "go 1.25.0"), member},
		"only_workspace":     {files("go 1.25.0", "go 1.23"), files("go 1.25.0", "go 1.25.0"), workspace},
	} {
		t.Run(name, func(t *testing.T) {
			changes := changesBetween(t, tt.before, tt.after)

			notes := slices.DeleteFunc(changes, func(line string) bool { return !strings.HasPrefix(line, "Note:") })
			if d := cmp.Diff(tt.want, strings.Join(notes, "\n")); d != "" {
				t.Errorf("notes (-want +got):\n%s", d)
			}
		})
	}
}

// changesBetween returns the description of an edit that replaces the files of a module.
func changesBetween(t *testing.T, before, after map[string]string) []string {
	t.Helper()
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("needs the go command")
	}
	t.Setenv("GOPROXY", "off")
	t.Setenv("GOTOOLCHAIN", "local")

	m := &Module{Dir: t.TempDir()}
	if before["go.work"] != "" {
		m.Workspace = filepath.Join(m.Dir, "go.work")
	}
	write := func(files map[string]string) {
		for name, text := range files {
			if err := os.WriteFile(filepath.Join(m.Dir, name), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}

	write(before)
	edit, err := m.Edit(t.Context(), new(Journal))
	if err != nil {
		t.Fatal(err)
	}

	write(after)
	changes, err := edit.Changes(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	return changes
}
