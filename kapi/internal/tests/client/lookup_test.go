package client_test

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

// While a cluster starts, its metadata can be without brokers. Broker and AskAll must
// then ask again.
func TestLookUpWithoutBrokers(t *testing.T) {
	for name, ask := range map[string]func(*kapi.Cluster) error{
		"Broker": func(c *kapi.Cluster) error {
			_, err := c.Broker(t.Context(), 1)
			return err
		},
		"AskAll": func(c *kapi.Cluster) error {
			all, err := kapi.AskAll(t.Context(), c, kafka.NewMetadataRequest())
			if err == nil && all[1] == nil {
				err = errors.New("no response from broker 1")
			}
			return err
		},
	} {
		var s kapi.Server
		var requests atomic.Int32
		kapi.Handle(&s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
			if requests.Add(1) > 2 {
				resp.Brokers = []kafka.MetadataResponseBroker{
					{NodeId: 1, Host: "127.0.0.1", Port: int32(s.Addr().Port)},
				}
			}
			return nil
		})

		if err := ask(Start(t, &s)); err != nil || requests.Load() < 3 {
			t.Errorf("%s: got error %v after %d requests", name, err, requests.Load())
		}
	}
}

// If nobody listens at the address of a broker, the next call must look up the
// address again.
func TestUnreachableAddress(t *testing.T) {
	var first, second, gone kapi.Server
	var lookUps atomic.Int32
	describePair(&first, func() *kapi.Server {
		if lookUps.Add(1) == 1 {
			return &gone
		}
		return &second
	})
	for _, s := range []*kapi.Server{&second, &gone} {
		Launch(t, s)
	}

	c := Start(t, &first, &second, &gone)
	gone.Close() // only now, or first could get its port
	c.Timeout = time.Minute

	if _, err := c.Broker(t.Context(), 2); err == nil || errors.Is(err, kerror.BrokerNotAvailable.Err()) {
		t.Errorf("got error %v, want a network error", err)
	}

	conn, err := c.Broker(t.Context(), 2)
	if err != nil || conn.Timeout != time.Minute {
		t.Fatalf("after the look-up: got error %v or another timeout", err)
	}
	if again, err := c.Broker(t.Context(), 2); again != conn || err != nil {
		t.Errorf("got another connection or error %v, want the same connection", err)
	}

	first.Close()
	second.Close()
	if _, err := c.Broker(t.Context(), 3); err == nil || errors.Is(err, kerror.BrokerNotAvailable.Err()) {
		t.Errorf("without the first broker: got error %v, want a network error", err)
	}
}

// If the right broker for a request has stopped, the cluster must look up the one that
// has taken over its tasks.
func TestStoppedBroker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for role, ask := range map[string]func(*kapi.Cluster) error{
			"controller":  func(c *kapi.Cluster) error { return ErrOf(kapi.Ask(t.Context(), c, create)) },
			"coordinator": func(c *kapi.Cluster) error { return ErrOf(kapi.Ask(t.Context(), c, Heartbeat)) },
			"leader":      func(c *kapi.Cluster) error { return ErrOf(c.Reader("t", 0).Fetch(t.Context(), 0)) },
		} {
			for _, proxied := range []bool{false, true} {
				n := newNetwork()
				on(n, func(int32, *kafka.CreateTopicsRequest, *kafka.CreateTopicsResponse) error { return nil })
				on(n, func(int32, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return nil })
				on(n, func(int32, *kafka.FetchRequest, *kafka.FetchResponse) error { return nil })
				n.proxied = proxied

				c := n.connect(t, 0)
				WantError(t, ask(c), nil)

				n.down[0].Store(true)
				n.shift.Store(1)
				time.Sleep(time.Hour)
				if err := ask(c); err != nil {
					t.Errorf("%s, proxied=%v: %v", role, proxied, err)
				}
			}
		}
	})
}

