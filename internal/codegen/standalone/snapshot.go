package standalone

import (
	_ "embed"
	"path"
	"slices"
	"strings"
	"sync"
)

//go:generate go test -run ^TestSnapshotIsCurrent$ -update .

// snapshot is an archive of the license and the packages that generated code imports.
// Embedding the originals would take a package at the root of the module, and then
// go mod vendor would copy every file there, including a worktree's .git file.
//
//go:embed runtime.txtar
var snapshot string

// A sourceFile is a file in the snapshot.
type sourceFile struct {
	name string // slash-separated, relative to the root of kgen's module
	text string
}

var sourceFiles = sync.OnceValue(func() []sourceFile { return parseSnapshot(snapshot) })

// parseSnapshot splits an archive in which a blank line precedes each file. Package txtar
// would add golang.org/x/tools to the go.mod of every user.
func parseSnapshot(archive string) []sourceFile {
	archive = strings.ReplaceAll(archive, "\r\n", "\n") // git may have converted a vendored kgen
	var files []sourceFile
	for _, section := range strings.Split(archive, "\n-- ")[1:] {
		name, text, _ := strings.Cut(section, " --\n")
		files = append(files, sourceFile{name, text})
	}
	return files
}

// isCopied reports whether the snapshot has the package in dir.
func isCopied(dir string) bool {
	return slices.ContainsFunc(sourceFiles(), func(f sourceFile) bool { return path.Dir(f.name) == dir })
}
