package jars

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFetchFromDirectory(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("KGEN_KAFKA_JARS", dir)
	path := filepath.Join(dir, "kafka-clients-1.2.3.jar")
	if err := os.WriteFile(path, nil, 0o644); err != nil {
		t.Fatal(err)
	}

	if got, err := Fetch("elsewhere", "kafka-clients", "1.2.3"); err != nil || got != path {
		t.Errorf("got %q, %v, want %q", got, err, path)
	}
	if _, err := Fetch("elsewhere", "kafka-raft", "1.2.3"); err == nil ||
		!strings.Contains(err.Error(), "KGEN_KAFKA_JARS") {
		t.Errorf("missing jar: got error %v, want one that names KGEN_KAFKA_JARS", err)
	}
}

// A jar in Maven's local repository must be found even if Maven is not installed.
func TestFetchFromLocalRepository(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	t.Setenv("KGEN_KAFKA_JARS", "")
	t.Setenv("PATH", t.TempDir())

	want := filepath.Join(home, ".m2/repository/org/apache/kafka/kafka-raft/1.2.3/kafka-raft-1.2.3.jar")
	if err := os.MkdirAll(filepath.Dir(want), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(want, nil, 0o644); err != nil {
		t.Fatal(err)
	}

	if got, err := Fetch(t.TempDir(), "kafka-raft", "1.2.3"); err != nil || got != want {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

func TestFetchWithoutMaven(t *testing.T) {
	t.Setenv("KGEN_KAFKA_JARS", "")
	t.Setenv("PATH", t.TempDir())
	_, err := Fetch(t.TempDir(), "kafka-clients", "1.2.3")
	if err == nil || !strings.Contains(err.Error(), "needs Maven") {
		t.Errorf("got error %v, want one that asks for Maven", err)
	}
}
