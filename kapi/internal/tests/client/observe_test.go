package client_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"fmt"
	"log/slog"
	"net"
	"os"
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
)

const firstHandshake = "ApiVersions v5 at memory:0"

// observeWithWitness sets config.Observe. The returned function checks the stats against the
// traffic on the connections, once the client is closed.
func observeWithWitness(t *testing.T, config *kapi.Config) (seen *StatsLog, check func()) {
	seen, dial := new(StatsLog), config.Dial
	wire := new(wireCounts)
	config.Observe = seen.Observe
	config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		conn, err := dial(ctx, addr)
		if err != nil {
			return nil, err
		}
		return &witnessConn{Conn: conn, wire: wire}, nil
	}

	return seen, func() {
		t.Helper()
		Eventually(t, "the stats match the traffic", func() bool {
			var requests, written, read int64
			for _, s := range seen.Stats() {
				requests += int64(min(s.RequestBytes, 1))
				written += int64(s.RequestBytes)
				read += int64(s.ResponseBytes)
			}
			return requests == wire.requests.Load() && written == wire.written.Load() && read == wire.read.Load()
		})
	}
}

type wireCounts struct{ requests, written, read atomic.Int64 }

type witnessConn struct {
	net.Conn
	wire    *wireCounts
	partial []byte // a response counts only once it is whole
}

func (c *witnessConn) Write(b []byte) (int, error) {
	n, err := c.Conn.Write(b)
	c.wire.requests.Add(int64(min(n, 1)))
	c.wire.written.Add(int64(n))
	return n, err
}

func (c *witnessConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.partial = append(c.partial, b[:n]...)
	for len(c.partial) >= 4 && len(c.partial) >= 4+int(binary.BigEndian.Uint32(c.partial)) {
		size := 4 + binary.BigEndian.Uint32(c.partial)
		c.wire.read.Add(int64(size))
		c.partial = c.partial[size:]
	}
	return n, err
}

func connectObserved(t *testing.T, config kapi.Config) (*kapi.Cluster, *StatsLog) {
	seen, check := observeWithWitness(t, &config)
	c, _ := config.Connect(t.Context())
	t.Cleanup(func() {
		c.Close()
		check()
	})
	return c, seen
}

func TestClientObservesLookupsAndRetries(t *testing.T) {
	n := newNetwork()
	n.down[0].Store(true)
	on(n, func(node int32, _ *kafka.HeartbeatRequest, resp *kafka.HeartbeatResponse) error {
		if node == 1 {
			n.shift.Add(1)
			return kerror.NotCoordinator.Err()
		}
		resp.ThrottleTimeMs = 3
		return nil
	})
	c, seen := connectObserved(t, n.config())

	Must(kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g1"}))

	seen.Want(t,
		" v-1 failed at memory:0",
		"ApiVersions v5 at memory:1",
		"FindCoordinator v6 at memory:1",
		"Heartbeat v4 NOT_COORDINATOR at memory:1",
		"ApiVersions v5 at memory:2",
		"FindCoordinator v6 at memory:2",
		"Heartbeat v4 3ms at memory:2")
}

func TestClientObservesItsID(t *testing.T) {
	n := newNetwork()
	n.down[0].Store(true)
	config := n.config()
	config.ClientID = "billing"

	_, seen := connectObserved(t, config)

	seen.Want(t, " v-1 failed at memory:0", "ApiVersions v5 at memory:1")
	for _, s := range seen.Stats() {
		if s.ClientID != "billing" {
			t.Errorf("got %+v, want the ClientID billing", s)
		}
	}
}

func TestClientObservesInterruptedRequest(t *testing.T) {
	for name, want := range map[string]error{"timeout": os.ErrDeadlineExceeded, "cancellation": context.Canceled} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			n := newNetwork()
			n.onLookup = func() error {
				if name == "cancellation" {
					cancel()
				}
				<-t.Context().Done()
				return nil
			}
			c, seen := connectObserved(t, n.config())
			if name == "timeout" {
				c.Timeout = 20 * time.Millisecond
			}

			c.Metadata(ctx)
			c.Close() // ends the abandoned request

			WantError(t, seen.Await(t, 2).Err, want)
			seen.Want(t, firstHandshake, "Metadata v13 failed at memory:0")
		})
	}
}

func TestClientObservesRequestThatOutlivesItsCall(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	n, returned := newNetwork(), make(chan struct{})
	n.onLookup = func() error { cancel(); <-returned; return nil }
	var seen StatsLog
	config := n.config()
	config.Observe = seen.Observe
	conn := Must(config.Open(t.Context(), "memory:0"))
	defer conn.Close()

	WantError(t, ErrOf(kapi.DoContext(ctx, conn, kafka.NewMetadataRequest())), context.Canceled)
	close(returned)

	WantError(t, seen.Await(t, 2).Err, nil)
}

