package server_test

// These tests check that each client gets exactly its own bytes, whatever the others do. With the
// race detector, the server always copies records, so only other builds cover writev.

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// A fetchShape selects one of the ways in which the server sends a response.
type fetchShape struct{ partitions, size int32 }

var changingShapes = []fetchShape{
	{1, 200_000},
	{1, 0},
	{1, 505}, // with the client's number, on either side of the smallest field that is not copied
	{32, 5000},
	{0, 0},
	{33, 5000},
	{100, 600},
	{70, 4500},
	{100, 400},
}

// These exceed the buffers of both sockets.
var stallingShapes = map[string]fetchShape{
	"LargeFields": {100, 9000},
	"ManyParts":   {600, 4500}, // 1,200 parts, and one system call takes at most 1,024
	"SmallFields": {1000, 900},
	"OnePart":     {1800, 400},
}

// A fetchFlaw is what the handler adds to its response, after the records.
type fetchFlaw int32

const (
	flawless fetchFlaw = iota
	needsTrimming
	failsToEncode
)

var randomRecords = sync.OnceValue(func() []byte {
	data := make([]byte, 1<<20)
	rand.NewChaCha8([32]byte{}).Read(data)
	return data
})

// recordsFor returns different bytes for each client and partition.
func recordsFor(client, partition, size int32) []byte {
	return randomRecords()[client*2000+partition:][:size]
}

// fetchResponseV4 builds a frame from the documented layout.
func fetchResponseV4(client int32, shape fetchShape) []byte {
	appendInt := func(b []byte, n int32) []byte { return binary.BigEndian.AppendUint32(b, uint32(n)) }

	b := appendInt(make([]byte, 4), client)          // size and correlation ID
	b = append(b, 0, 0, 0, 0, 0, 0, 0, 1, 0, 1, 't') // throttle time, and one topic
	b = appendInt(b, shape.partitions)
	for i := range shape.partitions {
		b = append(appendInt(b, i), 0, 0)      // index and error code
		b = appendInt(appendInt(b, 0), client) // high watermark
		b = appendInt(appendInt(b, -1), -1)    // last stable offset
		b = appendInt(b, -1)                   // aborted transactions
		b = append(appendInt(b, shape.size), recordsFor(client, i, shape.size)...)
	}
	binary.BigEndian.PutUint32(b, uint32(len(b)-4))
	return b
}

func handleShapedFetch(h *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
	client, flaw := h.CorrelationId, fetchFlaw(req.MaxWaitMs)
	topic := kwire.Add(&resp.Responses)
	topic.Topic = "t"
	for i := range req.MinBytes {
		p := kwire.Add(&topic.Partitions)
		p.PartitionIndex, p.HighWatermark, p.AbortedTransactions = i, int64(client), nil
		p.Records = recordsFor(client, i, req.MaxBytes)
		if flaw == needsTrimming && i == req.MinBytes-1 {
			p.PreferredReadReplica = 1 // from version 11
		}
	}

	if flaw == failsToEncode {
		kwire.Add(&resp.Responses).Topic = strings.Repeat("x", 1<<15)
	}
	return nil
}

const socketBuffer = 64 << 10

// A fetchServer is a running server with handleShapedFetch.
type fetchServer struct {
	*kapi.Server
	t         *testing.T
	addr      string
	clientTLS *tls.Config // nil for TCP
	accepted  chan net.Conn
	logged    chan error
	gate      atomic.Pointer[Gate] // if set, holds the handler
}

func startFetchServer(t *testing.T, server *kapi.Server, usesTLS bool) *fetchServer {
	s := &fetchServer{Server: server, t: t, accepted: make(chan net.Conn, 100), logged: make(chan error, 100)}
	kapi.Handle(server, func(h *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		if g := s.gate.Load(); g != nil {
			g.Hold()
		}
		return handleShapedFetch(h, req, resp)
	})
	s.Log = func(err error) { s.logged <- err }
	s.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
		socketOf(conn).SetWriteBuffer(socketBuffer)
		s.accepted <- conn
		return ctx
	}

	var serverTLS *tls.Config
	if usesTLS {
		cert, roots := Certificate(t)
		serverTLS = &tls.Config{Certificates: []tls.Certificate{cert}}
		s.clientTLS = &tls.Config{RootCAs: roots, ServerName: "127.0.0.1"}
	}
	s.addr = Listen(t, server, serverTLS)
	t.Cleanup(func() { s.Close() })
	return s
}

