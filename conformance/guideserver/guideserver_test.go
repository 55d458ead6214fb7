// Package guideserver_test builds the servers in examples/_porting and examples/mock,
// and sends them requests with franz-go and librdkafka.
package guideserver_test

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	_ "github.com/kgen-go/kgen/internal/testing/offline"
)

const (
	root  = "../.."
	topic = "orders"
)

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
