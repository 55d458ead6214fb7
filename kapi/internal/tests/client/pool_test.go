package client_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"io"
	"math"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

// gatedNetwork returns a network that holds Heartbeat requests at a gate.
func gatedNetwork(t *testing.T) (*network, *Gate) {
	n, g := newNetwork(), NewGate(t)
	on(n, func(int32, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return g.Hold() })
	return n, g
}

func TestCanceledContextSendsNothing(t *testing.T) {
	n, g := gatedNetwork(t)
	g.Open()
	c := n.connect(t, 0)
	conn := Must(c.Any(t.Context()))
	ctx, cancel := context.WithCancel(t.Context())
	cancel()

	WantError(t, ErrOf(c.Any(ctx)), context.Canceled)
	WantError(t, ErrOf(n.config().Open(ctx, "memory:0")), context.Canceled)
	for range 50 {
		WantError(t, ErrOf(kapi.Ask(ctx, c, Heartbeat)), context.Canceled)
		WantError(t, ErrOf(kapi.DoContext(ctx, conn, Heartbeat)), context.Canceled)
		Must(kapi.Ask(t.Context(), c, Heartbeat))
		Must(kapi.DoContext(t.Context(), conn, Heartbeat))
	}

	if g.Arrived.Load() != 100 || n.dials.Load() != 2 || n.lookups.Load() != 1 {
		t.Errorf("%d requests, %d dials, %d lookups; want 100, 2, 1",
			g.Arrived.Load(), n.dials.Load(), n.lookups.Load())
	}
}

func TestCanceledContextSendsNoBatchAndNoPart(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		ctx, cancel := context.WithCancel(t.Context())
		cancel()

		for key, call := range map[kafka.Key]clusterCall{kafka.KeyProduce: callProduce, kafka.KeyDeleteTopics: callDeleteTopic} {
			mustCall(t, c, call) // for the route and an idle connection

			WantError(t, call(ctx, c), context.Canceled)

			time.Sleep(roundTrip)
			wantCount(t, key.String()+" requests", sim.count(key), 1)
		}
	})
}

func TestBurstStaysWithinDefaultLimit(t *testing.T) {
	n, g := gatedNetwork(t)
	c := n.connect(t, 0)

	wait := Background(t, 1000, func(int) { WantError(t, ErrOf(kapi.Ask(t.Context(), c, Heartbeat)), nil) })
	g.Await(t, 16)
	WantError(t, ErrOf(kapi.Ask(ShortContext(t), c, Heartbeat)), context.DeadlineExceeded)
	g.Open()
	wait()

	if _, peak := n.conns(); peak != 16 || g.Arrived.Load() != 1000 {
		t.Errorf("%d requests on %d connections, want 1000 on 16", g.Arrived.Load(), peak)
	}
}

func TestThrottleAppliesToAllConnectionsOfBroker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		var requests atomic.Int32
		on(n, func(_ int32, _ *kafka.HeartbeatRequest, resp *kafka.HeartbeatResponse) error {
			requests.Add(1)
			resp.ThrottleTimeMs = math.MaxInt32
			return nil
		})
		c := n.connect(t, 0)

		req := &kafka.HeartbeatRequest{GroupId: "g1"}
		Must(kapi.Ask(t.Context(), c, req))
		Background(t, 20, func(int) {
			WantError(t, ErrOf(kapi.Ask(ShortContext(t), c, req)), context.DeadlineExceeded)
		})()
		Must(c.Metadata(t.Context())) // from broker 0

		conn := Must(c.Broker(t.Context(), 1))
		time.AfterFunc(10*time.Millisecond, func() { conn.Close() })
		Background(t, 1, func(int) { WantError(t, ErrOf(kapi.Do(conn, req)), net.ErrClosed) })()
		if requests.Load() != 1 {
			t.Errorf("the broker got %d requests, want 1", requests.Load())
		}

		time.Sleep(5 * time.Minute) // the longest throttle
		WantError(t, ErrOf(kapi.Ask(ShortContext(t), c, req)), nil)
	})
}

