package server_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func heartbeatFrame(group string) []byte {
	return FrameToAnswer(&kafka.HeartbeatRequest{GroupId: group}, 4)
}

// frameWithoutBody returns a flexible request header.
func frameWithoutBody(key kafka.Key, version int16) []byte {
	frame := make([]byte, 11)
	binary.BigEndian.PutUint16(frame, uint16(key))
	binary.BigEndian.PutUint16(frame[2:], uint16(version))
	return frame
}

// waysToServe serve one request, and return all that the server has sent.
var waysToServe = map[string]func(t *testing.T, s *kapi.Server, frame []byte) []byte{
	"Answer": func(_ *testing.T, s *kapi.Server, frame []byte) []byte {
		defer func() { recover() }()
		out, _ := s.Answer(frame)
		return out
	},
	"ServeConn": func(_ *testing.T, s *kapi.Server, frame []byte) []byte {
		var in bytes.Buffer
		kwire.WriteFrame(&in, frame)
		client, server := net.Pipe()
		go func() {
			defer server.Close()
			s.ServeConn(replayConn{server, bytes.NewReader(in.Bytes())})
		}()
		return Must(io.ReadAll(client))
	},
	"Start": func(t *testing.T, s *kapi.Server, frame []byte) []byte {
		WantError(t, s.Start("127.0.0.1:0"), nil)
		defer s.Close()
		conn := DialTCP(t, s).(*net.TCPConn)
		kwire.WriteFrame(conn, frame)
		conn.CloseWrite()
		return Must(io.ReadAll(conn))
	},
}

func TestServerObservesEachRequestOnce(t *testing.T) {
	produce := func(acks int16) []byte {
		req := &kafka.ProduceRequest{Acks: acks}
		kwire.Add(&kwire.Add(&req.TopicData).PartitionData)
		return FrameToAnswer(req, 9)
	}
	tests := map[string]struct {
		frame []byte
		want  string
	}{
		"success":            {heartbeatFrame("g"), "Heartbeat v4"},
		"throttle":           {heartbeatFrame("throttle"), "Heartbeat v4 3ms"},
		"Kafka error":        {heartbeatFrame("refuse"), "Heartbeat v4 NOT_COORDINATOR"},
		"other error":        {heartbeatFrame("hang up"), "Heartbeat v4 failed"},
		"panic":              {heartbeatFrame("panic"), "Heartbeat v4 failed"},
		"failed partition":   {produce(1), "Produce v9 INVALID_RECORD"},
		"Acks 0":             {FrameToAnswer(new(kafka.ProduceRequest), 9), "Produce v9"},
		"failed Acks 0":      {produce(0), "Produce v9 INVALID_RECORD"},
		"ApiVersions":        {FrameToAnswer(kafka.NewApiVersionsRequest(), 0), "ApiVersions v0"},
		"future ApiVersions": {frameWithoutBody(kafka.KeyApiVersions, 99), "ApiVersions v-1 UNSUPPORTED_VERSION"},
		"no handler":         {FrameToAnswer(kafka.NewListGroupsRequest(), 0), "ListGroups v0 UNSUPPORTED_VERSION"},
		"unknown version":    {frameWithoutBody(kafka.KeyHeartbeat, 99), "Heartbeat v-1 failed"},
		"unknown key":        {frameWithoutBody(999, 0), " v-1 failed"},
		"malformed body":     {frameWithoutBody(kafka.KeyHeartbeat, 4), "Heartbeat v4 failed"},
		"malformed header":   {[]byte{0, 0}, " v-1 failed"},
		"raw SASL token":     {[]byte("\x00user\x00secret"), " v-1 failed"},
	}
	for name, test := range tests {
		for way, serve := range waysToServe {
			t.Run(name+"/"+way, func(t *testing.T) {
				s, seen := NewObservedServer()

				out := serve(t, s, test.frame)

				seen.Want(t, test.want)
				got := seen.Await(t, 1)
				if got.RequestBytes != 4+len(test.frame) || got.ResponseBytes != len(out) {
					t.Errorf("got %+v, want %d and %d bytes", got, 4+len(test.frame), len(out))
				}
				if text := fmt.Sprintf("%+v", got); strings.Contains(text, "secret") {
					t.Errorf("the stats reveal a secret: %s", text)
				}
			})
		}
	}
}

