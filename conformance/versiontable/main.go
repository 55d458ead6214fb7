// Versiontable writes the table with the API versions of each Kafka release,
// which kgen -since and package kapi use. It reads them from the schemas in
// Kafka's jars.
//
// After a new release of Kafka, add it to jars.Releases. Then run this in the
// directory of this module, or make releases in the repository root:
//
//	go run ./versiontable -out ../internal/kafkadata/releases/releases.txt
package main

import (
	"bytes"
	"flag"
	"fmt"
	"os"

	"github.com/kgen-go/kgen/conformance/internal/jars"
)

func main() {
	work := flag.String("work", "work", "write the jars to `DIR`")
	out := flag.String("out", "", "write the table to `FILE` instead of standard output")
	flag.Parse()
	if err := makeTable(*work, *out); err != nil {
		fmt.Fprintln(os.Stderr, "versiontable:", err)
		os.Exit(2)
	}
}

func makeTable(work, out string) error {
	t, err := readReleases(work)
	if err != nil {
		return err
	}

	var b bytes.Buffer
	t.print(&b)
	if out == "" {
		_, err := os.Stdout.Write(b.Bytes())
		return err
	}
	return os.WriteFile(out, b.Bytes(), 0o644)
}

// readReleases reads the jars of all releases.
func readReleases(work string) (*table, error) {
	t := &table{}
	for _, version := range jars.Releases() {
		path, err := jars.Fetch(work, "kafka-clients", version)
		if err != nil {
			return nil, err
		}
		versions, err := readJar(path)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		t.add(version, versions)
	}
	return t, nil
}
