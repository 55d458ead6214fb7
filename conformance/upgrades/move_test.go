package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/jars"
	"github.com/kgen-go/kgen/conformance/internal/kgencmd"
	_ "github.com/kgen-go/kgen/internal/testing/offline"
)

// TestMoveToNewRelease follows docs/guide/upstream.md from Kafka 3.9.1 to 4.4.0, for the
// whole protocol. Wherever the command is, the result must equal a fresh generation.
func TestMoveToNewRelease(t *testing.T) {
	const oldJar, newJar = "kafka-clients-3.9.1.jar", "kafka-clients-4.4.0.jar"
	bin := filepath.Dir(kgencmd.Build(t))
	t.Setenv("PATH", bin+string(filepath.ListSeparator)+os.Getenv("PATH"))

	fresh := moduleWithJars(t)
	runIn(t, fresh, 0, "kgen", "-schemas", newJar, "-out", "wire")

	for name, files := range map[string]map[string]string{
		"in the package":       {"wire/doc.go": "package wire\n\n//go:generate kgen -schemas ../JAR\n"},
		"in another directory": {"gen.go": "package app\n\n//go:generate kgen -schemas JAR -out wire\n"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := moduleWithJars(t)
			useJar := func(jar string) {
				for name, text := range files {
					if err := os.WriteFile(filepath.Join(dir, name), []byte(strings.ReplaceAll(text, "JAR", jar)), 0o644); err != nil {
						t.Fatal(err)
					}
				}
			}

			useJar(oldJar)
			runIn(t, dir, 0, "go", "generate", "./...")
			preview := runIn(t, dir, 1, "kgen", "-check", "-report", "text", "-schemas", newJar, "./...")

			useJar(newJar)
			report := runIn(t, dir, 0, "kgen", "-update", "-report", "text", "./...")
			for _, text := range []string{preview, report} {
				if !strings.Contains(text, "LeaderAndIsr") {
					t.Errorf("the report omits LeaderAndIsr, which Kafka 4.0 removed:\n%s", text)
				}
			}
			runIn(t, dir, 0, "diff", "-rq", "-x", "doc.go", "wire", filepath.Join(fresh, "wire"))

			// Nothing depends on the old release anymore.
			runIn(t, dir, 0, "rm", oldJar)
			runIn(t, dir, 0, "kgen", "-check", "./wire")
		})
	}
}

// moduleWithJars returns a new module with both releases and an empty directory wire.
func moduleWithJars(t *testing.T) string {
	dir := t.TempDir()
	runIn(t, dir, 0, "go", "mod", "init", "example.com/app")
	runIn(t, dir, 0, "mkdir", "wire")
	for _, release := range []string{"3.9.1", "4.4.0"} {
		jar, err := jars.Fetch("../work", "kafka-clients", release)
		if err != nil {
			t.Fatal(err)
		}
		runIn(t, ".", 0, "cp", jar, dir)
	}
	return dir
}

// runIn runs a command that must exit with the given code, and returns its output.
func runIn(t *testing.T, dir string, code int, command ...string) string {
	t.Helper()
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != code {
		t.Fatalf("%q: error %v, want exit status %d\n%s", command, err, code, out)
	}
	return string(out)
}
