package broker_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/kgencmd"
	_ "github.com/kgen-go/kgen/internal/testing/offline"
)

const root = "../.."

// The first program in docs/guide/frames.md must list the topics of a real broker.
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
	page, err := os.ReadFile(root + "/docs/guide/frames.md")
	must(t, "reading the guide", err)
	initArgs := regexp.MustCompile(`go tool kgen (init .*)`).FindSubmatch(page)
	if initArgs == nil {
		t.Fatal("the guide lacks kgen init")
	}
	source := goBlock(t, "guide/frames.md", "// topics/main.go")

	module := t.TempDir()
	program := filepath.Join(module, "topics.exe")
	run(t, module, "go", "mod", "init", "example.com/app")
	run(t, module, kgencmd.Build(t), strings.Fields(string(initArgs[1]))...)

	must(t, "saving the program", os.WriteFile(filepath.Join(module, "main.go"), []byte(source), 0o644))
	run(t, module, "go", "build", "-o", program, ".")
	return program
}

// goBlock returns the Go block of a page in docs that starts with prefix.
func goBlock(t *testing.T, page, prefix string) string {
	t.Helper()
	return fencedBlock(t, page, "go", prefix)
}

func fencedBlock(t *testing.T, page, language, prefix string) string {
	t.Helper()
	text, err := os.ReadFile(root + "/docs/" + page)
	must(t, "reading the guide", err)

	_, rest, found := strings.Cut(string(text), "```"+language+"\n"+prefix)
	if !found {
		t.Fatalf("%s has no block that starts with %q", page, prefix)
	}
	rest, _, _ = strings.Cut(rest, "```")
	return prefix + rest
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
