package schema

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path"
	"strconv"
	"strings"
)

// revision loads a directory or file from a revision of the git repository that
// contains the working directory. The source is a revision and a path, such as
// "v1.2:schemas". The path starts at the top of the repository, or at the
// working directory if it begins with a dot.
func (l *loader) revision(source string) error {
	rev, inner, _ := strings.Cut(source, ":")
	if strings.HasPrefix(rev, "-") { // git would interpret it as a flag
		return fmt.Errorf("cannot read schemas from %s: want a revision and a path, as in main:schemas", source)
	}
	kind, err := git("cat-file", "-t", source)
	if err != nil {
		return fmt.Errorf("cannot read schemas from %s: %w", source, err)
	}
	if strings.TrimSpace(string(kind)) == "blob" {
		size, err := git("cat-file", "-s", source)
		if err != nil {
			return fmt.Errorf("cannot read schemas from %s: %w", source, err)
		}
		if n, err := strconv.Atoi(strings.TrimSpace(string(size))); err != nil || n > maxFileSize {
			return fmt.Errorf("%s: %w", source, errTooLarge)
		}
		text, err := git("cat-file", "blob", source)
		if err != nil {
			return fmt.Errorf("cannot read schemas from %s: %w", source, err)
		}
		if !l.seen[source] {
			l.seen[source] = true
			l.parse(source, path.Base(inner), text)
		}
		return nil
	}
	return l.revisionDir(source)
}

// gitFile is a file in a directory of a revision.
type gitFile struct {
	id      string // of the blob
	size    int
	regular bool // false for a symbolic link
}

// revisionDir loads the schemas in a directory of a revision. It does not use
// git archive, which omits files with the attribute export-ignore.
func (l *loader) revisionDir(source string) error {
	files, names, err := gitDir(source)
	if err != nil {
		return fmt.Errorf("cannot read schemas from %s: %w", source, err)
	}
	dir := strings.TrimSuffix(source, "/") + "/"
	names, err = l.schemaNames(names, ".", origin{shown: dir})
	if err != nil {
		return err
	}
	var ids bytes.Buffer
	var unread []string
	for _, name := range names {
		file, shown := files[name], dir+name
		if l.seen[shown] {
			continue
		}
		l.seen[shown] = true
		switch {
		case !file.regular:
			return fmt.Errorf("%s: %w", shown, errNotRegular)
		case file.size > maxFileSize:
			return fmt.Errorf("%s: %w", shown, errTooLarge)
		}
		if err := l.countUnpacked(shown, file.size); err != nil {
			return err
		}
		unread = append(unread, name)
		ids.WriteString(file.id + "\n")
	}
	// The output has a header line, the content and a line end for each file.
	out, err := gitInput(&ids, "cat-file", "--batch")
	if err != nil {
		return fmt.Errorf("cannot read schemas from %s: %w", source, err)
	}
	for _, name := range unread {
		_, content, _ := bytes.Cut(out, []byte("\n"))
		size := files[name].size
		if len(content) <= size {
			return fmt.Errorf("%s%s: git did not return the whole file", dir, name)
		}
		l.parse(dir+name, name, content[:size])
		out = content[size+1:]
	}
	return nil
}

// gitDir returns the files in a directory of a revision, and their names in
// order. It does not include subdirectories.
func gitDir(source string) (files map[string]gitFile, names []string, err error) {
	out, err := git("ls-tree", "-z", "-l", "--full-tree", source)
	if err != nil {
		return nil, nil, err
	}
	files = map[string]gitFile{}
	for entry := range strings.SplitSeq(string(out), "\x00") {
		// An entry has the mode, type, ID and size, separated by spaces, then a
		// tab and the name.
		properties, name, _ := strings.Cut(entry, "\t")
		fields := strings.Fields(properties)
		if len(fields) != 4 || fields[1] != "blob" {
			continue
		}
		size, err := strconv.Atoi(fields[3])
		if err != nil {
			return nil, nil, fmt.Errorf("git: invalid size in %q", entry)
		}
		files[name] = gitFile{fields[2], size, strings.HasPrefix(fields[0], "100")}
		names = append(names, name)
	}
	return files, names, nil
}

// isRevision reports whether source looks like a path in a revision. The caller
// must check first whether a file with this name exists, because names can
// contain colons.
func isRevision(source string) bool {
	rev, inner, _ := strings.Cut(source, ":")
	// A single letter before the colon is a Windows drive.
	return len(rev) > 1 && inner != ""
}

func git(args ...string) ([]byte, error) { return gitInput(nil, args...) }

// gitInput runs git with the given standard input and returns its output.
func gitInput(input io.Reader, args ...string) ([]byte, error) {
	cmd := exec.Command("git", args...)
	cmd.Stdin = input
	out, err := cmd.Output()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		first, _, _ := strings.Cut(strings.TrimSpace(string(exit.Stderr)), "\n")
		return nil, fmt.Errorf("git: %s", first)
	}
	return out, err
}
