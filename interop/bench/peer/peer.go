// Package peer defines the functions that each codec library provides for the
// benchmarks.
package peer

import (
	"errors"

	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/traffic"
)

// A Codec has the operations of one library for one case. Its message was
// decoded from the bytes of the case, so all libraries have the same values.
type Codec struct {
	// Encode appends the message to dst.
	Encode func(dst []byte) []byte
	// EncodeNew encodes into a new buffer.
	EncodeNew func() []byte
	// Decode decodes src into a new value and copies its strings.
	Decode func(src []byte) error
}

// ErrUnsupported is returned by [Peer.Load] if the library does not have the
// message or version.
var ErrUnsupported = errors.New("unsupported message or version")

// A Peer is a codec library.
type Peer struct {
	Name string
	// Load returns the operations of the library for any request or response. It creates
	// messages through the library's table of API keys.
	Load func(c workload.Case) (Codec, error)
	// NewReplayer returns a Replayer with empty slots.
	NewReplayer func(slots int) Replayer
}

// A Replayer handles the bodies of recorded frames. It keeps its messages in numbered slots.
type Replayer interface {
	// Decode decodes f into a new message, and stores that in a slot.
	Decode(slot int, f *traffic.Frame) error
	// DecodeAgain decodes f into the message in a slot, which must have the type of f.
	// It reuses memory, and so invalidates the messages of earlier calls.
	DecodeAgain(slot int, f *traffic.Frame) error
	// Encode appends the message in a slot, which must have been decoded from f.
	Encode(dst []byte, slot int, f *traffic.Frame) []byte
}

// Sink stores decoded values, so that the compiler allocates them on the heap
// as in a real program.
var Sink any