func TestClientObservesNothingUnsent(t *testing.T) {
	c, seen := connectObserved(t, newNetwork().config())
	canceled, cancel := context.WithCancel(t.Context())
	cancel()

	WantError(t, ErrOf(c.Metadata(canceled)), context.Canceled)
	WantError(t, ErrOf(kapi.Do(Must(c.Any(t.Context())), new(kafka.HeartbeatRequest))), kwire.ErrUnsupportedVersion)

	seen.Want(t, firstHandshake)
}

func TestClientObservesOldAndMalformedResponses(t *testing.T) {
	responses := [][]byte{
		{0, 35, 0, 0, 0, 0},                  // UNSUPPORTED_VERSION
		{0, 0, 0, 0, 0, 1, 0, 3, 0, 1, 0, 1}, // only Metadata v1
		{0},                                  // truncated
	}
	client, server := net.Pipe()
	go func() {
		for _, body := range responses {
			correlationID := Must(kwire.ReadFrame(server, nil, kwire.MaxLen))[4:8]
			kwire.WriteFrame(server, correlationID, body)
		}
	}()
	dial := func(context.Context, string) (net.Conn, error) { return client, nil }
	c, seen := connectObserved(t, kapi.Config{Addrs: []string{"old"}, Dial: dial})

	c.Metadata(t.Context())

	seen.Want(t, "ApiVersions v5 UNSUPPORTED_VERSION at old", "ApiVersions v0 at old", "Metadata v1 failed at old")
}

func TestClientObservesMessageWithoutMetadata(t *testing.T) {
	type handWritten struct{ kwire.Message }
	c, seen := connectObserved(t, newNetwork().config())

	err := Must(c.Any(t.Context())).RoundTrip(kafka.NewMetadataRequest(), &handWritten{kafka.NewMetadataResponse()})

	WantError(t, err, nil)
	seen.Want(t, firstHandshake, "Metadata v13 at memory:0")
}

func TestBothSidesObserveFailedTLSHandshake(t *testing.T) {
	cert, _ := Certificate(t)
	s, served := NewObservedServer()
	addr := Listen(t, s, &tls.Config{Certificates: []tls.Certificate{cert}})
	var sent StatsLog

	kapi.Config{TLS: &tls.Config{RootCAs: x509.NewCertPool()}, Observe: sent.Observe}.Open(t.Context(), addr)

	sent.Want(t, " v-1 failed at "+addr)
	served.Await(t, 1)
	served.Want(t, " v-1 failed")
}

func TestClientObservesReauthentication(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config, _ := acceptAnyone(kapi.SASL{Mechanism: "PLAIN"}, time.Minute.Milliseconds())
		c, seen := connectObserved(t, config)
		time.Sleep(time.Minute)

		Must(c.Metadata(t.Context()))

		const handshake, authenticate = "SaslHandshake v1 at memory:0", "SaslAuthenticate v2 at memory:0"
		seen.Want(t, firstHandshake, handshake, authenticate, handshake, authenticate, "Metadata v13 at memory:0")
	})
}

func TestObserveRevealsNoCredentials(t *testing.T) {
	token := func(context.Context) (string, error) { return "secret", nil }
	for _, mechanism := range []string{"PLAIN", "SCRAM-SHA-256", "OAUTHBEARER"} {
		var served StatsLog
		n := newNetwork()
		n.brokers[0].Observe = served.Observe
		on(n, acceptMechanism)
		on(n, func(_ int32, req *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
			resp.ErrorCode, resp.ErrorMessage = kerror.SaslAuthenticationFailed, kwire.StringOf(string(req.AuthBytes))
			return nil
		})
		sasl := kapi.SASL{Mechanism: mechanism, User: "secret", Password: "secret", Token: token}

		_, sent := connectObserved(t, kapi.Config{Addrs: []string{"memory:0"}, Dial: n.dial, SASL: sasl})

		for _, stats := range []kapi.RequestStats{sent.Await(t, 3), served.Await(t, 3)} {
			var text strings.Builder
			fmt.Fprintf(&text, "%+v %#v", stats, stats)
			slog.New(slog.NewTextHandler(&text, nil)).Info("", slog.Any("stats", stats))
			slog.New(slog.NewJSONHandler(&text, nil)).Info("", slog.Any("stats", stats))
			if stats.Code != kerror.SaslAuthenticationFailed || strings.Contains(text.String(), "secret") {
				t.Errorf("%s: got %s, want a rejection without the secret", mechanism, &text)
			}
		}
	}
}

