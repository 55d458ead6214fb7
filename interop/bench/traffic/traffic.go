// Package traffic has a sample of the frames that four clients exchanged with a broker.
// conformance/traffic records it, and ../README.md describes it.
package traffic

import (
	"bytes"
	_ "embed"
	"encoding/gob"

	"github.com/klauspost/compress/zstd"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

//go:embed sample.gob.zst
var sample []byte

// A Frame is a request or response as it was sent, except that its record batches are zeros.
type Frame struct {
	Client       string
	Rate         int // the records a second that the client was offered
	Connection   int // unique for a client and a rate
	IsRequest    bool
	Key, Version int16
	Header, Body []byte
}

// Load returns the frames in their recorded order.
func Load() ([]Frame, error) {
	r, err := zstd.NewReader(bytes.NewReader(sample))
	if err != nil {
		return nil, err
	}
	defer r.Close()

	var frames []Frame
	err = gob.NewDecoder(r).Decode(&frames)
	return frames, err
}

// Slots assigns each frame the message that a program would reuse for it: one for each
// connection and type. A slot is the index of the first frame that uses the message.
func Slots(frames []Frame) []int {
	type owner struct {
		client           string
		rate, connection int
		isRequest        bool
		key              int16
	}

	first, slots := map[owner]int{}, make([]int, len(frames))
	for i, f := range frames {
		o := owner{f.Client, f.Rate, f.Connection, f.IsRequest, f.Key}
		if _, seen := first[o]; !seen {
			first[o] = i
		}
		slots[i] = first[o]
	}
	return slots
}

// decode returns the body in a new message.
func (f Frame) decode() (kwire.Message, error) {
	create := kafka.NewResponse
	if f.IsRequest {
		create = kafka.NewRequest
	}
	m, err := create(kafka.Key(f.Key))
	if err != nil {
		return nil, err
	}
	return m, m.Decode(f.Body, f.Version)
}
