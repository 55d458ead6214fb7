package franzgo_test

import (
	"bufio"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const benchPartitions = 12

// BenchmarkAsk compares kapi.Ask with franz-go's Client.Request, both with default settings
// and a cancelable context. Unlike Request, Ask also checks the response for error codes.
func BenchmarkAsk(b *testing.B) {
	addr := startReplayServer(b, "orders")
	cluster, client := connectBoth(b, addr)

	metadata := kafka.NewMetadataRequest()
	metadata.Topics = []kafka.MetadataRequestTopic{{Name: kwire.StringOf("orders")}}
	offsets := &kafka.ListOffsetsRequest{ReplicaId: -1, Topics: []kafka.ListOffsetsRequestTopic{{Name: "orders"}}}
	for p := range int32(benchPartitions) {
		offsets.Topics[0].Partitions = append(offsets.Topics[0].Partitions,
			kafka.ListOffsetsRequestPartition{PartitionIndex: p, CurrentLeaderEpoch: -1, Timestamp: -1})
	}

	compare(b, cluster, client, metadata)                              // any broker
	compare(b, cluster, client, &kafka.HeartbeatRequest{GroupId: "g"}) // a coordinator
	compare(b, cluster, client, offsets)                               // split by leader
	b.Run("Heartbeat/goroutines=64/client=sockets", func(b *testing.B) { bareSockets(b, addr) })
}

func connectBoth(b *testing.B, addr string) (*kapi.Cluster, *kgo.Client) {
	cluster, err := kapi.Connect(b.Context(), addr, "bench")
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { cluster.Close() })

	client, err := kgo.NewClient(kgo.SeedBrokers(addr))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(client.Close)
	return cluster, client
}

// bareSockets measures the lower bound for a pool that does not pipeline: one write and one
// read per request, with no encoding, decoding, routing or deadlines.
func bareSockets(b *testing.B, addr string) {
	const goroutines, poolSize = 64, 16
	request, err := kafka.AppendRequest(nil, 1, "bench", &kafka.HeartbeatRequest{GroupId: "g"}, 4)
	if err != nil {
		b.Fatal(err)
	}

	pool := make(chan net.Conn, poolSize)
	for range poolSize {
		conn, err := net.Dial("tcp", addr)
		if err != nil {
			b.Fatal(err)
		}
		defer conn.Close()
		pool <- conn
	}

	var responses [goroutines][16]byte // size, header and body
	b.ResetTimer()
	measure(b, goroutines, func(_ context.Context, i int) error {
		conn := <-pool
		defer func() { pool <- conn }()
		if _, err := conn.Write(request); err != nil {
			return err
		}
		_, err := io.ReadFull(conn, responses[i][:])
		return err
	})
}

func compare[R kwire.Message](b *testing.B, cluster *kapi.Cluster, client *kgo.Client, req kapi.Request[R]) {
	for _, goroutines := range []int{1, 64} {
		name := fmt.Sprintf("%s/goroutines=%d/client=", kafka.Key(req.Info().APIKey), goroutines)
		theirs := make([]kmsg.Request, goroutines) // Request sets the version, so they cannot be shared
		for i := range theirs {
			theirs[i] = toKmsg(b, req)
		}

		b.Run(name+"franz-go", func(b *testing.B) {
			measure(b, goroutines, func(ctx context.Context, i int) error {
				_, err := client.Request(ctx, theirs[i])
				return err
			})
		})
		b.Run(name+"kapi", func(b *testing.B) {
			measure(b, goroutines, func(ctx context.Context, _ int) error {
				_, err := kapi.Ask(ctx, cluster, req)
				return err
			})
		})
	}
}

func toKmsg(b *testing.B, req kwire.Message) kmsg.Request {
	const version = 4
	data, err := req.Encode(nil, version)
	if err != nil {
		b.Fatal(err)
	}

	converted := kmsg.RequestForKey(req.Info().APIKey)
	converted.SetVersion(version)
	if err := converted.ReadFrom(data); err != nil {
		b.Fatal(err)
	}
	return converted
}

// measure spreads b.N calls over the given number of goroutines.
func measure(b *testing.B, goroutines int, call func(ctx context.Context, goroutine int) error) {
	b.ReportAllocs()
	ctx := b.Context()
	var calls atomic.Int64
	var wg sync.WaitGroup
	for i := range goroutines {
		wg.Go(func() {
			for calls.Add(1) <= int64(b.N) {
				if err := call(ctx, i); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	wg.Wait()
}

// startReplayServer serves the responses of a fake broker from a cache, so that the server
// adds little time and no allocations to the measurement.
func startReplayServer(b *testing.B, topics ...string) (addr string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}

	broker := fakebroker.NewUnstarted()
	for _, topic := range topics {
		broker.AddTopic(topic, benchPartitions)
	}
	kapi.Handle(&broker.Server, func(*kafka.RequestHeader, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error {
		return nil
	})

	go broker.Serve(replayListener{l, &broker.Server})
	b.Cleanup(func() { broker.Close() })
	return l.Addr().String()
}

// A replayListener gives the server its address but serves the connections itself.
type replayListener struct {
	net.Listener
	server *kapi.Server
}

func (l replayListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		go l.replay(conn)
	}
}

func (l replayListener) replay(conn net.Conn) error {
	defer conn.Close()
	r, buf := bufio.NewReader(conn), make([]byte, 1<<16)
	responses := map[string][]byte{} // by replayKey

	for {
		if _, err := io.ReadFull(r, buf[:4]); err != nil {
			return err
		}
		frame := buf[:binary.BigEndian.Uint32(buf)]
		if _, err := io.ReadFull(r, frame); err != nil {
			return err
		}

		correlationID := [4]byte(frame[4:])
		clear(frame[4:8])
		key := replayKey(frame)
		if responses[string(key)] == nil {
			resp, err := l.server.Answer(frame)
			if err != nil {
				return err
			}
			responses[string(key)] = resp
		}

		resp := responses[string(key)]
		copy(resp[4:], correlationID[:])
		if _, err := conn.Write(resp); err != nil {
			return err
		}
	}
}

// replayKey returns the part of a request that selects its response. For ListOffsets, that is
// only the header up to the client ID, because franz-go sends the topics in a random order.
func replayKey(frame []byte) []byte {
	if kafka.Key(binary.BigEndian.Uint16(frame)) != kafka.KeyListOffsets {
		return frame
	}
	return frame[:10+binary.BigEndian.Uint16(frame[8:])]
}
