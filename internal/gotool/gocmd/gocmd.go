// Package gocmd runs the go command.
package gocmd

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"strings"
)

// A Command says where the go command runs. The zero value uses the working directory.
type Command struct {
	Dir string
	Env []string // in addition to the environment of kgen
}

// ErrNotFound means that the go command is not installed.
var ErrNotFound = errors.New("cannot find the go command; install Go, or add it to PATH")

// Run runs the go command and returns its standard output. An error includes its standard error.
func (c Command) Run(ctx context.Context, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = c.Dir
	cmd.Env = append(cmd.Environ(), c.Env...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr

	out, err := cmd.Output()
	switch {
	case err == nil:
		return out, nil
	case errors.Is(err, exec.ErrNotFound):
		return nil, ErrNotFound
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	}
	return nil, fmt.Errorf("go %s: %s", args[0], cmp.Or(strings.TrimSpace(stderr.String()), err.Error()))
}

// JSON is like Run, but decodes the output into result.
func (c Command) JSON(ctx context.Context, result any, args ...string) error {
	out, err := c.Run(ctx, args...)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(out, result); err != nil {
		return fmt.Errorf("go %s: %w", args[0], err)
	}
	return nil
}

// Stream is like [Command.JSON] for go list, which prints a sequence of objects.
func Stream[T any](ctx context.Context, c Command, args ...string) ([]*T, error) {
	out, err := c.Run(ctx, args...)
	if err != nil {
		return nil, err
	}

	var all []*T
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		all = append(all, new(T))
		if err := decoder.Decode(all[len(all)-1]); err != nil {
			return nil, fmt.Errorf("go %s: %w", args[0], err)
		}
	}
	return all, nil
}
