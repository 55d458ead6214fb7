package proxytest

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var proxyFile = regexp.MustCompile("(?s)```go\n// proxy/(\\w+\\.go)\n(.*?)```")

// Go runs the go command on a package that consists of the proxy in docs/proxy.md and the
// files in testdata/dir. root is the root of the repository.
func Go(t *testing.T, root, dir string, args ...string) {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(root, "docs", "proxy.md"))
	if err != nil {
		t.Fatal(err)
	}
	temp := t.TempDir()
	write := func(name string, content []byte) string {
		path := filepath.Join(temp, name)
		if err := os.WriteFile(path, content, 0o644); err != nil {
			t.Fatal(err)
		}
		return path
	}
	pkg := "./internal/testing/proxytest/testdata/" + dir
	files := map[string]string{}
	for _, match := range proxyFile.FindAllStringSubmatch(strings.ReplaceAll(string(page), "\r\n", "\n"), -1) {
		files[filepath.Join(pkg, match[1])] = write(match[1], []byte(match[2]))
	}
	overlay, err := json.Marshal(map[string]any{"Replace": files})
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("go", slices.Concat(args, []string{"-overlay", write("overlay.json", overlay), pkg})...)
	cmd.Dir = root
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("go %s: %v\n%s", args[0], err, out)
	}
}
