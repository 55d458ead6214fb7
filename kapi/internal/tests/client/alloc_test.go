package client_test

import (
	"encoding/binary"
	"errors"
	"io"
	"net"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A request on an open connection must not allocate more than in the first
// release, although connections also handle throttling and authentications.
func TestRequestAllocations(t *testing.T) {
	if alloc.Race {
		t.Skip("the race detector allocates, too")
	}

	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	for range 2 { // the pool and Any
		go answerWithoutAllocating(l, hextest.Bytes(t, "00000010 00000000 0000 00000001 0012 0000 0000"))
	}

	c, err := kapi.Connect(t.Context(), l.Addr().String(), "test")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	conn, err := c.Any(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	req := kafka.NewApiVersionsRequest()
	for name, call := range map[string]struct {
		limit float64
		ask   func() error
	}{
		"Call": {11, func() error {
			_, err := kapi.Call(conn, req)
			return err
		}},
		"Ask": {15, func() error {
			_, err := kapi.Ask(t.Context(), c, req)
			return err
		}},
	} {
		got := alloc.MinPerRun(100, func() {
			if err := call.ask(); err != nil {
				t.Fatal(err)
			}
		})
		if got > call.limit {
			t.Errorf("%s: %v allocations, want at most %v", name, got, call.limit)
		}
	}
}

// answerWithoutAllocating is a broker for one connection that only supports
// version 0 of ApiVersions.
func answerWithoutAllocating(l net.Listener, answer []byte) {
	conn, err := l.Accept()
	if err != nil {
		return
	}
	defer conn.Close()

	for frame := make([]byte, 1<<12); ; {
		if _, err := io.ReadFull(conn, frame[:4]); err != nil {
			return
		}
		if _, err := io.ReadFull(conn, frame[:binary.BigEndian.Uint32(frame)]); err != nil {
			return
		}

		copy(answer[4:8], frame[4:8]) // the correlation ID
		answer[9] = 0
		if frame[3] != 0 {
			answer[9] = byte(kerror.UnsupportedVersion)
		}
		if _, err := conn.Write(answer); err != nil {
			return
		}
	}
}

func TestLookupDoesNotCopyLongNameForEachPartition(t *testing.T) {
	const partitions = 1000
	name := strings.Repeat("n", kwire.MaxStringLen)
	topic := kafka.MetadataResponseTopic{Name: kwire.StringOf(name)}
	for i := range int32(partitions) {
		p := kwire.Add(&topic.Partitions)
		p.PartitionIndex, p.LeaderId = i, -1
	}

	var s kapi.Server
	kapi.Handle(&s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = []kafka.MetadataResponseBroker{{Host: "127.0.0.1", Port: int32(s.Addr().Port)}}
		resp.Topics = []kafka.MetadataResponseTopic{topic}
		return nil
	})
	c := Start(t, &s)
	c.Patience = -1

	var err error
	allocated := alloc.Bytes(func() { _, err = c.Reader(name, 0).Fetch(t.Context(), 0) })

	if !errors.Is(err, kerror.LeaderNotAvailable.Err()) {
		t.Errorf("got error %.300v, want LEADER_NOT_AVAILABLE", err)
	}
	if got, most := int(allocated/partitions), len(name)/4; got > most {
		t.Errorf("allocated %d bytes for each partition, want at most %d", got, most)
	}
}
