package frames

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"io"
	"net"
	"slices"
	"sync"
	"weak"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/vector"
	"github.com/kgen-go/kgen/kapi/internal/server/budget"
	"github.com/kgen-go/kgen/kwire"
)

// This file encodes frames, and writes them with as few copies as is safe.

const (
	minPart   = 2 << 10 // bytes on average; smaller parts are cheaper to copy, unless that needs a share of the budget
	maxReused = 8 << 20 // a busy connection must not keep the copy of one huge response

	// maxParts is the most parts that package net passes to one system call on Unix. On Windows, net
	// passes them all, but Wine refuses more than this.
	maxParts = 1024

	// usesWritev is false under the race detector, which knows that a write precedes the peer's read, but not
	// that a writev does. It would fail a test that reads a handler's variables after the response.
	usesWritev = !IsRaceBuild
)

// A Frame is an encoded message with its size prefix, either whole or in parts. The zero value is empty.
type Frame struct {
	whole  []byte
	parts  net.Buffers   // alias vector and the large bytes fields of the message
	vector *kwire.Vector // if not nil, the frame owns it until Send returns
}

// Whole returns the frame with the given bytes.
func Whole(data []byte) Frame { return Frame{whole: data} }

// Request encodes a request. The frame aliases its large fields, because a copy would be outside the budget.
func Request(h *kafka.RequestHeader, headerVersion int16, req kwire.Message, version int16) (Frame, error) {
	v := vectors.Get().(*kwire.Vector)
	parts, err := kwire.FrameBuffers(v, h, headerVersion, req, version)
	switch {
	case err != nil:
		releaseVector(v)
		return Frame{}, err
	case len(parts) == 1:
		return Frame{whole: parts[0], vector: v}, nil
	case !usesWritev:
		return Frame{whole: bytes.Join(parts, nil), vector: v}, nil
	default:
		return Frame{parts: parts, vector: v}, nil
	}
}

// An Encoder encodes the responses of one connection. Each frame is valid until the next one.
type Encoder struct {
	isSocket bool // any other writer may keep the frame
	mustCopy bool
	lastCopy weak.Pointer[[]byte] // weak, so that an idle connection keeps nothing
}

// NewEncoder returns the encoder for conn, which may be nil. mustCopy means that the data in a
// response can change before it is sent.
func NewEncoder(conn net.Conn, mustCopy bool) Encoder {
	switch conn.(type) {
	case *net.TCPConn, *tls.Conn:
		return Encoder{isSocket: true, mustCopy: mustCopy}
	}
	return Encoder{}
}

// Copies reports whether each frame has its own copy of the large fields of its response.
func (e *Encoder) Copies() bool { return e.mustCopy || !usesWritev || !e.isSocket }

// Response encodes a response.
func (e *Encoder) Response(correlationID int32, resp kwire.Message, version int16) (Frame, error) {
	if !e.isSocket {
		whole, err := kafka.AppendResponse(nil, correlationID, resp, version)
		return Frame{whole: whole}, err
	}

	v := vectors.Get().(*kwire.Vector)
	parts, err := kafka.ResponseBuffers(v, correlationID, resp, version)
	if err != nil {
		releaseVector(v)
		return Frame{}, err
	}

	switch size := (*vector.State)(v).Len(); {
	case len(parts) == 1: // there is no large field
		return Frame{whole: parts[0], vector: v}, nil
	case !e.Copies() && (size/len(parts) >= minPart || size > budget.LargeFrame):
		return Frame{parts: parts, vector: v}, nil
	default:
		defer releaseVector(v)
		return Frame{whole: e.join(parts, size)}, nil
	}
}

// join copies parts of the given total size, if possible into the memory of the last copy.
func (e *Encoder) join(parts [][]byte, size int) []byte {
	last := e.lastCopy.Value()
	if last == nil || cap(*last) < size || cap(*last) > maxReused {
		whole := bytes.Join(parts, nil)
		e.lastCopy = weak.Make(&whole)
		return whole
	}

	whole := (*last)[:0]
	for _, part := range parts {
		whole = append(whole, part...)
	}
	return whole
}

// IsEmpty reports whether there is nothing to send.
func (f Frame) IsEmpty() bool { return f.whole == nil && f.parts == nil }

// Bytes returns a frame from [Whole], or from an encoder without a socket.
func (f Frame) Bytes() []byte { return f.whole }

// Size returns the number of bytes to send.
func (f Frame) Size() int {
	size := len(f.whole)
	for _, part := range f.parts {
		size += len(part)
	}
	return size
}

// Aliased returns how many of those bytes are in the memory of the message.
func (f Frame) Aliased() int {
	if f.parts == nil {
		return 0
	}
	return f.vector.Len()
}

// Send writes the frame. Do not use f afterward, because another connection may then get its memory.
func (f Frame) Send(conn io.Writer) error {
	if f.vector != nil {
		defer releaseVector(f.vector)
	}
	if f.whole != nil {
		_, err := conn.Write(f.whole)
		return err
	}

	if _, hasWritev := conn.(*net.TCPConn); !hasWritev { // it would write each small part separately
		return writeBuffered(conn, f.parts)
	}
	return writev(conn, f.parts)
}

// SendSupervised is like Send for a call that holds a share. s must write to conn.
func (f Frame) SendSupervised(conn io.Writer, s *budget.Supervisor) error {
	if _, hasWritev := conn.(*net.TCPConn); !hasWritev || f.parts == nil {
		return f.Send(s)
	}

	defer releaseVector(f.vector)
	return s.WriteParts(f.parts, func(step net.Buffers) error { return writev(conn, step) })
}

func writev(conn io.Writer, parts net.Buffers) error {
	// Package net keeps its list of the parts until conn closes, which takes at most 24 KiB.
	for chunk := range slices.Chunk(parts, maxParts) {
		if _, err := chunk.WriteTo(conn); err != nil {
			return err
		}
	}
	return nil
}

var (
	vectors      = sync.Pool{New: func() any { return new(kwire.Vector) }}
	writeBuffers = sync.Pool{New: func() any { return bufio.NewWriterSize(nil, 64<<10) }}
)

func releaseVector(v *kwire.Vector) {
	if isSmall := (*vector.State)(v).Reset(); isSmall {
		vectors.Put(v)
	}
}

func writeBuffered(conn io.Writer, parts net.Buffers) error {
	w := writeBuffers.Get().(*bufio.Writer)
	defer writeBuffers.Put(w)
	defer w.Reset(nil)

	w.Reset(conn)
	parts.WriteTo(w)
	return w.Flush() // or the first error
}
