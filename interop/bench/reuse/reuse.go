// Package reuse decodes as a tuned program does, with the same memory for each message.
// bench -before replaces it for a commit that has no kwire.Arena.
package reuse

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// Memory holds one message at a time. The zero value is ready to use.
type Memory struct{ arena kwire.Arena }

// Decode decodes a body into m, and invalidates the previous message.
func (r *Memory) Decode(m kwire.Message, src []byte, version int16) error {
	r.arena.Reset()
	return m.DecodeIn(&r.arena, src, version, 0)
}

// DecodeResponse is like Decode for a frame.
func (r *Memory) DecodeResponse(frame []byte, m kwire.Message, version int16) (*kafka.ResponseHeader, error) {
	r.arena.Reset()
	return kafka.DecodeResponseIn(&r.arena, frame, m, version, 0)
}
