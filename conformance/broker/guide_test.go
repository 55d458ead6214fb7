package broker_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const root = "../.."

// The first program in docs/frames.md must list the topics of a real broker.
func TestGuideListsTopics(t *testing.T) {
	const topic = "guide"
	program := buildTopicLister(t)
	b := theBroker(t)
	b.topic(t, b.dial(t), topic)

	out := run(t, ".", program, b.Addr)

	if want := "topic " + topic + " partitions 1"; !slices.Contains(strings.Split(out, "\n"), want) {
		t.Errorf("the program printed\n%swant the line %q", out, want)
	}
}

// buildTopicLister follows the guide in a new module, and returns the path of the program.
func buildTopicLister(t *testing.T) string {
	page, err := os.ReadFile(root + "/docs/frames.md")
	must(t, "reading the guide", err)
	initArgs := regexp.MustCompile(`go tool kgen (init .*)`).FindSubmatch(page)
	source := regexp.MustCompile("(// topics/main.go[^`]*)```").FindSubmatch(page)
	if initArgs == nil || source == nil {
		t.Fatal("the guide lacks kgen init or topics/main.go")
	}

	module := t.TempDir()
	kgen, program := filepath.Join(module, "kgen.exe"), filepath.Join(module, "topics.exe")
	run(t, root, "go", "build", "-o", kgen, "./cmd/kgen")
	run(t, module, "go", "mod", "init", "example.com/app")
	run(t, module, kgen, strings.Fields(string(initArgs[1]))...)

	must(t, "saving the program", os.WriteFile(filepath.Join(module, "main.go"), source[1], 0o644))
	run(t, module, "go", "build", "-o", program, ".")
	return program
}

func run(t *testing.T, dir, name string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", cmd, err, out)
	}
	return string(out)
}
