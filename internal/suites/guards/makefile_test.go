package guards

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
)

// macOS has GNU make 3.81, which ignores .SHELLFLAGS and passes only -c to the shell.
func TestMakeTargetsFailWithTheirCommands(t *testing.T) {
	if _, err := exec.LookPath("make"); err != nil || runtime.GOOS == "windows" {
		t.Skip("needs make on Unix")
	}

	makefile, err := os.ReadFile("../../../Makefile")
	if err != nil {
		t.Fatal(err)
	}

	// The stand-in for the go command prints a line, and fails if its arguments contain $FAIL.
	const goCommand = "#!/bin/sh\necho output\ncase \"$*\" in *\"$FAIL\"*) exit 1 ;; esac\n"
	dir := t.TempDir()
	for name, text := range map[string]string{"Makefile": string(makefile), "go": goCommand} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Mkdir(filepath.Join(dir, "conformance"), 0o755); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct{ name, target, failing string }{
		{"start of a pipeline", "vectors", "test"},
		{"pipeline after cd", "conformance", "test"},
		{"middle of a loop", "seeds", "Random"},
	} {
		t.Run(c.name, func(t *testing.T) {
			run := func(failing string) ([]byte, error) {
				cmd := exec.Command("make", "-C", dir,
					".SHELLFLAGS=-c", "GO="+filepath.Join(dir, "go"), "SEEDS=1", c.target)
				cmd.Env = append(cmd.Environ(), "MAKEFLAGS=", "FAIL="+failing)
				return cmd.CombinedOutput()
			}

			if out, err := run("no such argument"); err != nil {
				t.Fatalf("make %s without a failing command: %v\n%s", c.target, err, out)
			}
			if out, err := run(c.failing); err == nil {
				t.Errorf("make %s succeeded although go test failed:\n%s", c.target, out)
			}
		})
	}
}
