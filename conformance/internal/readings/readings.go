// Package readings compares generated Go with Kafka's classes. It exchanges
// messages with the Java programs that print readings. A reading is the result
// of Kafka's classes reading the bytes of a message, and writing it again.
package readings

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/suites/samples"
)

// A Kafka is a running Java program with Kafka's classes.
type Kafka struct {
	t   *testing.T
	In  io.WriteCloser // standard input
	Out *json.Decoder  // standard output
}

// Start starts a program and stops it when the test ends.
func Start(t *testing.T, cmd *exec.Cmd) *Kafka {
	t.Helper()
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}

	cmd.Stderr = t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		in.Close() // stops the program after it has written its output
		go io.Copy(io.Discard, out)
		if err := cmd.Wait(); err != nil && !t.Failed() {
			t.Error(err)
		}
	})
	return &Kafka{t, in, json.NewDecoder(out)}
}

// Decode reads the next value that the program prints into v.
func (k *Kafka) Decode(v any) {
	k.t.Helper()
	if err := k.Out.Decode(v); err != nil {
		k.t.Fatalf("reading the output of the Java program: %v", err)
	}
}

// Counts has the number of compared values by message and version, such as
// "FetchRequest v4".
type Counts map[string]int

// Sum returns the number of all compared values.
func (c Counts) Sum() int {
	sum := 0
	for _, n := range c {
		sum += n
	}
	return sum
}

// Exchange lets Kafka and a program built with package samples read each
// other's messages and write them again. The bytes must stay the same. Only
// messages for which wanted returns true are compared. Exchange stores Kafka's
// readings in file, and returns the numbers of values written by Kafka and by
// the program.
func (k *Kafka) Exchange(
	program string, seed uint64, file string, wanted func(message string) bool,
) (byKafka, byGo Counts) {
	k.t.Helper()
	f, err := os.Create(file)
	if err != nil {
		k.t.Fatal(err)
	}
	defer f.Close()

	byKafka = k.copy(f, wanted)
	if questions := k.run(program, "write", strconv.FormatUint(seed, 10)); questions != nil {
		// Write in the background: the Java program blocks if its output is not
		// read concurrently.
		go func() {
			k.In.Write(questions)
			k.In.Close()
		}()
		byGo = k.copy(f, wanted)
	}
	k.run(program, "read", file)
	return byKafka, byGo
}

// run runs the Go program and returns its output.
func (k *Kafka) run(program string, args ...string) []byte {
	k.t.Helper()
	cmd := exec.Command(program, args...)
	var report bytes.Buffer
	cmd.Stderr = &report
	out, err := cmd.Output()
	k.t.Logf("%s: %s", args[0], &report)
	if err != nil {
		k.t.Errorf("%s: %v", args[0], err)
	}
	return out
}

// tooMany is in Kafka's error for an array with more elements than there are
// bytes left. Kafka itself can write such an array, if its elements need no
// bytes. kgen rejects these arrays too, and its random values never have them.
const tooMany = "Tried to allocate a collection"

// copy reads a list of readings and appends those of the wanted messages to w.
// It checks that Kafka has read each message completely and writes the same
// bytes again. It returns the number of readings by message and version.
func (k *Kafka) copy(w io.Writer, wanted func(message string) bool) Counts {
	k.t.Helper()
	counts := Counts{}
	for {
		var raw json.RawMessage
		var r samples.Reading
		k.Decode(&raw)
		if err := json.Unmarshal(raw, &r); err != nil {
			k.t.Fatalf("invalid reading %s: %v", raw, err)
		}
		if r.Message == "" {
			return counts
		}
		if !wanted(r.Message) || strings.Contains(r.Refuses, tooMany) {
			continue
		}

		counts[fmt.Sprintf("%s v%d", r.Message, r.Version)]++
		readsAll := r.Refuses == "" && r.Left <= 0
		writesSame := r.RefusesAgain == "" && r.Again == r.Sent
		if !readsAll || !writesSame {
			k.t.Errorf("%s v%d: Kafka must read %s completely and write the same; error %q, %d bytes left, writes %s",
				r.Message, r.Version, r.Sent, r.Refuses+r.RefusesAgain, r.Left, r.Again)
			continue
		}

		if _, err := fmt.Fprintf(w, "%s\n", raw); err != nil {
			k.t.Fatal(err)
		}
	}
}
