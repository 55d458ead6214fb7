package recipe

// This file tells the runtime that -standalone copies from the user's generated packages. A copied file
// has a notice, but tools for license headers replace it. The directory is then judged as a whole,
// because kgen removes every other generated file from a directory of the runtime.

import (
	"path/filepath"
	"slices"

	"github.com/kgen-go/kgen/internal/codegen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/codegen/standalone"
	"github.com/kgen-go/kgen/internal/gotool/ospath"
)

// IsRuntime reports whether files, the generated files for dir, are a package of the
// copied runtime. It ignores their notices.
func IsRuntime(dir string, files []output.File) bool {
	return standalone.HasCopiedNames(filepath.ToSlash(ospath.Abs(dir)), files) && !hasUserOutput(files)
}

// HoldsRuntime is like [IsRuntime], for the files that dir has now.
func HoldsRuntime(dir string) bool {
	files, _ := output.ReadOwn(dir) // an unreadable directory does not count
	return IsRuntime(dir, files)
}

// HoldsUserPackage is like [IsGenerated], but also recognizes a package without a registry.
// A stray generated file beside those of the runtime is only stale, and does not count.
func HoldsUserPackage(dir string) bool {
	files, _ := output.ReadOwn(dir) // the directory need not exist
	hasCopy := slices.ContainsFunc(files, func(f output.File) bool { return standalone.IsCopy(f.Content) })
	return IsGenerated(dir) || (hasUserOutput(files) && !hasCopy)
}

// hasUserOutput reports whether files have something that the runtime never has.
func hasUserOutput(files []output.File) bool {
	return slices.ContainsFunc(files, recordsFlags) ||
		slices.ContainsFunc(files, output.IsTemplatesOnly) ||
		len(MessagesIn(files)) > 0
}

// recordsFlags reports whether f has a line of recorded flags, even a malformed one.
func recordsFlags(f output.File) bool {
	_, found, _ := codegen.RecordedArguments(f.Content)
	return found
}
