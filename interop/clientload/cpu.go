package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// buildCaller compiles the program in ./caller into dir. If checkout is not empty, the program uses
// the kapi in that copy of the repository.
func buildCaller(dir, checkout string) (path string, err error) {
	path, args := filepath.Join(dir, "caller.exe"), []string{"build"}
	if checkout != "" {
		modfile, err := modfileFor(dir, checkout)
		if err != nil {
			return "", err
		}
		path, args = filepath.Join(dir, "base.exe"), append(args, "-mod=mod", "-modfile", modfile)
	}
	_, err = goCommand(append(args, "-o", path, "github.com/kgen-go/kgen/interop/clientload/caller")...)
	return path, err
}

// modfileFor copies this module's go.mod and go.sum into dir, and points the former at checkout.
func modfileFor(dir, checkout string) (string, error) {
	own, err := goCommand("env", "GOMOD")
	if err != nil {
		return "", err
	}
	for _, name := range []string{"go.mod", "go.sum"} {
		data, err := os.ReadFile(filepath.Join(filepath.Dir(own), name))
		if err != nil {
			return "", err
		}
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o666); err != nil {
			return "", err
		}
	}

	if checkout, err = filepath.Abs(checkout); err != nil {
		return "", err
	}
	modfile := filepath.Join(dir, "go.mod")
	_, err = goCommand("mod", "edit", "-replace", "github.com/kgen-go/kgen="+checkout, modfile)
	return modfile, err
}

func goCommand(args ...string) (string, error) {
	cmd := exec.Command("go", args...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w", strings.Join(args, " "), err)
	}
	return strings.TrimSpace(string(out)), nil
}

// A subject is a client in one build of the caller.
type subject struct{ title, program, client string }

// cpuPerCall returns the median CPU time that each subject needs for a call. The subjects take turns,
// so that a change in the machine's speed affects them alike.
func cpuPerCall(subjects []subject, callers, calls, passes int) ([]time.Duration, error) {
	server, err := broker{}.start()
	if err != nil {
		return nil, err
	}
	defer server.Close()

	samples := make([][]time.Duration, len(subjects))
	for range passes {
		for i, s := range subjects {
			cmd := exec.Command(s.program, "-client", s.client, "-addr", server.Addr().String(),
				"-callers", strconv.Itoa(callers), "-calls", strconv.Itoa(calls))
			if out, err := cmd.CombinedOutput(); err != nil {
				return nil, fmt.Errorf("%s: %w: %s", s.title, err, out)
			}
			used := cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
			samples[i] = append(samples[i], used/time.Duration(calls))
		}
	}

	var medians []time.Duration
	for _, s := range samples {
		slices.Sort(s)
		medians = append(medians, s[len(s)/2])
	}
	return medians, nil
}
