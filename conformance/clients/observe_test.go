package clients

import (
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"net"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// An exchange is a request and its response, as a countingConn saw them.
type exchange struct {
	addr    string
	written []byte
	read    int
}

// stats returns the fields of the exchange's event that the connection can confirm.
func (e *exchange) stats() kapi.RequestStats {
	// A request starts with its size (4 bytes), API key (2), version (2), correlation ID (4),
	// and the length of its client ID (2).
	int16At := func(i int) int16 { return int16(binary.BigEndian.Uint16(e.written[i:])) }
	return kapi.RequestStats{
		API:           kafka.Key(int16At(4)).String(),
		Version:       int16At(6),
		Broker:        e.addr,
		ClientID:      string(e.written[14:][:int16At(12)]),
		RequestBytes:  len(e.written),
		ResponseBytes: e.read,
	}
}

// A ledger holds two records of a client's traffic: that of Config.Observe, and that of its
// connections. They have the same order if the client sends one request at a time.
type ledger struct {
	mu        sync.Mutex
	events    []kapi.RequestStats
	exchanges []*exchange
}

// attach returns a copy of config that reports to l. It moves TLS into Dial, because
// RequestStats excludes the overhead of TLS.
func (l *ledger) attach(config kapi.Config) kapi.Config {
	dialer := &tls.Dialer{Config: config.TLS}
	config.TLS = nil
	config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		conn, err := dialer.DialContext(ctx, "tcp", addr)
		if err != nil {
			return nil, err
		}
		return &countingConn{Conn: conn, addr: addr, ledger: l}, nil
	}
	config.Observe = func(_ context.Context, stats kapi.RequestStats) {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.events = append(l.events, stats)
	}
	return config
}

// check compares the two records. Each API in codes must occur, and have that error code.
// Other APIs must have none.
func (l *ledger) check(t *testing.T, start time.Time, codes map[string]kerror.Code) {
	t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()

	var want []kapi.RequestStats
	for _, e := range l.exchanges {
		stats := e.stats()
		stats.Code = codes[stats.API]
		want = append(want, stats)
	}
	if diff := cmp.Diff(want, l.events, cmpopts.IgnoreFields(kapi.RequestStats{}, "Start", "Duration")); diff != "" {
		t.Errorf("events (-connections +Observe):\n%s", diff)
	}

	for api := range codes {
		if !slices.ContainsFunc(l.events, func(e kapi.RequestStats) bool { return e.API == api }) {
			t.Errorf("got no event for %s", api)
		}
	}
	for _, e := range l.events {
		t.Logf("%s v%d from %q: %d bytes, %d in response, %v", e.API, e.Version, e.ClientID, e.RequestBytes, e.ResponseBytes, e.Code)
		if e.Start.Before(start) || e.Duration < 0 || e.Duration > time.Since(e.Start) {
			t.Errorf("%s took %v from %v, which is not within the test", e.API, e.Duration, e.Start)
		}
	}
}

// A countingConn adds its traffic to a ledger. It ignores size prefixes: a new exchange
// starts with the first write after a read.
type countingConn struct {
	net.Conn
	addr    string
	ledger  *ledger
	current *exchange
}

func (c *countingConn) Write(p []byte) (int, error) {
	c.ledger.mu.Lock()
	if c.current == nil || c.current.read > 0 {
		c.current = &exchange{addr: c.addr}
		c.ledger.exchanges = append(c.ledger.exchanges, c.current)
	}
	c.current.written = append(c.current.written, p...)
	c.ledger.mu.Unlock()

	return c.Conn.Write(p)
}

func (c *countingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if n > 0 {
		c.ledger.mu.Lock()
		defer c.ledger.mu.Unlock()
		c.current.read += n
	}
	return n, err
}

// testObserve checks that Config.Observe reports each request on the wire. It needs a broker
// on which alice may not delete topics.
func testObserve(t *testing.T, config kapi.Config) {
	for _, login := range []kapi.SASL{
		{Mechanism: "PLAIN", User: "alice", Password: "secret"},
		{Mechanism: "SCRAM-SHA-256", User: "alice", Password: "secret"},
		{Mechanism: "OAUTHBEARER", Token: token},
	} {
		t.Run(login.Mechanism, func(t *testing.T) {
			var l ledger
			config := l.attach(config)
			config.SASL = login
			remove := kafka.NewDeleteTopicsRequest()
			remove.Topics = []kafka.DeleteTopicsRequestDeleteTopicState{{Name: kwire.StringOf("forbidden")}}
			remove.TimeoutMs = int32(cluster.Patience.Milliseconds())
			start := time.Now()

			c, err := config.Connect(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close()
			if _, err := c.Metadata(t.Context()); err != nil {
				t.Fatal(err)
			}
			_, err = kapi.Ask(t.Context(), c, remove)

			if !errors.Is(err, kerror.TopicAuthorizationFailed.Err()) {
				t.Errorf("got error %v, want TOPIC_AUTHORIZATION_FAILED", err)
			}
			l.check(t, start, map[string]kerror.Code{
				"ApiVersions":      kerror.None,
				"SaslHandshake":    kerror.None,
				"SaslAuthenticate": kerror.None,
				"Metadata":         kerror.None,
				"DeleteTopics":     kerror.TopicAuthorizationFailed,
			})
		})
	}

	t.Run("WrongPassword", func(t *testing.T) {
		var l ledger
		config := l.attach(config)
		config.SASL = kapi.SASL{Mechanism: "PLAIN", User: "alice", Password: "wrong"}
		start := time.Now()

		_, err := config.Open(t.Context(), config.Addrs[0])

		if !errors.Is(err, kerror.SaslAuthenticationFailed.Err()) {
			t.Errorf("got error %v, want SASL_AUTHENTICATION_FAILED", err)
		}
		l.check(t, start, map[string]kerror.Code{"SaslAuthenticate": kerror.SaslAuthenticationFailed})
	})
}
