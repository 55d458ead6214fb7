package client_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/private"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// The error must include the message that a response contains in addition to
// the code.
func TestErrWithMessage(t *testing.T) {
	resp := &kafka.CreateTopicsResponse{Topics: []kafka.CreateTopicsResponseCreatableTopicResult{
		{}, {ErrorCode: kerror.PolicyViolation, ErrorMessage: kwire.StringOf("too many")},
	}}

	const want = "CreateTopicsResponse: Topics[1].ErrorCode: Kafka error 44, POLICY_VIOLATION: too many"
	if err := kapi.Err(Received(resp)); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestNilRequestIsAnError(t *testing.T) {
	s := new(kapi.Server)
	kapi.Handle(s, func(*Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error { return nil })
	WantError(t, s.Start("127.0.0.1:0"), nil)
	t.Cleanup(func() { s.Close() })
	conn := Must(kapi.NewConn(DialTCP(t, s), "test"))

	_, err := kapi.Do(conn, (*kafka.ProduceRequest)(nil))

	WantError(t, err, kwire.ErrNullNotAllowed)
}

// If a broker does not support the newest version of ApiVersions, NewConn must
// try an older one.
func TestDialOldBroker(t *testing.T) {
	ours, theirs := net.Pipe()
	defer ours.Close()
	go func() {
		defer theirs.Close()
		for _, answer := range []string{
			"00000010 00000001 0023 00000001 0012 0000 0001",
			"00000014 00000002 0000 00000001 0003 0000 0005 00000000",
		} {
			if _, err := kwire.ReadFrame(theirs, nil, 1<<10); err != nil {
				return
			}
			theirs.Write(hextest.Bytes(t, answer))
		}
	}()

	conn, err := kapi.NewConn(ours, "test")
	if err != nil {
		t.Fatal(err)
	}
	if v, err := conn.Version(kafka.NewMetadataRequest()); v != 5 || err != nil {
		t.Errorf("Metadata has version %d, %v, want 5", v, err)
	}
}

// NewConn must give up if a broker rejects even the versions that it offers.
func TestDialRejectingBroker(t *testing.T) {
	ours, theirs := net.Pipe()
	defer ours.Close()
	asked := 0
	go func() {
		defer theirs.Close()
		for id := 1; id < 100; id++ {
			if _, err := kwire.ReadFrame(theirs, nil, 1<<10); err != nil {
				return
			}
			asked++
			theirs.Write(hextest.Bytes(t, fmt.Sprintf("00000010 %08x 0023 00000001 0012 0000 0004", id)))
		}
	}()

	if _, err := kapi.NewConn(ours, "test"); !errors.Is(err, kerror.UnsupportedVersion.Err()) {
		t.Errorf("after %d requests: got error %v, want UNSUPPORTED_VERSION", asked, err)
	}
}

// deadlineRecorder records the deadline of a connection.
type deadlineRecorder struct {
	net.Conn
	deadline time.Time
}

func (d *deadlineRecorder) SetDeadline(t time.Time) error {
	d.deadline = t
	return d.Conn.SetDeadline(t)
}

// After NewConn, a proxy may use the connection directly, so no deadline may be
// left.
func TestNewConnLeavesNoDeadline(t *testing.T) {
	conn := &deadlineRecorder{Conn: Serve(t, new(kapi.Server)).Conn}
	if _, err := kapi.NewConn(conn, "test"); err != nil || !conn.deadline.IsZero() {
		t.Errorf("error %v, deadline %v, want neither", err, conn.deadline)
	}
}

// The context must end Dial if the broker accepts the connection but does not
// answer.
func TestDialSilentBroker(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()

	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	start := time.Now()
	if _, err := kapi.Dial(ctx, l.Addr().String(), "test"); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got error %[2]v after %[1]v, want context.DeadlineExceeded", time.Since(start), err)
	}
}

// A TLS port answers a plain request with an alert. The error must mention TLS.
func TestDialTLS(t *testing.T) {
	ours, theirs := net.Pipe()
	defer ours.Close()
	go func() {
		defer theirs.Close()
		kwire.ReadFrame(theirs, nil, 1<<10)
		theirs.Write(hextest.Bytes(t, "15 0303 0002 0250"))
	}()

	_, err := kapi.NewConn(ours, "test")
	if !errors.Is(err, kwire.ErrBadLength) || !strings.Contains(err.Error(), "TLS") {
		t.Error(err)
	}
}

// The error for an empty response must be about its size, not about its
// correlation ID.
func TestEmptyResponse(t *testing.T) {
	ours, theirs := net.Pipe()
	defer ours.Close()
	go func() {
		defer theirs.Close()
		kwire.ReadFrame(theirs, nil, 1<<10)
		theirs.Write(hextest.Bytes(t, "00000000"))
	}()

	if _, err := kapi.NewConn(ours, "test"); !errors.Is(err, kwire.ErrShortBuffer) {
		t.Error(err)
	}
}

// A response that ends too early, or belongs to another request, must be an error.
func TestInvalidResponse(t *testing.T) {
	for response, want := range map[string]string{
		"00000006 00000003 0000":              "need 4 bytes, have 2", // half the number of brokers
		"0000000c 00000009 00000000 00000000": "correlation ID 9, want 3",
		"0000000c 00000003 00000000 00000000": "",
	} {
		ours, theirs := net.Pipe()
		go func() {
			defer theirs.Close()
			for _, answer := range []string{
				"00000010 00000001 0023 00000001 0012 0000 0000", // only ApiVersions v0
				"00000010 00000002 0000 00000001 0003 0000 0000", // only Metadata v0
				response,
			} {
				if _, err := kwire.ReadFrame(theirs, nil, 1<<10); err != nil {
					return
				}
				theirs.Write(hextest.Bytes(t, answer))
			}
		}()

		conn, err := kapi.NewConn(ours, "test")
		if err != nil {
			t.Fatal(err)
		}

		resp, err := kapi.Do(conn, kafka.NewMetadataRequest())
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %+v, %v, want %q", response, resp, err, want)
		}
		ours.Close()
	}
}

