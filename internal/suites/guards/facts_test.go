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

	overlay := overlaid(t, map[string]string{"facts.go": emptyFile})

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

const (
	kafkaDir  = "../../../gen/kafka/"
	emptyFile = "package kafka\n"
)

// overlaid returns the flag that makes a build use other contents for the named files of package kafka.
func overlaid(t *testing.T, contents map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	replace := map[string]string{}
	for name, content := range contents {
		other := filepath.Join(dir, name)
		if err := os.WriteFile(other, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
		replace[kafkaDir+name] = other
	}

	text, err := json.Marshal(map[string]map[string]string{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	overlay := filepath.Join(dir, "overlay.json")
	if err := os.WriteFile(overlay, text, 0o644); err != nil {
		t.Fatal(err)
	}
	return "-overlay=" + overlay
}
