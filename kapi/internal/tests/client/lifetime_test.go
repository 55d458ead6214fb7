package client_test

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// These tests are about when a cluster closes a connection, and what becomes of its calls.

// A tap dials the brokers of a simulation, counts the open connections, and can make them fail.
type tap struct {
	sim       *simulation
	open      atomic.Int32
	nextWrite atomic.Pointer[writeResult] // replaces one write
	closeErr  error
}

type writeResult struct {
	n   int
	err error
}

// connectTapped is like connectLimited.
func (sim *simulation) connectTapped(maxConns int) (*kapi.Cluster, *tap) {
	tap := &tap{sim: sim}
	c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, MaxConnsPerBroker: maxConns, Dial: tap.dial})
	mustCall(sim.t, c, callProduce)
	mustCall(sim.t, c, callHeartbeat)
	return c, tap
}

func (tap *tap) dial(ctx context.Context, addr string) (net.Conn, error) {
	conn, err := tap.sim.dial(ctx, addr)
	if err != nil {
		return nil, err
	}
	tap.open.Add(1)
	return &tappedConn{Conn: conn, tap: tap}, nil
}

func (tap *tap) wantOpen(t *testing.T, want int32) {
	t.Helper()
	synctest.Wait()
	if got := tap.open.Load(); got != want {
		t.Errorf("%d connections are open, want %d", got, want)
	}
}

// wantOpenFor checks that the only connection is closed after exactly d.
func (tap *tap) wantOpenFor(t *testing.T, d time.Duration) {
	t.Helper()
	time.Sleep(d - time.Nanosecond)
	tap.wantOpen(t, 1)
	time.Sleep(time.Nanosecond)
	tap.wantOpen(t, 0)
}

type tappedConn struct {
	net.Conn
	tap    *tap
	closed sync.Once
}

func (c *tappedConn) Write(b []byte) (int, error) {
	if result := c.tap.nextWrite.Swap(nil); result != nil {
		return result.n, result.err
	}
	return c.Conn.Write(b)
}

func (c *tappedConn) Close() error {
	c.closed.Do(func() { c.tap.open.Add(-1) })
	c.Conn.Close()
	return c.tap.closeErr
}

func wantTook(t *testing.T, want time.Duration, f func()) {
	t.Helper()
	if took := timed(f); took != want {
		t.Errorf("it took %v, want %v", took, want)
	}
}

func wantCount(t *testing.T, what string, got, want int) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %d, want %d", what, got, want)
	}
}

// callOn returns a call that sends a heartbeat on conn instead of the cluster.
func callOn(conn *kapi.Conn) clusterCall {
	return func(ctx context.Context, _ *kapi.Cluster) error { return ErrOf(kapi.DoContext(ctx, conn, Heartbeat)) }
}

func TestWhichFailedWritesAreResent(t *testing.T) {
	errNoBuffers := errors.New("no buffer space")
	for name, test := range map[string]struct {
		call     clusterCall
		write    writeResult
		patience time.Duration
		want     error
	}{
		"an unsent change":       {call: callDeleteTopic, write: writeResult{0, io.ErrClosedPipe}},
		"a partly sent change":   {call: callDeleteTopic, write: writeResult{1, io.ErrClosedPipe}, want: io.ErrClosedPipe},
		"a partly sent read":     {call: callMetadata, write: writeResult{1, io.ErrClosedPipe}},
		"a read without retries": {call: callMetadata, write: writeResult{0, io.ErrClosedPipe}, patience: -1, want: io.ErrClosedPipe},
		"no disconnect":          {call: callMetadata, write: writeResult{0, errNoBuffers}, want: errNoBuffers},
		"an unsent batch":        {call: callProduce, write: writeResult{0, os.ErrDeadlineExceeded}},
		"a partly sent batch":    {call: callProduce, write: writeResult{1, os.ErrDeadlineExceeded}, want: os.ErrDeadlineExceeded},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c, tap := sim.connectTapped(1)
				c.Patience = test.patience
				tap.nextWrite.Store(&test.write)

				err := within(time.Second, c, test.call)

				WantError(t, err, test.want)
				wantNoMatch(t, err, context.DeadlineExceeded)
				if test.want != nil {
					tap.wantOpen(t, 0)
				}
			})
		})
	}
}

