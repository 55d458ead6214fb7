//go:build unix

package jars

import (
	"os"
	"path/filepath"
	"sync"
	"testing"
)

// replaceMaven changes to an empty home directory, in which mvn is the given script.
func replaceMaven(t *testing.T, script string) {
	t.Helper()
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv("HOME", dir)
	t.Setenv("XDG_CACHE_HOME", dir)
	t.Setenv("KGEN_KAFKA_JARS", "")
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	if err := os.WriteFile(filepath.Join(dir, "mvn"), []byte("#!/bin/sh -e\n"+script), 0o755); err != nil {
		t.Fatal(err)
	}
}

func TestMavenRunsOneAtATime(t *testing.T) {
	const failsOnOverlap = "mkdir running && sleep 0.05 && rmdir running\n"
	replaceMaven(t, failsOnOverlap)

	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			if out, err := Maven(); err != nil {
				t.Errorf("%v\n%s", err, out)
			}
		})
	}
	all.Wait()
}

// createJars is a script that creates the jars that the project of copyJars lists.
const createJars = `cd work/partial-*
for version in $(sed -n 's|.*<version>\(.*\)</version></artifactItem>|\1|p' pom.xml); do
	: >kafka-clients-$version.jar
done
`

func TestOneRunOfMavenFetchesAllReleases(t *testing.T) {
	const failsWhenRepeated = "mkdir started\n"
	replaceMaven(t, failsWhenRepeated+createJars)

	for _, release := range Releases() {
		path, err := Fetch("work", "kafka-clients", release)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(path); err != nil {
			t.Error(err)
		}
	}
}

func TestFetchIgnoresFailureOfAnotherRelease(t *testing.T) {
	wanted, missing := Releases()[0], Releases()[1]
	replaceMaven(t, "if grep -F '>"+missing+"<' work/partial-*/pom.xml; then exit 1; fi\n"+createJars)

	path, err := Fetch("work", "kafka-clients", wanted)
	if err != nil {
		t.Fatal(err)
	}

	if _, err := os.Stat(path); err != nil {
		t.Error(err)
	}
}