func TestLongPollsStarveNothing(t *testing.T) {
	n, g := newNetwork(), NewGate(t)
	on(n, func(int32, *kafka.JoinGroupRequest, *kafka.JoinGroupResponse) error { return g.Hold() })
	on(n, func(int32, *kafka.SyncGroupRequest, *kafka.SyncGroupResponse) error { return g.Hold() })
	on(n, func(int32, *kafka.FetchRequest, *kafka.FetchResponse) error { return g.Hold() })
	c, ctx := n.connect(t, 1), t.Context()

	polls := []func() error{
		func() error { return ErrOf(kapi.Ask(ctx, c, &kafka.JoinGroupRequest{GroupId: "g0"})) },
		func() error { return ErrOf(kapi.Ask(ctx, c, &kafka.SyncGroupRequest{GroupId: "g0"})) },
		func() error { return ErrOf(c.Reader("t", 0).Fetch(ctx, 0)) },
	}

	wait := Background(t, 15, func(i int) { WantError(t, polls[i%3](), nil) })
	g.Await(t, 5+5+1)
	Must(c.Metadata(ctx))
	g.Open()
	wait()

	if open, _ := n.conns(); open > 3 {
		t.Errorf("%d connections stay open, want at most 3", open)
	}
}

func TestSlowWritesStarveNothing(t *testing.T) {
	n, g := newNetwork(), NewGate(t)
	on(n, func(int32, *kafka.ProduceRequest, *kafka.ProduceResponse) error { return g.Hold() })
	on(n, func(int32, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return nil })
	c := n.bootstrap(t, "memory:0")

	wait := Background(t, 24, func(int) { WantError(t, ErrOf(c.Produce(t.Context(), "t", 0, nil)), nil) })
	g.Await(t, 16)

	WantError(t, ErrOf(kapi.Ask(patientContext(t), c, Heartbeat)), nil)
	if got := g.Arrived.Load(); got != 16 {
		t.Errorf("%d writes are pending, want 16", got)
	}

	g.Open()
	wait()
}

// A test broker may serve only one connection at a time.
func TestSequentialCallsNeedOneConnection(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *kafka.ProduceRequest, *kafka.ProduceResponse) error { return nil })
	c := n.connect(t, 0)

	Must(c.Produce(t.Context(), "t", 0, nil))
	if Must(c.Broker(t.Context(), 0)) != Must(c.Any(t.Context())) || n.dials.Load() != 1 {
		t.Errorf("%d dials, want 1", n.dials.Load())
	}
}

func TestBrokerSharesBusyConnsButNotLongPolls(t *testing.T) {
	n, g := gatedNetwork(t)
	on(n, func(int32, *kafka.FetchRequest, *kafka.FetchResponse) error { return g.Hold() })
	on(n, func(int32, *kafka.SyncGroupRequest, *kafka.SyncGroupResponse) error { return nil })
	c := n.connect(t, 1)

	polling := Must(c.Broker(t.Context(), 0))
	go kapi.Do(polling, kafka.NewFetchRequest())
	g.Await(t, 1)

	busy := Must(c.Broker(t.Context(), 0))
	Must(kapi.DoContext(t.Context(), busy, kafka.NewSyncGroupRequest())) // a finished long poll does not count
	go kapi.Do(busy, Heartbeat)
	g.Await(t, 2)

	if Must(c.Broker(t.Context(), 0)) != busy {
		t.Error("Broker did not share the busy connection at the limit")
	}
}

func TestBrokerAvoidsAbandonedLongPoll(t *testing.T) {
	n, g := newNetwork(), NewGate(t)
	on(n, func(int32, *kafka.JoinGroupRequest, *kafka.JoinGroupResponse) error { return g.Hold() })
	c := n.connect(t, 1)
	polling := Must(c.Broker(t.Context(), 0))

	ctx, cancel := context.WithCancel(t.Context())
	wait := Background(t, 1, func(int) {
		WantError(t, ErrOf(kapi.DoContext(ctx, polling, kafka.NewJoinGroupRequest())), context.Canceled)
	})
	g.Await(t, 1)
	cancel()
	wait()

	if Must(c.Broker(t.Context(), 0)) == polling {
		t.Error("Broker returned a connection that still waits for a JoinGroup response")
	}
}

func TestAbandonedTimeoutClosesConn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n, _ := gatedNetwork(t)
		conn := Must(n.config().Open(t.Context(), "memory:0"))
		defer conn.Close()
		conn.Timeout = 10 * time.Millisecond

		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		n.onWrite = func() error {
			cancel()
			return nil
		}

		if _, err := kapi.DoContext(ctx, conn, Heartbeat); err == nil {
			t.Fatal("got a response from a silent broker")
		}
		WantError(t, ErrOf(kapi.Do(conn, Heartbeat)), net.ErrClosed)
		WantError(t, ErrOf(conn.Write([]byte{0})), io.ErrClosedPipe)
	})
}

