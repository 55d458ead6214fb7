package inspectcmd

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/gotool/gomod"
	"github.com/kgen-go/kgen/internal/inspect/site"
)

// decoderPackage is the main package of the browser decoder.
const decoderPackage = "github.com/kgen-go/kgen/cmd/kgen-decoder"

// buildDecoder compiles the decoder for browsers.
func buildDecoder(std base.Stdio) (*site.Program, error) {
	defer base.Announce(std.Err, "compiling the decoder; this takes a minute or two the first time")()
	dir, err := os.MkdirTemp("", "kgen-decoder")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	file := filepath.Join(dir, "decoder.wasm")
	build := decoderCommand(file)
	if err := selectModule(build, dir, gomod.FindOrigin); err != nil {
		return nil, fmt.Errorf("cannot build the decoder: %w", err)
	}
	if out, err := build.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("cannot build the decoder: %w\n%s", err, bytes.TrimSpace(out))
	}

	program := &site.Program{}
	program.WASM, err = os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return nil, fmt.Errorf("go env: %w", err)
	}
	program.Runner, err = os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", "wasm_exec.js"))
	return program, err
}

// decoderCommand returns the command that compiles the decoder to file. Without -buildvcs=false,
// it would fail in a checkout that git refuses to read, such as that of another user.
func decoderCommand(file string) *exec.Cmd {
	build := exec.Command("go", "build", "-buildvcs=false", "-trimpath", "-ldflags=-s -w", "-o", file, decoderPackage)
	build.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0")
	return build
}

// currentModuleHasDecoder reports whether the current module provides the decoder in the
// environment of build. Its only file needs GOOS=js.
func currentModuleHasDecoder(build *exec.Cmd) bool {
	list := exec.Command("go", "list", "-buildvcs=false", "-mod=readonly", decoderPackage) // whatever GOFLAGS says, keep go.mod
	list.Env = build.Env
	return list.Run() == nil
}

// selectModule makes build run in a module that provides the decoder: the checkout that
// kgen was built from, or a new module in temp that requires this version of kgen.
// The current module is the last resort, because it may have another version.
func selectModule(build *exec.Cmd, temp string, findOrigin func() (gomod.Origin, error)) error {
	origin, err := findOrigin()
	if err != nil && currentModuleHasDecoder(build) {
		build.Env = append(build.Env, "GOFLAGS=-mod=readonly") // a vendor directory lacks the decoder
		return nil
	}
	if err != nil {
		return err
	}

	build.Env = append(build.Env, "GOWORK=off", "GOFLAGS=-mod=mod")
	if origin.Checkout != "" {
		build.Dir = origin.Checkout
		return nil
	}
	build.Dir = temp
	text := "module decoder\n\ngo " + gomod.MinGo + "\n\n" + origin.Directives()
	return os.WriteFile(filepath.Join(temp, "go.mod"), []byte(text), 0o644)
}
