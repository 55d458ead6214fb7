package limits

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// frameVersion is a flexible version of all requests in this file.
const frameVersion = 9

func requestFrame(t testing.TB, m kwire.Message) []byte {
	t.Helper()
	frame, err := kafka.AppendRequest(nil, 1, "c", m, frameVersion)
	if err != nil {
		t.Fatal(err)
	}
	return frame
}

// twoPartitions returns a Produce request of about the given size.
func twoPartitions(t testing.TB, size int) []byte {
	partition := kafka.ProduceRequestPartitionProduceData{Records: make([]byte, size/2)}
	return requestFrame(t, &kafka.ProduceRequest{TopicData: []kafka.ProduceRequestTopicProduceData{{
		PartitionData: []kafka.ProduceRequestPartitionProduceData{partition, partition},
	}}})
}

// emptySubscribed returns a JoinGroup request with a subscription to empty names.
func emptySubscribed(t testing.TB, size int) []byte {
	data, err := kwire.AppendVersioned(nil, &kafka.ConsumerProtocolSubscription{Topics: make([]string, size/2)}, 0)
	if err != nil {
		t.Fatal(err)
	}
	protocols := []kafka.JoinGroupRequestProtocol{{Metadata: data}}
	return requestFrame(t, &kafka.JoinGroupRequest{ProtocolType: "consumer", Protocols: protocols})
}

// emptyTopics returns a Metadata request for empty names.
func emptyTopics(t testing.TB, size int) []byte {
	topics := slices.Repeat([]kafka.MetadataRequestTopic{{Name: kwire.StringOf("")}}, size/2)
	return requestFrame(t, &kafka.MetadataRequest{Topics: topics})
}

// A pass processes a request frame that arrives in pieces of the given size.
type pass func(frame []byte, piece int) error

func streaming[T any](s *kframe.Selection[T]) pass {
	return func(frame []byte, piece int) error { return stream(s, frame, piece) }
}

func stream[T any](s *kframe.Selection[T], frame []byte, piece int) error {
	f, err := kapi.RequestFrame(frame[4:])
	if err != nil {
		return err
	}
	stream, err := s.Stream(f.Message, f.Version)
	if err != nil {
		return err
	}

	for b := range slices.Chunk(f.Content, piece) {
		for _, err := range stream.Next(b) {
			if err != nil {
				return err
			}
		}
	}
	return unless(stream.Done(), io.ErrUnexpectedEOF)
}

// copying uses a buffer as large as the frame, so that every value fits.
func copying[T any](s *kframe.Selection[T], change func(*T)) pass {
	return func(frame []byte, piece int) error {
		f, err := kapi.RequestFrame(frame[4:])
		if err != nil {
			return err
		}
		r := bufio.NewReaderSize(pieceReader{bytes.NewReader(frame), piece}, len(frame))
		return s.Copy(io.Discard, r, f.Message, f.Version, change)
	}
}

type pieceReader struct {
	r    io.Reader
	size int
}

func (p pieceReader) Read(b []byte) (int, error) { return p.r.Read(b[:min(len(b), p.size)]) }

func rename(name *string) { *name = "x" }

var produced = kframe.Must(kframe.Fields[[]byte](&kafka.ProduceRequest{}, "TopicData.PartitionData.Records"))

var passes = []struct {
	name    string
	frame   func(t testing.TB, size int) []byte
	run     pass
	perByte int // the most bytes allocated for each byte of the frame
}{
	{"Stream/records", twoPartitions, streaming(produced), 3},
	{"Stream/names", emptyTopics, streaming(kapi.TopicNames()), 0},
	{"Stream/embedded", emptySubscribed, streaming(kapi.TopicNames()), 55},
	{"Copy/records", twoPartitions, copying(produced, func(*[]byte) {}), 3},
	{"Copy/names", emptyTopics, copying(kapi.TopicNames(), rename), 150},
	{"Copy/embedded", emptySubscribed, copying(kapi.TopicNames(), rename), 210},
}

// kframe allocates in proportion to the frame, however the frame is split.
func TestKframeIsLinear(t *testing.T) {
	if alloc.Race {
		t.Skip("the race detector allocates, too")
	}

	const unit, fixedCost = 2 << 10, 64 << 10
	for _, p := range passes {
		if err := p.run(p.frame(t, 8), 1); err != nil { // compiles the selection
			t.Fatalf("%s: %v", p.name, err)
		}

		for _, scale := range []int{1, 10, 100} {
			frame := p.frame(t, scale*unit)
			for _, piece := range []int{1, 1460, len(frame)} {
				var err error
				got := int(alloc.Bytes(func() { err = p.run(frame, piece) }))
				if limit := fixedCost + p.perByte*len(frame); err != nil || got > limit {
					t.Errorf("%s, %d bytes in pieces of %d: allocated %d bytes, %v, want at most %d",
						p.name, len(frame), piece, got, err, limit)
				}
			}
		}
	}
}

// A client that sends ever new versions must not grow the cache of a selection.
func TestKframeUnknownVersions(t *testing.T) {
	const versions = 2000
	got := alloc.Bytes(func() {
		s := kframe.Join(produced)
		for version := range int16(versions) {
			_, _, err := s.First(kframe.Frame{Message: (*kafka.HeartbeatRequest)(nil), Version: version})
			if err != nil {
				t.Fatal(err)
			}
		}
	})

	if got > 1000*versions {
		t.Errorf("allocated %d bytes for %d versions", got, versions)
	}
}

// BenchmarkKframe shows that throughput does not fall with the size of the frame.
func BenchmarkKframe(b *testing.B) {
	for _, p := range passes {
		for _, size := range []int{80_000, 800_000, 8_000_000} {
			b.Run(fmt.Sprintf("%s/%d", p.name, size), func(b *testing.B) {
				frame := p.frame(b, size)
				b.SetBytes(int64(len(frame)))
				b.ReportAllocs()
				for b.Loop() {
					if err := p.run(frame, 1460); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}
