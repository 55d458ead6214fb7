// Package guideserver_test builds the servers in examples/_porting and docs/libraries/server.md,
// and sends them requests with franz-go and librdkafka.
package guideserver_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	_ "github.com/kgen-go/kgen/internal/testing/offline"
)

const (
	root  = "../.."
	topic = "orders"
)

// An edit replaces some text in a program.
type edit struct{ old, new string }

var onFreePort = edit{old: "localhost:19092", new: "127.0.0.1:0"}

// buildPageProgram builds the named file of docs/libraries/server.md, and returns the path of the program.
func buildPageProgram(t *testing.T, name string, edits ...edit) string {
	_, rest, _ := strings.Cut(readPage(t, "libraries/server.md"), "// "+name+"\n")
	source, _, _ := strings.Cut(rest, "```")
	for _, e := range edits {
		if !strings.Contains(source, e.old) {
			t.Fatalf("the guide has no %s that contains %q", name, e.old)
		}
		source = strings.ReplaceAll(source, e.old, e.new)
	}

	dir := t.TempDir()
	file, program := filepath.Join(dir, "main.go"), filepath.Join(dir, "server.exe")
	check(t, os.WriteFile(file, []byte(source), 0o644))
	run(t, root, "go", "build", "-o", program, file)
	return program
}

func readPage(t *testing.T, name string) string {
	text, err := os.ReadFile(filepath.Join(root, "docs", name))
	check(t, err)
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

func startBroker(t *testing.T, program string, args ...string) (addr string) {
	var log strings.Builder
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stderr = &log
	out, err := cmd.StdoutPipe()
	check(t, err)
	check(t, cmd.Start())
	t.Cleanup(func() {
		cmd.Wait()
		if t.Failed() {
			t.Logf("broker:\n%s", &log)
		}
	})

	_, err = fmt.Fscanf(out, "listening on %s", &addr)
	check(t, err)
	return addr
}

func run(t *testing.T, dir, name string, args ...string) string {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", cmd, err, out)
	}
	return string(out)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
