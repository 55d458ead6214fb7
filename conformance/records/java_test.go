package records_test

import (
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/java"
)

func parse(t *testing.T, lines []byte) []java.Partition {
	t.Helper()
	all, err := java.ParsePartitions(lines)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// kafkaReads reads the bytes of each partition with Kafka's classes.
func kafkaReads(t *testing.T, partitions map[string][]byte) map[string]java.Partition {
	t.Helper()
	all, err := java.ReadPartitions(t.Context(), partitions)
	if err != nil {
		t.Fatal(err)
	}
	byName := make(map[string]java.Partition)
	for _, p := range all {
		byName[p.Name] = p
	}
	return byName
}
