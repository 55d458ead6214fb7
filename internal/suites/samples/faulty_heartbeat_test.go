package samples

import (
	"bytes"
	"errors"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

var faultyHeartbeat = faultyMessage{
	name:    "HeartbeatRequest",
	new:     func() kwire.Message { return new(heartbeat) },
	sampled: []int16{0, 3, 4},
	problems: map[string]string{
		"a wrong byte":                "encoding returns",
		"forgets the buffer":          "appending to a buffer returns",
		"expects zeros in the buffer": "encoding into a used buffer returns",
		"a wrong size":                "EncodedSize returns",
		"a wrong number":              "GenerationId: got ",
		"a field that stays":          "decoded into a used value (flags 0): GroupInstanceId: got ",
		"takes anything":              "bytes (flags 0): got error <nil>",
		"refuses lenient":             "decoded (flags 2): bad length",
		"panics":                      "panic: out of range",

		"a wrong kind for truncation":    "bytes (flags 0): got error bad varint",
		"encodes the next version":       "v5: [an unsupported version at ]: Encode returns the error <nil>",
		"decodes a negative version":     "v-1: [an unsupported version at ]: Decode returns",
		"decodes into nil":               "nil pointer dereference",
		"a wrong first flexible version": "v4: Info: Flexible is false",
		"SetDefaults keeps a field":      "HeartbeatRequest.SetDefaults: GroupId: got ",
	},
}

// heartbeat is a kafka.HeartbeatRequest with the planted fault.
type heartbeat kafka.HeartbeatRequest

func (m *heartbeat) correct() *kafka.HeartbeatRequest { return (*kafka.HeartbeatRequest)(m) }
func (m *heartbeat) SchemaFacts() string              { return m.correct().SchemaFacts() }

func (m *heartbeat) Info() kwire.Info {
	info := m.correct().Info()
	if planted == "a wrong first flexible version" {
		info.FirstFlexible++
	}
	return info
}

func (m *heartbeat) SetDefaults() {
	before := m.GroupId
	m.correct().SetDefaults()
	if planted == "SetDefaults keeps a field" {
		m.GroupId = before
	}
}

func (m *heartbeat) Encode(dst []byte, version int16) ([]byte, error) {
	if planted == "encodes the next version" && version == 5 {
		version = 4
	}

	stale := bytes.Clone(dst[:cap(dst)])
	b, err := m.correct().Encode(dst, version)
	switch {
	case err != nil:
		return b, err
	case planted == "expects zeros in the buffer" && len(b) <= len(stale):
		b[len(b)-1] |= stale[len(b)-1]
	case planted == "a wrong byte":
		b[len(b)-1] ^= 1
	case planted == "forgets the buffer":
		b = b[len(dst):]
	}
	return b, err
}

func (m *heartbeat) EncodedSize(version int16) (int, error) {
	n, err := m.correct().EncodedSize(version)
	if planted == "a wrong size" {
		n++
	}
	return n, err
}

func (m *heartbeat) Decode(src []byte, version int16) error { return m.DecodeWith(src, version, 0) }

func (m *heartbeat) DecodeWith(src []byte, version int16, flags kwire.DecodeFlags) error {
	return m.DecodeIn(nil, src, version, flags)
}

func (m *heartbeat) DecodeIn(arena *kwire.Arena, src []byte, version int16, flags kwire.DecodeFlags) error {
	if m == nil && planted != "decodes into nil" {
		return m.correct().DecodeIn(arena, src, version, flags)
	}
	if planted == "decodes a negative version" {
		version = max(version, 0)
	}

	before := m.GroupInstanceId
	err := m.correct().DecodeIn(arena, src, version, flags)
	switch {
	case planted == "a wrong number":
		m.GenerationId++
	case planted == "a field that stays" && version < 3:
		m.GroupInstanceId = before
	case planted == "takes anything":
		return nil
	case planted == "a wrong kind for truncation" && errors.Is(err, kwire.ErrShortBuffer):
		return kwire.ErrBadVarint
	case planted == "refuses lenient" && flags == kwire.Lenient:
		return kwire.ErrBadLength
	case planted == "panics" && len(src) > 20:
		panic("out of range")
	}
	return err
}
