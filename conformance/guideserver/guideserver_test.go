// Package guideserver_test runs franz-go, sarama and librdkafka against the standalone
// broker in docs/porting-server.md.
//
// Each client reads a topic while it is empty, produces to it and reads the records back.
// It then fetches beyond the end, and produces as "guest", whose requests the broker
// fails as a whole.
package guideserver_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/python"
)

const topic = "orders"

func TestClients(t *testing.T) {
	clients := map[string]func(t *testing.T, addr string){
		"franz-go":   testFranzGo,
		"sarama":     testSarama,
		"librdkafka": testLibrdkafka,
	}
	broker := buildBroker(t)
	for name, test := range clients {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, startBroker(t, broker))
		})
	}
}

func testLibrdkafka(t *testing.T, addr string) {
	python.Install(t, "../librdkafka/testdata/requirements.txt").Run(t, "testdata/client.py", addr, topic)
}

var (
	initCommand  = regexp.MustCompile(`(?s)\nbin/kgen (init .*?)\ncd `)
	printedGoGet = regexp.MustCompile(`(?m)^\tgo get .*$`)
	brokerFile   = regexp.MustCompile("(?s)```go\n(// (broker/\\w+\\.go)\n.*?)```")
)

// buildBroker follows the guide in a new module, and returns the path of the program.
func buildBroker(t *testing.T) string {
	const root = "../.."
	text, err := os.ReadFile(root + "/docs/porting-server.md")
	check(t, err)
	page := strings.ReplaceAll(string(text), "\r\n", "\n")
	setup := initCommand.FindStringSubmatch(page)
	if setup == nil {
		t.Fatal("the guide does not run kgen init")
	}
	module := t.TempDir()
	check(t, os.Mkdir(filepath.Join(module, "broker"), 0o755))
	for _, file := range brokerFile.FindAllStringSubmatch(page, -1) {
		check(t, os.WriteFile(filepath.Join(module, file[2]), []byte(file[1]), 0o644))
	}
	run(t, root, "go", "build", "-o", filepath.Join(module, "kgen.exe"), "./cmd/kgen")
	run(t, module, "go", "mod", "init", "example.com/app")
	printed := run(t, module, "sh", "-euc", "./kgen.exe "+strings.ReplaceAll(setup[1], "../app/", ""))
	run(t, module, "sh", "-euc", printedGoGet.FindString(printed))
	run(t, module, "go", "build", "-o", "broker.exe", "./broker")
	if deps := run(t, module, "go", "list", "-deps", "./broker"); strings.Contains(deps, "kgen-go") {
		t.Errorf("the broker imports kgen:\n%s", deps)
	}
	return filepath.Join(module, "broker.exe")
}

func startBroker(t *testing.T, program string) (addr string) {
	var log strings.Builder
	cmd := exec.CommandContext(t.Context(), program, "127.0.0.1:0", topic)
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
	_, err = fmt.Fscanln(out, &addr)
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
