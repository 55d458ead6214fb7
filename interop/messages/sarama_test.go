package messages_test

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/kwire"
)

const sarama = "github.com/IBM/sarama"

// kgen and sarama must agree on all messages. sarama does not export its codec.
// The test therefore builds a program with a copy of sarama that has an
// additional file.
func TestSarama(t *testing.T) {
	var in bytes.Buffer
	var sent []message
	for _, m := range all(t) {
		if info := m.value.Info(); info.Kind == kwire.KindRequest || info.Kind == kwire.KindResponse {
			fmt.Fprintf(&in, "%t %d %d x%x\n", info.Kind == kwire.KindRequest, info.APIKey, m.Version, m.body)
			sent = append(sent, m)
		}
	}

	cmd := exec.Command(saramaEcho(t))
	cmd.Stdin, cmd.Stderr = &in, t.Output()
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}

	lines := slices.Collect(strings.Lines(string(out)))
	if len(lines) != len(sent) {
		t.Fatalf("saramaecho prints %d lines for %d messages", len(lines), len(sent))
	}
	outputs := make(map[string]string)
	for i, m := range sent {
		outputs[m.String()] = strings.TrimSpace(lines[i])
	}

	compare(t, "sarama", func(m message) ([]byte, error) {
		kind, text, _ := strings.Cut(outputs[m.String()], " ")
		switch {
		case kind == "" || text == errUnsupported.Error():
			return nil, errUnsupported
		case kind == "error":
			return nil, errors.New(text)
		}
		return hex.DecodeString(text)
	})
}

// saramaEcho builds the program in testdata/saramaecho and returns its path.
func saramaEcho(t *testing.T) string {
	t.Helper()
	temp := t.TempDir()
	copied := filepath.Join(temp, "sarama")
	if err := os.CopyFS(copied, os.DirFS(goCommand(t, "list", "-m", "-f", "{{.Dir}}", sarama))); err != nil {
		t.Fatal(err)
	}
	export, err := os.ReadFile("testdata/saramaecho/export.go.txt")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(copied, "kgen_export.go"), export, 0o644); err != nil {
		t.Fatal(err)
	}

	for _, file := range []string{"go.mod", "go.sum"} {
		content, err := os.ReadFile(filepath.Join("..", file))
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(temp, file), content, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	modfile := filepath.Join(temp, "go.mod")
	goCommand(t, "mod", "edit", "-replace="+sarama+"="+copied, modfile)

	program := filepath.Join(temp, "saramaecho")
	goCommand(t, "build", "-buildvcs=false", "-modfile="+modfile, "-o", program, "./testdata/saramaecho")
	return program
}

func goCommand(t *testing.T, args ...string) string {
	t.Helper()
	cmd := exec.Command("go", args...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go %v: %v", args, err)
	}
	return strings.TrimSpace(string(out))
}
