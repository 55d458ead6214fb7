package output

import (
	"os"
	"path/filepath"

	"github.com/kgen-go/kgen/internal/gotool/sandbox"
)

// makeDir creates and returns the directory to write to. That is dir, unless a check has
// started this process and dir is outside its sandbox.
//
// During a check, it also writes [sandbox.WrittenFile], from which the check learns that kgen
// has run for the directory. A new directory in the sandbox starts with dir's generated files.
func makeDir(dir string) (string, error) {
	sandboxDir := sandbox.Current()
	if sandboxDir == "" {
		return dir, os.MkdirAll(dir, 0o755)
	}
	target, err := sandboxDir.Redirect(filepath.Clean(dir)) // as filepath.Join will see it
	if err != nil {
		return "", err
	}

	var seed []File
	if _, err := os.Stat(target); err != nil {
		seed, _ = ReadOwn(dir) // for KeepStale; dir need not exist
	}

	if err := os.MkdirAll(target, 0o755); err != nil {
		return "", err
	}
	for _, f := range append(seed, File{Name: sandbox.WrittenFile}) {
		if err := os.WriteFile(filepath.Join(target, f.Name), f.Content, 0o644); err != nil {
			return "", err
		}
	}
	return target, nil
}
