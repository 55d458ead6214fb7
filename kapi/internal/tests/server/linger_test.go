package server_test

import (
	"context"
	"io"
	"net"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// lingerTime is the wait that the comment of Shutdown promises.
const lingerTime = 500 * time.Millisecond

// The frames for shutDownAfter.
var (
	answered   = heartbeatFrame("")
	unanswered = FrameToAnswer(&kafka.ProduceRequest{Acks: 0}, 7)
	halfLinger []byte // stands for a pause of half of lingerTime
)

// Such a producer keeps writing during the wait, and the server would discard its records.
func TestShutdownDoesNotWaitForProducerWithoutAcks(t *testing.T) {
	for name, frames := range map[string][][]byte{
		"no response":  {unanswered},
		"old response": {answered, halfLinger, halfLinger, unanswered},
	} {
		t.Run(name, func(t *testing.T) {
			conn := shutDownAfter(t, frames)

			if conn.lateReads > 0 {
				t.Error("Shutdown read and discarded requests, want it to close the connection at once")
			}
		})
	}
}

func TestShutdownCountsWaitAfterAcks0FromLastResponse(t *testing.T) {
	conn := shutDownAfter(t, [][]byte{answered, halfLinger, unanswered})

	if most := lingerTime / 2; conn.wait > most {
		t.Errorf("Shutdown discarded requests for %v, want at most %v", conn.wait, most)
	}
}

// The connection must not be read at all, because a wrapper may not let a deadline end that read.
func TestShutdownDoesNotWaitAfterRunningProduceWithoutAcks(t *testing.T) {
	unwrapped := func(c net.Conn) net.Conn { return c }
	for name, test := range map[string]struct {
		wrap       func(net.Conn) net.Conn
		handlerErr error
	}{
		"handler succeeds":         {wrap: unwrapped},
		"handler fails":            {wrap: unwrapped, handlerErr: io.ErrNoProgress},
		"wrapper renews deadline":  {wrap: func(c net.Conn) net.Conn { return readTimeoutConn{c} }},
		"wrapper ignores deadline": {wrap: func(c net.Conn) net.Conn { return deadlineIgnoringConn{c} }},
	} {
		t.Run(name, func(t *testing.T) {
			var s kapi.Server
			LogToTest(t, &s)
			g := NewGate(t)
			kapi.Handle(&s, func(*Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error {
				g.Hold()
				return test.handlerErr
			})
			client, server := net.Pipe()
			defer client.Close()
			conn := &lingerRecorder{Conn: test.wrap(server)}
			go s.Serve(&singleListener{conn: conn, closed: make(chan struct{})})
			Must(client.Write(produceWithoutAcks()))
			g.Await(t, 1)

			WantError(t, s.Shutdown(ShortContext(t)), context.DeadlineExceeded)
			g.Open()
			ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
			defer cancel()
			if err := s.Shutdown(ctx); err != nil {
				t.Fatalf("Shutdown() = %v, want nil", err)
			}

			if conn.lateReads > 0 {
				t.Error("Shutdown read and discarded requests, want it to close the connection at once")
			}
		})
	}
}

func TestShutdownGivesTheLastResponseTimeToArrive(t *testing.T) {
	tooNew := frameWithoutBody(kafka.KeyApiVersions, 99) // gets a response too

	for name, test := range map[string]struct {
		frames [][]byte
		want   time.Duration // from the first request
	}{
		"no Acks 0":                {frames: [][]byte{answered}, want: lingerTime},
		"before Acks 0":            {frames: [][]byte{answered, unanswered}, want: lingerTime},
		"after Acks 0":             {frames: [][]byte{unanswered, answered, halfLinger, halfLinger}, want: 2 * lingerTime},
		"undecodable after Acks 0": {frames: [][]byte{unanswered, tooNew, halfLinger, halfLinger}, want: 2 * lingerTime},
	} {
		t.Run(name, func(t *testing.T) {
			start := time.Now()

			conn := shutDownAfter(t, test.frames)

			if got := conn.end.Sub(start); got < test.want {
				t.Errorf("the wait ended %v after the first request, want at least %v", got, test.want)
			}
		})
	}
}

func TestShutdownCountsWaitAfterAcks0FromEndOfSlowWrite(t *testing.T) {
	const pause = lingerTime / 2
	readSlowly := func(client net.Conn) {
		client.Read(make([]byte, 1))
		time.Sleep(pause) // a pipe has no buffer, so the server is still writing
		io.Copy(io.Discard, client)
	}
	start := time.Now()

	conn := shutDownWithReader(t, [][]byte{answered, unanswered}, readSlowly)

	if got, want := conn.end.Sub(start), pause+lingerTime; got < want {
		t.Errorf("the wait ended %v after the first request, want at least %v", got, want)
	}
}

// shutDownAfter serves the frames on one connection, and then shuts the server down.
func shutDownAfter(t *testing.T, frames [][]byte) *lingerRecorder {
	return shutDownWithReader(t, frames, func(client net.Conn) { io.Copy(io.Discard, client) })
}

// shutDownWithReader is like shutDownAfter, with a function that reads the responses.
func shutDownWithReader(t *testing.T, frames [][]byte, read func(client net.Conn)) *lingerRecorder {
	served := make(chan struct{}, len(frames))
	s := kapi.Server{Observe: func(context.Context, kapi.RequestStats) { served <- struct{}{} }}
	kapi.Handle(&s, func(*Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error { return nil })
	client, server := net.Pipe()
	defer client.Close()
	conn := &lingerRecorder{Conn: server}
	go s.Serve(&singleListener{conn: conn, closed: make(chan struct{})})
	go read(client)

	for _, frame := range frames {
		if isPause := frame == nil; isPause {
			time.Sleep(lingerTime / 2)
			continue
		}
		WantError(t, kwire.WriteFrame(client, frame), nil)
		<-served
	}

	WantError(t, s.Shutdown(t.Context()), nil)
	if !conn.halfClosed {
		t.Fatal("the connection was closed without a half-close")
	}
	return conn
}

// A lingerRecorder records the wait that follows CloseWrite, and cuts it short.
type lingerRecorder struct {
	net.Conn
	halfClosed bool
	lateReads  int           // after CloseWrite
	wait       time.Duration // the time allowed for those reads
	end        time.Time     // their deadline, or else the time of Close
}

func (c *lingerRecorder) CloseWrite() error {
	c.halfClosed = true
	return nil
}

func (c *lingerRecorder) SetReadDeadline(deadline time.Time) error {
	if !c.halfClosed {
		return c.Conn.SetReadDeadline(deadline)
	}
	c.end, c.wait = deadline, time.Until(deadline)
	return c.Conn.SetReadDeadline(time.Now())
}

func (c *lingerRecorder) Read(b []byte) (int, error) {
	if c.halfClosed {
		c.lateReads++
	}
	return c.Conn.Read(b)
}

func (c *lingerRecorder) Close() error {
	if c.end.IsZero() {
		c.end = time.Now()
	}
	return c.Conn.Close()
}
