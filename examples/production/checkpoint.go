package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
)

// A checkpoint is a file with an offset, below which all records have been durable. It tells damage
// to acknowledged batches from a torn write, which can look the same.
//
// It needs no flush of its own, because an older offset is true as well.
type checkpoint struct{ *os.File }

// openCheckpoint fails if the log in dir has been longer than it is now.
func openCheckpoint(dir string, end int64) (checkpoint, error) {
	f, err := os.OpenFile(filepath.Join(dir, "checkpoint"), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return checkpoint{}, err
	}

	text, err := io.ReadAll(f)
	durable, _ := strconv.ParseInt(string(text), 10, 64) // 0 for a new file, or after a power failure
	if end < durable {
		err = fmt.Errorf("records are missing: the log is damaged from offset %d to %d; restore it, or remove %s to give them up", end, durable, f.Name())
	}
	if err != nil {
		return checkpoint{}, errors.Join(err, f.Close())
	}
	return checkpoint{f}, nil
}

func (c checkpoint) set(end int64) error {
	_, err := c.WriteAt(fmt.Appendf(nil, "%020d", end), 0)
	return err
}
