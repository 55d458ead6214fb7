package client_test

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// A pair is a cluster of two brokers. Clients connect to the first one. The
// second one is the controller, the coordinator of all groups and the leader of
// topic "t".
type pair struct {
	first, second kapi.Server
	log           records.Log
	lookUps       int // number of Metadata requests with topics
	// The next refusals requests to the second broker fail with code.
	refusals atomic.Int32
	code     kerror.Code
}

func startPair(t *testing.T) (*pair, *kapi.Cluster) {
	t.Helper()
	p := &pair{}

	metadata := func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = []kafka.MetadataResponseBroker{
			{NodeId: 1, Host: "127.0.0.1", Port: int32(p.first.Addr().Port)},
			{NodeId: 2, Host: "127.0.0.1", Port: int32(p.second.Addr().Port)},
		}
		resp.ControllerId = 2
		if len(resp.Topics) > 0 {
			p.lookUps++
		}

		for i := range resp.Topics {
			if resp.Topics[i].Name.Value != "t" {
				resp.Topics[i].ErrorCode = kerror.InvalidTopicException
				continue
			}
			resp.Topics[i].Partitions = []kafka.MetadataResponsePartition{
				{LeaderId: 2},
				{PartitionIndex: 1, LeaderId: -1},
			}
		}
		return nil
	}
	Handle(&p.first, metadata)
	Handle(&p.second, metadata) // clients ask it if the first one was slow

	Handle(&p.first, func(_ *Header, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
		c := &resp.Coordinators[0]
		c.NodeId, c.Host, c.Port = 2, "127.0.0.1", int32(p.second.Addr().Port)
		return nil
	})

	Handle(&p.second, func(_ *Header, req *kafka.CreateTopicsRequest, _ *kafka.CreateTopicsResponse) error {
		return p.refuse()
	})
	Handle(&p.second, func(_ *Header, req *kafka.OffsetDeleteRequest, _ *kafka.OffsetDeleteResponse) error {
		return p.refuse()
	})
	Handle(&p.second, func(h *Header, _ *kafka.AddPartitionsToTxnRequest, _ *kafka.AddPartitionsToTxnResponse) error {
		if h.RequestApiVersion > 3 {
			return kerror.ClusterAuthorizationFailed.Err() // only brokers send these versions
		}
		return nil
	})

	Handle(&p.second, func(_ *kafka.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		if err := p.refuse(); err != nil {
			return err
		}
		base, err := p.log.Append(req.TopicData[0].PartitionData[0].Records)
		resp.Responses[0].PartitionResponses[0].BaseOffset = base
		return err
	})
	Handle(&p.second, func(_ *kafka.RequestHeader, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		resp.Responses[0].Partitions[0].Records = p.log.From(req.Topics[0].Partitions[0].FetchOffset, 1)
		return p.refuse()
	})

	for _, s := range []*kapi.Server{&p.first, &p.second} {
		Launch(t, s)
	}
	return p, Connect(t, &p.first, &p.second)
}

// refuse returns the error for the next request to the second broker, or nil if
// no refusals are left.
func (p *pair) refuse() error {
	if p.refusals.Load() == 0 {
		return nil
	}
	p.refusals.Add(-1)
	return p.code.Err()
}

// If the broker that was passed to Connect is down, Any must return another
// one.
func TestAnyUsesAnotherBroker(t *testing.T) {
	p, _ := startPair(t)
	config := kapi.Config{Addrs: []string{p.first.Addr().String()}, Dial: DialOpenPorts(&p.first, &p.second)}
	conns := watchConns(&config)
	c := Must(config.Connect(t.Context()))
	defer c.Close()
	if _, err := c.Metadata(t.Context()); err != nil {
		t.Fatal(err)
	}

	p.first.Close()
	if _, err := c.Metadata(t.Context()); err != nil {
		t.Fatalf("Metadata did not fail over: %v", err)
	}
	for range 2 {
		conn, err := c.Any(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if got, want := conn.RemoteAddr().String(), p.second.Addr().String(); got != want {
			t.Errorf("connected to %s, want %s", got, want)
		}
	}

	p.second.Close()
	if _, err := kapi.Ask(t.Context(), c, kafka.NewApiVersionsRequest()); err == nil {
		t.Error("got a response from a closed broker")
	}
	Eventually(t, "the client sees the disconnects", conns.allClosed)
	_, err := c.Any(t.Context())
	for _, s := range []*kapi.Server{&p.first, &p.second} {
		if err == nil || !strings.Contains(err.Error(), s.Addr().String()) {
			t.Errorf("got error %v, want it to contain %s", err, s.Addr())
		}
	}
}

// Brokers close idle connections, so Any must replace a connection that was
// idle for long.
func TestIdle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newNetwork().connect(t, 0)
		used, err := c.Any(t.Context())
		if err != nil {
			t.Fatal(err)
		}

		time.Sleep(5 * time.Minute)
		if again, err := c.Any(t.Context()); again != used || err != nil {
			t.Errorf("after five minutes: got a new connection or the error %v, want the same connection", err)
		}

		time.Sleep(5 * time.Minute)
		if again, err := c.Any(t.Context()); again == used || err != nil {
			t.Errorf("after ten minutes: got the same connection or the error %v, want a new one", err)
		}
	})
}

