// Package offline keeps tests away from Kafka's repository, to which kgen pull connects by default.
// Importing it redirects that address for the process and the programs that it starts.
package offline

import (
	"os"
	"strings"
)

// Redirect is an environment variable that makes git look for Kafka's repository in a missing
// directory. Git prefers the longest match, so a test can still redirect the whole address,
// with ".git", to a repository of its own. Such tests replace GIT_CONFIG_COUNT, so this is
// the variable behind "git -c" instead.
const Redirect = "GIT_CONFIG_PARAMETERS='url.file:///tests-must-not-pull-from-kafka.insteadOf=https://github.com/apache/kafka'"

// OnlyFiles is an environment variable that forbids git to use the network.
const OnlyFiles = "GIT_ALLOW_PROTOCOL=file"

// init omits OnlyFiles, because the go command may need git to download a module.
func init() {
	name, value, _ := strings.Cut(Redirect, "=")
	os.Setenv(name, value)
}
