package kapi_test

import (
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
)

// While a cluster starts, its metadata can be without brokers. Broker and AskAll must
// then ask again.
func TestLookUpWithoutBrokers(t *testing.T) {
	for name, ask := range map[string]func(*kapi.Cluster) error{
		"Broker": func(c *kapi.Cluster) error { _, err := c.Broker(t.Context(), 1); return err },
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
				resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 1, Host: "127.0.0.1", Port: int32(s.Addr().Port)}}
			}
			return nil
		})
		if err := ask(start(t, &s)); err != nil || requests.Load() < 3 {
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
		if err := s.Start("127.0.0.1:0"); err != nil {
			t.Fatal(err)
		}
		defer s.Close()
	}
	gone.Close()
	c := start(t, &first)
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
	var servers [2]kapi.Server
	var right atomic.Int32 // the broker for all requests
	for i := range servers {
		s := &servers[i]
		kapi.Handle(s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
			resp.ControllerId = right.Load()
			for i := range servers {
				resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: int32(i), Host: "127.0.0.1", Port: int32(servers[i].Addr().Port)})
			}
			for i := range resp.Topics {
				resp.Topics[i].Partitions = []kafka.MetadataResponsePartition{{LeaderId: right.Load()}}
			}
			return nil
		})
		kapi.Handle(s, func(_ *kafka.RequestHeader, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
			resp.Coordinators[0].Host, resp.Coordinators[0].Port = "127.0.0.1", int32(servers[right.Load()].Addr().Port)
			return nil
		})
		kapi.Handle(s, func(*kafka.RequestHeader, *kafka.CreateTopicsRequest, *kafka.CreateTopicsResponse) error { return nil })
		kapi.Handle(s, func(*kafka.RequestHeader, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return nil })
		kapi.Handle(s, func(*kafka.RequestHeader, *kafka.FetchRequest, *kafka.FetchResponse) error { return nil })
	}
	if err := servers[1].Start("127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	defer servers[1].Close()
	c := start(t, &servers[0])
	for name, ask := range map[string]func() error{
		"controller":  func() error { _, err := kapi.Ask(t.Context(), c, create); return err },
		"coordinator": func() error { _, err := kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g"}); return err },
		"leader":      func() error { _, err := c.Fetch(t.Context(), "t", 0, 0); return err },
	} {
		right.Store(1)
		if err := ask(); err != nil {
			t.Fatal(err)
		}
		addr := servers[1].Addr().String()
		servers[1].Close()
		stop := func() {}
		if name == "leader" {
			stop = closeConnections(t, addr)
		}
		c.MakeIdle(time.Hour) // long enough that the cluster reconnects
		right.Store(0)
		if err := ask(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		stop()
		if err := servers[1].Start(addr); err != nil {
			t.Fatal(err)
		}
	}
}

// closeConnections accepts connections and closes them, as a proxy does whose broker
// has stopped. It returns a function that ends this.
func closeConnections(t *testing.T, addr string) (stop func()) {
	t.Helper()
	l, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			conn.Close()
		}
	}()
	return func() { l.Close() }
}

// The addresses of the configuration may belong to a load balancer, which is not in
// the metadata. The cluster must keep them for the time when all brokers have moved.
func TestConfiguredAddress(t *testing.T) {
	var front, broker kapi.Server
	for _, s := range []*kapi.Server{&front, &broker} {
		kapi.Handle(s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
			resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 1, Host: "127.0.0.1", Port: int32(broker.Addr().Port)}}
			return nil
		})
	}
	if err := broker.Start("127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	c := start(t, &front)
	c.Use(broker.Addr().String())
	if _, err := c.Metadata(t.Context()); err != nil {
		t.Fatal(err)
	}
	broker.Close()
	if _, err := c.Metadata(t.Context()); err != nil {
		t.Errorf("the configured address was not used: %v", err)
	}
}

// If a broker is down, a request with several items must fail, although the others
// have answered.
func TestPartsWithoutBroker(t *testing.T) {
	c := startTrio(t, func(_ int32, s *kapi.Server) {
		kapi.Handle(s, func(*kafka.RequestHeader, *kafka.IncrementalAlterConfigsRequest, *kafka.IncrementalAlterConfigsResponse) error {
			return nil
		})
	})
	c.nodes[1].Close()
	c.Patience = 100 * time.Millisecond
	resp, err := kapi.Ask(t.Context(), c.Cluster, changeConfigs("1", "2", "3"))
	if err == nil || resp == nil || len(resp.Responses) != 3 || resp.Responses[1].ErrorCode != kerror.BrokerNotAvailable {
		t.Errorf("got %+v, %v, want an error and BROKER_NOT_AVAILABLE for broker 2", resp, err)
	}
	if resp, err = kapi.Ask(t.Context(), c.Cluster, changeConfigs("2", "2")); err == nil || resp != nil {
		t.Errorf("got %+v, %v, want only an error", resp, err)
	}
	if _, err = kapi.Ask(t.Context(), c.Cluster, changeConfigs("1", "x")); err == nil || !strings.Contains(err.Error(), `invalid broker "x"`) {
		t.Errorf("got error %v, want one about the broker's name", err)
	}
}
