package java

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"

	"github.com/kgen-go/kgen/internal/testing/recordtool"
)

// A Partition has the bytes of a partition and their content as Kafka reads it. It is
// one line of the output of RecordTool.
type Partition struct {
	Name    string             `json:"name"`
	Data    []byte             `json:"data"`
	Batches []recordtool.Batch `json:"batches"`
	Error   string             `json:"error"`
}

// ParsePartitions parses the output of RecordTool.
func ParsePartitions(lines []byte) ([]Partition, error) {
	var all []Partition
	for d := json.NewDecoder(bytes.NewReader(lines)); d.More(); {
		var p Partition
		if err := d.Decode(&p); err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	return all, nil
}

// ReadPartitions reads the bytes of each named partition with Kafka's classes.
func ReadPartitions(ctx context.Context, partitions map[string][]byte) ([]Partition, error) {
	cmd, err := Command(ctx, "512m", "RecordTool", "read")
	if err != nil {
		return nil, err
	}

	var stdin, stderr bytes.Buffer
	for name, data := range partitions {
		fmt.Fprintf(&stdin, "%s\t%s\n", name, base64.StdEncoding.EncodeToString(data))
	}
	cmd.Stdin, cmd.Stderr = &stdin, &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("RecordTool: %w\n%s", err, &stderr)
	}

	all, err := ParsePartitions(out)
	if err == nil && len(all) != len(partitions) {
		err = fmt.Errorf("RecordTool returned the content of %d of %d partitions", len(all), len(partitions))
	}
	return all, err
}
