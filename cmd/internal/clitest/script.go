// Package clitest has what the tests of kgen and kgen-inspect share.
package clitest

import (
	"errors"
	"io/fs"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/schemas"
)

// Main runs the tests, or main if the test binary has the name of the tool. Testscript copies it into $PATH.
func Main(m *testing.M, main func()) {
	// Otherwise the race detector makes every process wait a second before it exits.
	os.Setenv("GORACE", "atexit_sleep_ms=0")
	testscript.Main(m, map[string]func(){
		base.Program: func() {
			if names := os.Getenv("BUILT_IN"); names != "" {
				load.BuiltIn = onlyBuiltIn(strings.Split(names, ","))
			}
			main()
		},
	})
}

// onlyBuiltIn returns the headers and the named APIs of the built-in schemas. Generating the
// whole protocol is slow, so a script that needs the default flags but not every message can say:
//
//	env BUILT_IN=Fetch,Heartbeat
func onlyBuiltIn(apis []string) fs.FS {
	names := []string{"RequestHeader", "ResponseHeader"}
	for _, api := range apis {
		names = append(names, api+"Request", api+"Response")
	}

	files := fstest.MapFS{}
	for _, name := range names {
		path := "kafka/" + name + ".json"
		text, err := fs.ReadFile(schemas.FS(), path)
		if err != nil {
			log.Fatal(err)
		}
		files[path] = &fstest.MapFile{Data: text}
	}
	return files
}

// Exits is a command of scripts. It runs a program that must exit with the given code:
//
//	exits 2 kgen -no-such-flag
func Exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits code program [args...]")
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)

	got := 0
	if err := ts.Exec(args[1], args[2:]...); err != nil {
		var exit *exec.ExitError
		if !errors.As(err, &exit) {
			ts.Fatalf("%s: %v", args[1], err)
		}
		got = exit.ExitCode()
	}

	if got != want {
		ts.Fatalf("%s exits with %d, want %d", args[1], got, want)
	}
}

// Condition defines the conditions that scripts can use besides those of testscript.
func Condition(name string) (bool, error) {
	switch name {
	case "all": // for what takes too long for every merge
		return os.Getenv("KGEN_ALL") == "1", nil
	case "checkout": // false in the module cache, because a module zip omits nested modules
		_, err := os.Stat(filepath.Join("..", "..", "interop", "go.mod"))
		return err == nil, nil
	case "wine": // it satisfies [symlink], because it reports success without creating the link
		return runtime.GOOS == "windows" && os.Getenv("WINEPREFIX") != "", nil // .ci/windows sets it
	}
	return false, errors.New("unknown condition " + name)
}
