package main

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testvector"
	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/schemas"
)

// batchesPattern matches the file with the vectors of record batches, in a clone of kgen.
const batchesPattern = "kwire/records/testdata/kafka-*.jsonl.gz"

// writeNamed writes a table to path, with the messages that the file source names in double quotes.
func writeNamed(source, path string) error {
	text, err := os.ReadFile(source)
	if err != nil {
		return err
	}
	text, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), text)
	if err != nil {
		return fmt.Errorf("%s: %w", source, err)
	}

	quoted := map[string]bool{}
	for part := range strings.SplitSeq(string(text), `"`) {
		quoted[part] = true
	}
	isNamed := func(message string) bool { return quoted[message] }

	var rows bytes.Buffer
	err = errors.Join(
		printMessages(&rows, testvector.History, isNamed),
		printMessages(&rows, testvector.All, isNamed),
	)
	if err != nil {
		return err
	}
	if rows.Len() == 0 {
		return fmt.Errorf(`%s names no Kafka message in double quotes, such as "FetchRequest"`, source)
	}

	return save(filepath.Dir(path), table{filepath.Base(path), rows.Bytes()})
}

// writeAll writes the tables of the current and the dropped versions to dir, and prints their paths.
func writeAll(dir string, stdout io.Writer) error {
	batches, _ := filepath.Glob(batchesPattern) // the pattern is valid
	if len(batches) == 0 {
		return errors.New("the full table needs the record batches in kgen's source; " +
			"run in the root of a clone of kgen, or use -for SOURCE FILE")
	}
	if len(batches) > 1 {
		return fmt.Errorf("%d files match %s, want 1", len(batches), batchesPattern)
	}
	release := strings.TrimSuffix(filepath.Base(batches[0]), ".jsonl.gz")

	var current, history bytes.Buffer
	all := func(string) bool { return true }
	err := errors.Join(
		printMessages(&current, testvector.All, all),
		printBatches(&current, batches[0]),
		printMessages(&history, testvector.History, all),
	)
	if err != nil {
		return err
	}

	tables := []table{
		{release + "-vectors.tsv", current.Bytes()},
		{"history-vectors.tsv", history.Bytes()},
	}
	if err := save(dir, tables...); err != nil {
		return err
	}
	for _, t := range tables {
		fmt.Fprintln(stdout, printable.Line(filepath.Join(dir, t.name)))
	}
	return nil
}

// printMessages prints a row for each vector of the wanted messages, and another for its frame, if it has one.
func printMessages(out *bytes.Buffer, load func() ([]testvector.Vector, error), wanted func(string) bool) error {
	list, err := load()
	if err != nil {
		return err
	}
	catalog, err := layout.LoadWithHistory(schemas.FS())
	if err != nil {
		return err
	}

	for _, v := range list {
		if !wanted(v.Message) {
			continue
		}

		// The stored JSON omits fields that have their default. The table has them, unless they are tagged.
		schema := catalog.Message(v.Message)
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

// printBatches prints the record batches and message sets in a file of vectors.
func printBatches(out *bytes.Buffer, path string) error {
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
