package client_test

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

// An observedContext reveals that a call has started.
type observedContext struct {
	context.Context
	used func()
}

func (c observedContext) Done() <-chan struct{} {
	c.used()
	return c.Context.Done()
}

// With the defaults, dialing a dead host takes as long as Patience.
func TestSlowFirstAttemptIsRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const patience = 2 * time.Second
		n, g := gatedNetwork(t)
		g.Open()
		config := n.config()
		config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
			if addr != "memory:1" {
				return n.dial(ctx, addr)
			}
			time.Sleep(patience)
			n.shift.Store(1)
			return nil, os.ErrDeadlineExceeded
		}

		c := Must(config.Connect(t.Context()))
		defer c.Close()
		c.Patience = patience

		WantError(t, ErrOf(kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g1"})), nil)
	})
}

// Broker 1 responds only after the item for broker 0 has been retried.
func TestSlowBrokerDoesNotDelayOtherRetries(t *testing.T) {
	n, g := newNetwork(), NewGate(t)
	var attempts atomic.Int32
	on(n, func(node int32, _ *kafka.DeleteGroupsRequest, _ *kafka.DeleteGroupsResponse) error {
		switch {
		case node == 1:
			return g.Hold()
		case attempts.Add(1) == 1:
			return kerror.CoordinatorLoadInProgress.Err()
		}
		g.Open()
		return nil
	})

	resp, err := kapi.Ask(t.Context(), n.connect(t, 0), &kafka.DeleteGroupsRequest{GroupsNames: []string{"g0", "g1"}})
	WantError(t, err, nil)
	WantLog(t, resp, `{Results: [{GroupId: "g0"}, {GroupId: "g1"}]}`)
}

// A dialer or the operating system can give up long before Cluster.Timeout or the
// caller's deadline.
func TestQueuedCallsShareDialersTimeout(t *testing.T) {
	const calls = 20
	n, g := newNetwork(), NewGate(t)
	config := n.config()
	config.Addrs, config.MaxConnsPerBroker = config.Addrs[:1], 1
	config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		if !n.down[0].Load() {
			return n.dial(ctx, addr)
		}
		g.Hold()
		return nil, os.ErrDeadlineExceeded
	}

	c := Must(config.Connect(t.Context()))
	defer c.Close()
	c.Close()
	n.down[0].Store(true)
	c.Timeout = 2 * time.Hour

	limited, cancel := context.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	var queued [calls]atomic.Bool
	wait := Background(t, calls, func(i int) {
		ctx := observedContext{limited, func() { queued[i].Store(true) }}
		WantError(t, ErrOf(c.Metadata(ctx)), os.ErrDeadlineExceeded)
	})

	for i := range queued {
		Eventually(t, "the call is queued", queued[i].Load)
	}
	g.Open()
	wait()

	if dials := g.Arrived.Load(); dials != 1 {
		t.Errorf("%d dials, want 1", dials)
	}

	n.down[0].Store(false)
	WantError(t, ErrOf(c.Metadata(t.Context())), nil)
}

func TestAbandonedDialSparesQueuedCall(t *testing.T) {
	n, g := newNetwork(), NewGate(t)
	config := n.config()
	config.Addrs, config.MaxConnsPerBroker = config.Addrs[:1], 1
	config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		if !n.down[0].Swap(false) {
			return n.dial(ctx, addr)
		}
		g.Hold()
		return nil, os.ErrDeadlineExceeded
	}

	c := Must(config.Connect(t.Context()))
	defer c.Close()
	c.Close()
	n.down[0].Store(true)

	impatient, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	wait := Background(t, 1, func(int) { WantError(t, ErrOf(c.Metadata(impatient)), context.Canceled) })
	g.Await(t, 1)
	giveUp()

	WantError(t, ErrOf(c.Metadata(observedContext{t.Context(), g.Open})), nil)
	wait()
}

func TestCallQueuedDuringOutageDialsAfterRecovery(t *testing.T) {
	n, g := newNetwork(), NewGate(t)
	n.down[0].Store(true)
	config := kapi.Config{Addrs: []string{"memory:0"}, MaxConnsPerBroker: 1}
	config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		if n.down[0].Swap(false) {
			return nil, os.ErrDeadlineExceeded
		}
		g.Hold()
		return n.dial(ctx, addr)
	}
	on(n, func(int32, *kafka.CreateAclsRequest, *kafka.CreateAclsResponse) error { return ErrHangUp })

	c, err := config.Connect(t.Context())
	WantError(t, err, os.ErrDeadlineExceeded)
	defer c.Close()

	// This call ends the outage but leaves no connection to reuse.
	wait := Background(t, 1, func(int) {
		WantError(t, ErrOf(kapi.Ask(t.Context(), c, kafka.NewCreateAclsRequest())), io.EOF)
	})
	g.Await(t, 1)

	WantError(t, ErrOf(c.Metadata(observedContext{t.Context(), g.Open})), nil)
	wait()
}

