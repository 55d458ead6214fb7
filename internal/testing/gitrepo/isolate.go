package gitrepo

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/offline"
)

// config replaces the user's settings, which may sign commits or run hooks. Git has defaults for
// the two files, in the user's home, and reads them even without any settings.
const config = `[user]
	name = test
	email = test@example.com
[core]
	excludesFile = /dev/null
	attributesFile = /dev/null
`

// Isolated returns env as it must be for a command that may run git in a test's own repository.
// That git ignores the settings of the user and the system, and the repository of a hook that
// started the test. It cannot use the network.
func Isolated(t *testing.T, env []string) []string {
	t.Helper()
	return append(slices.DeleteFunc(slices.Clone(env), isPersonal), replacements(t)...)
}

// Isolate is like [Isolated], but changes the environment of the process until the test ends.
func Isolate(t *testing.T) {
	t.Helper()
	for _, variable := range os.Environ() {
		if isPersonal(variable) {
			name, _, _ := strings.Cut(variable, "=")
			t.Setenv(name, "") // restores the value later
			os.Unsetenv(name)
		}
	}

	for _, variable := range replacements(t) {
		name, value, _ := strings.Cut(variable, "=")
		t.Setenv(name, value)
	}
}

// isPersonal reports whether a variable, given as name=value, configures git or selects a
// repository. It excepts those that git may need to find its programs and to reach a server.
func isPersonal(variable string) bool {
	isNeeded := strings.HasPrefix(variable, "GIT_EXEC_PATH=") || strings.HasPrefix(variable, "GIT_SSL_")
	return strings.HasPrefix(variable, "GIT_") && !isNeeded
}

func replacements(t *testing.T) []string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "gitconfig")
	if err := os.WriteFile(file, []byte(config), 0o644); err != nil {
		t.Fatal(err)
	}
	return []string{"GIT_CONFIG_GLOBAL=" + file, "GIT_CONFIG_NOSYSTEM=1", offline.OnlyFiles, offline.Redirect}
}
