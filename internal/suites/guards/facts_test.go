package guards

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
)

// maxFactsSize limits the bytes that SchemaFacts methods add to a program that does
// not use them.
const maxFactsSize = 1 << 10

// Programs that do not use schema metadata must not contain it. The test builds
// programs with and without the file that has the facts.
func TestUnusedFactsCostNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}

	facts, err := filepath.Abs("../../../gen/kafka/facts.go")
	if err != nil {
		t.Fatal(err)
	}
	overlay := overlaid(t, facts, []byte("package kafka\n"))

	for _, program := range []string{"onemessage", "oneframe"} {
		with, without := build(t, program), build(t, program, overlay)
		if added := len(with) - len(without); added > maxFactsSize {
			t.Errorf("%s: facts add %d bytes, limit %d", program, added, maxFactsSize)
		}
		if bytes.Contains(with, []byte("TimeoutMs int32")) {
			t.Errorf("%s contains schema facts, which it does not use", program)
		}
	}
}

// overlaid returns the flag that makes a build use other content for a file.
func overlaid(t *testing.T, file string, content []byte) string {
	t.Helper()
	other := filepath.Join(t.TempDir(), "other.go")
	overlay := filepath.Join(t.TempDir(), "overlay.json")
	replace, err := json.Marshal(map[string]map[string]string{"Replace": {file: other}})
	if err != nil {
		t.Fatal(err)
	}

	for name, content := range map[string][]byte{other: content, overlay: replace} {
		if err := os.WriteFile(name, content, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return "-overlay=" + overlay
}
