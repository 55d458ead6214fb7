package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestForWritesTheNamedMessages(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a.go", `'"', "ProduceRequest", "ShareFetchRequest", "HeartbeatResponse", VoteRequest`)

	if code, out := command("-for", "a.go", "testdata/a.tsv"); code != 0 || out != "" {
		t.Fatalf("exit code %d and output %q, want 0 and none", code, out)
	}

	checkRows(t, "testdata/a.tsv", map[string]bool{
		"HeartbeatResponse\t0\tdefault\t0000\t{\"errorCode\":0}\n": true,

		"ProduceRequest\t0\t":        true,
		"ProduceRequest\t3\tframe\t": true,
		"ShareFetchRequest\t":        true,
		"ProduceResponse\t":          false,
		"FetchRequest\t":             false,
		"VoteRequest\t":              false,
	})
}

func TestForReadsUTF16(t *testing.T) {
	t.Chdir(t.TempDir())
	source := []byte{0xff, 0xfe}
	for _, c := range []byte(`"VoteRequest"`) {
		source = append(source, c, 0)
	}
	write(t, "names.txt", string(source))

	if code, out := command("-for", "names.txt", "a.tsv"); code != 0 {
		t.Fatalf("exit code %d: %s", code, out)
	}

	checkRows(t, "a.tsv", map[string]bool{"VoteRequest\t0\t": true})
}

func TestDroppedVersionsHaveTheirOwnTable(t *testing.T) {
	dir := t.TempDir()
	t.Chdir("../..")

	code, out := command(dir)
	if code != 0 {
		t.Fatalf("exit code %d: %s", code, out)
	}

	current, _, _ := strings.Cut(out, "\n")
	checkRows(t, current, map[string]bool{
		"ProduceRequest\t2\t": false,
		"ProduceRequest\t3\t": true,
		"records\t2\t":        true,
	})
	checkRows(t, filepath.Join(dir, "history-vectors.tsv"), map[string]bool{
		"ProduceRequest\t2\t": true,
		"ProduceRequest\t3\t": false,
		"FetchResponse\t3\t":  true,
	})
}

func TestHelpAndErrorsChangeNoFile(t *testing.T) {
	for _, test := range []struct {
		name, args string
		code       int
		want       string
	}{
		{"help", "-h", 0, "usage: kgen-vectors"},
		{"no arguments", "", 2, "usage: kgen-vectors"},
		{"unknown flag", "-only Fetch a.tsv", 2, "not defined: -only"},
		{"no table", "-for a.go", 2, "want one file or directory"},
		{"swapped arguments", "-for a.tsv a.go", 2, "a.go: the name of the table must end in .tsv"},
		{"control character", "-for a.go \x1b", 2, `\x1b`},
		{"missing source", "-for b.go a.tsv", 1, "b.go"},
		{"no message", "-for a.go a.tsv", 1, "a.go names no Kafka message"},
		{"outside a clone", ".", 1, "kgen's source; run in the root of a clone of kgen, or use -for"},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			write(t, "a.go", "source")
			write(t, "a.tsv", "previous")

			code, out := command(strings.Fields(test.args)...)

			if code != test.code || !strings.Contains(out, test.want) {
				t.Errorf("exit code %d and output %q, want %d and %q", code, out, test.code, test.want)
			}
			if read(t, "a.go") != "source" || read(t, "a.tsv") != "previous" {
				t.Error("a file has changed")
			}
		})
	}
}

func TestFailedSaveReplacesNoTable(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a.tsv", "previous")
	if err := os.Mkdir("b.tsv", 0o755); err != nil {
		t.Fatal(err)
	}

	if err := save(".", table{name: "a.tsv"}, table{name: "b.tsv"}); err == nil {
		t.Error("save replaced a directory, want an error")
	}

	if got := read(t, "a.tsv"); got != "previous" {
		t.Errorf("a.tsv has %q, want its previous content", got)
	}
	if entries, err := os.ReadDir("."); len(entries) != 2 {
		t.Errorf("the directory has %v (%v), want no new entries", entries, err)
	}
}

// command runs kgen-vectors, and returns its exit code and all its output.
func command(args ...string) (int, string) {
	var out strings.Builder
	code := run(args, &out, &out)
	return code, out.String()
}

// checkRows checks, for each prefix, whether a row of the table starts with it.
func checkRows(t *testing.T, path string, prefixes map[string]bool) {
	t.Helper()
	rows := "\n" + read(t, path)
	for prefix, want := range prefixes {
		if got := strings.Contains(rows, "\n"+prefix); got != want {
			t.Errorf("%s has a row %q: %t, want %t", path, prefix, got, want)
		}
	}
}

func read(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func write(t *testing.T, path, content string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}
