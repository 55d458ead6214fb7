package main

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"time"

	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// A segment is a file of batches, whose name starts with the offset of its first record. The storage
// starts a new one when it opens, and after segmentSize bytes.
const segmentSize = 64 << 20

var segmentName = regexp.MustCompile(`^\d{20}`)

// A restoreFunc gets each stored batch and its offset, oldest first.
type restoreFunc func(offset int64, batch []byte)

// openStorage reads all segments in dir, and continues after their last batch.
func openStorage(dir string, linger time.Duration, restore restoreFunc) (*storage, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	lock, err := lockFile(filepath.Join(dir, "lock"))
	if err != nil {
		return nil, fmt.Errorf("cannot lock %s; does another server use it? %w", dir, err)
	}

	s := &storage{
		dir:      dir,
		lock:     lock,
		linger:   linger,
		syncFile: (*os.File).Sync,
		failed:   make(chan error, 1),
		durable:  view{outdated: make(chan struct{})},
	}
	if err := s.load(restore); err != nil {
		s.close()
		return nil, err
	}
	return s, nil
}

func (s *storage) load(restore restoreFunc) error {
	files, err := os.ReadDir(s.dir) // sorted by name
	if err != nil {
		return err
	}

	var last string
	var lastSize int64
	for _, file := range files {
		first, err := strconv.ParseInt(segmentName.FindString(file.Name()), 10, 64)
		if err != nil {
			continue // not a segment
		}
		if last == "" {
			s.durable.start, s.next = first, first
		} else if first != s.next {
			return fmt.Errorf("records are missing: %s ends at offset %d, and the next file starts at %d", last, s.next, first)
		}

		last = filepath.Join(s.dir, file.Name())
		if lastSize, err = s.loadSegment(last, restore); err != nil {
			return err
		}
	}

	if s.checkpoint, err = openCheckpoint(s.dir, s.next); err != nil {
		return err
	}
	if last != "" {
		if err := seal(last, lastSize); err != nil {
			return err
		}
	}
	if err := s.checkpoint.set(s.next); err != nil {
		return err
	}
	return s.startSegment(s.next)
}

// loadSegment indexes the complete batches of a segment, and returns their size.
func (s *storage) loadSegment(path string, restore restoreFunc) (size int64, err error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return 0, err
	}

	// An earlier version has stored each batch in a file, never torn, with any bytes that were behind it.
	hasOneBatch := filepath.Ext(path) == ".batch"
	for len(data) > 0 && !(hasOneBatch && size > 0) {
		header, rest, err := records.ReadBatch(data, nil)
		if err != nil && !hasOneBatch && isTorn(data) {
			slog.Warn("dropping an incomplete batch", "file", path, "position", size, "bytes", len(data))
			break
		}
		if err != nil { // do not guess: what follows may be acknowledged
			return 0, fmt.Errorf("%s is corrupt after %d bytes: %w", path, size, err)
		}

		e := newEntry(&header, s.next, size)
		e.path = path
		s.durable.batches = append(s.durable.batches, e)
		restore(e.first, data[:e.size])
		data, size, s.next = rest, size+e.size, e.next
	}
	return size, nil
}

// isTorn reports whether tail is what a crash leaves of a write: the start of a batch, and after a
// power failure perhaps zeros. Damage can look the same, so only the checkpoint makes it safe to drop.
func isTorn(tail []byte) bool {
	written := bytes.TrimRight(tail, "\x00")
	_, _, err := records.ReadBatch(written, nil)
	return errors.Is(err, kwire.ErrShortBuffer) && len(written) < records.DefaultMaxBytes
}

// seal removes a torn batch from the last segment, and flushes the others. A killed process
// may have written them without a flush, and we are about to acknowledge their resends.
func seal(path string, size int64) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return errors.Join(f.Truncate(size), f.Sync(), f.Close())
}

// startSegment creates a segment. One with that name can exist only if it is empty.
func (s *storage) startSegment(first int64) error {
	f, err := os.OpenFile(filepath.Join(s.dir, fmt.Sprintf("%020d.log", first)), os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	if err := syncDirectory(s.dir); err != nil {
		return errors.Join(err, f.Close())
	}
	s.segment, s.size = f, 0
	return nil
}
