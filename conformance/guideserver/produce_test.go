package guideserver_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/python"
)

// librdkafka chooses its record format by the APIs that a server advertises.
func TestLibrdkafkaWritesToProduceServer(t *testing.T) {
	packages := python.Install(t, "../librdkafka/testdata/requirements.txt")
	addr := startBroker(t, buildProduceServer(t))
	packages.Run(t, "testdata/produce.py", addr, topic)
}

// buildProduceServer builds mock/main.go from docs/server.md so that it listens on a
// free port, and returns the path of the program.
func buildProduceServer(t *testing.T) string {
	const fixedAddr = "localhost:19092"
	_, rest, _ := strings.Cut(readPage(t, "server.md"), "// mock/main.go\n")
	source, _, _ := strings.Cut(rest, "```")
	if !strings.Contains(source, fixedAddr) {
		t.Fatalf("the guide has no mock/main.go that listens on %s", fixedAddr)
	}
	source = strings.ReplaceAll(source, fixedAddr, "127.0.0.1:0")

	dir := t.TempDir()
	file, program := filepath.Join(dir, "main.go"), filepath.Join(dir, "mock.exe")
	check(t, os.WriteFile(file, []byte(source), 0o644))
	run(t, root, "go", "build", "-o", program, file)
	return program
}
