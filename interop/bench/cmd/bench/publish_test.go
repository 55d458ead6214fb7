package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// completeResults has kgen at 0.5 of kmsg in flexible versions and at 2 in classic ones.
func completeResults(t *testing.T) results {
	t.Helper()
	var b strings.Builder
	for _, op := range mainOps {
		for _, c := range allCases() {
			ns := 200
			if c.Flexible() {
				ns = 50
			}
			fmt.Fprintf(&b, "Benchmark%s/%v/codec=kgen 1 %d ns/op 3 allocs/op\n", op, c, ns)
			fmt.Fprintf(&b, "Benchmark%s/%v/codec=kmsg 1 100 ns/op\n", op, c)
		}
	}
	res, err := parse(strings.NewReader(b.String()))
	if err != nil {
		t.Fatal(err)
	}
	return res
}

func TestPublish(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../../../../docs")); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "performance.md")
	if err := publish(path, results{}, about{}); err == nil {
		t.Error("published incomplete results")
	}
	if err := publish(path, completeResults(t), about{cpu: "Some CPU"}); err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"# Performance\n",
		"on Some CPU;",
		"| small | 16 | 1.00 |",
		"| heartbeat-response | 3 | 6 | **2.00** |",
		"| heartbeat-response | 4 | 7 | 0.50 | 0.50 | 0.50 | 0.50 | 0.50 | 50 ns | 3 | 50 ns |",
	} {
		if strings.Count(string(page), want) != 1 {
			t.Errorf("want %q once in:\n%s", want, page)
		}
	}
}

func TestSummaryListsMisses(t *testing.T) {
	got := summary(completeResults(t))
	for text, want := range map[string]bool{
		"Decode of the small workloads takes 1.00, goal 0.70": true,
		"Encode of joingroup-100/v=5 takes 2.00":              true,
		"joingroup-100/v=9":                                   false,
		"heartbeat-response/v=3":                              false, // 6 bytes
	} {
		if strings.Contains(got, text) != want {
			t.Errorf("contains %q = %v, want %v:\n%s", text, !want, want, got)
		}
	}
}

func TestExplicitFlagsOverrideMode(t *testing.T) {
	o, err := parseFlags([]string{"-passes=3", "-quick"})
	if err != nil || o.passes != 3 || o.limit == 0 || o.limit > 2*time.Minute {
		t.Errorf("got %+v, %v; want 3 passes within two minutes", o, err)
	}
}
