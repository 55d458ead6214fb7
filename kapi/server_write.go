package kapi

import (
	"bytes"
	"crypto/tls"
	"net"
	"os"
	"slices"
	"sync"
	"weak"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

const (
	minPart   = 2 << 10 // bytes on average; smaller parts are cheaper to copy
	maxParts  = 64      // of one writev; package net keeps 16 bytes for each until the connection closes
	maxPooled = 1 << 20 // bytes of a response, without its large bytes fields
	maxReused = 8 << 20 // a busy connection must not keep the copy of one huge response
)

var vectors = sync.Pool{New: func() any { return new(kwire.Vector) }}

// A reply holds the frame of a response between encode and send. The zero value puts each
// frame in a new slice, which the caller of Answer or a fake connection may keep.
type reply struct {
	reusesMemory bool
	mayAlias     bool                 // the response stays unchanged until send returns
	lastCopy     weak.Pointer[[]byte] // weak, so that an idle connection keeps nothing

	whole  []byte   // nil if the frame is to be sent in parts, or there is none
	parts  [][]byte // alias vector and the large bytes fields of the response
	size   int      // of parts
	vector *kwire.Vector
}

func newReply(conn net.Conn) reply {
	_, isTCP := conn.(*net.TCPConn)
	_, isTLS := conn.(*tls.Conn)
	return reply{reusesMemory: isTCP || isTLS, mayAlias: isTCP && !raceDetector}
}

func (r *reply) encode(correlationID int32, resp kwire.Message, version int16) (err error) {
	if !r.reusesMemory {
		r.whole, err = kafka.AppendResponse(nil, correlationID, resp, version)
		return err
	}

	if r.vector == nil {
		r.vector = vectors.Get().(*kwire.Vector)
	}
	if r.parts, err = kafka.ResponseBuffers(r.vector, correlationID, resp, version); err != nil {
		return err
	}
	for _, part := range r.parts {
		r.size += len(part)
	}

	if len(r.parts) == 1 {
		r.whole = r.parts[0]
	} else if !r.mayAlias || r.size/len(r.parts) < minPart {
		r.whole = r.join()
	}
	return nil
}

// join copies the parts, if possible into the memory of the last copy.
func (r *reply) join() []byte {
	last := r.lastCopy.Value()
	if last == nil || cap(*last) < r.size || cap(*last) > maxReused {
		whole := bytes.Join(r.parts, nil)
		r.lastCopy = weak.Make(&whole)
		return whole
	}

	whole := (*last)[:0]
	for _, part := range r.parts {
		whole = append(whole, part...)
	}
	return whole
}

func (r *reply) isEmpty() bool { return r.whole == nil && r.parts == nil }

// send writes the frame and empties r.
func (r *reply) send(conn net.Conn) error {
	defer r.reset()
	if r.whole != nil {
		_, err := conn.Write(r.whole)
		return err
	}

	for parts := range slices.Chunk(net.Buffers(r.parts), maxParts) {
		if _, err := parts.WriteTo(conn); err != nil {
			return asWriteError(err)
		}
	}
	return nil
}

// asWriteError words an error of writev like one of Write, because programs filter their logs by text.
func asWriteError(err error) error {
	if op, ok := err.(*net.OpError); ok {
		op.Op = "write"
		if call, ok := op.Err.(*os.SyscallError); ok && call.Syscall == "writev" {
			call.Syscall = "write"
		}
	}
	return err
}

func (r *reply) reset() {
	clear(r.parts) // or the pool would keep the handler's data alive
	if r.vector != nil && r.size-r.vector.Len() <= maxPooled {
		vectors.Put(r.vector)
	}
	r.whole, r.parts, r.size, r.vector = nil, nil, 0, nil
}
