package limits

// This file has the trials in which many clients try to exhaust the memory of a server.

import (
	"crypto/tls"
	"encoding/binary"
	"fmt"
	"io"
	"math/bits"
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// A scale has the limits of a server, and the sizes of a trial.
type scale struct {
	frame, text, elements int // the limits of a request
	budget                int64
	decompressed, fetch   int    // the bytes of a batch, and of a response
	clients, consumers    int    // of a server, and of a gateway
	peak                  uint64 // the most MiB that the server may take
}

var (
	// full has the defaults of kapi.Server.
	full = scale{
		frame:        100 * megabyte,
		text:         64 * megabyte,
		elements:     500_000,
		decompressed: 128*megabyte - 100,
		fetch:        50 * megabyte,
		clients:      50,
		consumers:    200,
		peak:         2048,
	}
	small = scale{
		frame:        3 * megabyte,
		text:         2 * megabyte,
		elements:     20_000,
		budget:       16 * megabyte,
		decompressed: 12 * megabyte,
		fetch:        24 * megabyte,
		clients:      16,
		consumers:    30,
		peak:         320,
	}
)

// newServer sets TopicIDs, because the costliest requests are in the highest versions.
func (s scale) newServer() *kapi.Server {
	if s == full {
		return &kapi.Server{TopicIDs: true}
	}
	return &kapi.Server{TopicIDs: true, MaxFrame: s.frame, MaxElements: s.elements, MemoryBudget: s.budget}
}

type trial struct {
	name               string
	usesTLS, isGateway bool
	isFullOnly         bool // its limit does not shrink with the budget
	setUp              func(*kapi.Server, scale)
	load               func(*crowd)
}

var trials = []trial{
	{name: "partitions", setUp: refuseAll, load: sendEach(manyPartitions)},
	{name: "groups", setUp: refuseAll, load: sendEach(fullGroupIDs)},
	{name: "topics", setUp: refuseAll, load: sendEach(fullTopicNames)},
	{name: "trimmed", setUp: serveAll, load: sendEach(fullGroupIDs)},
	{name: "produce", setUp: serveAll, load: sendEach(fullProduce)},
	{name: "zeros", setUp: serveAll, load: sendEach(compressedZeros)},
	{name: "headers", setUp: serveAll, load: sendEach(compressedHeaders)},
	{name: "mixed", setUp: serveAll, load: sendEach(fullGroupIDs, fullProduce, compressedZeros)},
	{name: "TLS", usesTLS: true, setUp: serveAll, load: leaveUnread(backlogFetch)},
	{name: "Lock", setUp: serveWithLock, load: leaveUnread(backlogFetch)},
	{name: "shares", isFullOnly: true, setUp: serveWithLock, load: leaveUnread(backlogShareFetch)},
	{name: "gateway", isGateway: true, setUp: func(*kapi.Server, scale) {}, load: catchUp},
}

func TestServerSurvivesSmallFlood(t *testing.T) {
	if testing.Short() {
		t.Skip("it starts a process for each trial")
	}
	runTrials(t, small)
}

// This command prints the figures for "The costliest clients" in interop/bench/README.md, which are from linux/amd64 with two cores:
//
//	KGEN_ALL=1 go test ./internal/suites/limits -v -run FullFlood -timeout 1h
//
// The server has a process of its own, with a limit of 2 GiB and Go's default settings for garbage
// collection. Another client's small requests must be served meanwhile. The peak is what the Go runtime
// has taken from the system, including garbage, and varies between runs. The handlers for Fetch and
// ShareFetch serve all consumers from one log. The server responds to every request except in the case
// shares, unless the machine is so busy that one request takes 30 seconds.
func TestServerSurvivesFullFlood(t *testing.T) {
	if os.Getenv("KGEN_ALL") != "1" || bits.UintSize < 64 {
		t.Skip("make releasecheck runs this test, which takes minutes, 3 GiB and a 64-bit system")
	}
	runTrials(t, full)
}

func runTrials(t *testing.T, size scale) {
	if alloc.Race {
		t.Skip("the race detector takes memory, too")
	}
	for _, trial := range trials {
		if trial.isFullOnly && size != full {
			continue
		}
		t.Run(trial.name, func(t *testing.T) {
			order := childOrder{Trial: trial.name, IsFull: size == full}
			if trial.isGateway {
				order.Broker = startBroker(t, size)
			}
			addr, stop := startChild(t, order)
			c := &crowd{t: t, size: size, addr: addr, usesTLS: trial.usesTLS}

			slowest := c.serveBystanderDuring(func() { trial.load(c) })

			report := stop()
			t.Logf("a peak of %d MiB, %d MiB allocated in all; the bystander has waited up to %v", report.Peak, report.Allocated, slowest)
			if report.Peak > size.peak {
				t.Errorf("the peak exceeds %d MiB", size.peak)
			}
		})
	}
}

func startBroker(t *testing.T, size scale) (addr string) {
	broker := &kapi.Server{TopicIDs: true, Log: func(error) {}}
	serveAll(broker, size)
	kapi.Handle(broker, func(_ *kapi.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 1, Host: "127.0.0.1", Port: int32(broker.Addr().Port)}}
		return nil
	})
	check(broker.Start("127.0.0.1:0"))
	t.Cleanup(func() { broker.Close() })
	return broker.Addr().String()
}