// After SaslHandshake version 0, a client sends its password without a request header.
func TestServerObservesNoPartOfPassword(t *testing.T) {
	s, seen := NewObservedServer()

	s.Answer([]byte("\x00user\x00one secret"))
	s.Answer([]byte("\x00user\x00another secret"))

	if one, other := seen.Await(t, 1).Err, seen.Await(t, 2).Err; one.Error() != other.Error() {
		t.Errorf("the error depends on the password: got %q and %q", one, other)
	}
}

func TestServerLogsDetailsUnlessFrameMayBeToken(t *testing.T) {
	const hidden = "RequestHeader v1: at byte 0: not a known request (is it a SASL token without a header?)"
	for name, test := range map[string]struct {
		frame []byte
		want  string
	}{
		"token":               {[]byte("\x00svc\x00one secret"), hidden},
		"token with identity": {[]byte("svc\x00svc\x00one secret"), hidden},
		"malformed header":    {frameWithoutBody(kafka.KeyHeartbeat, 4)[:9], "ClientId at byte 8: need 2 bytes"},
		"malformed body":      {frameWithoutBody(kafka.KeyHeartbeat, 4), "GroupId at byte 0"},
		"unknown version":     {frameWithoutBody(kafka.KeyHeartbeat, 99), "HeartbeatRequest v99"},
		"unknown key":         {frameWithoutBody(999, 0), "999"},
	} {
		t.Run(name, func(t *testing.T) {
			var logged error
			s := &kapi.Server{Log: func(err error) { logged = err }}

			waysToServe["ServeConn"](t, s, test.frame)

			WantErrorText(t, logged, test.want)
		})
	}
}

func TestServerObservesLargeResponse(t *testing.T) {
	withAndWithoutLock(t, func(t *testing.T, s *kapi.Server) {
		var seen StatsLog
		s.Observe = seen.Observe
		serveRecords(t, s, newRecords)

		want := 4 + len(sendFrame(DialTCP(t, s), fetchFrame(3, 100_000, 12)))

		if got := seen.Await(t, 1).ResponseBytes; got != want {
			t.Errorf("ResponseBytes = %d, want %d", got, want)
		}
	})
}

func TestServerObservesOversizedFrame(t *testing.T) {
	s, seen := NewObservedServer()
	s.MaxFrame = 5

	s.ServeConn(sendAndHangUp(new(kafka.HeartbeatRequest)))

	seen.Want(t, " v-1 failed")
	WantError(t, seen.Await(t, 1).Err, kwire.ErrBadLength)
}

func TestServerObservesAbandonedRequests(t *testing.T) {
	s, seen := NewObservedServer()

	s.ServeConn(sendAndHangUp(
		&kafka.HeartbeatRequest{GroupId: "wait"}, new(kafka.HeartbeatRequest), new(kafka.ProduceRequest)))

	seen.Want(t, "Heartbeat v0 failed", "Heartbeat v0 failed", "Produce v3")
	WantError(t, seen.Await(t, 1).Err, context.Canceled)
	WantError(t, seen.Await(t, 2).Err, context.Canceled)
}

func TestServerObservesFailedWrite(t *testing.T) {
	s, seen := NewObservedServer()

	s.ServeConn(sendAndHangUp(kafka.NewApiVersionsRequest()))

	if got := seen.Await(t, 1); !errors.Is(got.Err, io.ErrClosedPipe) || got.ResponseBytes != 0 {
		t.Errorf("got %+v, want the error of the write, and no response", got)
	}
	WantError(t, seen.Await(t, 1).Err, context.Canceled)
}

// A gateway's handler fails with io.EOF if its own connection to a broker breaks.
func TestServerObservesNoDisconnectInHandlersError(t *testing.T) {
	s, seen := NewObservedServer()
	kapi.Handle(s, func(*Header, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return io.EOF })

	waysToServe["Start"](t, s, heartbeatFrame("g"))

	if err := seen.Await(t, 1).Err; !errors.Is(err, io.EOF) || errors.Is(err, context.Canceled) {
		t.Errorf("Err = %v, want only io.EOF", err)
	}
}