func TestCancellationSparesSharedConn(t *testing.T) {
	n, g := gatedNetwork(t)
	c := n.connect(t, 0)
	conn := Must(c.Broker(t.Context(), 0))

	ctx, cancel := context.WithCancel(t.Context())
	asked := Background(t, 1, func(int) { WantError(t, ErrOf(kapi.Ask(ctx, c, Heartbeat)), context.Canceled) })
	done := Background(t, 2, func(int) { WantError(t, ErrOf(kapi.DoContext(ctx, conn, Heartbeat)), context.Canceled) })
	g.Await(t, 2)

	cancel()
	asked()
	done()

	g.Open()
	WantError(t, ErrOf(kapi.Call(conn, kafka.NewMetadataRequest())), nil)
}

func TestCloseEndsRetriesButNotLaterCalls(t *testing.T) {
	n := newNetwork()
	var attempts atomic.Int32
	on(n, func(int32, *kafka.ProduceRequest, *kafka.ProduceResponse) error {
		attempts.Add(1)
		return kerror.NotEnoughReplicas.Err()
	})
	c := n.connect(t, 0)

	wait := Background(t, 1, func(int) { WantError(t, ErrOf(c.Produce(t.Context(), "t", 0, nil)), net.ErrClosed) })
	Eventually(t, "Produce retries", func() bool { return attempts.Load() > 2 })

	WantError(t, c.Close(), nil)
	wait()

	Eventually(t, "all connections are closed", n.allClosed)
	WantError(t, ErrOf(c.Metadata(t.Context())), nil)
}

// Each lane has one place, so one of its calls is in flight, and the others are in line.
func TestCloseEndsSentAndQueuedCalls(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		config := kapi.Config{Addrs: []string{"memory:0"}, Dial: sim.dial, MaxConnsPerBroker: 1}
		conns := watchConns(&config)
		c := sim.connectWith(config)
		calls := []clusterCall{callProduce, callFetch, callHeartbeat, callDeleteTopic}
		for _, call := range calls {
			mustCall(t, c, call) // for the route
		}
		sim.update(func() { sim.brokers[0].frozen = true })
		time.AfterFunc(time.Second, func() { c.Close() })

		var running sync.WaitGroup
		for i := range 3 * len(calls) {
			running.Go(func() { WantError(t, calls[i%len(calls)](t.Context(), c), net.ErrClosed) })
		}

		wantTook(t, time.Second, running.Wait)
		synctest.Wait()
		wantCount(t, "open connections", int(conns.open.Load()), 0)
	})
}

func TestIdleConnsExpireWithoutCalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		n.connect(t, 0)
		time.Sleep(10 * time.Minute)
		Eventually(t, "the connection is closed", n.allClosed)
	})
}

func TestCancellationDuringRenewalSendsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n, g := gatedNetwork(t)
		g.Open()
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()

		var sessions atomic.Int32
		on(n, acceptMechanism)
		on(n, func(_ int32, _ *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
			resp.SessionLifetimeMs = time.Hour.Milliseconds()
			if sessions.Add(1) == 2 {
				cancel()
			}
			return nil
		})

		conn := Must(kapi.Config{Dial: n.dial, SASL: plainSASL}.Open(t.Context(), "memory:0"))
		defer conn.Close()

		time.Sleep(time.Hour)
		WantError(t, ErrOf(kapi.DoContext(ctx, conn, Heartbeat)), context.Canceled)
		Must(kapi.Do(conn, kafka.NewMetadataRequest())) // waits for the abandoned call
		if g.Arrived.Load() != 0 {
			t.Error("the broker got the canceled request")
		}
	})
}

func TestEveryCallTriesEveryAddress(t *testing.T) {
	n := newNetwork()
	n.down[0].Store(true)
	n.down[1].Store(true)
	c := n.connect(t, 0)

	Background(t, 16, func(int) {
		for i := range 20 {
			ctx, cancel := context.WithTimeout(t.Context(), time.Duration(i)*10*time.Microsecond)
			c.Metadata(ctx) // a missed deadline reorders the addresses
			cancel()
			WantError(t, ErrOf(c.Metadata(t.Context())), nil)
		}
	})()
}