func socketOf(conn net.Conn) *net.TCPConn {
	if secure, isTLS := conn.(*tls.Conn); isTLS {
		conn = secure.NetConn()
	}
	return conn.(*net.TCPConn)
}

func withEachFetchServer(t *testing.T, test func(*testing.T, *fetchServer)) {
	withAndWithoutLock(t, func(t *testing.T, s *kapi.Server) {
		for _, transport := range []string{"TCP", "TLS"} {
			t.Run(transport, func(t *testing.T) {
				test(t, startFetchServer(t, &kapi.Server{Lock: s.Lock}, transport == "TLS"))
			})
		}
	})
}

func (s *fetchServer) nextLogged() error {
	Eventually(s.t, "an error is logged", func() bool { return len(s.logged) > 0 })
	return <-s.logged
}

type fetchClient struct {
	net.Conn
	t  *testing.T
	id int32
}

func (s *fetchServer) dial(id int) fetchClient {
	conn := Must(net.Dial("tcp", s.addr))
	socket := socketOf(conn)
	s.t.Cleanup(func() { socket.Close() })
	socket.SetDeadline(time.Now().Add(HangTimeout))
	socket.SetReadBuffer(socketBuffer)
	if s.clientTLS != nil {
		conn = tls.Client(conn, s.clientTLS)
	}
	return fetchClient{conn, s.t, int32(id)}
}

func (c fetchClient) frame(shape fetchShape, flaw fetchFlaw) []byte {
	req := kafka.NewFetchRequest()
	req.MinBytes, req.MaxBytes, req.MaxWaitMs = shape.partitions, shape.size, int32(flaw)
	return Must(kafka.AppendRequest(nil, c.id, "c", req, 4))
}

// request sends a request, and returns the response to expect.
func (c fetchClient) request(shape fetchShape, flaw fetchFlaw) []byte {
	WantError(c.t, ErrOf(c.Write(c.frame(shape, flaw))), nil)
	return fetchResponseV4(c.id, shape)
}

func (c fetchClient) receives(want []byte) {
	c.t.Helper()
	got := make([]byte, len(want))
	if n, err := io.ReadFull(c, got); err != nil {
		c.t.Errorf("client %d: after %d of %d bytes: %v", c.id, n, len(want), err)
	} else if !bytes.Equal(got, want) {
		c.t.Errorf("client %d: the %d bytes are not its own", c.id, n)
	}
}

// stall reads the start of a response, and returns the rest to expect.
func (c fetchClient) stall(shape fetchShape) []byte {
	want := c.request(shape, flawless)
	c.receives(want[:100])
	return want[100:]
}

// servesClients checks concurrent clients, numbered from 1. Each pipelines all changingShapes.
func (s *fetchServer) servesClients(n int, flaw fetchFlaw) {
	Background(s.t, n, func(i int) {
		c := s.dial(1 + i)
		var responses [][]byte
		for j := range changingShapes {
			shape := changingShapes[(i+j)%len(changingShapes)]
			shape.size += int32(i)
			responses = append(responses, c.request(shape, flaw))
		}
		for _, want := range responses {
			c.receives(want)
		}
	})()
}

// useOneProcessor makes a sync.Pool give the next connection what the last one has put there.
func useOneProcessor(t *testing.T) {
	before := runtime.GOMAXPROCS(1)
	t.Cleanup(func() { runtime.GOMAXPROCS(before) })
}

func TestConcurrentClientsGetTheirOwnBytes(t *testing.T) {
	withEachFetchServer(t, func(_ *testing.T, s *fetchServer) { s.servesClients(32, flawless) })
}

func TestTrimmedResponsesKeepTheirRecords(t *testing.T) {
	withEachFetchServer(t, func(_ *testing.T, s *fetchServer) { s.servesClients(4, needsTrimming) })
}

func TestStalledClientKeepsItsResponseAndBlocksNobody(t *testing.T) {
	useOneProcessor(t)
	for name, shape := range stallingShapes {
		t.Run(name, func(t *testing.T) {
			withEachFetchServer(t, func(_ *testing.T, s *fetchServer) {
				stalled, other := s.dial(0), s.dial(1)
				stalled.receives(stalled.request(shape, flawless)) // leaves memory to reuse
				rest := stalled.stall(shape)

				other.receives(other.request(shape, flawless))

				stalled.receives(rest)
			})
		})
	}
}

