package schema

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
)

func isArchive(name string) bool { return hasExtension(name, ".jar", ".zip") || isTarball(name) }

func hasExtension(name string, extensions ...string) bool {
	name = strings.ToLower(name)
	return slices.ContainsFunc(extensions, func(ext string) bool { return strings.HasSuffix(name, ext) })
}

// splitArchive splits a source such as "a.jar!dir". For other sources, inner is empty.
func splitArchive(source string) (outer, inner string) {
	for i, r := range source {
		if r == '!' && isArchive(source[:i]) {
			return source[:i], strings.Trim(source[i+1:], "/")
		}
	}
	return source, ""
}

// archive loads the path inner from an archive on disk. If inner is empty, it searches the archive.
func (l *loader) archive(name, inner string) error {
	at := originOf(name, "!")
	at.packed = true
	if isTarball(name) {
		files, err := openTarball(name, inner)
		if err != nil {
			return fmt.Errorf("cannot read archive %s: %w", name, underlying(err))
		}
		return l.archiveEntry(files, inner, at)
	}
	files, err := zip.OpenReader(name)
	if err != nil {
		return fmt.Errorf("cannot read archive %s: %w", name, underlying(err))
	}
	defer files.Close()
	return l.archiveEntry(files, inner, at)
}

// archiveEntry loads a directory, schema or jar from an open archive.
func (l *loader) archiveEntry(fsys fs.FS, inner string, at origin) error {
	if inner == "" {
		return l.tree(fsys, ".", at)
	}
	name, inJar := splitArchive(inner)
	if !fs.ValidPath(name) {
		return fmt.Errorf("%s: invalid path %q in an archive", at.path("."), name)
	}
	info, err := fs.Stat(fsys, name)
	switch {
	case err != nil:
		return missingEntry(fsys, name, at)
	case info.IsDir() && hasOwnSchemas(fsys, name):
		return l.directory(fsys, name, at)
	case info.IsDir():
		return l.tree(fsys, name, at)
	case isArchive(name):
		return l.jar(fsys, name, inJar, at)
	}
	return l.file(fsys, name, at)
}

// missingEntry returns the error for a path that an archive lacks, with alternatives if there are any.
func missingEntry(fsys fs.FS, name string, at origin) error {
	problem := fmt.Sprintf("%s: the archive has no schemas at %q", at.path("."), name)
	// Downloads have a top-level directory that is easy to forget.
	choices, _ := fs.Glob(fsys, "*/"+name)
	if len(choices) > 0 {
		return choiceError(problem, at.shown, choices)
	}
	s, err := search(fsys, ".", at)
	if err != nil || len(s.clients)+len(s.dirs) == 0 {
		return errors.New(problem)
	}
	return choiceError(problem, at.shown, slices.Concat(s.clients, s.dirs))
}

// jar loads the path inner from a jar inside a directory tree or another archive.
func (l *loader) jar(fsys fs.FS, name, inner string, at origin) error {
	if at.nested {
		return fmt.Errorf("%s: archives are nested too deeply; extract it first", at.path(name))
	}
	content, err := readUpTo(fsys, name, maxSearchSize+1)
	if err != nil {
		return fmt.Errorf("%s: %w", at.path(name), err)
	}
	if len(content) > maxSearchSize {
		return fmt.Errorf("%s: larger than %d bytes; pass the jar itself", at.path(name), maxSearchSize)
	}
	files, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return fmt.Errorf("cannot read archive %s: %w", at.path(name), err)
	}
	inside := origin{shown: at.shown + name + "!", id: at.id + name + "!", packed: true, nested: true}
	return l.archiveEntry(files, inner, inside)
}
