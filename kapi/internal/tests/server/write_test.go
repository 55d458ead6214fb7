package server_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"runtime"
	"slices"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/server/frames"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// serveRecords responds to Fetch with MinBytes partitions, which have the result of records.
func serveRecords(t *testing.T, s *kapi.Server, records func(size int32) []byte) {
	kapi.Handle(s, func(_ *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		topic := kwire.Add(&resp.Responses)
		for i := range req.MinBytes {
			p := kwire.Add(&topic.Partitions)
			p.PartitionIndex, p.Records = i, records(req.MaxBytes)
		}
		return nil
	})
	WantError(t, s.Start("127.0.0.1:0"), nil)
	t.Cleanup(func() { s.Close() })
}

func newRecords(size int32) []byte { return bytes.Repeat([]byte{byte(size)}, int(size)) }

func fetchFrame(partitions, size int32, version int16) []byte {
	req := kafka.NewFetchRequest()
	req.MinBytes, req.MaxBytes = partitions, size
	return Must(kafka.AppendRequest(nil, size, "c", req, version))
}

// sendFrame returns the response to a frame, without its size.
func sendFrame(conn net.Conn, frame []byte) []byte {
	Must(conn.Write(frame))
	return Must(kwire.ReadFrame(conn, nil, kwire.MaxLen))
}

func withAndWithoutLock(t *testing.T, test func(*testing.T, *kapi.Server)) {
	t.Run("Lock", func(t *testing.T) { test(t, &kapi.Server{Lock: new(sync.Mutex)}) })
	t.Run("NoLock", func(t *testing.T) { test(t, new(kapi.Server)) })
}

func TestRecordsAreCopiedUnderLock(t *testing.T) {
	shared := newRecords(100_001)
	want := slices.Clone(shared)
	s := &kapi.Server{Lock: unlockHook(func() { clear(shared) })}
	serveRecords(t, s, func(int32) []byte { return shared })

	if got := sendFrame(DialTCP(t, s), fetchFrame(1, 0, 12)); !bytes.Contains(got, want) {
		t.Error("the response has changes that were made after Unlock")
	}
}

// With writev, the race detector would fail this test.
func TestHandlerPrecedesItsResponse(t *testing.T) {
	s, calls := new(kapi.Server), 0
	serveRecords(t, s, func(size int32) []byte { calls++; return newRecords(size) })
	conn, frame := DialTCP(t, s), fetchFrame(1, 20_000, 12)

	for want := 1; want <= 10; want++ {
		sendFrame(conn, frame)
		if calls != want {
			t.Fatalf("%d calls, want %d", calls, want)
		}
	}
}

func TestSentRecordsAreNotAllocated(t *testing.T) {
	withAndWithoutLock(t, func(t *testing.T, s *kapi.Server) {
		stored := newRecords(1 << 20)
		serveRecords(t, s, func(int32) []byte { return stored })
		conn, frame := DialTCP(t, s), fetchFrame(1, 0, 12)
		response := Must(s.Answer(frame[4:]))

		got := alloc.MinBytes(func() {
			Must(conn.Write(frame))
			Must(io.ReadFull(conn, response))
		})

		if got > 64<<10 {
			t.Errorf("a response of 1 MiB allocates %d bytes", got)
		}
	})
}

// A gateway cannot tell a handler's records from those that it has read from a broker.
func TestUnsentRecordsOfAHandlerCountOnlyInAGateway(t *testing.T) {
	if frames.IsRaceBuild {
		t.Skip("needs a build without the race detector, under which the server copies all records")
	}
	unreachable := func(context.Context, string) (net.Conn, error) { return nil, errors.New("connection refused") }
	for name, isGateway := range map[string]bool{"server": false, "gateway": true} {
		t.Run(name, func(t *testing.T) {
			s, stored := &kapi.Server{MemoryBudget: 1, OptionalSASL: true}, newRecords(1<<20)
			logged := LogOf(s)
			if isGateway {
				WantError(t, s.Forward(kapi.Gateway{Addrs: []string{"memory:0"}, Dial: unreachable}), nil)
			}
			serveRecords(t, s, func(int32) []byte { return stored })
			stalled, next := DialTCP(t, s), DialTCP(t, s)
			Must(stalled.Write(fetchFrame(600, 0, 12))) // more than any small budget tolerates
			ResponseSize(stalled)

			Must(next.Write(fetchFrame(2, 0, 12)))
			_, err := kwire.ReadFrame(next, nil, kwire.MaxLen)

			if isDropped := err != nil; isDropped != isGateway {
				t.Fatalf("reading the next large response: got %v, want an error: %v", err, isGateway)
			}
			if isGateway {
				WantErrorText(t, logged.Take(), "large response dropped")
			}
		})
	}
}

// The limit includes the iovecs that package net keeps. It excludes stacks, whose size depends on
// the platform and on earlier tests.
func TestIdleConnectionKeepsNoResponse(t *testing.T) {
	withAndWithoutLock(t, func(t *testing.T, s *kapi.Server) {
		const conns = 16
		serveRecords(t, s, newRecords)
		inUse := func() int { runtime.GC(); return alloc.InUse() } // pools last for two collections
		before := inUse()

		for range conns {
			conn := DialTCP(t, s)
			sendFrame(conn, fetchFrame(512, 4200, 12))
			// Once this is answered, the server has finished with the large response.
			sendFrame(conn, Must(kafka.AppendRequest(nil, 1, "c", kafka.NewApiVersionsRequest(), 0)))
		}

		if got := (inUse() - before) / conns; got > 40<<10 {
			t.Errorf("both ends of an idle connection keep %d bytes", got)
		}
	})
}

func TestHandlerMayKeepRequests(t *testing.T) {
	sizes := []int32{20_003, 20_002, 20_001, 7}
	s, kept := &kapi.Server{OptionalSASL: true}, make(chan []byte, len(sizes))
	kapi.Handle(s, func(_ *Header, req *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
		resp.AuthBytes = req.AuthBytes
		kept <- req.AuthBytes
		return nil
	})
	serveRecords(t, s, newRecords)
	conn := DialTCP(t, s)

	for _, size := range sizes {
		sendFrame(conn, Must(kafka.AppendRequest(nil, 1, "c", &kafka.SaslAuthenticateRequest{AuthBytes: newRecords(size)}, 1)))
	}

	for _, size := range sizes {
		if !bytes.Equal(<-kept, newRecords(size)) {
			t.Errorf("the request with %d bytes has changed", size)
		}
	}
}

// A keepingConn keeps the slices that it is given, although io.Writer forbids that.
type keepingConn struct {
	net.Conn
	requests io.Reader
	written  [][]byte
}

func (c *keepingConn) Read(b []byte) (int, error) { return c.requests.Read(b) }

func (c *keepingConn) Write(b []byte) (int, error) {
	c.written = append(c.written, b)
	return len(b), nil
}

func TestFakeConnectionGetsWholeFramesToKeep(t *testing.T) {
	s := new(kapi.Server)
	serveRecords(t, s, newRecords)
	first, second := fetchFrame(1, 20_001, 12), fetchFrame(1, 20_000, 12)
	conn := &keepingConn{requests: bytes.NewReader(slices.Concat(first, second))}

	s.ServeConn(conn)

	want := [][]byte{Must(s.Answer(first[4:])), Must(s.Answer(second[4:]))}
	if !slices.EqualFunc(conn.written, want, bytes.Equal) {
		t.Errorf("the %d writes differ from the two frames of Answer", len(conn.written))
	}
}