// observedCalls take a connection in each possible way. Broker 2 must be down.
var observedCalls = map[string]func(context.Context, *kapi.Cluster){
	"pooled": func(ctx context.Context, c *kapi.Cluster) { c.Metadata(ctx) },
	"shared": func(ctx context.Context, c *kapi.Cluster) {
		if conn, err := c.Any(ctx); err == nil {
			kapi.DoContext(ctx, conn, kafka.NewMetadataRequest())
		}
	},
	"unreachable": func(ctx context.Context, c *kapi.Cluster) { c.Broker(ctx, 2) },
}

func TestClientObserverGetsValuesOfCall(t *testing.T) {
	type logKey struct{}
	const lookup = "Metadata v13 at memory:0"
	for name, want := range map[string][]string{
		"pooled":      {firstHandshake, lookup},
		"shared":      {firstHandshake, lookup},
		"unreachable": {firstHandshake, lookup, " v-1 failed at memory:2"},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork()
			n.down[2].Store(true)
			config := n.config()
			config.Addrs = config.Addrs[:1]
			config.Observe = func(ctx context.Context, stats kapi.RequestStats) {
				ctx.Value(logKey{}).(*StatsLog).Observe(ctx, stats)
			}
			c := Must(config.Connect(context.WithValue(t.Context(), logKey{}, new(StatsLog))))
			defer c.Close()
			c.Close() // so that the call dials
			var seen StatsLog

			observedCalls[name](context.WithValue(t.Context(), logKey{}, &seen), c)

			seen.Want(t, want...)
		})
	}
}

// Close needs the mutexes of the cluster and its session.
func TestClientObserverMayCloseCluster(t *testing.T) {
	type closeAtKey struct{}
	var c *kapi.Cluster
	n := newNetwork()
	n.down[2].Store(true)
	config := n.config()
	config.Observe = func(ctx context.Context, stats kapi.RequestStats) {
		if ctx.Value(closeAtKey{}) == stats.API {
			c.Close()
		}
	}
	c = Must(config.Connect(t.Context()))
	defer c.Close()

	for _, call := range observedCalls {
		for _, api := range []string{"", "ApiVersions", "Metadata"} {
			c.Close() // so that the call dials
			Background(t, 1, func(int) { call(context.WithValue(t.Context(), closeAtKey{}, api), c) })()
		}
	}
}

type panicAtKey struct{}

// panicAt is an observer that panics at the API that ctx names.
func panicAt(ctx context.Context, stats kapi.RequestStats) {
	if ctx.Value(panicAtKey{}) == stats.API {
		panic("in Observe")
	}
}

func wantObserverPanic(t *testing.T, call func()) {
	defer func() {
		if got := recover(); got != "in Observe" {
			t.Errorf("recovered %v, want the observer's panic", got)
		}
	}()
	call()
}

func TestClientReplacesConnectionAfterObserverPanics(t *testing.T) {
	for _, api := range []string{"Metadata", "SaslHandshake"} {
		RunInBubble(t, api, func(t *testing.T) {
			var seen StatsLog
			config, _ := acceptAnyone(kapi.SASL{Mechanism: "PLAIN"}, time.Minute.Milliseconds())
			config.MaxConnsPerBroker = 1
			config.Observe = func(ctx context.Context, stats kapi.RequestStats) {
				panicAt(ctx, stats)
				seen.Observe(ctx, stats)
			}
			c := Must(config.Connect(t.Context()))
			defer c.Close()
			time.Sleep(time.Minute) // so that the call reauthenticates

			wantObserverPanic(t, func() { c.Metadata(context.WithValue(t.Context(), panicAtKey{}, api)) })
			before := len(seen.Stats())
			Background(t, 1, func(int) { Must(c.Metadata(t.Context())) })()

			if next := seen.Stats()[before]; next.API != "ApiVersions" || next.Broker != "memory:0" {
				t.Errorf("the next call began with %s at %s, want a new connection in the same place", next.API, next.Broker)
			}
		})
	}
}

func TestOpenClosesConnectionAfterObserverPanics(t *testing.T) {
	nc := Must(newNetwork().dial(t.Context(), "memory:0"))
	defer nc.Close()
	config := kapi.Config{Dial: func(context.Context, string) (net.Conn, error) { return nc, nil }, Observe: panicAt}

	wantObserverPanic(t, func() { config.Open(context.WithValue(t.Context(), panicAtKey{}, "ApiVersions"), "memory:0") })

	if _, err := nc.Write([]byte{0}); err == nil {
		t.Error("the connection is still open")
	}
}