func TestLongTimeoutAppliesToHandshake(t *testing.T) {
	n := newNetwork()
	config := n.config()
	config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		return deadlineSpy{Must(n.dial(ctx, addr)), func(left time.Duration) {
			if addr == "memory:1" && left < time.Hour {
				t.Errorf("the handshake may take %v, want about a day", left)
			}
		}}, nil
	}

	c := Must(config.Connect(t.Context()))
	defer c.Close()
	c.Timeout = 24 * time.Hour
	Must(c.Broker(t.Context(), 1))
}

type deadlineSpy struct {
	net.Conn
	report func(left time.Duration)
}

func (c deadlineSpy) SetDeadline(deadline time.Time) error {
	if !deadline.IsZero() {
		c.report(time.Until(deadline))
	}
	return c.Conn.SetDeadline(deadline)
}

func TestLookupFailsOver(t *testing.T) {
	for _, fault := range []string{"hang up", "silence"} {
		n, g := gatedNetwork(t)
		g.Open()
		var first net.Conn
		silence := NewGate(t)
		kapi.Handle(&n.brokers[0], func(*Header, *kafka.FindCoordinatorRequest, *kafka.FindCoordinatorResponse) error {
			if fault == "hang up" {
				return ErrHangUp
			}
			first.SetReadDeadline(time.Unix(1, 0)) // as if Timeout had passed
			return silence.Hold()
		})
		first = Must(n.dial(t.Context(), "memory:0")) // a server must have its handlers before it serves

		config := n.config()
		config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
			if addr == "memory:0" {
				return first, nil
			}
			return n.dial(ctx, addr)
		}

		c := Must(config.Connect(t.Context()))
		if _, err := kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g1"}); err != nil {
			t.Errorf("%s: %v", fault, err)
		}
		c.Close()
	}
}

func TestSeveralAddresses(t *testing.T) {
	n := newNetwork()
	n.down[0].Store(true)
	n.down[1].Store(true)
	c := n.connect(t, 0)

	n.down[0].Store(false)
	Must(c.Any(t.Context()))
	if dials := n.dials.Load(); dials != 1 {
		t.Errorf("%d connections, want Any to take the one to the server that responded", dials)
	}

	WantErrorText(t, ErrOf(kapi.Config{}.Connect(t.Context())), "Addrs")
}

func TestDialKeepsValuesAndEndsWithCluster(t *testing.T) {
	type key struct{}
	n, dialing := newNetwork(), make(chan context.Context, 1)
	config := n.config()
	config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		if addr == "memory:0" {
			return n.dial(ctx, addr)
		}
		dialing <- ctx
		<-ctx.Done()
		return nil, ctx.Err()
	}
	c := Must(config.Connect(t.Context()))

	ctx, cancel := context.WithCancel(context.WithValue(t.Context(), key{}, "value"))
	wait := Background(t, 1, func(int) { WantError(t, ErrOf(c.Broker(ctx, 1)), context.Canceled) })
	dial := <-dialing
	cancel()
	wait()

	if dial.Value(key{}) != "value" || dial.Err() != nil {
		t.Errorf("the dial has the value %v and the error %v, want the caller's value only",
			dial.Value(key{}), dial.Err())
	}

	c.Close()
	Eventually(t, "the dial ends", func() bool { return errors.Is(dial.Err(), context.Canceled) })

	config.Addrs = []string{"memory:1"}
	ctx, cancel = context.WithCancel(t.Context())
	wait = Background(t, 1, func(int) { WantError(t, ErrOf(config.Connect(ctx)), context.Canceled) })
	dial = <-dialing
	cancel()
	wait()
	Eventually(t, "the dial of a failed Connect ends", func() bool { return errors.Is(dial.Err(), context.Canceled) })
}

func TestConnectJoinsOneErrorPerAddress(t *testing.T) {
	n := newNetwork()
	for i := range n.down {
		n.down[i].Store(true)
	}

	for count := 1; count <= 3; count++ {
		config := n.config()
		config.Addrs = config.Addrs[:count]
		_, err := config.Connect(t.Context())
		if joined, ok := err.(interface{ Unwrap() []error }); !ok || len(joined.Unwrap()) != count {
			t.Errorf("got error %#v, want one that joins %d", err, count)
		}
	}
}
