package jars

import (
	"os"
	"os/exec"
	"path/filepath"

	"github.com/rogpeppe/go-internal/lockedfile"
)

// DependencyPlugin is the plugin that downloads jars. Append a goal, such as ":copy".
const DependencyPlugin = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0"

// Maven runs mvn quietly and returns its combined output. Calls are serialized across
// processes, because concurrent downloads can corrupt the local repository (MNG-2802).
func Maven(args ...string) ([]byte, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		cache = os.TempDir()
	}
	dir := filepath.Join(cache, "kgen")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}

	unlock, err := lockedfile.MutexAt(filepath.Join(dir, "maven.lock")).Lock()
	if err != nil {
		return nil, err
	}
	defer unlock()

	// Maven exits before the JVM's optimizing compiler pays off. The user's MAVEN_OPTS come last and win.
	cmd := exec.Command("mvn", append([]string{"-q", "-B"}, args...)...)
	cmd.Env = append(cmd.Environ(), "MAVEN_OPTS=-XX:TieredStopAtLevel=1 "+os.Getenv("MAVEN_OPTS"))
	return cmd.CombinedOutput()
}
