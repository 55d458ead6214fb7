// Package taggaps_test tests the code for a fork whose tags have gaps. Kafka's generator
// rejects such a schema, so to Kafka's classes and broker, the fork's fields are unknown tags.
//
// The tests that use the generated package are in testdata.
package taggaps_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/internal/testing/program"
)

// forkFields are the fields that the fork adds to a request and to its topics. They
// are not in the order of their tags.
const forkFields = `
	{"name": "Priority", "type": "int32", "versions": "12+", "tag": 10001, "taggedVersions": "12+"},
	{"name": "Tenant", "type": "string", "versions": "12+", "tag": 10000, "taggedVersions": "12+"},
	{"name": "Zone", "type": "int8", "versions": "12+", "tag": 100, "taggedVersions": "12+"},
`

func TestFork(t *testing.T) {
	module, err := program.New(t.TempDir())
	check(t, err)
	check(t, os.CopyFS(module.Dir, os.DirFS("testdata")))

	overlay := t.TempDir()
	writeOverlay(t, overlay, "FetchRequest.json", "FetchTopic")
	writeOverlay(t, overlay, "MetadataRequest.json", "MetadataRequestTopic")
	check(t, module.Go("run", "github.com/kgen-go/kgen/cmd/kgen", "-out", "wire",
		"-overlay", overlay, "-accept", "tag-contiguous", "-only", "CreateTopics,Fetch,Metadata"))

	t.Run("classes", func(t *testing.T) {
		tool, err := java.Command(t.Context(), "128m", "TagTool")
		check(t, err)

		check(t, module.Go(append([]string{"test", "-vet=off", ".", "-run", "^TestClasses$", "-args", "--"}, tool.Args...)...))
	})

	t.Run("broker", func(t *testing.T) {
		c, err := cluster.Start(1, nil)
		check(t, err)
		defer c.Stop()

		check(t, module.Go("test", "-vet=off", ".", "-run", "^TestBroker$", "-broker", c.Brokers[0].Addr))
	})
}

// writeOverlay copies a built-in schema to dir, and adds forkFields to the message and to one of its structs.
func writeOverlay(t *testing.T, dir, file, structName string) {
	t.Helper()
	schema, err := os.ReadFile(filepath.Join("../../schemas/kafka", file))
	check(t, err)

	schema = addFields(t, schema, `"name"`)
	schema = addFields(t, schema, `"[]`+structName+`"`)
	check(t, os.WriteFile(filepath.Join(dir, file), schema, 0o644))
}

// addFields inserts forkFields into the first list of fields after marker.
func addFields(t *testing.T, schema []byte, marker string) []byte {
	t.Helper()
	const list = `"fields": [`
	before, after, _ := bytes.Cut(schema, []byte(marker))
	if !bytes.Contains(after, []byte(list)) {
		t.Fatalf("the schema has no fields after %s", marker)
	}

	after = bytes.Replace(after, []byte(list), []byte(list+forkFields), 1)
	return slices.Concat(before, []byte(marker), after)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
