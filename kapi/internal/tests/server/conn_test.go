package server_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func TestOldClientLeavesHandlerDataAlone(t *testing.T) {
	shared := &kafka.MetadataResponse{Topics: []kafka.MetadataResponseTopic{{
		Name:                      kwire.StringOf("orders"),
		TopicId:                   kwire.UUID{1},
		TopicAuthorizedOperations: 8,
		Partitions:                []kafka.MetadataResponsePartition{{LeaderId: 1, LeaderEpoch: 5}},
	}}}
	want := kreflect.Clone(shared)

	var s kapi.Server
	kapi.Handle(&s, func(_ *Header, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		*resp = *shared
		if len(req.Topics) > 0 {
			return kerror.InvalidRequest.Err()
		}
		return nil
	})
	c := Start(t, &s)

	for version := range int16(13) {
		c.Limits = kapi.Versions{kafka.KeyMetadata: {Highest: version}}
		Must(c.Metadata(t.Context()))
		Must(c.Metadata(t.Context(), "failing"))
		if !reflect.DeepEqual(shared, want) {
			t.Fatalf("after v%d, the handler's data is %+v", version, shared)
		}
	}
}

// An unlockHook is a lock that calls a function when it is released.
type unlockHook func()

func (unlockHook) Lock()     {}
func (f unlockHook) Unlock() { f() }

func TestResponseIsEncodedUnderLock(t *testing.T) {
	var groups []kafka.ListGroupsResponseListedGroup
	kwire.Add(&groups).GroupId = "locked"
	s := kapi.Server{Lock: unlockHook(func() { groups[0].GroupId = "unlocked" })}
	kapi.Handle(&s, func(_ *Header, _ *kafka.ListGroupsRequest, resp *kafka.ListGroupsResponse) error {
		resp.Groups = groups
		return nil
	})
	WantLog(t, Must(kapi.Do(Serve(t, &s), kafka.NewListGroupsRequest())), `{Groups: [{GroupId: "locked"}]}`)
}

func TestPanicClosesOneConnection(t *testing.T) {
	logged := make(chan error, 1)
	s := kapi.Server{Lock: new(sync.Mutex), Log: func(err error) { logged <- err }}
	kapi.Handle(&s, func(_ *Header, _ *kafka.DeleteGroupsRequest, resp *kafka.DeleteGroupsResponse) error {
		resp.Results[0].ErrorCode = kerror.None
		return nil
	})
	first, second := Serve(t, &s), Serve(t, &s)

	if _, err := kapi.Do(first, &kafka.DeleteGroupsRequest{}); err == nil {
		t.Error("got a response from a handler that panicked")
	}
	WantErrorText(t, <-logged, t.Name()) // in the stack trace
	WantError(t, ErrOf(kapi.Call(second, &kafka.DeleteGroupsRequest{GroupsNames: []string{"g"}})), nil)
}

