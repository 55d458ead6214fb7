package directive

// This file searches commands and scripts for kgen. It parses no language. It splits text
// into words, takes each word as a path, and reads the files that could be scripts. Given
//
//	cd tools && ./gen.sh
//
// it notes tools as a possible working directory, looks for gen.sh both there and in the
// starting directory, and scans the words of that script in the same way.

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/gomod"
	"github.com/kgen-go/kgen/internal/gotool/ospath"
)

// Limits on one search. What exceeds them is skipped.
const (
	maxScriptSize = 1 << 20 // in bytes
	maxScripts    = 64
	maxDirs       = 16
)

var (
	scriptExtensions = []string{".sh", ".bash", ".bat", ".cmd", ".ps1", ".py", ".pl", ".rb", ".js", ".mk"}

	// The word after one of the chdirWords is a working directory.
	chdirWords = []string{"cd", "-C", "--directory"}

	// taskFiles lists the files that task runners read by default.
	taskFiles = map[string][]string{
		"make":  {"GNUmakefile", "makefile", "Makefile"},
		"gmake": {"GNUmakefile", "makefile", "Makefile"},
		"just":  {"justfile", "Justfile"},
		"task":  {"Taskfile.yml", "Taskfile.yaml"},
		"mage":  {"magefile.go"},
		"npm":   {"package.json"},
	}

	shellShebang = regexp.MustCompile(`^#!.*sh\b`)
	commentLine  = regexp.MustCompile(`(?m)^\s*(#|//).*`)
)

func isTaskRunner(name string) bool { return taskFiles[name] != nil }

func hasScriptExtension(path string) bool {
	return slices.Contains(scriptExtensions, filepath.Ext(path))
}

// shellWords splits text at white space, quotes and shell operators.
func shellWords(text string) []string {
	const separators = " \t\r\n\"'`=,;&|<>(){}[]$"
	return strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune(separators, c) })
}

// A scanner holds the state of one search.
//
// How much a mention of kgen proves depends on how the search got there, so the methods pass along
// a parameter ifFound: the evidence to record if the text at hand names kgen.
type scanner struct {
	startDir string          // in which the command starts
	dirs     []string        // startDir, and the directories that the command may change to
	seen     map[string]bool // the files that readScript has tried to read, even if binary or unreadable

	// The results:
	evidence     Evidence // the strongest so far
	paths        []string // each word, joined to each of the dirs known at the time
	texts        []string // the scripts, without comment lines
	shellScripts []string // those of texts that are shell scripts
}

func newScanner(dir string) *scanner {
	return &scanner{startDir: dir, dirs: []string{dir}, seen: map[string]bool{}}
}

// scan examines the words of a command or script, and the scripts that they lead to.
func (s *scanner) scan(words []string, ifFound Evidence) {
	// Collect the directories first, because "make -f gen.mk -C tools" names a file before its directory.
	for i, word := range words {
		if i > 0 && slices.Contains(chdirWords, words[i-1]) {
			s.addDir(ospath.In(s.startDir, word))
		}
	}

	for i, word := range words {
		word = strings.TrimPrefix(word, "@") // a silent command in a makefile
		isGoProgram := i > 0 && words[i-1] == "run"
		s.scanWord(word, isGoProgram, ifFound)
	}
}

// collectPaths is like scan, but ignores mentions of kgen.
func (s *scanner) collectPaths(words []string) { s.scan(words, OtherTool) }

// scanWord examines one word. isGoProgram is set if it may be the argument of go run.
func (s *scanner) scanWord(word string, isGoProgram bool, ifFound Evidence) {
	name := strings.ToLower(programName(word)) // lower case, for $KGEN and $(MAKE)
	if name == "kgen" && (isGoProgram || !s.isDataDir(word)) {
		s.evidence = max(s.evidence, ifFound)
	}

	// Only a part of a makefile or a Go program may run, so a mention there proves less.
	ifFoundInPart := min(ifFound, MayRunKgen)

	for _, dir := range s.dirs {
		path := ospath.In(dir, word)
		s.paths = append(s.paths, path)

		s.readTaskFiles(dir, name, ifFoundInPart)
		if isGoProgram {
			s.readGoProgram(path, ifFoundInPart)
		}
		if strings.Contains(word, "/") || hasScriptExtension(word) {
			s.readIfScript(path, ifFound)
			// $(dirname $0)/gen.sh leaves the word /gen.sh, which only looks absolute.
			s.readIfScript(filepath.Join(dir, word), ifFound)
		}
	}
}

// isDataDir reports whether word, whose last element is kgen, names a directory
// rather than the program, as in "gofmt -w ../kgen".
func (s *scanner) isDataDir(word string) bool {
	isProgram := word == "kgen" || strings.HasSuffix(word, "cmd/kgen")
	return !isProgram && ospath.IsDir(ospath.In(s.startDir, word))
}

// addDir adds a directory in which to look up the words that are scanned from now on.
func (s *scanner) addDir(dir string) {
	if len(s.dirs) < maxDirs && !slices.Contains(s.dirs, dir) && ospath.IsDir(dir) {
		s.dirs = append(s.dirs, dir)
	}
}

// readIfScript reads the file at path if its name could be that of a script.
func (s *scanner) readIfScript(path string, ifFound Evidence) {
	if filepath.Ext(path) == "" || hasScriptExtension(path) {
		s.readScript(path, ifFound)
	}
}

// readTaskFiles reads the nearest default files of program at or above dir, if program is a task runner.
func (s *scanner) readTaskFiles(dir, program string, ifFound Evidence) {
	for _, name := range taskFiles[program] {
		if at := ospath.FindEntry(dir, name); at != "" {
			s.readScript(filepath.Join(ospath.Relative(at), name), ifFound)
		}
	}
}

// readGoProgram reads a Go file or the files of a package.
func (s *scanner) readGoProgram(path string, ifFound Evidence) {
	for _, file := range append(gomod.GoFiles(path), path) {
		s.readScript(file, ifFound)
	}
}

// readScript scans the file at path, if it is a text file that has not been read yet.
// Most paths are guesses, so errors are expected and ignored.
func (s *scanner) readScript(path string, ifFound Evidence) {
	if s.seen[path] || len(s.seen) == maxScripts {
		return
	}
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 || info.Size() > maxScriptSize {
		return
	}
	s.seen[path] = true

	text, err := os.ReadFile(path)
	isBinary := bytes.IndexByte(text, 0) >= 0
	if err != nil || isBinary {
		return
	}
	s.addDir(filepath.Dir(path)) // scripts often call their neighbors

	// A comment line becomes a tab, so that it does not end the recipe around it.
	text = bytes.TrimPrefix(text, []byte(byteOrderMark))
	code := string(commentLine.ReplaceAll(text, []byte("\t")))
	s.texts = append(s.texts, code)
	if filepath.Ext(path) == ".sh" || shellShebang.Match(text) {
		s.shellScripts = append(s.shellScripts, code)
	}

	s.scan(shellWords(code), ifFound)
}

const byteOrderMark = "\ufeff"

// allowRereading forgets which scripts have been read. That also restarts the count for maxScripts.
func (s *scanner) allowRereading() { clear(s.seen) }

// isUnread reports whether the search has found no file with the base name of program.
func (s *scanner) isUnread(program string) bool {
	for path := range s.seen {
		if filepath.Base(path) == filepath.Base(program) {
			return false
		}
	}
	return true
}

// realPaths returns s.paths as absolute paths without symbolic links.
func (s *scanner) realPaths() []string {
	paths := unique(s.paths, filepath.Clean)
	for i, path := range paths {
		paths[i] = ospath.Real(path)
	}
	return paths
}
