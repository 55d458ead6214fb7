package main

import (
	"os"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/kwire/records"
)

// Text from schemas and input can neither control the terminal nor start a
// line, which CI systems would take for a command.
func TestInspectEscapesControlCodes(t *testing.T) {
	const (
		raw    = "\x1b[2J\u009b\u202e"
		quoted = `"\u001b[2J\u009b\u202e\n::error::"`
	)

	builder, err := records.NewBuilder(nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := builder.Append(records.Record{Headers: []records.Header{{Key: raw + "\n::error::"}}}); err != nil {
		t.Fatal(err)
	}
	segment, err := builder.Finish()
	if err != nil {
		t.Fatal(err)
	}

	t.Chdir(t.TempDir())
	for name, content := range map[string]string{
		"Hello.json": `{"type": "data", "name": "Hello", "validVersions": "0", "flexibleVersions": "none",
			// ` + raw + `
			"fields": [{"name": "S", "type": "string", "versions": "0+", "about": ` + quoted + `}]}`,
		"key.json":            "{" + quoted + ": 1}",
		"hello.bin":           "\x00\x09" + raw,
		"0.log":               string(segment),
		"meta.properties":     "cluster.id=" + raw,
		"a-offset-checkpoint": "0\n1\n" + raw + " 0 0\n",
	} {
		if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}

	for _, command := range []string{
		"layout Hello",
		"layout Hello -format json",
		"layout Hello -format html",
		"layout Hello -value key.json",
		"encode -message Hello key.json",
		"encode key.json",
		"decode -message Hello hello.bin",
		"decode -message Hello hello.bin -format json",
		"decode 0.log",
		"decode meta.properties",
		"decode a-offset-checkpoint",
	} {
		var out strings.Builder
		run(strings.Fields(command+" -schemas Hello.json"), strings.NewReader(""), &out, &out)

		got := out.String()
		if !strings.Contains(got, "[2J") || strings.ContainsAny(got, "\x1b\u009b\u202e") || strings.Contains(got, "\n::") {
			t.Errorf("kgen %s printed %q, want the text escaped", command, got)
		}
	}
}
