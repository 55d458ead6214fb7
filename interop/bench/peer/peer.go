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
// Functions are nil if the library does not have the operation.
type Codec struct {
	// Encode appends the message to dst.
	Encode func(dst []byte) []byte
	// EncodeNew encodes into a new buffer.
	EncodeNew func() []byte
	// EncodeVectored encodes into several buffers, without copying records.
	EncodeVectored func() [][]byte
	// Decode decodes src into a new value and copies its strings. DecodeAlias
	// also uses a new value, but its strings alias src. DecodeAgain uses the
	// same value for each call, and reuses memory as far as the library can.
	Decode, DecodeAlias, DecodeAgain func(src []byte) error

	// Message is the decoded message in the library's own type.
	Message any

	// Input is the argument for the decode functions. If the library only
	// handles complete frames, Input and the results of the encode functions
	// start with Header bytes before the body.
	Input  []byte
	Header int
}

// ErrUnsupported is returned by [Peer.Load] if the library does not have the
// message or version.
var ErrUnsupported = errors.New("unsupported message or version")

// A Peer is a codec library.
type Peer struct {
	Name string
	// Load returns the operations of the library for a case.
	Load func(c workload.Case) (Codec, error)
	// LoadByKey is like Load for any request or response. It creates messages through the
	// library's table of API keys, and sets only Encode, EncodeNew and Decode. It may be nil.
	LoadByKey func(c workload.Case) (Codec, error)
	// NewReplayer returns a Replayer with empty slots. It may be nil.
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
