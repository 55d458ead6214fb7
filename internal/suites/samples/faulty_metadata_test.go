package samples

import (
	"errors"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

var faultyMetadata = faultyMessage{
	name:    "MetadataRequest",
	new:     func() kwire.Message { return new(metadata) },
	sampled: []int16{0, 4}, // the first refuses null, and the second has a bool
	problems: map[string]string{
		"encodes null":           "[null at Topics]: Encode returns the error <nil>",
		"drops a field":          "at AllowAutoTopicCreation]: Encode returns the error <nil>",
		"only 1 is true":         "unusual bytes (flags 0): AllowAutoTopicCreation: got false",
		"refuses small elements": "many small elements at Topics (flags 0): bad length",
		"decodes null":           "malformed bytes: Decode returns the error <nil>",
	},
}

// metadata is a kafka.MetadataRequest with the planted fault.
type metadata kafka.MetadataRequest

func (m *metadata) correct() *kafka.MetadataRequest { return (*kafka.MetadataRequest)(m) }
func (m *metadata) Info() kwire.Info                { return m.correct().Info() }
func (m *metadata) SchemaFacts() string             { return m.correct().SchemaFacts() }
func (m *metadata) SetDefaults()                    { m.correct().SetDefaults() }

func (m *metadata) Encode(dst []byte, version int16) ([]byte, error) {
	b, err := m.correct().Encode(dst, version)
	switch {
	case planted == "encodes null" && errors.Is(err, kwire.ErrNullNotAllowed),
		planted == "drops a field" && errors.Is(err, kwire.ErrFieldNotInVersion):
		return b, nil
	}
	return b, err
}

func (m *metadata) EncodedSize(version int16) (int, error) { return m.correct().EncodedSize(version) }

func (m *metadata) Decode(src []byte, version int16) error { return m.DecodeWith(src, version, 0) }

func (m *metadata) DecodeWith(src []byte, version int16, flags kwire.DecodeFlags) error {
	return m.DecodeIn(nil, src, version, flags)
}

func (m *metadata) DecodeIn(arena *kwire.Arena, src []byte, version int16, flags kwire.DecodeFlags) error {
	err := m.correct().DecodeIn(arena, src, version, flags)
	switch {
	case planted == "only 1 is true" && err == nil && version == 4 && flags == 0:
		m.AllowAutoTopicCreation = src[len(src)-1] == 1
	case planted == "decodes null" && errors.Is(err, kwire.ErrNullNotAllowed):
		return nil
	case planted == "refuses small elements" && err == nil && len(m.Topics) > len(src)/3:
		return kwire.ErrBadLength
	}
	return err
}
