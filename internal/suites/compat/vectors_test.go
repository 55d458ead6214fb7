package compat

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// vectorsFile has a sample of the rows that a release's kgen-vectors wrote.
const vectorsFile = "vectors.tsv"

// Users' tests read the table with their own code, so its rows must keep their form.
func TestStoredVectors(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}

	rows := vectorRows(t)
	for _, r := range releases {
		var problems []problem
		for _, row := range r.storedVectors(t) {
			if !slices.Contains(rows, row) {
				columns := strings.Split(row, "\t")
				item := fmt.Sprintf("kgen-vectors: %s", strings.Join(columns[:3], " "))
				problems = append(problems, problem{item: item, now: "the table lacks the row " + row})
			}
		}
		report(t, r, restoreData, problems)
	}
}

// storedVectors returns the rows that r was the first to store.
func (r release) storedVectors(t *testing.T) []string {
	if !r.has(vectorsFile) {
		return nil
	}
	return tableRows(readFile(t, r.path(vectorsFile)))
}

// newVectors returns the rows of the sample that no release has. Between them, the sampled
// messages have a dropped version, strings, bytes, UUIDs, nulls and unknown tagged fields.
func newVectors(t *testing.T) string {
	var known []string
	for _, r := range releases {
		known = append(known, r.storedVectors(t)...)
	}

	rows := vectorRows(t)
	firstBatch := slices.IndexFunc(rows, func(row string) bool { return strings.HasPrefix(row, "records\t") })
	if firstBatch < 0 {
		t.Fatal("the table has no record batch")
	}

	var sample strings.Builder
	for i, row := range rows {
		isSampled := i == firstBatch ||
			strings.HasPrefix(row, "DeleteTopicsRequest\t0\t") ||
			strings.HasPrefix(row, "DeleteTopicsRequest\t6\t") ||
			strings.HasPrefix(row, "SaslAuthenticateRequest\t2\t")
		if isSampled && !slices.Contains(known, row) {
			fmt.Fprintln(&sample, row)
		}
	}
	return sample.String()
}

// vectorRows returns the rows of all tables that the working tree's kgen-vectors writes.
func vectorRows(t *testing.T) []string {
	t.Helper()
	dir, err := once("vectors", func(dir string) error {
		_, err := output(workingTree.dir, "go", "run", "./cmd/kgen-vectors", dir)
		return err
	})
	check(t, err)
	tables, err := filepath.Glob(filepath.Join(dir, "*.tsv"))
	check(t, err)

	var rows []string
	for _, path := range tables {
		rows = append(rows, tableRows(readFile(t, path))...)
	}
	return rows
}

func tableRows(table string) []string {
	return strings.FieldsFunc(table, func(r rune) bool { return r == '\n' || r == '\r' })
}
