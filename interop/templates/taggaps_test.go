package templates_test

import (
	"os"
	"testing"
)

// TestTagGaps generates a request whose tags have gaps, and runs the tests in
// testdata/taggaps on it, inside a copy of sarama.
func TestTagGaps(t *testing.T) {
	flags := voteWith(t, `
		{"name": "Tenant", "type": "string", "versions": "0+", "tag": 10000, "taggedVersions": "0+"},
		{"name": "Last", "type": "bool", "versions": "0+", "tag": 2147483646, "taggedVersions": "0+"},
		{"name": "Zone", "type": "int8", "versions": "0+", "tag": 9, "taggedVersions": "0+"},
		{"name": "Items", "type": "[]Item", "versions": "0+", "fields": [
			{"name": "High", "type": "int8", "versions": "1+", "tag": 200, "taggedVersions": "1+"},
			{"name": "Low", "type": "int8", "versions": "0+", "tag": 30, "taggedVersions": "0+"}]}`)
	dir := copySarama(t)
	must(t, generate(dir, append(flags, "-accept", "tag-contiguous")...))
	must(t, os.CopyFS(dir, os.DirFS("testdata/taggaps")))

	// The generated test would need vectors, which Kafka's classes cannot write for this schema.
	t.Log(mustRun(t, dir, "go", "test", "-vet=off", "-count=1", "-v", "-run", "^TestTagGaps", "."))
}
