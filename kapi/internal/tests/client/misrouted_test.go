package client_test

import (
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A move is a cluster of two brokers, which record the changes of their
// configurations. The metadata of the first broker contains an old address of the
// second one, until a client has connected to it.
type move struct {
	first, second, old kapi.Server
	connections        atomic.Int32 // to the old address
	changes            atomic.Int32
}

func (m *move) start(t *testing.T) *kapi.Cluster {
	t.Helper()
	describePair(&m.first, func() *kapi.Server {
		if m.connections.Load() == 0 {
			return &m.old
		}
		return &m.second
	})

	// Brokers since Kafka 4.4 answer like this if they are not the wanted one.
	kapi.Handle(&m.old, func(_ *Header, req *kafka.ApiVersionsRequest, _ *kafka.ApiVersionsResponse) error {
		m.connections.Add(1)
		if req.ClusterId.Value != "cluster" || req.NodeId != 2 {
			t.Errorf("the client wants broker %d of cluster %v, want broker 2", req.NodeId, req.ClusterId)
		}
		return kerror.RebootstrapRequired.Err()
	})

	for _, s := range []*kapi.Server{&m.first, &m.second} {
		kapi.Handle(s,
			func(*Header, *kafka.IncrementalAlterConfigsRequest, *kafka.IncrementalAlterConfigsResponse) error {
				m.changes.Add(1)
				return nil
			})
	}

	for _, s := range []*kapi.Server{&m.second, &m.old} {
		Launch(t, s)
	}
	return Start(t, &m.first)
}

// describePair makes s describe a cluster in which it is node 1. second returns
// node 2.
func describePair(s *kapi.Server, second func() *kapi.Server) {
	kapi.Handle(s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.ClusterId = kwire.StringOf("cluster")
		resp.Brokers = []kafka.MetadataResponseBroker{
			{NodeId: 1, Host: "127.0.0.1", Port: int32(s.Addr().Port)},
			{NodeId: 2, Host: "127.0.0.1", Port: int32(second().Addr().Port)},
		}
		return nil
	})
}

// changeConfigs returns a request that goes to the given brokers.
func changeConfigs(nodes ...string) *kafka.IncrementalAlterConfigsRequest {
	req := kafka.NewIncrementalAlterConfigsRequest()
	for _, node := range nodes {
		req.Resources = append(req.Resources, kafka.IncrementalAlterConfigsRequestAlterConfigsResource{
			ResourceType: int8(kenum.ConfigResourceTypeBroker),
			ResourceName: node,
		})
	}
	return req
}

// If an address leads to another broker, the cluster must look up the addresses
// again (KIP-1242). Ask must repeat only the part of a request that was not sent.
func TestMisrouted(t *testing.T) {
	for _, nodes := range [][]string{{"2"}, {"1", "2"}} {
		var m move
		resp, err := kapi.Ask(t.Context(), m.start(t), changeConfigs(nodes...))
		if err != nil || len(resp.Responses) != len(nodes) ||
			int(m.changes.Load()) != len(nodes) || m.connections.Load() != 1 {
			t.Errorf("brokers %s: got %+v, %v after %d changes and %d connections to the old address",
				nodes, resp, err, m.changes.Load(), m.connections.Load())
		}
	}

	var m move
	conn, err := m.start(t).Broker(t.Context(), 2)
	if err != nil || conn.RemoteAddr().String() != m.second.Addr().String() {
		t.Errorf("Broker: got error %v or another broker", err)
	}
}

// After REBOOTSTRAP_REQUIRED, the metadata must come from the addresses of the
// configuration. Other brokers may belong to another cluster.
func TestMisroutedMetadata(t *testing.T) {
	n := newNetwork()
	var misrouted atomic.Int32
	on(n, func(node int32, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.ClusterId = kwire.StringOf("cluster")
		resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 0, Host: "memory"}, {NodeId: 1, Host: "memory", Port: 1}}
		switch {
		case node == 1: // it is outdated
			resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: 2, Host: "memory", Port: 2})
		case misrouted.Load() > 0:
			resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: 2, Host: "moved"})
		}
		return nil
	})
	kapi.Handle(&n.brokers[2], func(*Header, *kafka.ApiVersionsRequest, *kafka.ApiVersionsResponse) error {
		misrouted.Add(1)
		return kerror.RebootstrapRequired.Err()
	})
	c := n.bootstrap(t, "memory:0")
	n.leave(t, c, 0)

	if _, err := c.Broker(t.Context(), 2); err != nil || misrouted.Load() != 1 {
		t.Errorf("got error %v after %d connections to the old address, want none after one", err, misrouted.Load())
	}
}

// Several brokers can share an address, for example that of a proxy. Their node IDs
// must not be checked.
func TestSharedAddress(t *testing.T) {
	var s kapi.Server
	describePair(&s, func() *kapi.Server { return &s })
	kapi.Handle(&s, func(_ *kafka.RequestHeader, req *kafka.ApiVersionsRequest, resp *kafka.ApiVersionsResponse) error {
		resp.ApiKeys = []kafka.ApiVersionsResponseApiVersion{{ApiKey: int16(kafka.KeyMetadata), MaxVersion: 13}}
		if req.ClusterId.Valid || req.NodeId != -1 {
			t.Errorf("the client wants broker %d of cluster %v, want any broker", req.NodeId, req.ClusterId)
		}
		return nil
	})

	c := Start(t, &s)
	if _, err := c.Metadata(t.Context()); err != nil {
		t.Fatal(err)
	}
	conn, err := c.Any(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	conn.Close()
	if again, err := c.Broker(t.Context(), 2); err != nil || again == conn {
		t.Errorf("got the old connection or error %v, want a new connection", err)
	}
}

// A cluster without addresses must return an error, also if the program ignores that
// of Connect.
func TestNoAddresses(t *testing.T) {
	c, err := kapi.Config{}.Connect(t.Context())
	if err == nil {
		t.Error("Connect: no error")
	}
	if _, err := c.Metadata(t.Context()); err == nil {
		t.Error("Metadata: no error")
	}
}

// Broker 1 demands a rebootstrap after the bootstrap server, broker 0, was briefly down.
// Broker 2 would be next in line, but its address is just as stale.
func TestAskReturnsToBootstrapServer(t *testing.T) {
	for _, stage := range []string{"handshake", "response"} {
		n := newNetwork()
		on(n, func(node int32, _ *kafka.DescribeClusterRequest, resp *kafka.DescribeClusterResponse) error {
			resp.ClusterId = fmt.Sprint("from ", node)
			if node == 1 {
				resp.ErrorCode = kerror.RebootstrapRequired
			}
			return nil
		})
		if stage == "handshake" {
			kapi.Handle(&n.brokers[1], func(*Header, *kafka.ApiVersionsRequest, *kafka.ApiVersionsResponse) error {
				return kerror.RebootstrapRequired.Err()
			})
		}

		c := Must(kapi.Config{Addrs: []string{"memory:0"}, Dial: n.dial}.Connect(t.Context()))
		defer c.Close()
		Must(c.Metadata(t.Context()))

		c.Close()
		n.down[0].Store(true)
		WantErrorText(t, ErrOf(c.Broker(t.Context(), 0)), "connection refused")
		n.down[0].Store(false)

		resp, err := kapi.Ask(t.Context(), c, kafka.NewDescribeClusterRequest())
		if err != nil || resp.ClusterId != "from 0" {
			t.Errorf("%s: got %v, %v; want a response from broker 0", stage, kapi.Log(resp), err)
		}
	}
}
