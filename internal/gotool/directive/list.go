package directive

import (
	"bytes"
	"errors"
	"fmt"
	"go/build"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// A Listing has the directives that "go generate" runs for some packages.
type Listing struct {
	Folders    []string    // that the patterns match, as paths from the working directory
	Directives []Directive // in the order in which go generate runs them
	Skipped    []Directive // which go generate does not run because of a build constraint
	Warnings   []string    // one line each
	Err        error       // what could not be read; the rest is complete
}

// List returns the directives in the folders that patterns match: a folder, or
// a folder and all below it for a pattern that ends in "/...". Without a go
// command it reads build constraints itself and adds a warning.
func List(patterns []string) *Listing {
	l := &Listing{}
	byModule := map[string][]string{}
	var modules []string
	for _, pattern := range patterns {
		root, _ := splitPattern(pattern)
		absolute, err := filepath.Abs(root)
		if err != nil {
			l.fail(err)
			continue
		}
		module := moduleRoot(absolute)
		if _, found := byModule[module]; !found {
			modules = append(modules, module)
		}
		byModule[module] = append(byModule[module], pattern)
	}
	for _, module := range modules {
		l.addModule(module, byModule[module])
	}
	return l
}

func (l *Listing) fail(err error) { l.Err = errors.Join(l.Err, err) }

func (l *Listing) warn(format string, args ...any) {
	l.Warnings = append(l.Warnings, fmt.Sprintf(format, args...))
}

// addModule adds what the patterns match in one module. The module is an
// absolute path, or empty outside of modules.
func (l *Listing) addModule(module string, patterns []string) {
	var listed []listedFile
	problem := errors.New("there is no go.mod file")
	isIgnored := func(string) bool { return false }
	if module != "" {
		listed, problem = askGo(module, patterns)
		if problem == nil {
			isIgnored, problem = ignoredBy(module)
		}
	}
	dirs := l.folders(patterns, isIgnored)
	l.Folders = append(l.Folders, dirs...)
	if problem != nil {
		l.warn("directives are read without the go command, whose build settings may differ: %v", problem)
		l.addWithoutGo(dirs)
		return
	}
	seen := map[string]bool{}
	stopped := map[string]bool{} // folders whose further files go generate does not reach
	for _, file := range listed {
		seen[file.path] = true
		l.Directives = append(l.Directives, file.directives...)
		if file.problem != "" {
			stopped[filepath.Dir(file.path)] = true
			l.warn("go generate stops at %s", file.problem)
		}
	}
	for _, dir := range dirs {
		for _, file := range goFiles(dir) {
			absolute, err := filepath.Abs(file)
			if err == nil && !seen[absolute] && !stopped[filepath.Dir(absolute)] {
				directives, _ := readFile(file) // go generate does not read it either
				l.Skipped = append(l.Skipped, directives...)
			}
		}
	}
}

// folders returns the folders that patterns match, each once.
func (l *Listing) folders(patterns []string, isIgnored func(string) bool) []string {
	var dirs []string
	for _, pattern := range patterns {
		root, below := splitPattern(pattern)
		if !below {
			dirs = append(dirs, root)
			continue
		}
		more, err := foldersBelow(root, isIgnored)
		if err != nil {
			l.fail(err)
		}
		dirs = append(dirs, more...)
	}
	slices.Sort(dirs)
	return slices.Compact(dirs)
}

// addWithoutGo adds the directives in dirs, with the build constraints of this
// machine.
func (l *Listing) addWithoutGo(dirs []string) {
	for _, dir := range dirs {
		found, skipped, err := readFolder(dir)
		l.Directives = append(l.Directives, found...)
		l.Skipped = append(l.Skipped, skipped...)
		if err != nil {
			l.warn("go generate stops at %v", err)
		}
	}
}

// ReadFolder returns the directives in the Go files of a folder. It reads build
// constraints itself, which is quicker than asking the go command.
func ReadFolder(dir string) ([]Directive, error) {
	found, _, err := readFolder(dir)
	return found, err
}

func readFolder(dir string) (found, skipped []Directive, err error) {
	context := build.Default
	context.BuildTags = append(context.BuildTags, "generate") // as go generate does
	for _, file := range goFiles(dir) {
		directives, failure := readFile(file)
		if match, _ := context.MatchFile(filepath.Split(file)); !match {
			skipped = append(skipped, directives...)
			continue
		}
		found = append(found, directives...)
		err = errors.Join(err, failure)
	}
	return found, skipped, err
}

// goFiles returns the files in dir that the go command regards as Go source.
func goFiles(dir string) []string {
	entries, _ := os.ReadDir(dir) // a folder that cannot be read has been reported
	var files []string
	for _, e := range entries {
		if name := e.Name(); filepath.Ext(name) == ".go" && name[0] != '_' && name[0] != '.' && !e.IsDir() {
			files = append(files, filepath.Join(dir, name))
		}
	}
	return files
}

// A listedFile is a file that go generate reads.
type listedFile struct {
	path       string // absolute
	directives []Directive
	problem    string // the message for a directive that go generate rejects
}

// askGo runs "go generate -n -v" in a module. It prints the path of each file,
// followed by a line for each command in it, with the variables replaced.
func askGo(module string, patterns []string) ([]listedFile, error) {
	args := []string{"generate", "-n", "-v"}
	for _, pattern := range patterns {
		root, below := splitPattern(pattern)
		absolute, err := filepath.Abs(root)
		if err != nil {
			return nil, err
		}
		relative, err := filepath.Rel(module, absolute)
		if err != nil {
			return nil, err
		}
		arg := "./" + filepath.ToSlash(relative)
		if below {
			arg += "/..."
		}
		args = append(args, arg)
	}
	_, out, err := runGo(module, args...)
	files, messages := parseListing(module, out)
	if err != nil && len(files) == 0 && len(messages) > 0 {
		return nil, errors.New(messages[0])
	}
	if err != nil && len(files) == 0 {
		return nil, err
	}
	return files, nil
}

// parseListing parses the output of "go generate -n -v" in a folder. Lines that
// belong to no file are returned as messages.
func parseListing(dir string, out []byte) (files []listedFile, messages []string) {
	var pending []Directive // of the last file, whose commands are still to come
	for line := range strings.Lines(string(out)) {
		line = strings.TrimRight(line, "\r\n")
		if len(files) > 0 {
			current := &files[len(files)-1]
			if place, _, found := strings.Cut(line, ".go:"); found && inFolder(dir, place+".go") == current.path {
				current.problem = line
				pending = nil
				continue
			}
			if len(pending) > 0 {
				current.directives = append(current.directives, pending[0].printedAs(line))
				pending = pending[1:]
				continue
			}
		}
		path := inFolder(dir, line)
		if filepath.Ext(path) == ".go" {
			if shown, err := fromHere(path); err == nil {
				if directives, err := readFile(shown); err == nil || len(directives) > 0 || !errors.Is(err, os.ErrNotExist) {
					files = append(files, listedFile{path: path})
					pending = directives
					continue
				}
			}
		}
		messages = append(messages, line)
	}
	return files, messages
}

// printedAs returns d with the words in a line that the go command has printed. The
// line does not show where quoted words end, so the words of d are only replaced if
// a variable had another value.
func (d Directive) printedAs(line string) Directive {
	if strings.Join(d.Words, " ") != line {
		d.Words = strings.Fields(line)
	}
	return d
}

func inFolder(dir, path string) string {
	if filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	return filepath.Join(dir, path)
}

// fromHere returns an absolute path as a path from the working directory.
func fromHere(path string) (string, error) {
	wd, err := os.Getwd()
	if err != nil {
		return "", err
	}
	return filepath.Rel(wd, path)
}

// runGo runs the go command in a folder.
func runGo(dir string, args ...string) (stdout, stderr []byte, err error) {
	cmd := exec.Command("go", args...)
	cmd.Dir = dir
	var out, messages bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &messages
	err = cmd.Run()
	return out.Bytes(), messages.Bytes(), err
}
