package kapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"sync"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A Conn is a connection to one broker. If several goroutines use it, each waits
// until the others have their response. Do not use a Conn after a network error,
// such as a timeout, because the late response would arrive in place of the next
// one.
type Conn struct {
	net.Conn
	// Limits restricts the versions that are used, for example to those of an
	// old client. APIs that it does not contain are not restricted.
	Limits Versions
	// Timeout limits the time from sending a request to receiving the response.
	// Zero means 30 seconds. For requests that brokers answer late on purpose, this
	// time is added: MaxWaitMs of Fetch and ShareFetch, and the rebalance timeout
	// of JoinGroup. The field TimeoutMs of other requests is not added.
	Timeout time.Duration
	// MaxFrame limits the size of a response in bytes. Zero means 64 MiB.
	MaxFrame int

	mu            sync.Mutex // held from sending a request to receiving the response
	addr          string
	clientID      string
	sasl          *SASL // nil without a login; a pointer, so that printing a Conn shows no password
	correlationID int32
	request       []byte // the buffer for encoded requests
	versions      Versions
	oldTxns       bool      // the cluster has not finalized transaction.version 2
	used          bool      // a request after ApiVersions was answered
	lastUsed      time.Time // when the last request was sent
	throttled     time.Time // the broker reads no requests until then
	renewAt       time.Time // when to log in again; zero means never
	onFailure     func()    // called after a network error; may be nil
}

// The defaults of Timeout, and of MaxFrame in [Conn] and [Server].
const (
	defaultTimeout  = 30 * time.Second
	defaultMaxFrame = 64 << 20
)

// A Request is a request whose response has type R. All requests that kgen
// generates together with their responses implement it.
type Request[R kwire.Message] interface {
	kwire.Message
	NewResponse() R
}

// Dial connects to a broker and asks which versions it supports. The context
// limits the time for both. For TLS or a password, use [Config.Open], which also
// describes the errors.
func Dial(ctx context.Context, addr, clientID string) (*Conn, error) {
	return Config{ClientID: clientID}.open(ctx, dialTCP, addr, node{})
}

// NewConn creates a Conn from an existing connection. Like [Dial], it asks the
// broker which versions it supports, and returns the same errors. It does not
// close nc if it fails.
func NewConn(nc net.Conn, clientID string) (*Conn, error) {
	c := &Conn{Conn: nc, clientID: clientID}
	if err := c.negotiate(node{}, (*kafka.ApiVersionsRequest)(nil).Info().HighestStable()); err != nil {
		return nil, err
	}
	return c, nil
}

// A node identifies a broker by the ids of its cluster and of the broker. The zero
// value means any broker.
type node struct {
	cluster string
	id      int32
}

// negotiate asks the broker which versions it supports, and whether it is n.
// version is that of the first request.
func (c *Conn) negotiate(n node, version int16) error {
	req := kafka.NewApiVersionsRequest()
	req.ClientSoftwareName, req.ClientSoftwareVersion = "kgen", "1"
	if n.cluster != "" {
		req.ClusterId, req.NodeId = kwire.StringOf(n.cluster), n.id
	}
	for {
		frame, err := c.exchange(req, version)
		if errors.Is(err, kwire.ErrBadLength) {
			return fmt.Errorf("%w: the port may expect TLS or another protocol", err)
		}
		if err != nil {
			return err
		}
		resp, used, err := DecodeApiVersions(frame, version)
		if err != nil {
			return err
		}
		if resp.ErrorCode == kerror.UnsupportedVersion && version > 0 {
			// The response contains the versions that the broker supports, unless the
			// broker is very old. Try a lower version each time, so that the loop ends
			// even if the broker rejects a version that it has offered.
			if api := resp.FindApiKey(req.Info().APIKey); api != nil {
				version = min(api.MaxVersion, version-1)
			} else {
				version = 0
			}
			continue
		}
		if err := resp.ErrorCode.Err(); err != nil {
			return fmt.Errorf("ApiVersionsResponse v%d: %w", used, err)
		}
		c.versions, c.oldTxns, c.used = VersionsOf(resp), hasOldTransactions(resp), false
		c.throttled = time.Now().Add(throttleTime(resp, used))
		return nil
	}
}

// Versions returns the versions that the broker supports.
func (c *Conn) Versions() Versions { return c.versions }

// Version returns the version in which a request is sent. It returns the errors
// of [Versions.Pick].
//
// In a cluster whose feature transaction.version is below 2, brokers offer
// versions of Produce, EndTxn and TxnOffsetCommit that they then reject. These
// are not used.
func (c *Conn) Version(req kwire.Message) (int16, error) {
	if c.oldTxns {
		return c.versions.pick(req, c.Limits, lastOldTransactions[kafka.Key(req.Info().APIKey)])
	}
	return c.versions.Pick(req, c.Limits)
}

