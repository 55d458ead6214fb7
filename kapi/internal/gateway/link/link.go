// Package link is a gateway's connection to a broker. It sends requests as they are, and matches the responses.
//
// A kapi.Conn would not do, because it has its own handshake, header, pauses and timeouts, and those must be the
// client's. Unlike a Conn, a link always has a reader, which notices at once if the broker hangs up. It touches
// only its own connection, and keeps nothing of a request once it has sent it.
package link

import (
	"bufio"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/server/frames"
	"github.com/kgen-go/kgen/kapi/internal/server/stall"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/binding"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/legacy"
	"github.com/kgen-go/kgen/kwire"
)

// A Link is a gateway's connection to a broker.
type Link struct {
	conn  net.Conn
	addr  string
	stall *stall.Timer // runs while a response is due

	hasHistory bool          // only the sender uses it
	frames     frames.Reader // only the reader uses it

	mu         sync.Mutex
	due        []*Due    // oldest first
	answeredAt time.Time // when the last response arrived
	cause      error     // why the link has ended, or nil
}

var errRetired = errors.New("the gateway has no use for it")

// A Memory says where a link puts a response.
type Memory int

const (
	Fresh  Memory = iota // in memory that anyone may keep
	Pooled               // in a buffer that the sender releases; see [Due.Buffer]
)

// A Due is the response to a request that a link has sent.
type Due struct {
	id       int32
	version  int16
	memory   Memory
	patience time.Duration // counts from when the earlier responses have arrived

	done   chan struct{} // closed once the fields below are set
	frame  []byte
	buffer *frames.Buffer // that holds frame, or nil
	err    error
}

// New takes over conn until ctx is canceled. It calls onEnd when the link has ended, unless by Retire.
func New(ctx context.Context, conn net.Conn, addr string, onEnd func()) *Link {
	l := &Link{conn: conn, addr: addr, stall: stall.New(conn)}
	go func() {
		defer context.AfterFunc(ctx, func() { l.End(context.Canceled) })()
		l.End(l.read())
		if !errors.Is(l.cause, errRetired) { // the cause is final
			onEnd()
		}
	}()
	return l
}

// Addr returns the address of the broker.
func (l *Link) Addr() string { return l.addr }

// HasHistory reports whether the link has carried more than ApiVersions, so that no other can replace it.
// Calls must not overlap with those of Send.
func (l *Link) HasHistory() bool { return l.hasHistory }

// IsQuiet reports whether the link is open, but has carried nothing for a duration.
func (l *Link) IsQuiet(d time.Duration) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.cause == nil && len(l.due) == 0 && time.Since(l.answeredAt) >= d
}

// Send writes a request in the version of h. Calls must not overlap.
func (l *Link) Send(h kafka.RequestHeader, req kwire.Message, memory Memory) (*Due, error) {
	out, err := encode(h, req)
	if err != nil {
		return nil, err
	}

	due := &Due{
		id:       h.CorrelationId,
		version:  h.RequestApiVersion,
		memory:   memory,
		patience: stall.DefaultLimit,
		done:     make(chan struct{}),
	}
	if wait := apis.Of(req).Wait; wait != nil {
		due.patience += wait(byname.Body(req))
	}
	if err := l.expect(due); err != nil {
		return nil, err
	}
	l.hasHistory = l.hasHistory || !apis.BelongsTo(req, kafka.KeyApiVersions)
	if err := out.Send(l.conn); err != nil {
		l.End(err) // which fails due
	}
	return due, nil
}

func encode(h kafka.RequestHeader, req kwire.Message) (frames.Frame, error) {
	version := h.RequestApiVersion
	headerVersion, err := apis.RequestHeaderVersion(req, version)
	if err != nil {
		return frames.Frame{}, err
	}
	if req, err = legacy.OldForm(req, version); err != nil {
		return frames.Frame{}, err
	}

	h.RequestApiKey = req.Info().APIKey
	return frames.Request(&h, headerVersion, req, version)
}

func (l *Link) expect(due *Due) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.cause != nil {
		return l.cause
	}
	if l.due = append(l.due, due); len(l.due) == 1 {
		l.stall.Start(due.patience)
	}
	return nil
}

// read returns the reason why it has stopped.
func (l *Link) read() error {
	r := bufio.NewReader(l.conn)
	for {
		frame, buffer, err := l.readFrame(r)
		if err == nil {
			err = l.match(frame, buffer)
		}
		if err != nil {
			return err
		}
	}
}