// Close must not close an idle connection again that was replaced before.
func TestCloseAfterIdle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		c := n.bootstrap(t, "memory:0")
		Must(c.Any(t.Context()))

		time.Sleep(10 * time.Minute)
		n.down[0].Store(true)
		if _, err := c.Any(t.Context()); err == nil {
			t.Error("connected to a closed broker")
		}

		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
}

// A new connection must also close the idle connections to other brokers.
func TestIdleBrokersAreClosed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newNetwork().connect(t, 0)
		second, err := c.Broker(t.Context(), 2)
		if err != nil {
			t.Fatal(err)
		}
		Must(c.Any(t.Context()))

		time.Sleep(10 * time.Minute)
		if _, err := c.Any(t.Context()); err != nil {
			t.Fatal(err)
		}

		if err := second.SetDeadline(time.Time{}); !errors.Is(err, io.ErrClosedPipe) {
			t.Errorf("the connection to the second broker is still open (error %v)", err)
		}
	})
}

// The time for a Metadata response with very many brokers must be proportional
// to their number.
func BenchmarkManyBrokers(b *testing.B) {
	const n = 100_000
	var s kapi.Server
	kapi.Handle(&s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = make([]kafka.MetadataResponseBroker, n)
		for i := range resp.Brokers {
			resp.Brokers[i].Port = int32(n + i) // all addresses have the same length
		}
		return nil
	})

	if err := s.Start("127.0.0.1:0"); err != nil {
		b.Fatal(err)
	}
	defer s.Close()
	c, err := kapi.Connect(b.Context(), s.Addr().String(), "test")
	if err != nil {
		b.Fatal(err)
	}
	defer c.Close()

	for b.Loop() {
		if _, err := c.Metadata(b.Context()); err != nil {
			b.Fatal(err)
		}
	}
}

func TestClusterFailsForLackOfAddresses(t *testing.T) {
	calls := map[string]clusterCall{
		"Any":         callAny,
		"Broker":      func(ctx context.Context, c *kapi.Cluster) error { return ErrOf(c.Broker(ctx, 0)) },
		"Metadata":    callMetadata,
		"Produce":     callProduce,
		"Fetch":       callFetch,
		"Offsets":     callOffsets,
		"AskAll":      callEveryBroker,
		"any broker":  callOf(kafka.NewMetadataRequest()),
		"bootstrap":   callOf(kafka.NewApiVersionsRequest()),
		"all brokers": callOf(kafka.NewListGroupsRequest()),
		"controller":  callDeleteTopic,
		"group":       callHeartbeat,
		"groups":      callOf(&kafka.DeleteGroupsRequest{GroupsNames: []string{"g"}}),
		"transaction": callOf(&kafka.DescribeTransactionsRequest{TransactionalIds: []string{"x"}}),
	}
	for name, call := range calls {
		t.Run(name, func(t *testing.T) {
			failed, _ := kapi.Config{}.Connect(t.Context())
			for _, c := range []*kapi.Cluster{new(kapi.Cluster), failed} {
				WantErrorText(t, call(t.Context(), c), "Config.Addrs is empty")
				c.Close()
			}
		})
	}
}

func callOf[R kwire.Message](req kapi.Request[R]) clusterCall {
	return func(ctx context.Context, c *kapi.Cluster) error { return ErrOf(kapi.Ask(ctx, c, req)) }
}