// The checklist for servers relies on this: if a later batch were stored, its producer could take
// the failed one for delivered.
func TestHandlersErrorStopsPipelinedRequests(t *testing.T) {
	handled := 0
	s := kapi.Server{Log: func(error) {}}
	kapi.Handle(&s, func(*Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error {
		handled++
		return errors.New("the backend is unavailable")
	})

	// With sendAndHangUp, a failed write would also stop a server that responds and continues.
	client, server := socketPair(t)
	frame := Must(kafka.AppendRequest(nil, 1, "", &kafka.ProduceRequest{Acks: -1}, 9))
	Must(client.Write(bytes.Repeat(frame, 3)))
	client.Close()

	s.ServeConn(server)

	if handled != 1 {
		t.Errorf("%d requests were handled, want only the one that failed", handled)
	}
}

func TestCloseEndsServe(t *testing.T) {
	var s kapi.Server
	l := Must(net.Listen("tcp", "127.0.0.1:0"))
	wait := Background(t, 1, func(int) { WantError(t, s.Serve(l), nil) })
	if got := s.Addr(); got.String() != l.Addr().String() {
		t.Errorf("Addr() = %v, want %v", got, l.Addr())
	}
	WantError(t, s.Close(), nil)
	wait()

	late := Must(net.Listen("tcp", "127.0.0.1:0"))
	WantError(t, s.Serve(late), nil)
	WantError(t, late.Close(), net.ErrClosed)
}

func TestShutdownFinishesRunningRequests(t *testing.T) {
	var s kapi.Server
	openConns := CountConns(&s)
	g := NewGate(t)
	kapi.HandleContext(&s,
		func(ctx context.Context, _ *Header, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
			g.Hold()
			return ctx.Err()
		})

	idle, busy := Serve(t, &s), Serve(t, &s)
	wait := Background(t, 1, func(int) { WantError(t, ErrOf(kapi.Call(busy, Heartbeat)), nil) })
	g.Await(t, 1)

	WantError(t, s.Shutdown(ShortContext(t)), context.DeadlineExceeded)
	WantError(t, ErrOf(idle.Read(make([]byte, 1))), io.EOF)

	g.Open()
	WantError(t, s.Shutdown(t.Context()), nil)
	if n := openConns(); n != 0 {
		t.Errorf("%d connections after Shutdown", n)
	}
	wait()
}

func TestHandlerContextEndsWithConnection(t *testing.T) {
	for _, side := range []string{"client", "server"} {
		var s kapi.Server
		contexts := make(chan context.Context, 2)
		kapi.HandleContext(&s,
			func(ctx context.Context, _ *Header, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
				contexts <- ctx
				<-ctx.Done()
				return ctx.Err()
			})

		conn := Serve(t, &s)
		frame := Must(kafka.AppendRequest(nil, 1, "", Heartbeat, 0))
		Must(conn.Write(frame))
		ctx := <-contexts
		Must(conn.Write(frame)) // a pipelined request must not hide the disconnect
		WantError(t, ctx.Err(), nil)

		map[string]io.Closer{"client": conn, "server": &s}[side].Close()
		Eventually(t, "closing the "+side+" cancels the context", func() bool { return ctx.Err() != nil })
	}
}

func TestConnContextHoldsStateAcrossPipelinedRequests(t *testing.T) {
	type key struct{}
	type state struct {
		peer     net.Addr
		requests int
	}
	s := kapi.Server{ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
		return context.WithValue(ctx, key{}, &state{peer: conn.RemoteAddr()})
	}}
	kapi.HandleContext(&s,
		func(ctx context.Context, _ *Header, _ *kafka.SyncGroupRequest, resp *kafka.SyncGroupResponse) error {
			st := ctx.Value(key{}).(*state)
			st.requests++
			resp.Assignment = fmt.Append(nil, st.peer, st.requests)
			return ctx.Err()
		})

	frame := Must(kafka.AppendRequest(nil, 1, "", &kafka.SyncGroupRequest{GroupId: strings.Repeat("g", 1000)}, 0))
	for range 2 {
		conn := Serve(t, &s)
		Must(conn.Write(bytes.Repeat(frame, 10)))
		for i := range 10 {
			got, want := Must(kwire.ReadFrame(conn, nil, 100)), fmt.Append(nil, conn.LocalAddr(), i+1)
			if !bytes.HasSuffix(got, want) {
				t.Errorf("got response %q, want assignment %q", got, want)
			}
		}
	}
}

func TestIdleTimeout(t *testing.T) {
	s := kapi.Server{IdleTimeout: 5 * time.Millisecond}
	LogToTest(t, &s)
	frame := Must(kafka.AppendRequest(nil, 1, "", Heartbeat, 0))
	// The client sends nothing, stalls within a request, or does not read the response.
	for _, sent := range [][]byte{nil, frame[:6], frame} {
		client, server := net.Pipe()
		go client.Write(sent)
		Background(t, 1, func(int) { s.ServeConn(server) })()
		client.Close()
	}
}

func TestPrefilledSnapshotHasPosition(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(*Header, *kafka.FetchSnapshotRequest, *kafka.FetchSnapshotResponse) error { return nil })
	req := &kafka.FetchSnapshotRequest{Topics: []kafka.FetchSnapshotRequestTopicSnapshot{{
		Partitions: []kafka.FetchSnapshotRequestPartitionSnapshot{{Position: 4096}},
	}}}

	outline := req.NewResponse()
	kreflect.Outline(outline, req, 1)
	for _, resp := range []*kafka.FetchSnapshotResponse{outline, Must(kapi.Do(Serve(t, &s), req))} {
		if got := resp.Topics[0].Partitions[0].Position; got != 4096 {
			t.Errorf("Position = %d, want 4096", got)
		}
	}
}

