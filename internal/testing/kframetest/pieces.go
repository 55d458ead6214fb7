package kframetest

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// copy copies a frame through small buffers and changes the field. The result must be
// the same as that of replace. Copy can refuse a change if the frame is larger than the
// buffer.
func (c *Checker) copy(b Body, f field, frame kframe.Frame, problem func(string, ...any)) {
	for _, change := range []func(any) any{reverse, other} {
		want, err := f.replace(frame, change)
		if err != nil {
			continue
		}

		for _, size := range []int{16, 40, 4096} {
			c.Copies++
			got, err := f.copy(frame, size, change)
			if size < len(frame.Content) && isRefusal(err) {
				c.Refused++
				continue
			}

			if err == nil && !bytes.Equal(got, want) {
				// Once the size has been sent, Copy cannot omit a tagged field that now has
				// the default.
				start := len(header(frame.Message.Info(), b.Version))
				got, err = Body{b.New, b.Version, got[start:]}.encode(func(kwire.Message) {})
			}
			if err != nil || !bytes.Equal(got, want) {
				problem("copied through %d bytes: got %x, %v, want %x", size, got, err, want)
			}
		}
	}
}

// isRefusal reports whether err says that a change does not fit in the buffer of Copy.
func isRefusal(err error) bool {
	if err == nil {
		return false
	}
	return strings.Contains(err.Error(), "too far apart") || strings.Contains(err.Error(), "already sent")
}

func (s selectionOf[T]) copy(f kframe.Frame, size int, change func(any) any) ([]byte, error) {
	var in, out bytes.Buffer
	if err := kwire.WriteFrame(&in, f.Content); err != nil {
		return nil, err
	}
	in.WriteString("next")

	r := bufio.NewReaderSize(&in, size)
	if err := s.Copy(&out, r, f.Message, f.Version, func(v *T) { *v = change(*v).(T) }); err != nil {
		return nil, err
	}

	if next, err := io.ReadAll(r); string(next) != "next" {
		return nil, fmt.Errorf("%q follows the frame, %w", next, err)
	}

	content, rest, err := kwire.SplitFrame(out.Bytes())
	if len(rest) > 0 {
		return nil, fmt.Errorf("%d bytes after the frame", len(rest))
	}
	return content, err
}

// stream reads the frame in pieces of the given size.
func (s selectionOf[T]) stream(f kframe.Frame, size int) (list []any, err error) {
	stream, err := s.Stream(f.Message, f.Version)
	if err != nil {
		return nil, err
	}

	pieces := slices.Collect(slices.Chunk(f.Content, size))
	for _, piece := range append(pieces, nil) { // a message can be empty
		piece = bytes.Clone(piece)
		for v, err := range stream.Next(piece) {
			if err != nil {
				return list, err
			}
			if b, isBytes := any(v).([]byte); isBytes {
				list = append(list, bytes.Clone(b))
				continue
			}
			list = append(list, v)
		}
		clear(piece) // the stream must not retain it
	}

	if !stream.Done() {
		return list, io.ErrUnexpectedEOF
	}
	return list, nil
}

// reverse returns another value of the same length.
func reverse(v any) any {
	switch x := v.(type) {
	case kwire.NullString:
		b := []byte(x.Value)
		slices.Reverse(b)
		return kwire.NullString{Value: string(b), Valid: x.Valid}
	case []byte:
		x = bytes.Clone(x)
		slices.Reverse(x)
		return x
	}
	return other(v)
}
