package samples

import (
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

var faultyProduce = faultyMessage{
	name:    "ProduceRequest",
	new:     func() kwire.Message { return new(produce) },
	sampled: []int16{12, 13}, // the first has names, and the second IDs
	problems: map[string]string{
		"finds the last match":        "FindTopicData[]interface {}{",
		"finds only exact matches":    "returns element -1 of",
		"finds a topic without a key": ", want -1",
		"finds a copy":                "a pointer that is not into its array",
	},
}

// produce is a kafka.ProduceRequest with the planted fault.
type produce kafka.ProduceRequest

func (m *produce) correct() *kafka.ProduceRequest { return (*kafka.ProduceRequest)(m) }
func (m *produce) Info() kwire.Info               { return m.correct().Info() }
func (m *produce) SchemaFacts() string            { return m.correct().SchemaFacts() }
func (m *produce) SetDefaults()                   { m.correct().SetDefaults() }

func (m *produce) EncodedSize(version int16) (int, error) { return m.correct().EncodedSize(version) }
func (m *produce) Decode(src []byte, version int16) error { return m.correct().Decode(src, version) }

func (m *produce) DecodeWith(src []byte, version int16, flags kwire.DecodeFlags) error {
	return m.DecodeIn(nil, src, version, flags)
}

func (m *produce) DecodeIn(arena *kwire.Arena, src []byte, version int16, flags kwire.DecodeFlags) error {
	return m.correct().DecodeIn(arena, src, version, flags)
}

func (m *produce) Encode(dst []byte, version int16) ([]byte, error) {
	return m.correct().Encode(dst, version)
}

func (m *produce) FindTopicData(name string, id kwire.UUID) *kafka.ProduceRequestTopicProduceData {
	found := m.correct().FindTopicData(name, id)
	if found == nil {
		if planted == "finds a topic without a key" {
			return m.correct().FindTopicData("", kwire.UUID{})
		}
		return nil
	}

	switch planted {
	case "finds the last match":
		for i, topic := range slices.Backward(m.TopicData) {
			if topic.Name == found.Name && topic.TopicId == found.TopicId {
				return &m.TopicData[i]
			}
		}
	case "finds only exact matches":
		if found.Name != name || found.TopicId != id {
			return nil
		}
	case "finds a copy":
		topic := *found
		return &topic
	}
	return found
}