// Closing a socket with unread input resets it, which discards unsent output.
func TestShutdownDeliversResponseToPipeliningClient(t *testing.T) {
	var s kapi.Server
	g := NewGate(t)
	kapi.Handle(&s, func(_ *Header, _ *kafka.SyncGroupRequest, resp *kafka.SyncGroupResponse) error {
		resp.Assignment = make([]byte, 4<<20)
		return g.Hold()
	})

	conn := Serve(t, &s)
	request := Must(kafka.AppendRequest(nil, 1, "test", kafka.NewSyncGroupRequest(), 3))
	Must(conn.Write(request))
	g.Await(t, 1)
	Must(conn.Write(request))

	WantError(t, s.Shutdown(ShortContext(t)), context.DeadlineExceeded)
	g.Open()

	WantError(t, ErrOf(kwire.ReadFrame(conn, nil, 8<<20)), nil)
	WantError(t, ErrOf(conn.Read(make([]byte, 1))), io.EOF)
	if n := g.Arrived.Load(); n != 1 {
		t.Errorf("%d requests were handled, want 1", n)
	}
}

func TestFailedTLSHandshakeIsLogged(t *testing.T) {
	var logged error
	s := kapi.Server{Log: func(err error) { logged = err }}
	client, server := net.Pipe()
	defer client.Close()
	go kapi.NewConn(client, "plaintext")

	s.ServeConn(tls.Server(server, new(tls.Config)))
	WantErrorText(t, logged, "tls:")
}

func TestPrefilledRecordsAreNotNull(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(_ *Header, _ *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		resp.Responses[0].Partitions[0].ErrorCode = kerror.OffsetOutOfRange
		return nil
	})

	req := kafka.NewFetchRequest()
	req.Topics = []kafka.FetchRequestTopic{{Topic: "t", Partitions: []kafka.FetchRequestPartition{{}}}}
	if Must(kapi.Do(Serve(t, &s), req)).Responses[0].Partitions[0].Records == nil {
		t.Error("Records is null, want empty")
	}
}

