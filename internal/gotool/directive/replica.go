package directive

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A Replica is a copy of a repository. Directives run there instead of in the
// original, which stays as it is.
type Replica struct {
	temp string // the temporary folder, which has the copy at the path of the original
	root string // absolute path of the original
	env  []string
	size int64
}

// maxReplica limits the size of a copy, in bytes.
const maxReplica = 4 << 30

// notCopied are folders that are not copied.
var notCopied = []string{".git", "node_modules"}

// NewReplica copies the repository that the folder dir belongs to (see
// [RepositoryRoot]). Paths that lead out of the repository, such as a replaced
// module in go.mod, become links.
func NewReplica(dir string) (*Replica, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	temp, err := os.MkdirTemp("", "kgen-check-")
	if err != nil {
		return nil, err
	}
	// The go command compares paths without links in them.
	if real, err := filepath.EvalSymlinks(temp); err == nil {
		temp = real
	}
	r := &Replica{temp: temp, root: RepositoryRoot(dir)}
	if err := r.copy(); err != nil {
		return nil, errors.Join(fmt.Errorf("cannot copy %s: %w", r.root, err), r.Close())
	}
	r.env = r.environment()
	return r, nil
}

// Close removes the copy.
func (r *Replica) Close() error {
	if err := os.RemoveAll(r.temp); err == nil {
		return nil
	}
	// Folders without write permission keep their files.
	filepath.WalkDir(r.temp, func(path string, e fs.DirEntry, err error) error {
		if e != nil && e.IsDir() {
			os.Chmod(path, 0o700)
		}
		return nil
	})
	return os.RemoveAll(r.temp)
}

// Files returns the files in the copy that have the given base name and are in
// folders where the go command looks for packages.
func (r *Replica) Files(name string) ([]string, error) {
	var files []string
	err := filepath.WalkDir(r.mirrored(r.root), func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if e.IsDir() && path != r.mirrored(r.root) && IsSkipped(e.Name()) {
			return fs.SkipDir
		}
		if e.Type().IsRegular() && e.Name() == name {
			files = append(files, path)
		}
		return nil
	})
	return files, err
}

// Original returns the path from the working directory of the file or folder
// that path is the copy of.
func (r *Replica) Original(path string) (string, error) {
	relative, err := filepath.Rel(r.mirrored(r.root), path)
	if err != nil {
		return "", err
	}
	return fromHere(filepath.Join(r.root, relative))
}

// mirrored returns where the copy has a file or folder of the original.

func (r *Replica) mirrored(absolute string) string {
	return filepath.Join(r.temp, strings.TrimPrefix(absolute, filepath.VolumeName(absolute)))
}

// RepositoryRoot returns the folder of the repository that an absolute path is
// in: the nearest one with .git, else with go.work, else with go.mod.
func RepositoryRoot(dir string) string {
	for _, mark := range []string{".git", "go.work", "go.mod"} {
		for at := dir; ; at = filepath.Dir(at) {
			if _, err := os.Stat(filepath.Join(at, mark)); err == nil {
				return at
			}
			if at == filepath.Dir(at) {
				break
			}
		}
	}
	return dir
}

// copy copies the repository. Files keep their times, because commands such as
// make go by them.
func (r *Replica) copy() error {
	if err := os.MkdirAll(filepath.Dir(r.mirrored(r.root)), 0o755); err != nil {
		return err
	}
	r.copyGit()
	return filepath.WalkDir(r.root, func(path string, e fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrPermission):
			return fs.SkipDir // such as the files of a database
		case err != nil:
			return err
		case path == r.temp, path != r.root && slices.Contains(notCopied, e.Name()):
			if e.IsDir() {
				return fs.SkipDir
			}
			return nil
		}
		switch target := r.mirrored(path); e.Type() {
		case fs.ModeDir:
			return os.MkdirAll(target, 0o755)
		case fs.ModeSymlink:
			return r.copyLink(path, target)
		case 0:
			return r.copyFile(path, target)
		}
		return nil // sockets and devices
	})
}

// copyGit creates a .git folder with the commits of the original, for commands that
// ask git for the root or a revision. Few commands need it, so errors are ignored.
func (r *Replica) copyGit() {
	if _, err := os.Stat(filepath.Join(r.root, ".git")); err != nil {
		return
	}
	clone := exec.Command("git", "clone", "--quiet", "--shared", "--no-checkout", r.root, r.mirrored(r.root))
	clone.Env = withoutGit(os.Environ())
	clone.Run()
}

func (r *Replica) copyLink(path, copied string) error {
	target, err := os.Readlink(path)
	if err != nil {
		return err
	}
	if filepath.IsAbs(target) {
		if r.has(target) {
			target = r.mirrored(target)
		}
	} else {
		r.linkOutside(filepath.Dir(path), target)
	}
	return os.Symlink(target, copied)
}

