package main

import (
	"context"
	"fmt"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/slowlink"
	"github.com/kgen-go/kgen/interop/clientload/internal/clients"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// A broker describes a server that, like Kafka, serves one request of a connection at a time.
type broker struct {
	workers int           // the requests that it serves at once; 0 means no limit
	service time.Duration // for each Produce or ListOffsets request
	rtt     time.Duration // added to that of loopback
}

// capacity returns the requests that b can serve in a second.
func (b broker) capacity() float64 { return float64(b.workers) / b.service.Seconds() }

// A server is a running broker.
type server struct {
	kapi.Server
	quota quota
}

// start starts a server on loopback.
func (b broker) start() (*server, error) {
	s, work := new(server), b.newWorkers()
	s.TopicIDs, s.ConnContext = true, withMute
	kapi.Handle(&s.Server, func(_ *kapi.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: clients.Node, Host: "127.0.0.1", Port: int32(s.Addr().Port)}}
		resp.Topics = nil
		topic := kwire.Add(&resp.Topics)
		topic.Name, topic.TopicId = kwire.StringOf(clients.Topic), clients.TopicID
		kwire.Add(&topic.Partitions).LeaderId = clients.Node
		return nil
	})
	kapi.HandleContext(&s.Server, func(ctx context.Context, _ *kapi.RequestHeader, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		resp.ThrottleTimeMs = int32(s.quota.charge(ctx).Milliseconds())
		work()
		resp.Responses[0].PartitionResponses[0].BaseOffset = 1
		return nil
	})
	kapi.Handle(&s.Server, func(_ *kapi.RequestHeader, _ *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
		work()
		resp.Topics[0].Partitions[0].Offset = 1
		return nil
	})
	return s, s.Start("127.0.0.1:0")
}

// newWorkers returns a function that does the work for one request. It books the time of a worker
// in advance, so that late wakeups do not lower the capacity.
func (b broker) newWorkers() (work func()) {
	if b.workers == 0 {
		return func() { time.Sleep(b.service) }
	}

	var mu sync.Mutex
	freeAt := make([]time.Time, b.workers)
	return func() {
		mu.Lock()
		slices.SortFunc(freeAt, time.Time.Compare)
		wait := max(0, time.Until(freeAt[0])) + b.service
		freeAt[0] = time.Now().Add(wait)
		mu.Unlock()
		time.Sleep(wait)
	}
}

// A setup is a client with a server of its own.
type setup struct {
	clients.Client
	server *server
}

func (b broker) connect(client string) (*setup, error) {
	server, err := b.start()
	if err != nil {
		return nil, err
	}
	s, only := &setup{server: server}, server.Addr().String()

	s.Client, err = clients.Connect(context.Background(), client, only, func(ctx context.Context, addr string) (net.Conn, error) {
		if addr != only {
			return nil, fmt.Errorf("%s is not the server's address", addr)
		}
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
		if err != nil || b.rtt == 0 {
			return conn, err
		}
		time.Sleep(b.rtt) // TCP's handshake
		return slowlink.Delay(conn, b.rtt), nil
	})
	if err != nil {
		server.Close()
		return nil, fmt.Errorf("%s: %w", client, err)
	}
	return s, nil
}

func (s *setup) close() {
	s.Close()
	s.server.Close()
}
