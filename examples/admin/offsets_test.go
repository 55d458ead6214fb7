package main

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire/records"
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
	broker.AddTopic(offsetsTopic, 1)

	addRecord := func() {
		if err := broker.AddRecords(offsetsTopic, 0, records.Record{Timestamp: 1}); err != nil {
			t.Fatal(err)
		}
	}
	addRecord()

	out := &busyOutput{grow: addRecord}
	if err := run(t.Context(), out, kapi.Config{}, []string{broker.Addr().String(), "offsets"}); err != nil {
		t.Fatal(err)
	}

	if len(out.lines) != 1 {
		t.Errorf("run printed %q, want only the record that existed at the start", out.lines)
	}
}