// A crowd is the clients of a trial.
type crowd struct {
	t       *testing.T
	size    scale
	addr    string
	usesTLS bool
}

// dial returns a connection that stays open until the trial ends.
func (c *crowd) dial() (net.Conn, error) {
	conn, err := net.Dial("tcp", c.addr)
	if err != nil {
		return nil, err
	}
	c.t.Cleanup(func() { conn.Close() })
	if c.usesTLS {
		return tls.Client(conn, tlsConfig()), nil
	}
	return conn, nil
}

// run runs n clients at once, and waits for them.
func (c *crowd) run(n int, client func(i int, conn net.Conn) error) {
	errs := make([]error, n)
	var clients sync.WaitGroup
	for i := range n {
		clients.Go(func() {
			conn, err := c.dial()
			if errs[i] = err; err == nil {
				errs[i] = client(i, conn)
			}
		})
	}
	clients.Wait()

	if errs = slices.DeleteFunc(errs, func(err error) bool { return err == nil }); len(errs) > 0 {
		c.t.Errorf("%d of %d clients have failed, the first with: %v", len(errs), n, errs[0])
	}
}

// serveBystanderDuring sends small requests until load has returned, and one more. It returns the longest wait.
func (c *crowd) serveBystanderDuring(load func()) (slowest time.Duration) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		load()
	}()
	defer func() { <-done }()

	frame := frameOf(kafka.NewListGroupsRequest(), 0)
	c.run(1, func(_ int, conn net.Conn) error {
		for isDone := false; !isDone; {
			select {
			case <-done:
				isDone = true
			case <-time.After(50 * time.Millisecond):
			}
			start := time.Now()
			if _, err := exchange(conn, frame); err != nil {
				return fmt.Errorf("the bystander: %w", err)
			}
			slowest = max(slowest, time.Since(start).Round(time.Millisecond))
		}
		return nil
	})
	return slowest
}

// sendEach lets each client send one of the requests, and read the response. On a busy machine, the
// server may disconnect those that wait in line, so only one of each request must be served.
func sendEach(requests ...func(scale) []byte) func(*crowd) {
	return func(c *crowd) {
		var frames [][]byte
		for _, request := range requests {
			frames = append(frames, request(c.size))
		}

		served := make([]atomic.Int32, len(frames))
		c.run(c.size.clients, func(i int, conn net.Conn) error {
			if _, err := exchange(conn, frames[i%len(frames)]); err == nil {
				served[i%len(frames)].Add(1)
			}
			return nil
		})

		for i, frame := range frames {
			c.t.Logf("%d requests of %d bytes are served", served[i].Load(), len(frame))
			if served[i].Load() == 0 {
				c.t.Fail()
			}
		}
	}
}

// leaveUnread lets each client read only the size of its response. The server may disconnect it instead.
// Then one more consumer must get records.
func leaveUnread(request func(scale) []byte) func(*crowd) {
	return func(c *crowd) {
		frame := request(c.size)
		c.run(c.size.clients, func(_ int, conn net.Conn) error {
			if _, err := send(conn, frame); err != io.EOF {
				return err
			}
			return nil
		})
		c.run(1, func(_ int, conn net.Conn) error { return consume(conn, backlogFetch(c.size), 1) })
	}
}

// catchUp lets all consumers fetch until each has had several responses.
func catchUp(c *crowd) {
	const responses = 10
	frame := backlogFetch(c.size)
	c.run(c.size.consumers, func(_ int, conn net.Conn) error { return consume(conn, frame, responses) })
}

func consume(conn net.Conn, frame []byte, responses int) error {
	for range responses {
		if size, err := exchange(conn, frame); err != nil || size < storedBatchSize {
			return fmt.Errorf("a response of %d bytes: %v", size, err)
		}
	}
	return nil
}

func frameOf(req kwire.Message, version int16) []byte {
	return must(kafka.AppendRequest(nil, 0, "", req, version))
}

// send sends a request, and returns the size of its response.
func send(conn net.Conn, frame []byte) (size int32, err error) {
	if _, err := conn.Write(frame); err != nil {
		return 0, err
	}
	err = binary.Read(conn, binary.BigEndian, &size)
	return size, err
}

// exchange is like send, but also reads the response.
func exchange(conn net.Conn, frame []byte) (size int32, err error) {
	if size, err = send(conn, frame); err == nil {
		_, err = io.CopyN(io.Discard, conn, int64(size))
	}
	return size, err
}
