package site_test

import (
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	_ "github.com/kgen-go/kgen/internal/testing/offline"
)

// Building a site takes longer than most tests, so they share their sites.
var (
	sitesDir string
	sites    = map[string]string{} // directories, by the command that wrote them
)

func TestMain(m *testing.M) {
	var err error
	sitesDir, err = os.MkdirTemp("", "kgen-sites")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(sitesDir)

	m.Run()

	if err := closeBrowser(); err != nil {
		log.Printf("closing the browser: %v", err)
	}
}

// buildSite returns the directory of a site, which the caller must not change.
// command is as for openSite.
func buildSite(t *testing.T, command func(dir string) []string) string {
	t.Helper()
	key := strings.Join(command(""), " ")
	if dir, ok := sites[key]; ok {
		return dir
	}

	parent, err := os.MkdirTemp(sitesDir, "")
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(parent, "site")
	build := exec.Command("go", append([]string{"run"}, command(dir)...)...)
	build.Dir = filepath.Join("..", "..") // the main module, which has kgen's dependencies
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v: %v\n%s", build, err, out)
	}

	sites[key] = dir
	return dir
}
