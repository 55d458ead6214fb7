// Package messages_test compares generated code with Kafka's own message
// classes. For every version of every message, each side must read what the
// other one writes. The two must also agree on corrupt bytes, except for the
// intended differences in testdata/differences.json.
package messages_test

import (
	"bufio"
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/conformance/internal/readings"
)

// A question is the body of a message for Kafka to read.
type question struct {
	message string
	version int16
	body    []byte
}

func (q question) String() string { return fmt.Sprintf("%s v%d %x", q.message, q.version, q.body) }

// A verdict is Kafka's result for a question.
type verdict struct {
	// Refuses is the exception from reading, or empty.
	Refuses string
	// Value is the value in the notation of value.FromPartialJSON.
	Value json.RawMessage
	// JSON is the value as Kafka's own converter writes it, without unknown
	// tagged fields and the content of records. It is null if there is no
	// converter, and missing unless the oracle was started with "decode-json".
	JSON json.RawMessage
	// Left is the number of bytes after the message.
	Left int
	// Again has the bytes that Kafka writes for the value, in hexadecimal.
	Again string
	// RefusesAgain is the exception from writing, or empty.
	RefusesAgain string
}

// An oracle is a running MessageTool, which reads messages with Kafka's classes.
type oracle struct {
	t   *testing.T
	in  io.Writer
	out *json.Decoder
}

// newOracle starts MessageTool with the verb "decode", or with the slower
// "decode-json", which also fills in verdict.JSON.
func newOracle(t *testing.T, verb string) *oracle {
	t.Helper()
	// Not t.Context(): it is canceled before the cleanup that stops the program.
	cmd, err := java.Command(context.Background(), "256m", "MessageTool", verb)
	if err != nil {
		t.Fatal(err)
	}
	kafka := readings.Start(t, cmd)
	return &oracle{t, kafka.In, kafka.Out}
}

// ask returns a verdict for each question.
func (o *oracle) ask(questions []question) []verdict {
	o.t.Helper()
	// Write concurrently, because the program blocks until its output is read. A write
	// error shows up below as a missing verdict.
	go func() {
		w := bufio.NewWriter(o.in)
		for _, q := range questions {
			fmt.Fprintf(w, "%s\t%d\t%s\n", q.message, q.version, hex.EncodeToString(q.body))
		}
		w.Flush()
	}()

	verdicts := make([]verdict, len(questions))
	for i := range verdicts {
		if err := o.out.Decode(&verdicts[i]); err != nil {
			o.t.Fatalf("reading the verdict for %v: %v", questions[i], err)
		}
	}
	return verdicts
}

// tool runs MessageTool and returns its output.
func tool(t *testing.T, args ...string) []byte {
	t.Helper()
	out, err := java.Output(t.Context(), "256m", "MessageTool", args...)
	if err != nil {
		t.Fatal(err)
	}
	return out
}