// The addresses of the configuration may belong to a load balancer, which is not in
// the metadata. The cluster must keep them for the time when all brokers have moved.
func TestConfiguredAddress(t *testing.T) {
	n := newNetwork()
	var haveMoved atomic.Bool
	c := Must(kapi.Config{Addrs: []string{"balancer:0"}, Dial: func(ctx context.Context, addr string) (net.Conn, error) {
		if haveMoved.Load() && addr != "balancer:0" {
			return nil, errors.New("connection refused")
		}
		return n.dial(ctx, addr)
	}}.Connect(t.Context()))
	defer c.Close()
	n.leave(t, c, 0)

	haveMoved.Store(true)
	c.Close()
	if _, err := c.Metadata(t.Context()); err != nil {
		t.Errorf("the configured address was not used: %v", err)
	}
}

// If a broker is down, a request with several items must fail, although the others
// have answered.
func TestPartsWithoutBroker(t *testing.T) {
	c := startTrio(t, func(_ int32, s *kapi.Server) {
		kapi.Handle(s,
			func(*Header, *kafka.IncrementalAlterConfigsRequest, *kafka.IncrementalAlterConfigsResponse) error {
				return nil
			})
	})
	c.nodes[1].Close()
	c.Patience = 100 * time.Millisecond

	resp, err := kapi.Ask(t.Context(), c.Cluster, changeConfigs("1", "2", "3"))
	if err == nil || resp == nil || len(resp.Responses) != 3 ||
		resp.Responses[1].ErrorCode != kerror.BrokerNotAvailable {
		t.Errorf("got %+v, %v, want an error and BROKER_NOT_AVAILABLE for broker 2", resp, err)
	}

	if resp, err = kapi.Ask(t.Context(), c.Cluster, changeConfigs("2", "2")); err == nil || resp != nil {
		t.Errorf("got %+v, %v, want only an error", resp, err)
	}

	_, err = kapi.Ask(t.Context(), c.Cluster, changeConfigs("1", "x"))
	if err == nil || !strings.Contains(err.Error(), `invalid broker "x"`) {
		t.Errorf("got error %v, want one about the broker's name", err)
	}
}

func TestRoutesAreCachedUntilBrokersChange(t *testing.T) {
	n, g := gatedNetwork(t)
	g.Open()
	brokers := []kafka.MetadataResponseBroker{{Host: "memory"}}
	on(n, func(_ int32, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = brokers
		return nil
	})
	c := n.connect(t, 0)
	Must(kapi.Ask(t.Context(), c, Heartbeat))

	refresh := func(what string, wantLookups int32) {
		t.Helper()
		Must(c.Metadata(t.Context()))
		Must(kapi.Ask(t.Context(), c, Heartbeat))
		if got := n.lookups.Load(); got != wantLookups {
			t.Errorf("%s: %d coordinator lookups, want %d", what, got, wantLookups)
		}
	}

	refresh("first metadata", 1)
	refresh("same brokers", 1)
	brokers = append(brokers, kafka.MetadataResponseBroker{NodeId: 1, Host: "memory", Port: 1})
	refresh("new broker", 2)
}

func TestMetadataWithoutTopicsMeansAll(t *testing.T) {
	n := newNetwork()
	var all bool
	on(n, func(_ int32, req *kafka.MetadataRequest, _ *kafka.MetadataResponse) error {
		all = req.Topics == nil
		return nil
	})
	c := n.connect(t, 0)

	for _, topics := range [][]string{nil, {}, {"a"}} {
		Must(c.Metadata(t.Context(), topics...))
		if want := len(topics) == 0; all != want {
			t.Errorf("%#v: requested all topics = %v, want %v", topics, all, want)
		}
	}
}

func TestTopicErrorOverridesListedPartitions(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = []kafka.MetadataResponseBroker{{Host: "memory"}}
		resp.Topics[0].ErrorCode = kerror.TopicAuthorizationFailed
		resp.Topics[0].Partitions = make([]kafka.MetadataResponsePartition, 1)
		return nil
	})

	WantError(t, ErrOf(n.connect(t, 0).Reader("t", 0).Fetch(t.Context(), 0)), kerror.TopicAuthorizationFailed.Err())
}