// canInterruptWrite reports whether the system reliably interrupts a write in progress. Wine 8
// loses a reset or a cancellation that arrives just after it has sent part of a write, and the write
// stays blocked. A test cannot tell when that moment has passed.
func canInterruptWrite() bool {
	underWine := runtime.GOOS == "windows" && os.Getenv("WINEPREFIX") != "" // .ci/windows sets it
	return !underWine
}

// interruptResponse calls interrupt while the server writes a response to c or, where that is
// unreliable, just before it does.
func (s *fetchServer) interruptResponse(c fetchClient, interrupt func(client, server net.Conn)) {
	frame := c.frame(stallingShapes["LargeFields"], flawless)
	if canInterruptWrite() {
		Must(c.Write(bytes.Repeat(frame, 20))) // Windows may buffer several whole responses
		Must(c.Read(make([]byte, 1)))
	} else {
		g := NewGate(s.t)
		defer g.Open()
		s.gate.Store(g)
		Must(c.Write(frame))
		g.Await(s.t, 1)
	}
	interrupt(c.Conn, <-s.accepted)
}

func TestInterruptedResponseAffectsNoOtherClient(t *testing.T) {
	useOneProcessor(t)
	for name, interrupt := range map[string]func(client, server net.Conn){
		"Disconnect": func(client, _ net.Conn) {
			socketOf(client).SetLinger(0) // resets the connection even if no byte of the response has arrived
			socketOf(client).Close()
		},
		"Timeout": func(_, server net.Conn) { server.SetDeadline(time.Unix(1, 0)) },
	} {
		t.Run(name, func(t *testing.T) {
			withEachFetchServer(t, func(t *testing.T, s *fetchServer) {
				c := s.dial(0)

				s.interruptResponse(c, interrupt)

				err := s.nextLogged()
				op, _, _ := strings.Cut(err.Error(), " ")
				isFromWrite := op == "write" || op == "writev" || op == "wsasend"
				if !isFromWrite || errors.Is(err, os.ErrDeadlineExceeded) != (name == "Timeout") {
					t.Errorf("logged %q, want the error of Write", err)
				}
				s.servesClients(2, flawless)
			})
		})
	}
}

func TestShutdownFinishesTheResponseBeingWritten(t *testing.T) {
	withEachFetchServer(t, func(t *testing.T, s *fetchServer) {
		c := s.dial(0)
		rest := c.stall(stallingShapes["LargeFields"])
		canceled, cancel := context.WithCancel(t.Context())
		cancel()

		s.Shutdown(canceled) // starts the shutdown without waiting for it

		c.receives(rest)
		WantError(t, ErrOf(c.Read(make([]byte, 1))), io.EOF)
		c.Close()
		WantError(t, s.Shutdown(t.Context()), nil)
	})
}

func TestCloseTruncatesTheResponseBeingWritten(t *testing.T) {
	if !canInterruptWrite() {
		t.Skip("Wine can lose the cancellation of a write, which blocks Close")
	}
	withEachFetchServer(t, func(t *testing.T, s *fetchServer) {
		c := s.dial(0)
		rest := c.stall(stallingShapes["LargeFields"])

		WantError(t, s.Close(), nil)

		got, err := io.ReadAll(c)
		if !bytes.HasPrefix(rest, got) || errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("got %d bytes and %v, want a prefix of the response and a closed connection", len(got), err)
		}
	})
}

func TestResponseThatFailsToEncodeSendsNothing(t *testing.T) {
	useOneProcessor(t)
	withEachFetchServer(t, func(t *testing.T, s *fetchServer) {
		c, shape := s.dial(0), fetchShape{10, 9000}
		c.receives(c.request(shape, flawless))

		c.request(shape, failsToEncode)

		if got, err := io.ReadAll(c); len(got) > 0 || err != nil {
			t.Errorf("got %d bytes and %v, want a closed connection", len(got), err)
		}
		WantError(t, s.nextLogged(), kwire.ErrBadLength)
		s.servesClients(2, flawless)
	})
}
