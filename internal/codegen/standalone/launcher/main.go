// This program runs the version of kgen that tool/go.mod pins:
//
//	go run ./internal/kgen -check ./...
//
// Unlike "go tool -modfile", it also works with a go.work file or a vendor directory.
package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"
)

func main() {
	kgen, err := build()
	if err != nil {
		fmt.Fprintln(os.Stderr, "kgen:", err)
		os.Exit(2)
	}
	cmd := exec.Command(kgen, os.Args[1:]...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	err = cmd.Run()
	if cmd.ProcessState == nil {
		fmt.Fprintln(os.Stderr, "kgen:", err)
		os.Exit(2)
	}
	os.Exit(cmd.ProcessState.ExitCode())
}

// build compiles kgen into the build cache and returns the path of the executable.
func build() (string, error) {
	self, ok := debug.ReadBuildInfo()
	if !ok {
		return "", errors.New("not built in module mode")
	}
	dir, err := goCommand(nil, "list", "-f", "{{.Dir}}", self.Path)
	if err != nil {
		return "", err
	}
	tool := filepath.Join(dir, "tool")
	env := []string{"GOWORK=off", "GOFLAGS=-mod=readonly"}
	if exists(filepath.Join(tool, "vendor")) {
		env = []string{"GOWORK=off", "GOFLAGS=-mod=vendor"}
	}
	args := []string{"-C", tool, "tool", "-n", "kgen"}
	kgen, err := goCommand(env, args...)
	if err != nil {
		return "", fmt.Errorf("cannot build the version that %s pins: %w", filepath.Join(tool, "go.mod"), err)
	}
	if !exists(kgen) {
		// On a cache miss, Go 1.24 prints the path of a temporary file.
		return goCommand(env, args...)
	}
	return kgen, nil
}

// goCommand runs the go command with additional environment variables.
func goCommand(env []string, args ...string) (output string, err error) {
	cmd := exec.Command("go", args...)
	cmd.Env, cmd.Stderr = append(os.Environ(), env...), os.Stderr
	out, err := cmd.Output()
	return strings.TrimSpace(string(out)), err
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
