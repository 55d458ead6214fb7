package server_test

import (
	"encoding/binary"
	"io"
	"net"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// A loopConn sends one request n times, and discards the responses.
type loopConn struct {
	net.Conn
	frame, unread []byte
	n             int
	sequences     [][]byte // in frame; each request has the next number
}

func (c *loopConn) Read(p []byte) (int, error) {
	if len(c.unread) == 0 {
		if c.n == 0 {
			return 0, io.EOF
		}
		c.n, c.unread = c.n-1, c.frame
		for _, s := range c.sequences {
			binary.BigEndian.PutUint32(s, binary.BigEndian.Uint32(s)+1)
		}
	}
	n := copy(p, c.unread)
	c.unread = c.unread[n:]
	return n, nil
}

func (*loopConn) Write(p []byte) (int, error)      { return len(p), nil }
func (*loopConn) SetDeadline(time.Time) error      { return nil }
func (*loopConn) SetReadDeadline(time.Time) error  { return nil }
func (*loopConn) SetWriteDeadline(time.Time) error { return nil }

// producingConn sends a batch of about 100 bytes to each partition. producer may be nil.
func producingConn(partitions int32, producer *records.Producer) *loopConn {
	const posSequence = 53
	req := kafka.NewProduceRequest()
	req.Acks = -1
	topic := kwire.Add(&req.TopicData)
	topic.Name = "orders"
	batch := Must(records.Build(&records.BuilderOptions{Producer: producer}, records.Record{Value: make([]byte, 32)}))
	for i := range partitions {
		p := kwire.Add(&topic.PartitionData)
		p.Index, p.Records = i, batch
	}

	c := &loopConn{frame: RequestFrameOf(req, 9)}
	_, aliasing, _ := kafka.DecodeRequest(c.frame[4:])
	for _, p := range aliasing.(*kafka.ProduceRequest).TopicData[0].PartitionData {
		c.sequences = append(c.sequences, p.Records[posSequence:])
	}
	return c
}

func fetchingConn(partitions int32) *loopConn {
	req := kafka.NewFetchRequest()
	topic := kwire.Add(&req.Topics)
	topic.Topic = "orders"
	for i := range partitions {
		kwire.Add(&topic.Partitions).Partition = i
	}
	return &loopConn{frame: RequestFrameOf(req, 12)}
}

// BenchmarkServer measures the server's own work for a request, without a socket.
func BenchmarkServer(b *testing.B) {
	for _, load := range []struct {
		name string
		conn *loopConn
	}{
		{"Produce", producingConn(1, nil)},
		{"Produce20", producingConn(20, nil)},
		{"Idempotent", producingConn(1, &records.Producer{ID: 1})},
		{"Idempotent20", producingConn(20, &records.Producer{ID: 1})},
		{"Fetch20", fetchingConn(20)},
	} {
		b.Run(load.name, func(b *testing.B) {
			s := kapi.Server{Log: func(err error) { b.Error(err) }}
			kapi.Handle(&s, AcknowledgeAll)
			kapi.Handle(&s, func(*Header, *kafka.FetchRequest, *kafka.FetchResponse) error { return nil })
			b.ReportAllocs()
			load.conn.n = b.N
			s.ServeConn(load.conn)
		})
	}
}
