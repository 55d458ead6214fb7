package main

import (
	"archive/zip"
	"bytes"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// The cases depend on each other: -update and -check use the package generated before them.
func TestWhichWarningsArePrinted(t *testing.T) {
	const note = `{ "type": "data", "name": "Note", "validVersions": "0", "flexibleVersions": "none", "future": 1, "fields": [
		{ "name": "Text", "type": "string", "versions": "1+" } ] }`

	var jar bytes.Buffer
	w := zip.NewWriter(&jar)
	f, err := w.Create("common/message/Note.json")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.Write([]byte(note)); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}

	dir := t.TempDir()
	writeFile(t, filepath.Join(dir, "go.mod"), "module example.com/m\n")
	writeFile(t, filepath.Join(dir, "schemas", "Note.json"), note)
	writeFile(t, filepath.Join(dir, "kafka-acme-1.0.jar"), jar.String())
	writeFile(t, filepath.Join(dir, "kafka-clients-9.0.0.jar"), jar.String())

	for _, test := range []struct {
		args          string
		flaw, unknown int
	}{
		{"-accept all -schemas schemas -out own", 1, 1},
		{"-update ./own", 1, 1},
		{"-check ./own", 0, 0},
		{"-accept all -schemas kafka-acme-1.0.jar -out private", 1, 1},
		{"-accept all -schemas kafka-clients-9.0.0.jar -out packed", 0, 1},
		{"-update ./packed", 0, 1},
		{"-update -v ./packed", 1, 1},
		{"lint -accept all kafka-clients-9.0.0.jar", 1, 1},
	} {
		t.Run(test.args, func(t *testing.T) {
			cmd := exec.Command("kgen", strings.Fields(test.args)...)
			cmd.Dir = dir
			out, err := cmd.CombinedOutput()
			if err != nil {
				t.Fatalf("kgen %s: %v\n%s", test.args, err, out)
			}

			for rule, want := range map[string]int{"[field-never-valid]": test.flaw, "[unknown-key]": test.unknown} {
				if got := bytes.Count(out, []byte(rule)); got != want {
					t.Errorf("kgen %s printed %s %d times, want %d:\n%s", test.args, rule, got, want, out)
				}
			}
		})
	}
}
