package samples

import (
	"errors"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

var faultyHeader = faultyMessage{
	name:    "RequestHeader",
	new:     func() kwire.Message { return new(header) },
	sampled: []int16{1, 2},
	problems: map[string]string{
		"encodes a null with a value":  "[a null with a value at ClientId]: Encode returns the error <nil>",
		"a prefix of the wrong length": "DecodePrefix, decoded (flags 0): got ",
		"a prefix with a wrong value":  "DecodePrefix, decoded (flags 0): CorrelationId: got ",
		"a prefix ignores its flags":   "DecodePrefix, decoded (flags 1): ClientId does not alias the input",
		"a prefix may be truncated":    "malformed bytes: DecodePrefix returns the error <nil>",
		"a prefix has any version":     "[an unsupported version at ]: DecodePrefix returns the error <nil>",
	},
}

// header is a kafka.RequestHeader with the planted fault.
type header kafka.RequestHeader

func (m *header) correct() *kafka.RequestHeader { return (*kafka.RequestHeader)(m) }
func (m *header) Info() kwire.Info              { return m.correct().Info() }
func (m *header) SchemaFacts() string           { return m.correct().SchemaFacts() }
func (m *header) SetDefaults()                  { m.correct().SetDefaults() }

func (m *header) EncodedSize(version int16) (int, error) { return m.correct().EncodedSize(version) }
func (m *header) Decode(src []byte, version int16) error { return m.correct().Decode(src, version) }

func (m *header) DecodeWith(src []byte, version int16, flags kwire.DecodeFlags) error {
	return m.DecodeIn(nil, src, version, flags)
}

func (m *header) DecodeIn(arena *kwire.Arena, src []byte, version int16, flags kwire.DecodeFlags) error {
	return m.correct().DecodeIn(arena, src, version, flags)
}

func (m *header) Encode(dst []byte, version int16) ([]byte, error) {
	if planted == "encodes a null with a value" && m != nil && !m.ClientId.Valid {
		m.ClientId = kwire.NullString{}
	}
	return m.correct().Encode(dst, version)
}

func (m *header) DecodePrefix(src []byte, version int16, flags kwire.DecodeFlags) (int, error) {
	if planted == "a prefix ignores its flags" {
		flags = 0
	}

	n, err := m.correct().DecodePrefix(src, version, flags)
	switch {
	case planted == "a prefix of the wrong length":
		n = len(src)
	case planted == "a prefix with a wrong value" && err == nil:
		m.CorrelationId++
	case planted == "a prefix may be truncated" && errors.Is(err, kwire.ErrShortBuffer),
		planted == "a prefix has any version" && errors.Is(err, kwire.ErrUnsupportedVersion):
		err = nil
	}
	return n, err
}
