package vet

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// The limit on searches applies to one struct or field in one function with many calls of Add.
func TestLargeFixture(t *testing.T) {
	if testing.Short() {
		t.Skip("checks several thousand lines")
	}
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("needs the go command")
	}

	const (
		unset   = "kwire.Add(&req.Topics).Count = 3\n"
		literal = "_ = kafka.ListOffsetsRequestPartition{Timestamp: 1}\n"
		stale   = "{ a, b := kwire.Add(&list), kwire.Add(&list); a.Name = b.Name }\n"
		many    = 1020
	)
	tests := []struct {
		name, body, rule string
		want             int
	}{
		{"stops repeating a search", strings.Repeat(unset, many), ruleUnset, 1000},
		{"checks other structs", strings.Repeat(unset, many) + literal, ruleDefault, 1},
		{"checks every literal in a table", strings.Repeat(literal, many), ruleDefault, many},
		{"checks every pointer", strings.Repeat(stale, many), ruleStale, many},
	}

	source := "package p\nimport (\n\"github.com/kgen-go/kgen/gen/kafka\"\n\"github.com/kgen-go/kgen/kwire\"\n)\n"
	testAtLine := map[int]int{}
	for i, test := range tests {
		firstLine := strings.Count(source, "\n") + 1
		source += fmt.Sprintf("func f%d(req *kafka.CreatePartitionsRequest, list []kafka.DeleteRecordsRequestTopic) {\n%s}\n",
			i, test.body)
		for line := firstLine; line <= strings.Count(source, "\n"); line++ {
			testAtLine[line] = i
		}
	}

	path := filepath.Join(t.TempDir(), "p.go")
	if err := os.WriteFile(path, []byte(source), 0o666); err != nil {
		t.Fatal(err)
	}

	diagnostics := checkFile(t, path)
	for i, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			got := 0
			for _, d := range diagnostics {
				if testAtLine[d.Pos.Line] == i && d.Rule == test.rule {
					got++
				}
			}
			if got != test.want {
				t.Errorf("Check reported %s %d times, want %d", test.rule, got, test.want)
			}
		})
	}
}

// checkFile checks a file outside any module, whose imports resolve in this one.
func checkFile(t *testing.T, path string) []Diagnostic {
	t.Helper()
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}

	diagnostics, err := Check(dir, []string{path}, false)
	if err != nil {
		t.Fatalf("Check: %v", err)
	}
	return diagnostics
}
