// Command table writes the vectors of Kafka's classes as a table, for tests in
// other projects and languages. examples/vectors/README.md describes the columns.
//
//	go run ./cmd/kgen-vectors bin
//
// It must run in the root of the repository. The argument is the directory for the
// file, whose name has the Kafka release.
package main

import (
	"bufio"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testvector"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: table DIR")
		os.Exit(2)
	}
	path, err := writeFile(os.Args[1], "kwire/records/testdata")
	if err != nil {
		fmt.Fprintln(os.Stderr, "table:", err)
		os.Exit(1)
	}
	fmt.Println(path)
}

// writeFile writes the table to a new file in the directory dir and returns its path.
// batches is the directory with the vectors of record batches.
func writeFile(dir, batches string) (path string, err error) {
	found, err := filepath.Glob(filepath.Join(batches, "kafka-*.jsonl.gz"))
	if err != nil || len(found) != 1 {
		return "", fmt.Errorf("found %d files with batches in %s, want 1 (%v)", len(found), batches, err)
	}
	release := strings.TrimSuffix(filepath.Base(found[0]), ".jsonl.gz")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	path = filepath.Join(dir, release+"-vectors.tsv")
	f, err := os.Create(path)
	if err != nil {
		return "", err
	}
	out := bufio.NewWriter(f)
	err = writeMessages(out)
	if err == nil {
		err = writeBatches(out, found[0])
	}
	return path, errors.Join(err, out.Flush(), f.Close())
}

// writeMessages writes the bodies of messages, and the whole frames of some.
func writeMessages(out io.Writer) error {
	list, err := testvector.All()
	if err != nil {
		return err
	}
	for _, v := range list {
		schema := messages.Schema(v.Message)
		s, err := v.Value(schema)
		if err != nil {
			return fmt.Errorf("%v: %w", &v, err)
		}
		text, err := value.JSON(schema, s, v.Version)
		if err != nil {
			return fmt.Errorf("%v: %w", &v, err)
		}
		fmt.Fprintf(out, "%s\t%d\t%s\t%x\t%s\n", v.Message, v.Version, v.Kind, []byte(v.Hex), text)
		if len(v.Frame) > 0 {
			fmt.Fprintf(out, "%s\t%d\tframe\t%x\t%s\n", v.Message, v.Version, []byte(v.Frame), text)
		}
	}
	return nil
}

// writeBatches writes the record batches and message sets in a file of vectors.
func writeBatches(out io.Writer, path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	lines, err := gzip.NewReader(f)
	if err != nil {
		return err
	}
	for d := json.NewDecoder(lines); ; {
		var v struct {
			Name    string
			Data    []byte
			Batches json.RawMessage
		}
		if err := d.Decode(&v); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		const magicAt = 16
		fmt.Fprintf(out, "records\t%d\t%s\t%x\t%s\n", v.Data[magicAt], v.Name, v.Data, v.Batches)
	}
}