// readFrame returns the next response, and the buffer that holds it, if any.
func (l *Link) readFrame(r *bufio.Reader) ([]byte, *frames.Buffer, error) {
	prefix, err := r.Peek(4) // first, because the request may not have been sent yet
	if err != nil {
		return nil, nil, err
	}
	size := binary.BigEndian.Uint32(prefix)
	if size > frames.MaxPooled || !l.expectsPooled() {
		frame, err := kwire.ReadFrame(r, nil, math.MaxInt32) // the client and the broker have agreed on the size
		return frame, nil, err
	}

	r.Discard(len(prefix))
	buffer, err := l.frames.Read(r, int(size))
	if err != nil {
		return nil, nil, err
	}
	return buffer.Frame(), buffer, nil
}

func (l *Link) expectsPooled() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.due) > 0 && l.due[0].memory == Pooled
}

// match gives a response to the oldest request.
func (l *Link) match(frame []byte, buffer *frames.Buffer) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.due) == 0 {
		return errors.New("it has sent data without a request")
	}
	oldest := l.due[0]
	if id, err := kwire.PeekResponse(frame); err != nil || id != oldest.id {
		return cmp.Or(err, fmt.Errorf("its response has correlation ID %d, want %d", id, oldest.id))
	}

	oldest.frame, oldest.buffer, l.answeredAt = frame, buffer, l.stall.Now()
	close(oldest.done)
	if l.due = slices.Delete(l.due, 0, 1); len(l.due) > 0 {
		l.stall.Start(l.due[0].patience)
	} else {
		l.stall.Stop()
	}
	return nil
}

// End closes the link, and fails all requests that have no response. Only the first call counts.
func (l *Link) End(cause error) {
	defer l.conn.Close() // without the lock, because TLS can wait for a peer that has stopped reading
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.cause != nil {
		return
	}

	l.cause = fmt.Errorf("the connection to broker %s has ended: %w", l.addr, cause)
	l.stall.Release()
	for _, due := range l.due {
		due.err = l.cause
		close(due.done)
	}
	l.due = nil
}

// Retire ends the link without consequences for its client.
func (l *Link) Retire() { l.End(errRetired) }

// Version returns the version of the request.
func (due *Due) Version() int16 { return due.version }

// Size returns the size of the response, once Await has succeeded.
func (due *Due) Size() int { return len(due.frame) }

// Buffer returns the memory of a Pooled response, once Await has succeeded. It is nil if the response is too large for the
// pool. Only the decoded bytes fields alias it. The link never releases it.
func (due *Due) Buffer() *frames.Buffer { return due.buffer }

// Await decodes the response into resp. If ctx is canceled first, the link discards the response.
func (due *Due) Await(ctx context.Context, resp kwire.Message) error {
	select {
	case <-due.done:
	case <-ctx.Done():
		return ctx.Err()
	}
	if due.err != nil {
		return due.err
	}

	version := due.version
	if apis.BelongsTo(resp, kafka.KeyApiVersions) && apis.IsVersionRejected(due.frame) {
		version = 0
	}
	if _, err := kafka.DecodeResponseWith(due.frame, resp, version, kwire.Lenient); err != nil {
		return fmt.Errorf("the broker's response: %w", err)
	}
	legacy.NewForm(resp, version)
	return nil
}

// RoundTrip sends a request of the gateway itself, and waits for its response.
func (l *Link) RoundTrip(ctx context.Context, clientID kwire.NullString, version int16, req, resp kwire.Message) error {
	due, err := l.Send(kafka.RequestHeader{RequestApiVersion: version, ClientId: clientID}, req, Fresh)
	if err != nil {
		return err
	}
	return due.Await(ctx, resp)
}

// MetadataVersion is the version for BrokersRequest. All brokers since Kafka 1.0 have it.
const MetadataVersion = 4

// BrokersRequest returns a request that needs no rights, but that a broker with SASL serves only within a session.
func BrokersRequest() *kafka.MetadataRequest {
	return &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{}}
}

// Brokers returns the brokers of the cluster, or an error if the broker does not serve the link's client.
func (l *Link) Brokers(ctx context.Context) ([]kafka.MetadataResponseBroker, error) {
	resp := kafka.NewMetadataResponse()
	err := l.RoundTrip(ctx, kwire.StringOf(binding.ClientSoftwareName), MetadataVersion, BrokersRequest(), resp)
	if err == nil && len(resp.Brokers) == 0 { // how Kafka refuses it in the middle of an exchange
		err = errors.New("its response to Metadata lists no brokers")
	}
	return resp.Brokers, err
}
