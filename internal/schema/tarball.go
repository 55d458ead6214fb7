package schema

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"strings"
)

// maxTarballSize limits the uncompressed size of a tarball, all of which must be read.
const maxTarballSize = 1 << 30

var errTarballTooLarge = errors.New("too large to read in place; extract it first")

func isTarball(name string) bool { return hasExtension(name, ".tar", ".tgz", ".tar.gz") }

// openTarball returns the files of a tarball that may hold schemas, including the one that inner names.
func openTarball(name, inner string) (fs.FS, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	named, _ := splitArchive(inner)
	return readTarball(f, named, maxTarballSize)
}

// readTarball is like openTarball for a stream that expands to at most limit bytes.
func readTarball(r io.Reader, named string, limit int64) (fs.FS, error) {
	buffered := bufio.NewReader(r)
	stream := &io.LimitedReader{R: buffered, N: limit + 1}
	// The content decides, because browsers can decompress a download without renaming it.
	if magic, _ := buffered.Peek(2); string(magic) == "\x1f\x8b" {
		decompressed, err := gzip.NewReader(buffered)
		if err != nil {
			return nil, err
		}
		stream.R = decompressed
	}
	files, err := extract(tar.NewReader(stream), named)
	if err == nil {
		_, err = io.Copy(io.Discard, stream) // gzip verifies its checksum at the end
	}
	switch {
	case stream.N == 0:
		return nil, errTarballTooLarge
	case errors.Is(err, gzip.ErrHeader) && files != nil:
		return files, nil // some tars pad the compressed stream with zeros
	}
	return files, err
}

// extract copies JSON files, client jars and the named file to an uncompressed zip in memory,
// which provides the random access that tar lacks.
func extract(tarball *tar.Reader, named string) (fs.FS, error) {
	const entryOverhead = 512 // so that empty files count too
	var buf bytes.Buffer
	extracted := zip.NewWriter(&buf)
	remaining := int64(maxSearchSize)
	for {
		header, err := tarball.Next()
		if err == io.EOF {
			break
		}
		if err != nil {
			return nil, err
		}
		name := path.Clean(header.Name)
		wanted := isSchema(name) || isClientJar(name) || name == named
		if !wanted || header.Typeflag == tar.TypeDir || strings.Count(name, "/") > maxSearchDepth {
			continue
		}
		size := min(header.Size, maxSearchSize)
		if isSchema(name) {
			size = min(size, maxFileSize+1) // enough for readFile to reject it
		}
		entry := &zip.FileHeader{Name: name}
		if header.Typeflag != tar.TypeReg {
			entry.SetMode(fs.ModeSymlink) // readFile rejects this too
			size = 0
		}
		remaining -= size + int64(len(name)) + entryOverhead
		if remaining < 0 {
			return nil, errTarballTooLarge
		}
		w, err := extracted.CreateHeader(entry)
		if err != nil {
			return nil, err
		}
		if _, err := io.CopyN(w, tarball, size); err != nil {
			return nil, err
		}
	}
	if err := extracted.Close(); err != nil {
		return nil, err
	}
	return zip.NewReader(bytes.NewReader(buf.Bytes()), int64(buf.Len()))
}