func TestDataWithoutRequestClosesIdleConn(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c, tap := sim.connectTapped(1)

		sim.brokers[0].conns[0].Write([]byte{0})

		tap.wantOpen(t, 0)
		mustCall(t, c, callDeleteTopic)
	})
}

func TestConnExpiresNineMinutesAfterItsLastResponse(t *testing.T) {
	for name, response := range map[string]time.Duration{"quick": roundTrip, "slower than that": 10 * time.Minute} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c, tap := sim.connectTapped(1)
				c.Timeout = time.Hour
				sim.respondAfter(kafka.KeyHeartbeat, response)
				time.Sleep(time.Minute)

				WantError(t, within(time.Hour, c, callHeartbeat), nil)

				tap.wantOpenFor(t, 9*time.Minute)
			})
		})
	}
}

func TestSurplusOfBurstExpiresUnderLightLoad(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c, tap := sim.connectTapped(0)
		burst(4, time.Minute, c, callHeartbeat)
		tap.wantOpen(t, 4)

		for range 10 {
			time.Sleep(time.Minute)
			mustCall(t, c, callHeartbeat)
		}

		tap.wantOpen(t, 1)
	})
}

// A response is overdue after a second, or after four times the usual latency.
func TestConnOfAbandonedRequestEndsWhenResponseIsOverdue(t *testing.T) {
	for latency, overdue := range map[time.Duration]time.Duration{roundTrip: time.Second, 2 * time.Second: 8 * time.Second} {
		t.Run(latency.String(), func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c, tap := sim.connectTapped(1)
				sim.respondAfter(kafka.KeyDeleteTopics, latency)
				mustCall(t, c, callDeleteTopic)
				sim.respondAfter(kafka.KeyDeleteTopics, time.Minute)

				WantError(t, within(roundTrip, c, callDeleteTopic), context.DeadlineExceeded)

				tap.wantOpenFor(t, overdue-roundTrip)
			})
		})
	}
}

// The program may use the connection again, so an overdue response is no reason to close it.
func TestSharedConnOfAbandonedRequestLastsUntilTimeout(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c, tap := sim.connectTapped(1)
		c.Timeout = 10 * time.Second
		conn := Must(c.Broker(t.Context(), 0))
		sim.respondAfter(kafka.KeyHeartbeat, time.Minute)

		WantError(t, within(time.Second, c, callOn(conn)), context.DeadlineExceeded)

		tap.wantOpenFor(t, c.Timeout-time.Second)
		before := sim.count(kafka.KeyMetadata)
		Must(c.Broker(t.Context(), 0))
		wantCount(t, "lookups of the silent broker", sim.count(kafka.KeyMetadata)-before, 1)
	})
}

func TestBrokenConnSparesBusyConnsAndOtherBrokers(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c, tap := sim.connectTapped(0)
		mustCall(t, c, callEveryBroker)
		sim.respondAfter(kafka.KeyProduce, time.Second)
		wait := Background(t, 1, func(int) { WantError(t, within(time.Minute, c, callProduce), nil) })
		synctest.Wait()
		mustCall(t, c, callDeleteTopic)
		tap.wantOpen(t, 3)
		tap.nextWrite.Store(&writeResult{1, io.ErrClosedPipe})

		WantError(t, within(time.Minute, c, callDeleteTopic), io.ErrClosedPipe)

		tap.wantOpen(t, 2)
		wait()
	})
}

func TestRebootstrapClosesOnlyUnusedSharedConns(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		handleSimulated(sim, 0, func(*simulatedRequest, *kafka.DeleteTopicsRequest, *kafka.DeleteTopicsResponse) error {
			return kerror.RebootstrapRequired.Err()
		})
		c := sim.connectLimited(0, false)
		c.Patience = -1
		sim.respondAfter(kafka.KeyHeartbeat, time.Second)
		busy := Must(c.Any(t.Context()))
		wait := Background(t, 1, func(int) { WantError(t, within(time.Minute, c, callOn(busy)), nil) })
		synctest.Wait()
		unused := Must(c.Any(t.Context()))

		WantError(t, within(time.Minute, c, callDeleteTopic), kerror.RebootstrapRequired.Err())

		wait()
		WantError(t, within(time.Minute, c, callOn(unused)), net.ErrClosed)
	})
}