func TestServerObservesClientID(t *testing.T) {
	const (
		correlationID = "\x00\x00\x00\x01"
		billing       = correlationID + "\x00\x07billing"
	)
	// Each frame starts with the API key and the version. ListGroups, key 16, has no body in version 0.
	tests := map[string]struct{ frame, want string }{
		"handler changes it": {"\x00\x10\x00\x00" + billing, "billing"},
		"no handler":         {"\x00\x12\x00\x00" + billing, "billing"},
		"malformed body":     {"\x00\x10\x00\x00" + billing + "excess", "billing"},
		"unknown version":    {"\x00\x10\x00\x63" + billing + "\x00", "billing"},
		"null":               {"\x00\x10\x00\x00" + correlationID + "\xff\xff", ""},
		"header lacks tags":  {"\x00\x10\x00\x03" + billing, ""},
		"raw SASL token":     {"\x00unknown\x00" + strings.Repeat("secret", 30), ""},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			s, seen := NewObservedServer()
			kapi.Handle(s, func(h *Header, _ *kafka.ListGroupsRequest, _ *kafka.ListGroupsResponse) error {
				h.ClientId = kwire.StringOf("gateway")
				return nil
			})
			frame := []byte(test.frame)

			s.Answer(frame)
			clear(frame) // the ID must not alias it

			if got := seen.Await(t, 1).ClientID; got != test.want {
				t.Errorf("ClientID = %q, want %q", got, test.want)
			}
		})
	}
}

func TestServerObservesFewLabels(t *testing.T) {
	labels := map[string]bool{}
	s := &kapi.Server{Observe: func(_ context.Context, s kapi.RequestStats) {
		labels[fmt.Sprint(s.API, s.Version, s.Broker, s.Code)] = true
	}}
	LogToTest(t, s)

	for n := math.MinInt16; n <= math.MaxInt16; n++ {
		s.Answer(frameWithoutBody(kafka.Key(n), int16(n)))
		s.Answer(frameWithoutBody(kafka.KeyApiVersions, int16(n)))
	}

	t.Log(len(labels), "sets of labels")
	if len(labels) > 200 {
		t.Error("want about one set for each API")
	}
}

func TestServerObservesCodeUnderLock(t *testing.T) {
	const delay = 20 * time.Millisecond
	shared := []kafka.MetadataResponseTopic{{Name: kwire.StringOf("t"), ErrorCode: kerror.LeaderNotAvailable}}
	s, seen := NewObservedServer()
	s.Lock = unlockHook(func() { clear(shared); time.Sleep(delay) })
	kapi.Handle(s, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Topics = shared
		return nil
	})

	Must(s.Answer(FrameToAnswer(kafka.NewMetadataRequest(), 12)))

	seen.Want(t, "Metadata v12 LEADER_NOT_AVAILABLE")
	if got := seen.Await(t, 1).Duration; got < delay {
		t.Errorf("Duration = %v, want at least %v", got, delay)
	}
}

func TestServerObserverMaySendRequests(t *testing.T) {
	type connKey struct{}
	for _, group := range []string{"g", "panic"} {
		s, seen := NewObservedServer()
		s.ConnContext = func(ctx context.Context, c net.Conn) context.Context { return context.WithValue(ctx, connKey{}, c) }
		s.Observe = func(ctx context.Context, stats kapi.RequestStats) {
			seen.Observe(ctx, stats)
			if ctx.Value(connKey{}) != nil {
				s.Addr()                      // needs the server's own lock
				s.Answer(heartbeatFrame("g")) // needs Lock
			}
		}

		waysToServe["Start"](t, s, heartbeatFrame(group))

		WantError(t, seen.Await(t, 2).Err, nil)
	}
}

func TestServerObserverPanics(t *testing.T) {
	var logged error
	s, _ := NewObservedServer()
	s.Log = func(err error) { logged = err }
	s.Observe = func(context.Context, kapi.RequestStats) { panic("in Observe") }

	for range 2 {
		if out := waysToServe["ServeConn"](t, s, heartbeatFrame("g")); len(out) == 0 {
			t.Error("the client got no response")
		}
		WantErrorText(t, logged, "in Observe")
	}
}
