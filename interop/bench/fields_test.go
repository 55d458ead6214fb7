package bench

import (
	"encoding/binary"
	"errors"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/reuse"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// These benchmarks compare package kframe with decoding the whole message, and with code
// written by hand for one version of it. The selected types hold []byte, so that nothing
// is allocated.

type address struct {
	NodeId int32
	Host   []byte
	Port   int32
}

var (
	addresses = kframe.Must(kframe.Fields[address](&kafka.MetadataResponse{}, "Brokers"))
	topics    = kframe.Must(kframe.Entity[[]byte](kreflect.TopicName))
	acks      = kframe.Must(kframe.Fields[int16](&kafka.ProduceRequest{}, "Acks"))
	group     = kframe.Must(kframe.Fields[[]byte](&kafka.OffsetCommitRequest{}, "GroupId"))
)

// fieldCase is a workload whose fields are read or changed.
type fieldCase struct {
	fields   string // describes the fields
	workload string
	version  int16
	find     func(kframe.Frame) error
	byHand   func(content []byte) bool
	change   func(dst []byte, f kframe.Frame) ([]byte, error) // returns one buffer, as Encode does
	set      func(kwire.Message)                              // the same change to a decoded message
}

var fieldCases = []fieldCase{
	{"addresses", "metadata-100x10", 12, find(addresses, 3), nil, changeAddresses, setAddresses},
	{"addresses", "metadata-1000x10", 12, find(addresses, 3), nil, changeAddresses, setAddresses},
	{"topics", "metadata-1000x10", 12, find(topics, 1000), nil, changeTopics, setTopics},
	{"topics", "fetch-10x10x1K", 12, find(topics, 10), nil, nil, nil},
	{"acks", "produce-10x10x1K", 9, first(acks), acksByHand, nil, nil},
	{"group", "offsetcommit-100x10", 8, first(group), groupByHand, nil, nil},
}

var errWrongCount = errors.New("wrong number of values")

func find[T any](s *kframe.Selection[T], want int) func(kframe.Frame) error {
	return func(f kframe.Frame) error {
		if n, err := count(s, f); err != nil || n != want {
			return errors.Join(errWrongCount, err)
		}
		return nil
	}
}

func count[T any](s *kframe.Selection[T], f kframe.Frame) (n int, err error) {
	for _, err := range s.All(f) {
		if err != nil {
			return n, err
		}
		n++
	}
	return n, nil
}

func first[T any](s *kframe.Selection[T]) func(kframe.Frame) error {
	return func(f kframe.Frame) error {
		_, found, err := s.First(f)
		if !found {
			return errors.Join(errWrongCount, err)
		}
		return err
	}
}

// clientID returns the offset after the client ID and an empty section of tagged fields,
// or 0 if there is none.
func clientID(b []byte) int {
	if len(b) < 10 {
		return 0
	}
	i := 10 + max(int(int16(binary.BigEndian.Uint16(b[8:]))), 0)
	if i >= len(b) || b[i] != 0 {
		return 0
	}
	return i + 1
}

var acksSink int16

func acksByHand(b []byte) bool {
	i := clientID(b)
	if i == 0 || i >= len(b) || b[i] >= 0x80 {
		return false
	}
	if i += 1 + max(int(b[i])-1, 0); i+2 > len(b) { // after the transactional ID
		return false
	}
	acksSink = int16(binary.BigEndian.Uint16(b[i:]))
	return true
}

func groupByHand(b []byte) bool {
	i := clientID(b)
	if i == 0 || i >= len(b) || b[i] >= 0x80 || b[i] == 0 {
		return false
	}
	end := i + int(b[i])
	if end > len(b) {
		return false
	}
	bytesSink = b[i+1 : end]
	return true
}

var (
	host      = []byte("proxy.example.com")
	topicName []byte
)

func changeAddresses(dst []byte, f kframe.Frame) ([]byte, error) {
	front, rest, err := addresses.Replace(dst, f, func(a *address) { a.Host, a.Port = host, 9000+a.NodeId })
	return append(front, rest...), err
}

func setAddresses(m kwire.Message) {
	for i := range m.(*kafka.MetadataResponse).Brokers {
		b := &m.(*kafka.MetadataResponse).Brokers[i]
		b.Host, b.Port = "proxy.example.com", 9000+b.NodeId
	}
}

func changeTopics(dst []byte, f kframe.Frame) ([]byte, error) {
	front, rest, err := topics.Replace(dst, f, func(name *[]byte) {
		topicName = append(append(topicName[:0], "tenant-"...), *name...)
		*name = topicName
	})
	return append(front, rest...), err
}

func setTopics(m kwire.Message) {
	for i := range m.(*kafka.MetadataResponse).Topics {
		name := &m.(*kafka.MetadataResponse).Topics[i].Name
		name.Value = "tenant-" + name.Value
	}
}

func BenchmarkFind(b *testing.B) {
	for _, c := range fieldCases {
		w, f := c.load(b)
		run(b, w, "kgen", func() error { return c.find(f) })
		if c.byHand != nil {
			run(b, w, "by-hand", func() error {
				if !c.byHand(f.Content) {
					return errWrongCount
				}
				return nil
			})
		}

		again, memory := w.New(), new(reuse.Memory)
		run(b, w, "decode-again", func() error { return memory.Decode(again, w.Wire, w.Version) })
	}
}

func BenchmarkChange(b *testing.B) {
	for _, c := range fieldCases {
		if c.change == nil {
			continue
		}

		w, f := c.load(b)
		var dst []byte
		run(b, w, "kgen", func() (err error) {
			dst, err = c.change(dst[:0], f)
			return err
		})

		again, memory := w.New(), new(reuse.Memory)
		run(b, w, "decode-again", func() error {
			if err := memory.Decode(again, w.Wire, w.Version); err != nil {
				return err
			}
			c.set(again)
			var err error
			dst, err = again.Encode(dst[:0], w.Version)
			return err
		})
	}
}

// load returns the case of the workload, with the fields in its name, and its frame.
func (c fieldCase) load(tb testing.TB) (workload.Case, kframe.Frame) {
	tb.Helper()
	for w := range eachCase(tb) {
		if w.Name != c.workload || w.Version != c.version {
			continue
		}

		var frame []byte
		var err error
		if w.Message.Info().Kind == kwire.KindRequest {
			frame, err = kafka.AppendRequest(nil, 1, "client", w.Message, c.version)
		} else {
			frame, err = kafka.AppendResponse(nil, 1, w.Message, c.version)
		}
		if err != nil {
			tb.Fatal(err)
		}

		w.Name = c.fields + "," + w.Name
		return w, kframe.Frame{Message: w.Message, Version: c.version, Content: frame[4:]}
	}

	tb.Fatalf("unknown workload %s v%d", c.workload, c.version)
	panic("unreachable")
}

// Code written by hand must find the same values.
func TestFieldsByHand(t *testing.T) {
	for _, c := range fieldCases {
		w, f := c.load(t)
		if err := c.find(f); err != nil {
			t.Errorf("%v: %v", w, err)
		}
		if c.byHand != nil && !c.byHand(f.Content) {
			t.Errorf("%v: not found by hand", w)
		}
	}

	if acksSink != -1 || len(bytesSink) != 20 {
		t.Errorf("found by hand: acks %d, group %q", acksSink, bytesSink)
	}
}
