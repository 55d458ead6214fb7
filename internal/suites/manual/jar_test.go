package manual

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/schemas"
)

// beforeAPIVersionsRange precedes the valid versions in the two schemas of ApiVersions, and in no others.
const beforeAPIVersionsRange = "(KIP-1242).\n  \"validVersions\": "

// jars lists the Kafka jars that a page may use, with the edits that derive each from the built-in schemas.
var jars = map[string]*strings.Replacer{
	"kafka-clients-4.0.0.jar": strings.NewReplacer(
		`"3-13"`, `"3-12"`, // Produce
		beforeAPIVersionsRange+`"0-5"`, beforeAPIVersionsRange+`"0-4"`,
	),
	"kafka-clients-4.4.0.jar": strings.NewReplacer(),
}

// writeJar writes a stand-in for a kafka-clients jar: the built-in schemas with edits applied.
func writeJar(t *testing.T, path string, edits *strings.Replacer) {
	t.Helper()
	var jar bytes.Buffer
	w := zip.NewWriter(&jar)
	entries, err := fs.ReadDir(schemas.FS(), "kafka")
	if err != nil {
		t.Fatal(err)
	}

	for _, e := range entries {
		text, err := fs.ReadFile(schemas.FS(), "kafka/"+e.Name())
		if err != nil {
			t.Fatal(err)
		}
		f, err := w.Create("common/message/" + e.Name())
		if err != nil {
			t.Fatal(err)
		}
		if _, err := edits.WriteString(f, string(text)); err != nil {
			t.Fatal(err)
		}
	}

	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, jar.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}
