package jars

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestNewest(t *testing.T) {
	dir := t.TempDir()
	for _, version := range []string{"4.3.1", "4.10.0", "4.10.0-rc2", "4.3.10", "4.3.9"} {
		if err := os.WriteFile(filepath.Join(dir, FileName("kafka-clients", version)), nil, 0o644); err != nil {
			t.Fatal(err)
		}
	}

	t.Setenv("KGEN_KAFKA_JARS", dir)
	for line, want := range map[string]string{"": "4.10.0", "4.3": "4.3.10", "4.10": "4.10.0"} {
		if got, err := Newest(line); got != want || err != nil {
			t.Errorf("newest of %q: got %q, %v, want %q", line, got, err, want)
		}
	}
	if got, err := Newest("4.1"); !errors.Is(err, ErrNotPublished) {
		t.Errorf("newest of 4.1: got %q, %v, want %v", got, err, ErrNotPublished)
	}
}

func TestCompareVersions(t *testing.T) {
	want := []string{"2.8.2", "3.9.0", "3.10.0-rc1", "3.10.0-rc2", "3.10.0", "3.10.1", "4.0.0"}
	got := slices.Clone(want)
	slices.Reverse(got)
	slices.SortFunc(got, CompareVersions)
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("order (-want +got):\n%s", d)
	}
}