// Do sends a request and returns the response, which you may keep. It uses the
// highest version that both sides support and [Conn.Limits] allows. Set and
// read the fields of new versions, even if the broker is old; see [OldForm].
//
// An error code in the response is not an error for Do. Use [Call], or check
// the response with [Err].
//
// Do not send a Produce request with Acks 0, because it has no response.
func Do[R kwire.Message](c *Conn, req Request[R]) (R, error) {
	resp := req.NewResponse()
	if err := c.RoundTrip(req, resp); err != nil {
		var none R
		return none, err
	}
	return resp, nil
}

// RoundTrip is like [Do] for programs that do not know the types of their
// messages. It decodes the response into resp, which must have the right type
// for req; kafka.NewResponse can create it. After an error, the content of resp
// is undefined.
func (c *Conn) RoundTrip(req, resp kwire.Message) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.roundTrip(context.Background(), req, resp)
}

// roundTrip is like RoundTrip for a caller that holds c.mu. The context only
// ends waiting for a throttled connection and a login.
func (c *Conn) roundTrip(ctx context.Context, req, resp kwire.Message) error {
	if wait := time.Until(c.throttled); wait > 0 {
		if err := sleep(ctx, wait); err != nil {
			return err
		}
	}
	if !c.renewAt.IsZero() && time.Now().After(c.renewAt) {
		if err := c.logIn(ctx); err != nil {
			if c.onFailure != nil {
				c.onFailure()
			}
			return err
		}
	}
	return c.roundTripNow(req, resp)
}

// roundTripNow is like roundTrip but neither waits nor logs in.
func (c *Conn) roundTripNow(req, resp kwire.Message) error {
	version, err := c.Version(req)
	if err != nil {
		return err
	}
	frame, err := c.exchange(OldForm(req, version), version)
	if err != nil {
		return err
	}
	if _, err := kafka.DecodeResponse(frame, resp, version); err != nil {
		return err
	}
	c.used = true
	if wait := throttleTime(resp, version); wait > 0 {
		c.throttled = time.Now().Add(wait)
	}
	NewForm(resp, version)
	return nil
}

// sleep waits. It returns early if the context ends, with the context's error.
func sleep(ctx context.Context, d time.Duration) error {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Call is like [Do] but also returns an error if the response contains an error
// code; see [Err]. In this case, it returns both the response and the error.
func Call[R kwire.Message](c *Conn, req Request[R]) (R, error) {
	resp, err := Do(c, req)
	if err == nil {
		err = Err(resp)
	}
	return resp, err
}

// exchange sends a request and returns the frame of the response.
func (c *Conn) exchange(req kwire.Message, version int16) ([]byte, error) {
	c.correlationID++
	var err error
	if c.request, err = kafka.AppendRequest(c.request[:0], c.correlationID, c.clientID, req, version); err != nil {
		return nil, err
	}
	fail := func(err error) ([]byte, error) {
		if c.onFailure != nil {
			c.onFailure()
		}
		if !c.used && len(c.versions) > 0 && c.sasl == nil && closed(err) {
			err = fmt.Errorf("%w: the port may need SASL", err)
		}
		return nil, fmt.Errorf("%s v%d: %w", req.Info().Name, version, err)
	}
	c.lastUsed = time.Now()
	if err := c.SetDeadline(c.lastUsed.Add(cmp.Or(c.Timeout, defaultTimeout) + waitingTime(req))); err != nil {
		return fail(err)
	}
	defer c.SetDeadline(time.Time{}) // the caller may use the connection without c
	if _, err := c.Write(c.request); err != nil {
		return fail(err)
	}
	frame, err := kwire.ReadFrame(c, nil, cmp.Or(c.MaxFrame, defaultMaxFrame))
	if err != nil {
		return fail(err)
	}
	id, err := kwire.PeekResponse(frame)
	if err == nil && id != c.correlationID {
		err = fmt.Errorf("response has correlation id %d, want %d", id, c.correlationID)
	}
	if err != nil {
		return fail(err)
	}
	return frame, nil
}

// alive reports whether the broker has kept the connection open while it was
// idle. Brokers and load balancers close idle connections, and the next request
// would fail.
func (c *Conn) alive() bool {
	if time.Since(c.lastUsed) < idleCheck {
		return true
	}
	c.SetReadDeadline(time.Now().Add(time.Millisecond))
	defer c.SetReadDeadline(time.Time{})
	c.request = append(c.request[:0], 0)
	n, err := c.Read(c.request)
	return n == 0 && errors.Is(err, os.ErrDeadlineExceeded)
}

// idleCheck is the idle time after which a connection is checked before it is
// used. The check takes a millisecond.
const idleCheck = 100 * time.Millisecond

// Err returns the first error code in a response as an error, or nil if there
// is none. The error names the field and includes the broker's message, if
// there is one. Use [errors.Is] or [errors.As] to get the code as a
// [*kerror.Error].
func Err(resp kwire.Message) error {
	for e := range kreflect.Errors(resp) {
		if e.Message != "" {
			return fmt.Errorf("%s: %s: %w: %s", resp.Info().Name, e.Path, e.Code.Err(), e.Message)
		}
		return fmt.Errorf("%s: %s: %w", resp.Info().Name, e.Path, e.Code.Err())
	}
	return nil
}
