package gomod

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// writeModule writes a go.mod with the given module path to dir.
func writeModule(t *testing.T, dir, path string) {
	t.Helper()
	if err := os.MkdirAll(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module "+path+"\n\ngo 1.24.0\n"), 0o644); err != nil {
		t.Fatal(err)
	}
}

// A checkout must be found from modules beside it, and only there.
func TestNearby(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("directories have no Unix permissions")
	}
	home := filepath.Join(t.TempDir(), "[home]")
	writeModule(t, filepath.Join(home, "src", "kgen"), kgenModule)
	writeModule(t, filepath.Join(home, "src", "other"), "example.com/other")
	writeModule(t, filepath.Join(home, "src", "module"), kgenModule+"/interop")
	app := filepath.Join(home, "work", "team", "app")
	writeModule(t, app, "example.com/app")
	if d := cmp.Diff([]string{filepath.Join(home, "src", "kgen")}, nearby(app)); d != "" {
		t.Errorf("nearby (-want +got):\n%s", d)
	}
	// Somebody else may have put it there.
	if err := os.Chmod(home, 0o777); err != nil {
		t.Fatal(err)
	}
	if got := nearby(app); got != nil {
		t.Errorf("in a world-writable directory, nearby = %v", got)
	}
}

// A replace line must be relative if module and checkout move together.
func TestReplacement(t *testing.T) {
	root := t.TempDir()
	for module, tests := range map[string]map[string]string{
		"app":           {"kgen": filepath.Join(root, "kgen"), "app/third/kgen": "./third/kgen"},
		"kgen/examples": {"kgen": ".."},
		"kgen/a/b":      {"kgen": "../.."},
		"..app":         {"kgen": filepath.Join(root, "kgen")},
	} {
		for checkout, want := range tests {
			m := &Module{Dir: filepath.Join(root, module)}
			if got := m.replacement(filepath.Join(root, checkout)); got != want {
				t.Errorf("module %s, checkout %s: replacement = %q, want %q", module, checkout, got, want)
			}
		}
	}
}

func TestImportPath(t *testing.T) {
	root := t.TempDir()
	m := &Module{Dir: root, Path: "example.com/app"}
	for dir, want := range map[string]string{".": "example.com/app", "wire": "example.com/app/wire", "a/b": "example.com/app/a/b"} {
		if got, err := m.ImportPath(filepath.Join(root, dir)); got != want || err != nil {
			t.Errorf("ImportPath(%s) = %q, %v, want %q", dir, got, err, want)
		}
	}
}

func TestCheckVisible(t *testing.T) {
	m := &Module{Path: "example.com/_git/vendor/app", ignored: []string{"./web", "node/modules"}}
	for dir, want := range map[string]bool{
		"": true, "/wire": true, "/website": true, "/a/web": true, "/node": true,
		"/web": false, "/web/wire": false, "/a/node/modules/b": false, "/_old/wire": false, "/vendor/a": false,
	} {
		if err := m.CheckVisible(m.Path + dir); (err == nil) != want {
			t.Errorf("CheckVisible(%q) = %v, want visible = %v", dir, err, want)
		}
	}
}

func FuzzParseManifest(f *testing.F) {
	f.Add("# a.com/b v1.0.0 => ../b\r\n## explicit; go 1.24\r\na.com/b/c\r\n# a.com/b => ../b\r\n")
	f.Fuzz(func(t *testing.T, manifest string) {
		tree := parseManifest(manifest)
		for pkg, module := range tree.packages {
			if _, found := tree.sources[module]; !found {
				t.Errorf("package %q belongs to unknown module %q", pkg, module)
			}
		}
	})
}
