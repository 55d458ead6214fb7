//go:build unix

package jars

import (
	"os"
	"path/filepath"
	"sync"
	"testing"
)

func TestMavenRunsOneAtATime(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv("HOME", dir)
	t.Setenv("XDG_CACHE_HOME", dir)
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	const failsOnOverlap = "#!/bin/sh\nmkdir running && sleep 0.05 && rmdir running\n"
	if err := os.WriteFile(filepath.Join(dir, "mvn"), []byte(failsOnOverlap), 0o755); err != nil {
		t.Fatal(err)
	}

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

func TestOneRunOfMavenFetchesAllReleases(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv("HOME", dir)
	t.Setenv("XDG_CACHE_HOME", dir)
	t.Setenv("KGEN_KAFKA_JARS", "")
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	const failsWhenRepeated = `#!/bin/sh -e
mkdir started
cd work/partial-*
for version in $(sed -n 's|.*<version>\(.*\)</version></artifactItem>|\1|p' pom.xml); do
	: >kafka-clients-$version.jar
done
`
	if err := os.WriteFile(filepath.Join(dir, "mvn"), []byte(failsWhenRepeated), 0o755); err != nil {
		t.Fatal(err)
	}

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
