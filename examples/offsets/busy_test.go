package main

import (
	"io"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
)

// A busyOutput collects lines, and calls grow after each of the first ten.
type busyOutput struct {
	lines []string
	grow  func()
}

func (w *busyOutput) Write(line []byte) (int, error) {
	w.lines = append(w.lines, strings.TrimSpace(string(line)))
	if len(w.lines) <= 10 {
		w.grow()
	}
	return len(line), nil
}

func TestOffsetsEndsOnBusyCluster(t *testing.T) {
	broker, err := fakebroker.New()
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()
	broker.AddTopic("orders", 1)
	addr := broker.Addr().String()

	commit := func() {
		if err := run(t.Context(), io.Discard, addr); err != nil {
			t.Fatal(err)
		}
	}
	out := &busyOutput{grow: commit}
	if err := run(t.Context(), out, addr); err != nil {
		t.Fatal(err)
	}

	if len(out.lines) != 1 {
		t.Errorf("run printed %q, want only the record that existed at the start", out.lines)
	}
}
