package kframe_test

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// BenchmarkMetadata reads and changes one field of a Metadata response, with kframe and with the generated
// code. The hosts are at the start of the message, and the topics' names are spread over all of it.
// The generated code decodes with an arena, and encodes into a buffer that it keeps. Replace does
// not copy the bytes after the last change, so its time assumes that the caller writes two buffers.
func BenchmarkMetadata(b *testing.B) {
	fields := []metadataField{
		{name: "hosts", path: "Brokers.Host", each: eachHost},
		{name: "topics", path: "Topics.Name", each: eachTopicName},
	}
	for _, topics := range []int{1, 1000} {
		frame := metadataWithTopics(b, topics)
		for _, field := range fields {
			b.Run(fmt.Sprintf("%s_of_%d_topics", field.name, topics), func(b *testing.B) {
				benchmarkSelection(b, frame, field)
				benchmarkCodec(b, frame, field)
			})
		}
	}
}

// A metadataField is a string field, by its path and by a function that visits its values.
type metadataField struct {
	name, path string
	each       func(m *kafka.MetadataResponse, visit func(*string))
}

func eachHost(m *kafka.MetadataResponse, visit func(*string)) {
	for i := range m.Brokers {
		visit(&m.Brokers[i].Host)
	}
}

func eachTopicName(m *kafka.MetadataResponse, visit func(*string)) {
	for i := range m.Topics {
		visit(&m.Topics[i].Name.Value)
	}
}

func shorten(s *string) { *s = (*s)[1:] }

func benchmarkSelection(b *testing.B, frame kframe.Frame, field metadataField) {
	selection := kframe.Must(kframe.Fields[string](frame.Message, field.path))

	b.Run("read/kframe", func(b *testing.B) {
		for b.Loop() {
			for _, err := range selection.All(frame) {
				if err != nil {
					b.Fatal(err)
				}
			}
		}
	})

	b.Run("change/kframe", func(b *testing.B) {
		dst := make([]byte, 0, len(frame.Content))
		for b.Loop() {
			if _, _, err := selection.Replace(dst, frame, shorten); err != nil {
				b.Fatal(err)
			}
		}
	})
}

func benchmarkCodec(b *testing.B, frame kframe.Frame, field metadataField) {
	var m kafka.MetadataResponse
	var arena kwire.Arena
	decode := func(b *testing.B) {
		arena.Reset()
		if err := m.DecodeIn(&arena, frame.Content[flexibleHeaderSize:], frame.Version, 0); err != nil {
			b.Fatal(err)
		}
	}

	b.Run("read/codec", func(b *testing.B) {
		for b.Loop() {
			decode(b)
			field.each(&m, func(*string) {})
		}
	})

	b.Run("change/codec", func(b *testing.B) {
		dst := make([]byte, 0, len(frame.Content))
		for b.Loop() {
			decode(b)
			field.each(&m, shorten)
			if _, err := m.Encode(dst, frame.Version); err != nil {
				b.Fatal(err)
			}
		}
	})
}

// flexibleHeaderSize is the size of a response's header: a correlation ID, and no tagged fields.
const flexibleHeaderSize = 4 + 1

// metadataWithTopics returns a response with three brokers. Each topic has ten partitions of three replicas.
func metadataWithTopics(b *testing.B, topics int) kframe.Frame {
	const version = 12
	m, brokers := kafka.NewMetadataResponse(), []int32{1, 2, 3}
	for _, id := range brokers {
		broker := kwire.Add(&m.Brokers)
		broker.NodeId, broker.Host = id, fmt.Sprintf("broker-%d.example.com", id)
	}
	for i := range topics {
		topic := kwire.Add(&m.Topics)
		topic.Name = kwire.StringOf(fmt.Sprintf("orders-%06d", i))
		for index := range int32(10) {
			p := kwire.Add(&topic.Partitions)
			p.PartitionIndex, p.ReplicaNodes, p.IsrNodes = index, brokers, brokers
		}
	}

	content, err := m.Encode(make([]byte, flexibleHeaderSize), version)
	if err != nil {
		b.Fatal(err)
	}
	return kframe.Frame{Message: m, Version: version, Content: content}
}
