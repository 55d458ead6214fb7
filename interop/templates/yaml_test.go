package templates_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// yamlModule is the go.mod of the tests in testdata/yaml. Its argument is kgen's directory.
const yamlModule = `module example.com/app

go 1.24.0

require (
	github.com/kgen-go/kgen v0.0.0
	go.yaml.in/yaml/v3 v3.0.5
	sigs.k8s.io/yaml v1.6.0
)

replace github.com/kgen-go/kgen => %q
`

// hereDocument captures the path and the text of a file that a page writes with cat.
var hereDocument = regexp.MustCompile(`(?ms)^cat > (\S+) <<'EOF'\n(.*?)^EOF$`)

// YAML libraries must treat the templates in docs/messages.md as that page says.
func TestYAMLLibraries(t *testing.T) {
	dir := t.TempDir()
	kgenDir, err := filepath.Abs(root)
	must(t, err)
	write(t, filepath.Join(dir, "go.mod"), fmt.Sprintf(yamlModule, kgenDir))
	must(t, os.CopyFS(dir, os.DirFS("testdata/yaml")))

	for _, match := range hereDocument.FindAllStringSubmatch(read(t, root+"/docs/messages.md"), -1) {
		path, text := filepath.Join(dir, match[1]), match[2]
		must(t, os.MkdirAll(filepath.Dir(path), 0o755))
		write(t, path, text)
	}

	mustRun(t, dir, kgenPath, "-out", "wire", "-only", "Fetch,OffsetFetch", "-templates", "own")
	mustRun(t, dir, "go", "test", "-mod=mod", ".")
}