func TestCloseReportsErrorsOfOpenConns(t *testing.T) {
	for name, test := range map[string]struct{ closeErr, want error }{
		"a failure":      {io.ErrShortWrite, io.ErrShortWrite},
		"closed already": {net.ErrClosed, nil},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c, tap := sim.connectTapped(1)
				tap.closeErr = test.closeErr

				WantError(t, c.Close(), test.want)

				tap.wantOpen(t, 0)
			})
		})
	}
}

// The calls of a closed cluster say nothing about its brokers.
func TestCloseKeepsRoutes(t *testing.T) {
	for name, start := range map[string]func(*simulation, *kapi.Cluster){
		"during a request": func(_ *simulation, c *kapi.Cluster) { occupy(c, callProduce) },
		"during a dial": func(sim *simulation, c *kapi.Cluster) {
			c.Close()
			sim.update(func() { sim.handshake = time.Second })
			occupy(c, callProduce)
		},
		"during a request on a shared connection": func(sim *simulation, c *kapi.Cluster) {
			occupy(c, callOn(Must(c.Any(sim.t.Context()))))
		},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c, tap := sim.connectTapped(1)
				before := sim.count(kafka.KeyMetadata)
				start(sim, c)

				c.Close()

				tap.wantOpen(t, 0)
				mustCall(t, c, callProduce)
				wantCount(t, "lookups", sim.count(kafka.KeyMetadata)-before, 0)
			})
		})
	}
}

func TestPipelinedRequestGetsItsTimeoutAfterTheResponseAhead(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectDistant(1)
		c.Timeout, c.Patience = 5*time.Second, -1
		sim.respondAfter(kafka.KeyProduce, 4*time.Second)

		wantTook(t, transit+3*4*time.Second, func() { wantCount(t, "failed calls", burst(3, time.Hour, c, callProduce), 0) })
	})
}

func TestThrottleLeavesNoTimeoutOnIdleConn(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c, tap := sim.connectTapped(1)
		sim.update(func() { sim.throttle = time.Minute })

		mustCall(t, c, callProduce)

		tap.wantOpenFor(t, 9*time.Minute)
	})
}

func TestWaitForRetryEndsAtOnce(t *testing.T) {
	for name, test := range map[string]struct {
		interrupt func(*kapi.Cluster, context.CancelFunc)
		want      error
	}{
		"cancellation": {func(_ *kapi.Cluster, cancel context.CancelFunc) { cancel() }, context.Canceled},
		"Close":        {func(c *kapi.Cluster, _ context.CancelFunc) { c.Close() }, net.ErrClosed},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n := newNetwork()
				rejection := kerror.NotEnoughReplicas.Err()
				on(n, func(int32, *kafka.ProduceRequest, *kafka.ProduceResponse) error { return rejection })
				on(n, func(int32, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return rejection })
				on(n, func(int32, *kafka.DeleteTopicsRequest, *kafka.DeleteTopicsResponse) error { return rejection })
				c := n.connect(t, 0)
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				time.AfterFunc(time.Second, func() { test.interrupt(c, cancel) })

				var calls sync.WaitGroup
				for _, call := range []clusterCall{callProduce, callHeartbeat, callDeleteTopic} {
					calls.Go(func() {
						err := call(ctx, c)
						WantError(t, err, test.want)
						WantError(t, err, rejection)
					})
				}

				wantTook(t, time.Second, calls.Wait)
			})
		})
	}
}

func TestUnsendableRequestKeepsConnsAndRoutes(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c, tap := sim.connectTapped(0)
		burst(2, time.Minute, c, callHeartbeat)
		before := sim.count(kafka.KeyFindCoordinator)

		WantError(t, ErrOf(kapi.Ask(t.Context(), c, &kafka.SyncGroupRequest{GroupId: "g0"})), kwire.ErrUnsupportedVersion)

		tap.wantOpen(t, 2)
		mustCall(t, c, callHeartbeat)
		wantCount(t, "lookups", sim.count(kafka.KeyFindCoordinator)-before, 0)
	})
}

func TestAnyDoesNotReturnConnThatTheProgramHasClosed(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		Must(c.Any(t.Context())).Close()

		mustCall(t, c, callOn(Must(c.Any(t.Context()))))
	})
}

