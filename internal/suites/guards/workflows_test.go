package guards

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const workflows = "../../../.github/workflows/"

func readText(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

// With an image such as ubuntu-latest, a job could start to fail without a commit.
func TestOwnWorkflowsNameTheirImages(t *testing.T) {
	paths, err := filepath.Glob(workflows + "*.yml")
	if err != nil || len(paths) == 0 {
		t.Fatalf("found no workflows: %v", err)
	}

	movingImage := regexp.MustCompile(`\w+-latest`)
	for _, path := range paths {
		if image := movingImage.FindString(readText(t, path)); image != "" {
			t.Errorf("%s runs on %s; name a version", filepath.Base(path), image)
		}
	}
}

// A check that only the workflow runs would first fail when the tag is public.
func TestWorkflowRunsOnlyTheCheckBeforeThePush(t *testing.T) {
	script := readText(t, "../../tools/release/release.sh")
	printed := regexp.MustCompile(`(?s)\n\tgit tag \S+\n\tmake (\w+)\n\n.*\n\tgit push `).FindStringSubmatch(script)
	if printed == nil {
		t.Fatal("make release does not print one make target between git tag and git push")
	}
	target := printed[1]
	if !strings.Contains(readText(t, "../../../Makefile"), "\n"+target+":") {
		t.Errorf("make release prints the target %s, which the Makefile lacks", target)
	}

	goOrMake := regexp.MustCompile(`(?m)(?:run: |^ +)((?:go|make) .*)`)
	var checks []string
	for _, match := range goOrMake.FindAllStringSubmatch(readText(t, workflows+"release.yml"), -1) {
		checks = append(checks, match[1])
	}
	if want := []string{"make " + target}; !slices.Equal(checks, want) {
		t.Errorf("release.yml runs %q, but make release prints %q", checks, want)
	}
}