func (r *Replica) copyFile(path, copied string) error {
	from, err := os.Open(path)
	if errors.Is(err, fs.ErrPermission) {
		return nil
	}
	if err != nil {
		return err
	}
	defer from.Close()
	info, err := from.Stat()
	if err != nil {
		return err
	}
	if r.size += info.Size(); r.size > maxReplica {
		return fmt.Errorf("it has more than %d GiB", maxReplica>>30)
	}
	to, err := os.OpenFile(copied, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, info.Mode().Perm()|0o200)
	if err != nil {
		return err
	}
	if _, err := io.Copy(to, from); err != nil {
		return errors.Join(err, to.Close())
	}
	if err := to.Close(); err != nil {
		return err
	}
	if name := filepath.Base(path); name == "go.mod" || name == "go.work" {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		for word := range strings.FieldsSeq(string(text)) {
			r.linkOutside(filepath.Dir(path), strings.Trim(word, "\"`"))
		}
	}
	return os.Chtimes(copied, info.ModTime(), info.ModTime())
}

// has reports whether an absolute path is in the repository.
func (r *Replica) has(path string) bool {
	relative, err := filepath.Rel(r.root, path)
	return err == nil && filepath.IsLocal(relative)
}

// linkOutside makes a relative path that leads out of the repository lead to
// the same file from the copy. It ignores words that are not such paths.
func (r *Replica) linkOutside(dir, word string) {
	if !strings.HasPrefix(filepath.ToSlash(word), "..") {
		return
	}
	path := filepath.Join(dir, word)
	if _, err := os.Stat(path); err != nil || r.has(path) {
		return
	}
	link := r.mirrored(path)
	if _, err := os.Lstat(link); err == nil {
		return // a folder above the repository, or linked already
	}
	if os.MkdirAll(filepath.Dir(link), 0o755) == nil {
		os.Symlink(path, link)
	}
}

// toolModule is the module that directives build kgen from.
const toolModule = "github.com/kgen-go/kgen"

// environment returns the variables for commands in the copy. If kgen is built
// from files there, its packages are compiled without paths: they would
// otherwise be compiled again in each copy.
func (r *Replica) environment() []string {
	env := withoutGit(os.Environ())
	if work := os.Getenv("GOWORK"); filepath.IsAbs(work) && r.has(work) {
		env = append(env, "GOWORK="+r.mirrored(work))
	}
	dir, _, _ := runGo(r.mirrored(r.root), "list", "-m", "-f", "{{.Dir}}", toolModule)
	if at := string(bytes.TrimSpace(dir)); at == "" || strings.HasPrefix(at, r.temp) {
		flags, _, _ := runGo(r.mirrored(r.root), "env", "GOFLAGS")
		env = append(env, "GOFLAGS="+string(bytes.TrimSpace(flags))+" -trimpath")
	}
	return env
}

// withoutGit removes the variables that git sets for hooks. They would lead
// commands in the copy back to the original.
func withoutGit(env []string) []string {
	return slices.DeleteFunc(env, func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return name == "GIT_DIR" || name == "GIT_WORK_TREE" || name == "GIT_INDEX_FILE"
	})
}

// outputFlag matches the flag before a path to which kgen writes. Such a path
// must not lead out of the copy.
var outputFlag = regexp.MustCompile(`-out[ =]+\S+`)

// Run runs directive d in the copy, with "go generate". The error has what the
// command printed.
func (r *Replica) Run(d *Directive) error {
	dir, err := filepath.Abs(filepath.Dir(d.File))
	if err != nil {
		return err
	}
	r.linkInputs(dir, strings.Join(d.Words, " "))
	only := `^(//go:generate[ \t]+-command .*|` + regexp.QuoteMeta(d.Text) + `)$`
	generate := exec.Command("go", "generate", "-run", only, ".")
	generate.Dir = r.mirrored(dir)
	generate.Env = r.env
	if out, err := generate.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: the directive fails in a copy of the repository: %w\n%s", d.Place(), err, bytes.TrimSpace(out))
	}
	return nil
}

// linkInputs makes paths in a command that lead out of the repository work in
// the copy. A path can be seen from dir or from another folder that the command
// names, as in "go -C ../tools".
func (r *Replica) linkInputs(dir, command string) {
	words := strings.FieldsFunc(outputFlag.ReplaceAllString(command, ""), func(c rune) bool { return strings.ContainsRune(" \t\"'=,;()", c) })
	dirs := []string{dir}
	for _, word := range words {
		if info, err := os.Stat(filepath.Join(dir, word)); err == nil && info.IsDir() {
			dirs = append(dirs, filepath.Join(dir, word))
		}
	}
	for _, from := range dirs {
		for _, word := range words {
			r.linkOutside(from, word)
		}
	}
}