func TestProduceWithoutAcksWritesAndLogsNothing(t *testing.T) {
	s := kapi.Server{Log: func(err error) { t.Errorf("logged %v", err) }}
	kapi.Handle(&s, func(*Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error { return nil })
	s.ServeConn(sendAndHangUp(&kafka.ProduceRequest{Acks: 0}))
}

func TestHandlerThatChangesAcksCausesNoResponse(t *testing.T) {
	for name, test := range map[string]struct{ sent, changed int16 }{
		"raised":  {sent: 0, changed: -1},
		"cleared": {sent: 1, changed: 0},
	} {
		t.Run(name, func(t *testing.T) {
			var s kapi.Server
			kapi.Handle(&s, func(_ *Header, req *kafka.ProduceRequest, _ *kafka.ProduceResponse) error {
				req.Acks = test.changed
				return nil
			})
			frame := Must(kafka.AppendRequest(nil, 1, "", &kafka.ProduceRequest{Acks: test.sent}, 9))

			got, err := s.Answer(frame[4:])

			if len(got) > 0 || err != nil {
				t.Errorf("got %x, %v, want no response", got, err)
			}
		})
	}
}

func TestHandlerContextEndsIfClientLeftBeforeHandler(t *testing.T) {
	var s kapi.Server
	var got error
	kapi.HandleContext(&s,
		func(ctx context.Context, _ *Header, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
			<-ctx.Done()
			got = ctx.Err()
			return got
		})

	Background(t, 1, func(int) { s.ServeConn(sendAndHangUp(Heartbeat)) })()
	WantError(t, got, context.Canceled)
}

// sendAndHangUp returns the server's end of a connection whose client has sent requests and left.
func sendAndHangUp(requests ...kwire.Message) net.Conn {
	client, server := net.Pipe()
	client.Close()
	var frames []byte
	for _, req := range requests {
		frames = Must(kafka.AppendRequest(frames, 1, "", req, req.Info().Lowest))
	}
	return replayConn{server, bytes.NewReader(frames)}
}

type replayConn struct {
	net.Conn
	data io.Reader
}

func (c replayConn) Read(b []byte) (int, error) { return c.data.Read(b) }

// The handler has returned, but the client has not read the response yet.
func TestShutdownLingersOnIdleConnection(t *testing.T) {
	var s kapi.Server
	client, server := net.Pipe()
	defer client.Close()
	conn := &halfClosable{Conn: server}
	l := &singleListener{conn: conn, closed: make(chan struct{})}

	go s.Serve(l)
	Must(kapi.NewConn(client, "test"))
	Eventually(t, "the server waits for the next request", func() bool { return conn.reads.Load() == 2 })

	WantError(t, s.Shutdown(t.Context()), nil)
	if !conn.lingered.Load() {
		t.Error("the connection was closed without a half-close, which can reset it")
	}
}

func TestShutdownDoesNotLingerWithoutCloseWrite(t *testing.T) {
	var s kapi.Server
	client, server := net.Pipe()
	defer client.Close()
	conn := &halfClosable{Conn: server}
	l := &singleListener{conn: struct{ net.Conn }{conn}, closed: make(chan struct{})}

	go s.Serve(l)
	Must(kapi.NewConn(client, "test"))
	Eventually(t, "the server waits for the next request", func() bool { return conn.reads.Load() == 2 })

	WantError(t, s.Shutdown(t.Context()), nil)
	if conn.reads.Load() != 2 {
		t.Error("Shutdown waited for a client that it could not tell to disconnect")
	}
}

func TestShutdownDiscardsInputOfBusyWrappedConnection(t *testing.T) {
	var s kapi.Server
	g := NewGate(t)
	kapi.Handle(&s, func(*Header, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return g.Hold() })
	client, server := net.Pipe()
	defer client.Close()
	conn := &halfClosable{Conn: server}

	go s.Serve(&singleListener{conn: wrappedTCP{conn}, closed: make(chan struct{})})
	go io.Copy(io.Discard, client)
	Must(client.Write(Must(kafka.AppendRequest(nil, 1, "test", Heartbeat, 0))))
	g.Await(t, 1)

	WantError(t, s.Shutdown(ShortContext(t)), context.DeadlineExceeded)
	g.Open()
	WantError(t, s.Shutdown(t.Context()), nil)

	if conn.reads.Load() < 2 {
		t.Error("the connection was closed without reading pipelined requests, which resets it")
	}
}

func TestShutdownClosesWrappedConnectionThatOutlastsDeadline(t *testing.T) {
	for name, wrap := range map[string]func(net.Conn) net.Conn{
		"renews deadline":  func(c net.Conn) net.Conn { return readTimeoutConn{c} },
		"ignores deadline": func(c net.Conn) net.Conn { return deadlineIgnoringConn{c} },
	} {
		t.Run(name, func(t *testing.T) {
			var s kapi.Server
			g := NewGate(t)
			kapi.Handle(&s, func(*Header, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return g.Hold() })
			client, server := net.Pipe()
			defer client.Close()

			conn := &slowClosingConn{Conn: wrap(server)}
			go s.Serve(&singleListener{conn: wrappedTCP{conn}, closed: make(chan struct{})})
			go io.Copy(io.Discard, client)
			Must(client.Write(Must(kafka.AppendRequest(nil, 1, "test", Heartbeat, 0))))
			g.Await(t, 1)

			WantError(t, s.Shutdown(ShortContext(t)), context.DeadlineExceeded)
			g.Open()
			ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
			defer cancel()
			WantError(t, s.Shutdown(ctx), nil)

			if started, finished := conn.started.Load(), conn.finished.Load(); started != 1 || finished != 1 {
				t.Errorf("%d calls of Close have started and %d have finished, want 1 and 1", started, finished)
			}
		})
	}
}

// A readTimeoutConn sets a new deadline for each read.
type readTimeoutConn struct{ net.Conn }

func (c readTimeoutConn) Read(b []byte) (int, error) {
	c.SetReadDeadline(time.Now().Add(time.Hour))
	return c.Conn.Read(b)
}

// A deadlineIgnoringConn accepts a read deadline, which has no effect.
type deadlineIgnoringConn struct{ net.Conn }

func (deadlineIgnoringConn) SetReadDeadline(time.Time) error { return nil }

// A slowClosingConn counts the calls of Close, which returns some time after it has interrupted a read.
type slowClosingConn struct {
	net.Conn
	started, finished atomic.Int32
}

func (c *slowClosingConn) Close() error {
	c.started.Add(1)
	defer c.finished.Add(1)

	err := c.Conn.Close()
	time.Sleep(20 * time.Millisecond)
	return err
}

// A wrappedTCP has a TCP address, but no CloseWrite.
type wrappedTCP struct{ net.Conn }

func (wrappedTCP) RemoteAddr() net.Addr { return new(net.TCPAddr) }

type halfClosable struct {
	net.Conn
	reads            atomic.Int32
	closed, lingered atomic.Bool
}

func (c *halfClosable) Read(b []byte) (int, error) {
	c.reads.Add(1)
	return c.Conn.Read(b)
}

func (c *halfClosable) CloseWrite() error {
	c.lingered.Store(!c.closed.Load())
	return nil
}

func (c *halfClosable) Close() error {
	c.closed.Store(true)
	return c.Conn.Close()
}

// A singleListener accepts one connection.
type singleListener struct {
	conn   net.Conn
	closed chan struct{}
}

func (l *singleListener) Accept() (net.Conn, error) {
	if conn := l.conn; conn != nil {
		l.conn = nil
		return conn, nil
	}
	<-l.closed
	return nil, net.ErrClosed
}

func (l *singleListener) Close() error {
	close(l.closed)
	return nil
}

func (l *singleListener) Addr() net.Addr { return new(net.TCPAddr) }

func TestIdleTimeoutCoversHandshakeInConnContext(t *testing.T) {
	s := kapi.Server{
		IdleTimeout: 5 * time.Millisecond,
		ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
			WantError(t, conn.(*tls.Conn).HandshakeContext(ctx), os.ErrDeadlineExceeded)
			return ctx
		},
	}

	silent, server := net.Pipe()
	defer silent.Close()
	Background(t, 1, func(int) { s.ServeConn(tls.Server(server, new(tls.Config))) })()
}