func TestSocketTimeoutOfDialMatchesContext(t *testing.T) {
	timeout := &net.OpError{Op: "dial", Err: os.ErrDeadlineExceeded}
	config := kapi.Config{Dial: func(ctx context.Context, addr string) (net.Conn, error) {
		if addr == "slow" {
			<-ctx.Done()
		}
		return nil, timeout
	}}

	_, err := config.Open(ShortContext(t), "slow")
	if !errors.Is(err, context.DeadlineExceeded) || !os.IsTimeout(err) {
		t.Errorf("got error %v, want a timeout that matches context.DeadlineExceeded", err)
	}

	distant, cancel := context.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	for _, ctx := range []context.Context{t.Context(), distant} {
		WantError(t, ErrOf(config.Open(ctx, "impatient")), os.ErrDeadlineExceeded) // the dialer's own limit
	}
}

func TestDoContextReturnsErrors(t *testing.T) {
	n := newNetwork()
	n.onLookup = func() error { return ErrHangUp }
	conn := Must(n.config().Open(t.Context(), "memory:0"))
	defer conn.Close()

	WantError(t, ErrOf(kapi.DoContext(t.Context(), conn, Heartbeat)), kwire.ErrUnsupportedVersion)

	// That request was never sent, so the connection can carry another.
	resp, err := kapi.DoContext(t.Context(), conn, kafka.NewMetadataRequest())
	if resp != nil || !errors.Is(err, io.EOF) {
		t.Errorf("got %v, %v; want nil, EOF", resp, err)
	}
	WantErrorText(t, ErrOf(kapi.DoContext(t.Context(), new(kapi.Conn), Heartbeat)), "not created by Dial")
}

func TestErrLooksInsideNullableStruct(t *testing.T) {
	resp := new(private.LocateResponse)
	WantError(t, kapi.Err(resp), nil)
	resp.Leader = &private.LocateResponseNode{ErrorCode: kerror.LeaderNotAvailable}
	WantError(t, kapi.Err(resp), kerror.LeaderNotAvailable.Err())
}

func TestBrokenConnSendsNothing(t *testing.T) {
	n, _ := gatedNetwork(t)
	conn := Must(n.config().Open(t.Context(), "memory:0"))
	defer conn.Close()

	conn.Timeout = 10 * time.Millisecond
	WantError(t, ErrOf(kapi.Do(conn, Heartbeat)), os.ErrDeadlineExceeded)

	n.onWrite = func() error {
		t.Error("a request was sent after a timeout")
		return nil
	}
	WantError(t, ErrOf(kapi.Do(conn, Heartbeat)), net.ErrClosed)
}

func TestProduceWithoutAcksIsNotSent(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(_ *Header, req *kafka.ProduceRequest, _ *kafka.ProduceResponse) error {
		if req.Acks == 0 {
			t.Error("the request was sent")
		}
		return nil
	})
	conn := Serve(t, &s)

	WantErrorText(t, ErrOf(kapi.Do(conn, kafka.NewProduceRequest())), "Acks 0")
	WantError(t, ErrOf(kapi.Do(conn, &kafka.ProduceRequest{Acks: 1})), nil)
}
