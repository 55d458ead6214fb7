package schema

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/alloc"
)

// repository writes files to a new git repository, commits them and tags the
// commit v1. The repository becomes the working directory.
func repository(t *testing.T, files map[string]string) {
	t.Helper()
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("git is not installed")
	}
	writeFiles(t, files)
	for _, args := range [][]string{
		{"init", "--quiet"}, {"add", "."}, {"-c", "user.name=a", "-c", "user.email=a@b", "commit", "--quiet", "--message=all"}, {"tag", "v1"},
	} {
		if out, err := exec.Command("git", args...).CombinedOutput(); err != nil {
			t.Fatalf("git %v: %v\n%s", args, err, out)
		}
	}
}

// Load must read the files of the revision, not those on disk, and each only
// once.
func TestLoadRevision(t *testing.T) {
	repository(t, map[string]string{
		"s/A.json": aSchema, "s/B.json": aSchema, "s/README.md": "not a schema", "x:s/C.json": aSchema,
		"s/.gitattributes": "B.json export-ignore", // git archive would omit B.json
	})
	for _, name := range []string{"s/A.json", "s/B.json"} {
		if err := os.WriteFile(name, []byte("changed since"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, test := range []struct{ sources, want []string }{
		{[]string{"v1:s"}, []string{"v1:s/A.json", "v1:s/B.json"}},
		{[]string{"HEAD:s/"}, []string{"HEAD:s/A.json", "HEAD:s/B.json"}},
		{[]string{"v1:s/B.json", "v1:s/B.json"}, []string{"v1:s/B.json"}},
		{[]string{"x:s"}, []string{"x:s/C.json"}}, // an existing directory takes precedence
	} {
		files, diagnostics, err := Load(test.sources, nil)
		if err != nil || len(diagnostics) > 0 {
			t.Errorf("%v: diagnostics %v, error %v", test.sources, diagnostics, err)
		}
		if diff := cmp.Diff(test.want, paths(files)); diff != "" {
			t.Errorf("%v: files differ (-want +got):\n%s", test.sources, diff)
		}
		for _, f := range files {
			if strings.Contains(f.Name, "/") {
				t.Errorf("%v: name %q", test.sources, f.Name)
			}
		}
	}
}

// Load must work in any subdirectory of the repository, even if the revision does
// not have that directory.
func TestLoadRevisionFromSubdirectory(t *testing.T) {
	repository(t, map[string]string{"s/A.json": aSchema, "s/s/B.json": aSchema})
	if err := os.Mkdir("new", 0o755); err != nil {
		t.Fatal(err)
	}
	for dir, sources := range map[string][]string{"s": {"v1:s", "v1:../s"}, "new": {"v1:s", "v1:../s"}, ".git": {"v1:s"}} {
		t.Chdir(dir)
		for _, source := range sources {
			files, _, err := Load([]string{source}, nil)
			if diff := cmp.Diff([]string{source + "/A.json"}, paths(files)); err != nil || diff != "" {
				t.Errorf("%s from %s: error %v, files differ (-want +got):\n%s", source, dir, err, diff)
			}
		}
		t.Chdir("..")
	}
}

// Without git, the error must mention the missing program.
func TestLoadRevisionWithoutGit(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("PATH", "")
	if _, _, err := Load([]string{"v1:s"}, nil); err == nil || !strings.Contains(err.Error(), "executable file not found") {
		t.Errorf("error %v", err)
	}
}

func TestLoadRevisionErrors(t *testing.T) {
	repository(t, map[string]string{"s/A.json": aSchema, "large/L.json": strings.Repeat(" ", 4<<20) + "{}", "none/README.md": "not a schema"})
	for source, want := range map[string]string{
		"v2:s":            "cannot read schemas from v2:s: git: fatal: ",
		"v1:t":            "cannot read schemas from v1:t: git: fatal: path 't' does not exist",
		"v1:none":         "no *.json files in directory v1:none",
		"--output=x:s":    "cannot read schemas from --output=x:s: want a revision and a path, as in main:schemas",
		"v1:large/L.json": "v1:large/L.json: larger than 4194304 bytes, the limit for a schema",
		"v1:":             "cannot read schemas from v1:: no such file or directory",
		":s":              "cannot read schemas from :s: no such file or directory",
		"C:s":             "cannot read schemas from C:s: no such file or directory", // a Windows drive
	} {
		if _, _, err := Load([]string{source}, nil); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s: got error  %v\nwant %s", source, err, want)
		}
	}
}

// A symbolic link in a revision must be rejected, because its content is only a
// path.
func TestLoadRevisionLink(t *testing.T) {
	repository(t, map[string]string{"s/A.json": aSchema})
	if err := os.Symlink("A.json", "s/L.json"); err != nil {
		t.Fatal(err)
	}
	if _, err := git("add", "s/L.json"); err != nil {
		t.Fatal(err)
	}
	tree, err := git("write-tree")
	if err != nil {
		t.Fatal(err)
	}
	source := strings.TrimSpace(string(tree)) + ":s"
	if _, _, err := Load([]string{source}, nil); err == nil || err.Error() != source+"/L.json: not a regular file" {
		t.Errorf("got error %v", err)
	}
}

// A file that is too large must not be read into memory.
func TestLoadExplodingRevision(t *testing.T) {
	repository(t, map[string]string{"L.json": strings.Repeat(" ", 64<<20)})
	var err error
	n := alloc.Bytes(func() { _, _, err = Load([]string{"v1:L.json"}, nil) })
	if err == nil || n > 16<<20 {
		t.Errorf("allocated %d MiB, want at most 16, and an error; got error %v", n>>20, err)
	}
}

// Load must return the error of git if an object is corrupt.
func TestLoadCorruptRevision(t *testing.T) {
	repository(t, map[string]string{"s/A.json": aSchema})
	id, err := git("rev-parse", "v1:s/A.json")
	if err != nil {
		t.Fatal(err)
	}
	object := filepath.Join(".git", "objects", string(id[:2]), strings.TrimSpace(string(id[2:])))
	if err := errors.Join(os.Chmod(object, 0o644), os.Truncate(object, 30)); err != nil {
		t.Fatal(err)
	}
	for _, source := range []string{"v1:s/A.json", "v1:s"} {
		if _, _, err := Load([]string{source}, nil); err == nil || !strings.HasPrefix(err.Error(), "cannot read schemas from "+source+": git: ") {
			t.Errorf("%s: error %v", source, err)
		}
	}
}
