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