// The connection ends between InitProducerId and Produce. The batch has had no attempt, so it needs no Patience.
func TestRequestThatFindsItsConnBrokenTakesAnother(t *testing.T) {
	onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
		hangUp := sync.OnceFunc(func() {
			h.hangUp()
			time.Sleep(time.Second)
		})
		config := h.config()
		config.Observe = func(_ context.Context, stats kapi.RequestStats) {
			if stats.API == "InitProducerId" {
				hangUp()
			}
		}
		c := Must(config.Connect(t.Context()))
		defer c.Close()
		c.Patience = -1

		produceValues(t, c, "a")

		l.wantValues(t, "a")
	})
}

// A drowsyContext lets a second pass between its end and the call's reaction.
type drowsyContext struct{ context.Context }

func (c drowsyContext) Err() error {
	err := c.Context.Err()
	if err != nil {
		time.Sleep(time.Second)
	}
	return err
}

func TestCallThatGetsAPlaceWhileItLeavesGivesItBack(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		occupy(c, callHeartbeat)
		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(roundTrip/2, cancel)

		WantError(t, callHeartbeat(drowsyContext{ctx}, c), context.Canceled)

		mustCall(t, c, callHeartbeat)
		wantCount(t, "dials", sim.count(keyDial), 1)
	})
}

func TestChangeIsResentIfItsConnEndsDuringRenewal(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		handleSimulated(sim, 0, func(_ *simulatedRequest, req *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
			return acceptMechanism(0, req, resp)
		})
		handleSimulated(sim, 0, func(_ *simulatedRequest, _ *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
			resp.SessionLifetimeMs = time.Minute.Milliseconds()
			return nil
		})
		c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, SASL: plainSASL})
		mustCall(t, c, callDeleteTopic)
		time.Sleep(time.Minute)
		time.AfterFunc(roundTrip/4, func() { sim.disconnect(0) })

		mustCall(t, c, callDeleteTopic)

		wantCount(t, "requests", sim.count(kafka.KeyDeleteTopics), 2)
	})
}

func TestClusterForgetsIdleConnThatTheBrokerCloses(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c, tap := sim.connectTapped(1)
		tap.closeErr = io.ErrShortWrite // which Close would report if it still had the connection
		time.Sleep(time.Second)
		mustCall(t, c, callHeartbeat)

		sim.disconnect(0)
		time.Sleep(time.Second)

		tap.wantOpen(t, 0)
		WantError(t, c.Close(), nil)
	})
}

func TestEachCallOnClosedConnFailsAtOnce(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		conn := Must(c.Any(t.Context()))
		conn.Close()

		for range 2 {
			WantError(t, within(time.Second, c, callOn(conn)), net.ErrClosed)
		}
	})
}

func TestSharedConnIsFreeAfterItsAbandonedRequest(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(0, false)
		conn := Must(c.Any(t.Context()))
		WantError(t, within(roundTrip/2, c, callOn(conn)), context.DeadlineExceeded)
		time.Sleep(roundTrip)

		if Must(c.Any(t.Context())) != conn {
			t.Error("Any has opened another connection")
		}
	})
}

func TestOnlyHangUpAtFirstRequestSuggestsSASL(t *testing.T) {
	const hint = "the port may need SASL"
	hangUp := func(sim *simulation) { time.AfterFunc(roundTrip/4, func() { sim.disconnect(0) }) }
	for name, test := range map[string]struct {
		earlier kwire.Message
		fail    func(*simulation)
		want    bool
	}{
		"a hang-up":             {fail: hangUp, want: true},
		"one after ApiVersions": {earlier: kafka.NewApiVersionsRequest(), fail: hangUp, want: true},
		"one after a response":  {earlier: Heartbeat, fail: hangUp},
		"silence":               {fail: func(sim *simulation) { sim.freeze(0) }},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				handleSimulated(sim, 0, func(*simulatedRequest, *kafka.SaslHandshakeRequest, *kafka.SaslHandshakeResponse) error { return nil })
				conn := Must(kapi.Config{Dial: sim.dial}.Open(t.Context(), "memory:0"))
				defer conn.Close()
				if test.earlier != nil {
					WantError(t, conn.RoundTrip(test.earlier, responseTo(test.earlier)), nil)
				}
				test.fail(sim)

				_, err := kapi.Do(conn, Heartbeat)

				if err == nil || strings.Contains(err.Error(), hint) != test.want {
					t.Errorf("got error %v, want one with a hint: %v", err, test.want)
				}
			})
		})
	}
}