// If each queued call dialed in turn, they would take 100 seconds.
func TestQueueForDeadHostFailsTogether(t *testing.T) {
	n := newNetwork()
	config := n.config()
	config.Addrs, config.MaxConnsPerBroker = config.Addrs[:1], 1
	config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		if n.down[0].Load() {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		return n.dial(ctx, addr)
	}

	c := Must(config.Connect(t.Context()))
	c.Close()
	n.down[0].Store(true)
	c.Timeout = 100 * time.Millisecond

	Background(t, 1000, func(int) {
		if _, err := c.Metadata(t.Context()); err == nil {
			t.Error("got a response from a dead host")
		}
	})()
}

// A corkedConn holds back writes while held is not nil.
type corkedConn struct {
	net.Conn
	held *bytes.Buffer
}

func (c *corkedConn) Write(b []byte) (int, error) {
	if c.held != nil {
		return c.held.Write(b)
	}
	return c.Conn.Write(b)
}

// A lastResponseConn ends the TLS session after the write that follows the corking of raw.
// It sends both in one segment and leaves the socket open.
type lastResponseConn struct {
	*tls.Conn
	raw *corkedConn
}

func (c lastResponseConn) Write(b []byte) (int, error) {
	n, err := c.Conn.Write(b)
	if c.raw.held != nil {
		c.CloseWrite()
		c.raw.SetWriteDeadline(time.Time{}) // CloseWrite leaves it expired
		c.raw.held.WriteTo(c.raw.Conn)
	}
	return n, err
}

func TestIdleConnWithClosedTLSSessionIsReplaced(t *testing.T) {
	cert, roots := Certificate(t)
	l := Must(net.Listen("tcp", "127.0.0.1:0"))
	defer l.Close()

	serve := func(raw *corkedConn) {
		defer raw.Close()
		var s kapi.Server
		kapi.Handle(&s, func(*Header, *kafka.CreateDelegationTokenRequest, *kafka.CreateDelegationTokenResponse) error {
			raw.held = new(bytes.Buffer)
			return nil
		})
		s.ServeConn(lastResponseConn{tls.Server(raw, &tls.Config{Certificates: []tls.Certificate{cert}}), raw})
	}
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			go serve(&corkedConn{Conn: conn})
		}
	}()

	config := kapi.Config{Addrs: []string{l.Addr().String()}, TLS: &tls.Config{RootCAs: roots}}
	conns := watchConns(&config)
	c := Must(config.Connect(t.Context()))
	defer c.Close()

	for range 2 {
		WantError(t, ErrOf(kapi.Ask(t.Context(), c, kafka.NewCreateDelegationTokenRequest())), nil)
		Eventually(t, "the client sees the end of the session", conns.allClosed)
	}
}

// After a broker crashes, its idle connections may still look open. The test ignores the
// other brokers, because one of the concurrent calls may look up the coordinator there.
func TestBrokenConnClosesIdleConnsToSameBroker(t *testing.T) {
	n, g := gatedNetwork(t)
	on(n, func(int32, *kafka.OffsetDeleteRequest, *kafka.OffsetDeleteResponse) error { return ErrHangUp })
	c := n.connect(t, 0)

	wait := Background(t, 3, func(int) { WantError(t, ErrOf(kapi.Ask(t.Context(), c, Heartbeat)), nil) })
	g.Await(t, 3)
	g.Open()
	wait()
	coordinator := n.coordinator("g0")
	if open := n.connsTo(coordinator); open < 3 {
		t.Fatalf("after 3 concurrent calls, %d connections to the coordinator are open, want at least 3", open)
	}

	WantError(t, ErrOf(kapi.Ask(t.Context(), c, &kafka.OffsetDeleteRequest{GroupId: "g0"})), io.EOF)
	if open := n.connsTo(coordinator); open != 0 {
		t.Errorf("after it hung up, %d connections to the coordinator are open, want 0", open)
	}
}

// The holder of a connection from Broker may use it at any time, so it is never idle.
func TestBrokenConnSparesSharedConnToSameBroker(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *kafka.OffsetDeleteRequest, *kafka.OffsetDeleteResponse) error { return ErrHangUp })
	c := n.connect(t, 0)
	shared := Must(c.Broker(t.Context(), n.coordinator("g0")))

	WantError(t, ErrOf(kapi.Ask(t.Context(), c, &kafka.OffsetDeleteRequest{GroupId: "g0"})), io.EOF)

	WantError(t, ErrOf(kapi.Call(shared, kafka.NewMetadataRequest())), nil)
}
