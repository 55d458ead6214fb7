package proxies_test

import (
	"bufio"
	"context"
	"io"
	"os/exec"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/conformance/internal/java"
)

// A tool is a running Java program that takes the end of its input for a signal.
type tool struct {
	cmd    *exec.Cmd
	input  io.Closer
	output *bufio.Reader
}

func startTool(t *testing.T, class string, args ...string) *tool {
	ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
	t.Cleanup(cancel)
	cmd, err := java.Command(ctx, "128m", class, args...)
	check(t, err)

	cmd.Stderr = t.Output()
	input, err := cmd.StdinPipe()
	check(t, err)
	output, err := cmd.StdoutPipe()
	check(t, err)
	check(t, cmd.Start())
	t.Cleanup(func() { cmd.Wait() })
	return &tool{cmd: cmd, input: input, output: bufio.NewReader(output)}
}

func (p *tool) endInput() { p.input.Close() }

func (p *tool) awaitLine(t *testing.T) {
	_, err := p.output.ReadString('\n')
	check(t, err)
}

// rest waits for the program to exit, and returns the output that nobody has read.
func (p *tool) rest(t *testing.T) string {
	text, err := io.ReadAll(p.output)
	check(t, err)
	if err := p.cmd.Wait(); err != nil {
		t.Errorf("the program has failed: %v", err)
	}
	return string(text)
}
