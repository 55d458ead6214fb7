package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/conformance/internal/jars"
)

// tableTasks returns the tasks for the tables and lists in the code, which describe the
// project's newest release. They include the tasks that lists returns for the given release,
// unless it is older. For the newest release itself, they are what remains of an update.
func tableTasks(version string, lists func(version string) ([]string, error)) ([]string, error) {
	releases := jars.Releases()
	current := releases[len(releases)-1]
	if jars.CompareVersions(version, current) < 0 {
		return nil, nil
	}

	outdated, err := lists(version)
	if err != nil {
		return nil, err
	}
	if jars.Line(version) == jars.Line(current) {
		return outdated, nil // the release table has one column for each line
	}
	return append([]string{
		"`kafka.version` in `conformance/internal/java/pom.xml` and `conformance/internal/java/generator.xml`: set it to " + version,
		"`conformance/internal/jars/releases.go`: add " + version + ", then run `make releases`",
	}, outdated...), nil
}

// failure matches a line with a failure in the output of go test.
var failure = regexp.MustCompile(`^\s+\w+_test\.go:\d+: (.*)$`)

// checkLists runs the tests of package lists with the jars of a release and
// returns their failures, which are written as tasks.
func checkLists(version string) ([]string, error) {
	cmd := exec.Command("go", "test", "-count=1", "-vet=off", "./lists")
	cmd.Env = append(os.Environ(), "KGEN_KAFKA_VERSION="+version)
	out, err := cmd.CombinedOutput()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		return nil, err
	}

	var items []string
	for line := range strings.Lines(string(out)) {
		if m := failure.FindStringSubmatch(strings.TrimRight(line, "\r\n")); m != nil {
			items = append(items, m[1])
		}
	}
	if err != nil && len(items) == 0 {
		return nil, fmt.Errorf("checking the lists in the code: %w\n%s", err, out)
	}

	slices.Sort(items)
	return items, nil
}
