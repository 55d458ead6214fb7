package releases_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/jars"
	"github.com/kgen-go/kgen/conformance/internal/kgencmd"
	"github.com/kgen-go/kgen/internal/testing/program"
)

// reassigner sets every field that AlterPartitionReassignments has in Kafka 3.9.1. It fails
// unless version 0 has the expected encoding.
const reassigner = `package main

import (
	"log"

	"` + program.Path + `/wire"
)

func main() {
	req := wire.AlterPartitionReassignmentsRequest{
		TimeoutMs: 1000,
		Topics:    []wire.AlterPartitionReassignmentsRequestReassignableTopic{{Name: "t", Partitions: nil}},
	}
	// The timeout, one topic, its name, no partitions, and two empty tag sections.
	const want = "\x00\x00\x03\xe8" + "\x02" + "\x02t" + "\x01" + "\x00\x00"
	if got, err := req.Encode(nil, 0); string(got) != want {
		log.Fatal(got, err)
	}
	wire.NewProduceRequest().Encode(nil, 2)
}
`

func TestVetFindsWhatAnUpgradeBreaks(t *testing.T) {
	dir := t.TempDir()
	kgen := command{t, kgencmd.Build(t)}
	module, err := program.New(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "main.go"), []byte(reassigner), 0o644); err != nil {
		t.Fatal(err)
	}

	generate := func(release string) {
		jar, err := jars.Fetch("../work", "kafka-clients", release)
		if err != nil {
			t.Fatal(err)
		}
		kgen.run(0, "-schemas", jar, "-only", "AlterPartitionReassignments,Produce", "-out", filepath.Join(dir, "wire"))
	}

	generate("3.9.1")
	if err := module.Go("run", "."); err != nil {
		t.Fatal(err)
	}
	kgen.run(0, "vet", dir)

	generate("4.4.0")
	if err := module.Go("run", "."); err == nil || !strings.Contains(err.Error(), "AllowReplicationFactorChange") {
		t.Fatalf("before the fix: got %v, want an error about AllowReplicationFactorChange", err)
	}

	out, _ := kgen.run(1, "vet", dir)
	for _, want := range []string{
		"main.go:10:9: AlterPartitionReassignmentsRequest literal omits the default AllowReplicationFactorChange: true",
		"main.go:19:39: ProduceRequest has no version 2",
	} {
		if !strings.Contains(string(out), want) {
			t.Errorf("vet printed %q, want %q", out, want)
		}
	}

	kgen.run(1, "vet", "-fix", dir)
	if err := module.Go("run", "."); err != nil {
		t.Errorf("after the fix: %v", err)
	}
}
