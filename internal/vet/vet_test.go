package vet

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// A line of testdata/rules that ends in "// want TEXT" must get one diagnostic containing
// TEXT. All other lines are correct look-alikes and must get none.
func TestRules(t *testing.T) {
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("needs the go command")
	}
	dir, err := filepath.Abs("testdata/rules")
	if err != nil {
		t.Fatal(err)
	}

	diagnostics, err := Check(dir, []string{"."}, false)
	if err != nil {
		t.Fatal(err)
	}

	want := wantComments(t, dir)
	for _, d := range diagnostics {
		line := fmt.Sprintf("%s:%d", filepath.Base(d.Pos.Filename), d.Pos.Line)
		got := fmt.Sprintf("%s [%s]", d.Message, d.Rule)
		if d.fix == nil {
			got += " no fix"
		} else {
			got += " fix"
		}
		if want[line] == "" || !strings.Contains(got, want[line]) {
			t.Errorf("%s: got %q, want %q", line, got, want[line])
		}
		delete(want, line)
	}

	for line, text := range want {
		t.Errorf("%s: got no diagnostic, want %q", line, text)
	}

	for _, rule := range Rules() {
		if !slices.ContainsFunc(diagnostics, func(d Diagnostic) bool { return d.Rule == rule.ID }) {
			t.Errorf("no test case for rule %s", rule.ID)
		}
	}

	for name := range harmfulDefaults {
		if name == "ShareFetchResponsePartitionData.Records" {
			continue // only the schemas of Kafka 4.0 and before allow null there
		}
		if !slices.ContainsFunc(diagnostics, func(d Diagnostic) bool { return strings.HasPrefix(d.Message, name) }) {
			t.Errorf("no test case for the default of %s", name)
		}
	}
}

// wantComments returns the expectations in the Go files of dir, by "file:line".
func wantComments(t *testing.T, dir string) map[string]string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		t.Fatal(err)
	}

	want := map[string]string{}
	for _, path := range paths {
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for i, line := range strings.Split(string(source), "\n") {
			if _, text, found := strings.Cut(line, "// want "); found {
				want[fmt.Sprintf("%s:%d", filepath.Base(path), i+1)] = strings.TrimSpace(text)
			}
		}
	}
	return want
}