func TestDisconnectDoesNotCancelProduceWithoutAcks(t *testing.T) {
	var s kapi.Server
	stored := false
	kapi.HandleContext(&s,
		func(ctx context.Context, _ *Header, _ *kafka.ProduceRequest, _ *kafka.ProduceResponse) error {
			stored = ctx.Err() == nil
			return nil
		})

	s.ServeConn(sendAndHangUp(&kafka.ProduceRequest{Acks: 0}))
	if !stored {
		t.Error("the handler's context was canceled")
	}
}

func TestProduceWithoutAcksSurvivesEarlierAbandonedRequest(t *testing.T) {
	for _, result := range []error{nil, context.Canceled} {
		s := kapi.Server{Log: func(err error) { t.Errorf("logged %v", err) }}
		heartbeats, stored := 0, false
		kapi.HandleContext(&s,
			func(ctx context.Context, _ *Header, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
				heartbeats++
				<-ctx.Done()
				return result
			})
		kapi.HandleContext(&s,
			func(ctx context.Context, _ *Header, _ *kafka.ProduceRequest, _ *kafka.ProduceResponse) error {
				stored = ctx.Err() == nil
				return nil
			})

		s.ServeConn(sendAndHangUp(Heartbeat, Heartbeat, &kafka.ProduceRequest{Acks: 0}))
		if !stored || heartbeats != 1 {
			t.Errorf("handler returns %v: stored = %v after %d heartbeats, want true after 1",
				result, stored, heartbeats)
		}
	}
}

type unixListener struct{ net.Listener }

func (unixListener) Addr() net.Addr { return &net.UnixAddr{Name: "kafka.sock", Net: "unix"} }

func TestAddrIsNilWithoutTCP(t *testing.T) {
	var s kapi.Server
	defer s.Close()
	go s.Serve(unixListener{Must(net.Listen("tcp", "127.0.0.1:0"))})
	if addr := s.Addr(); addr != nil {
		t.Errorf("got %v, want nil", addr)
	}
}
