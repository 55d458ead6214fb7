package tenants_test

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
)

// A program is a running command that prints lines with a kind and a value. It ends with the test,
// which logs its errors after a failure.
type program struct {
	t     *testing.T
	name  string
	cmd   *exec.Cmd
	input io.Closer
	ended chan struct{} // closed once err is set
	err   error

	mu     sync.Mutex
	output map[string][]string // the values of each kind
}

func startProgram(t *testing.T, name string, cmd *exec.Cmd) *program {
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	check(t, errors.Join(inErr, outErr, cmd.Start()))
	p := &program{t: t, name: name, cmd: cmd, input: in, ended: make(chan struct{}), output: map[string][]string{}}

	go func() {
		defer close(p.ended)
		for lines := bufio.NewScanner(out); lines.Scan(); {
			kind, value, _ := strings.Cut(lines.Text(), " ")
			p.mu.Lock()
			p.output[kind] = append(p.output[kind], value)
			p.mu.Unlock()
		}
		p.err = cmd.Wait()
	}()
	t.Cleanup(func() {
		if p.kill(); t.Failed() {
			t.Logf("%s printed:\n%s", name, &stderr)
		}
	})
	return p
}

func (p *program) values(kind string) []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.output[kind])
}

// await waits until the program has printed n values of a kind.
func (p *program) await(kind string, n int) {
	p.t.Helper()
	cluster.Within(func() error {
		select {
		case <-p.ended:
		default:
			if len(p.values(kind)) < n {
				return errors.New("too few")
			}
		}
		return nil
	})
	if got := len(p.values(kind)); got < n {
		p.t.Fatalf("%s has printed %d lines with %q, want %d", p.name, got, kind, n)
	}
}

// awaitProgress waits until each program has printed more values of each kind than can have been on their way.
func awaitProgress(t *testing.T, programs []*program, kinds ...string) {
	t.Helper()
	const more = 10
	for _, p := range programs {
		for _, kind := range kinds {
			p.await(kind, len(p.values("acknowledged"))+more)
		}
	}
}

// finish closes the program's input, and waits until it has succeeded.
func (p *program) finish() {
	p.t.Helper()
	p.input.Close()
	if <-p.ended; p.err != nil {
		p.t.Fatalf("%s: %v", p.name, p.err)
	}
}

func (p *program) kill() {
	p.cmd.Process.Kill()
	<-p.ended
}
