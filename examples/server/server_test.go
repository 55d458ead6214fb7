package server_test

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"net"
	"testing"

	"github.com/kgen-go/kgen/examples/client"
	"github.com/kgen-go/kgen/examples/server"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/strictclient"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

func serve(t *testing.T, topics ...string) (addr string) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go server.New(topics...).Serve(l)
	return l.Addr().String()
}

// TestNewerClient: a request for versions in an unknown version must get a response in
// version 0 (KIP-511). It must advertise Produce from version 0.
func TestNewerClient(t *testing.T) {
	conn, err := net.Dial("tcp", serve(t, "t"))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()

	// Size, key 18, version 99, correlation ID 7, no client ID, no tagged fields, and
	// any two bytes as the body.
	if _, err := conn.Write([]byte{0, 0, 0, 13, 0, 18, 0, 99, 0, 0, 0, 7, 255, 255, 0, 1, 2}); err != nil {
		t.Fatal(err)
	}

	frame, err := kwire.ReadFrame(conn, nil, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	resp := kafka.NewApiVersionsResponse()
	header, err := kafka.DecodeResponse(frame, resp, 0)
	if err != nil {
		t.Fatal(err)
	}

	if header.CorrelationId != 7 || resp.ErrorCode != kerror.UnsupportedVersion || len(resp.ApiKeys) == 0 {
		t.Errorf("got %+v, %+v", header, resp)
	}
	if produce := resp.FindApiKey(int16(kafka.KeyProduce)); produce == nil || produce.MinVersion != 0 {
		t.Errorf("Produce is advertised as %+v, want it from version 0", produce)
	}
}

func TestErrors(t *testing.T) {
	c := strictclient.Dial(t, serve(t, "t"))

	if _, err := c.Metadata("missing"); !errors.Is(err, kerror.UnknownTopicOrPartition.Err()) {
		t.Errorf("metadata of an unknown topic: %v", err)
	}

	m, err := c.Metadata("t")
	if err != nil {
		t.Fatal(err)
	}
	topic := client.Topic{Name: "t", ID: m.Topics[0].TopicId}
	if _, err := c.Fetch(topic, 1); !errors.Is(err, kerror.OffsetOutOfRange.Err()) {
		t.Errorf("fetching from an offset that does not exist yet: %v", err)
	}

	unknown := client.Topic{Name: "missing", ID: kwire.UUID{1}}
	if _, err := c.Produce(unknown, records.None, records.Record{Value: []byte("v")}); !errors.Is(err, kerror.UnknownTopicId.Err()) {
		t.Errorf("producing to an unknown topic: %v", err)
	}

	// A batch whose last record is before its first.
	backwards, err := records.Build(nil, records.Record{Value: []byte("v")})
	if err != nil {
		t.Fatal(err)
	}
	copy(backwards[23:], "\xff\xff\xff\x9c")
	binary.BigEndian.PutUint32(backwards[17:], crc32.Checksum(backwards[21:], crc32.MakeTable(crc32.Castagnoli)))

	for _, data := range [][]byte{[]byte("no batch"), backwards} {
		req := kafka.NewProduceRequest()
		req.Acks = 1
		req.TopicData = []kafka.ProduceRequestTopicProduceData{{Name: "t", TopicId: topic.ID,
			PartitionData: []kafka.ProduceRequestPartitionProduceData{{Records: data}}}}

		resp := kafka.NewProduceResponse()
		if err := c.Do(req, resp); err != nil {
			t.Fatal(err)
		}
		if code := resp.Responses[0].PartitionResponses[0].ErrorCode; code != kerror.InvalidRecord {
			t.Errorf("producing %q: %v", data, code)
		}
	}
}

// A wildcardListener listens on loopback, but claims to listen on all interfaces.
type wildcardListener struct{ net.Listener }

func (l wildcardListener) Addr() net.Addr {
	return &net.TCPAddr{IP: net.IPv6unspecified, Port: l.Listener.Addr().(*net.TCPAddr).Port}
}

func TestAdvertisesReachableAddress(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatalf("Listen: %v", err)
	}
	defer l.Close()
	go server.New().Serve(wildcardListener{l})

	conn, err := kapi.Dial(t.Context(), l.Addr().String(), "test")
	if err != nil {
		t.Fatalf("Dial: %v", err)
	}
	defer conn.Close()

	resp, err := kapi.DoContext(t.Context(), conn, kafka.NewMetadataRequest())
	if err != nil {
		t.Fatalf("DoContext: %v", err)
	}
	if host := resp.Brokers[0].Host; host != "127.0.0.1" {
		t.Errorf("the broker advertises %q, want 127.0.0.1", host)
	}
}
