package records_test

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/conformance/java"
	"github.com/kgen-go/kgen/internal/testing/recordtool"
)

// kafka runs RecordTool and returns its output.
func kafka(t *testing.T, stdin []byte, verb string) []byte {
	t.Helper()
	cmd, err := java.Command(t.Context(), "512m", "RecordTool", verb)
	if err != nil {
		t.Fatal(err)
	}
	var out, stderr bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = bytes.NewReader(stdin), &out, &stderr
	if err := cmd.Run(); err != nil {
		t.Fatalf("RecordTool %s: %v\n%s", verb, err, &stderr)
	}
	return out.Bytes()
}

// A reading has the bytes of a partition and their content as Kafka reads it.
// It is the output of RecordTool.java.
type reading struct {
	Name    string             `json:"name"`
	Data    []byte             `json:"data"`
	Batches []recordtool.Batch `json:"batches"`
	Error   string             `json:"error"`
}

func parse(t *testing.T, lines []byte) []reading {
	t.Helper()
	var all []reading
	for d := json.NewDecoder(bytes.NewReader(lines)); d.More(); {
		var r reading
		if err := d.Decode(&r); err != nil {
			t.Fatal(err)
		}
		all = append(all, r)
	}
	return all
}

// kafkaReads reads the bytes of each partition with Kafka's classes.
func kafkaReads(t *testing.T, partitions map[string][]byte) map[string]reading {
	t.Helper()
	var in bytes.Buffer
	for name, data := range partitions {
		fmt.Fprintf(&in, "%s\t%s\n", name, base64.StdEncoding.EncodeToString(data))
	}
	readings := make(map[string]reading)
	for _, r := range parse(t, kafka(t, in.Bytes(), "read")) {
		readings[r.Name] = r
	}
	if len(readings) != len(partitions) {
		t.Fatalf("Kafka returned the content of %d of %d partitions", len(readings), len(partitions))
	}
	return readings
}
