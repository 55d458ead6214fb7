package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"
)

// sample extracts a module from an archive and changes to its directory. It returns the
// expected output.
func sample(t *testing.T, name string) (want string) {
	t.Helper()
	archive, err := txtar.ParseFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for _, f := range archive.Files {
		if f.Name == "want" {
			want = string(f.Data)
			continue
		}
		path := filepath.Join(dir, f.Name)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, f.Data, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(dir)
	return want
}

func TestOperators(t *testing.T) {
	want := sample(t, "operators.txtar")
	var got strings.Builder
	if _, err := run(&got, []string{"./sample"}, options{list: true}); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, got.String()); diff != "" {
		t.Errorf("mutants (-want +got):\n%s", diff)
	}
}

func TestRun(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	want := sample(t, "run.txtar")
	o := options{parallel: 2, tests: "./...", cache: t.TempDir(), under: 1 << 40}
	for _, turn := range []string{"first", "cached"} {
		var got strings.Builder
		survivors, err := run(&got, []string{"./sum"}, o)
		if err != nil {
			t.Fatal(err)
		}
		if survivors != 5 {
			t.Errorf("%s: %d mutants survive, want 5", turn, survivors)
		}
		if diff := cmp.Diff(inOrder(want), inOrder(got.String())); diff != "" {
			t.Errorf("%s: output (-want +got):\n%s", turn, diff)
		}
		want = want[strings.Index(want, "\n")+1:] // the second run does not repeat the baseline
	}
}

// inOrder sorts the lines, because their order varies.
func inOrder(text string) []string { return slices.Sorted(strings.Lines(text)) }

// A sample must have the requested size and depend only on the seed. The option
// -only must select the mutants in the output of another run.
func TestChoose(t *testing.T) {
	sample(t, "operators.txtar")
	keys := func(o options) []string {
		var got strings.Builder
		o.list = true
		if _, err := run(&got, []string{"./sample"}, o); err != nil {
			t.Fatal(err)
		}
		return strings.Split(strings.TrimSpace(got.String()), "\n")
	}
	first := keys(options{sample: 6, seed: 1})
	if len(first) != 6 || !slices.Equal(first, keys(options{sample: 6, seed: 1})) {
		t.Errorf("got sample %q, want the same 6 mutants each time", first)
	}
	if slices.Equal(first, keys(options{sample: 6, seed: 2})) {
		t.Error("two seeds return the same sample")
	}
	output := filepath.Join(t.TempDir(), "output")
	if err := os.WriteFile(output, []byte("survives: "+strings.Join(first[:2], "\n")+"\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	want, got := slices.Sorted(slices.Values(first[:2])), slices.Sorted(slices.Values(keys(options{only: output})))
	if !slices.Equal(want, got) {
		t.Errorf("-only: %q, want %q", got, want)
	}
}

func TestNoEffect(t *testing.T) {
	files := func(text string) fstest.MapFS { return fstest.MapFS{"noeffect/a.txt": {Data: []byte(text)}} }
	list, err := readNoEffect(files("# Only memory,\n# no bytes.\na: F: never \"x\"\na: F: never \"y\"\n\n# Sorted anyway.\nb: G: remove \"sort()\"\n"))
	want := noEffect{
		`a: F: never "x"`:       "Only memory, no bytes.",
		`a: F: never "y"`:       "Only memory, no bytes.",
		`b: G: remove "sort()"`: "Sorted anyway.",
	}
	if err != nil || !cmp.Equal(want, list) {
		t.Errorf("%v, %v", list, err)
	}
	if _, err := readNoEffect(files("# A reason.\n\na: F: never \"x\"\n")); err == nil {
		t.Error("got no error for a mutant without a reason")
	}
	// Only "y" does not exist. The mutants of b are unknown.
	a := &pkg{short: "a"}
	got := list.outdated([]*pkg{a}, []*mutant{{pkg: a, file: "a.go", fn: "F", op: "never", text: "x", nth: 1}})
	if want := []string{`a: F: never "y"`}; !slices.Equal(got, want) {
		t.Errorf("outdated: %q, want %q", got, want)
	}
}
