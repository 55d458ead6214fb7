package client_test

import (
	"context"
	"errors"
	"math"
	"net"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// describeSelf makes s the only broker, with topic "t".
func describeSelf(s *kapi.Server) {
	kapi.Handle(s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.ControllerId = 1
		resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 1, Host: "127.0.0.1", Port: int32(s.Addr().Port)}}
		for i := range resp.Topics {
			resp.Topics[i].Partitions = []kafka.MetadataResponsePartition{{LeaderId: 1}}
		}
		return nil
	})
}

// A deadlineConn records the deadline of the last request.
type deadlineConn struct {
	net.Conn
	deadline time.Time
}

func (c *deadlineConn) SetDeadline(deadline time.Time) error {
	if !deadline.IsZero() {
		c.deadline = deadline
	}
	return c.Conn.SetDeadline(deadline)
}

// A throttled client must wait before its next request, because the broker does
// not read it earlier. This time must not count against Timeout.
func TestThrottled(t *testing.T) {
	var s kapi.Server
	var ready time.Time
	throttle := 50 * time.Millisecond
	Handle(&s, func(_ *kafka.RequestHeader, _ *kafka.ListGroupsRequest, resp *kafka.ListGroupsResponse) error {
		if time.Now().Before(ready) {
			return errors.New("the client has not waited")
		}
		ready, resp.ThrottleTimeMs = time.Now().Add(throttle), int32(throttle.Milliseconds())
		return nil
	})

	conn := Serve(t, &s)
	recorder := &deadlineConn{Conn: conn.Conn}
	conn.Conn, conn.Timeout = recorder, HangTimeout

	for range 2 {
		earliest := ready.Add(conn.Timeout)
		if _, err := Do(conn, kafka.NewListGroupsRequest()); err != nil {
			t.Fatal(err)
		}
		if recorder.deadline.Before(earliest) {
			t.Errorf("the wait used up %v of Timeout", earliest.Sub(recorder.deadline))
		}
	}

	// Brokers delay the responses to old versions themselves.
	ready, throttle = time.Time{}, 5*time.Minute
	conn = Serve(t, &s)
	conn.Limits = kapi.Versions{kafka.KeyListGroups: {Lowest: 0, Highest: 1}}
	Must(Do(conn, kafka.NewListGroupsRequest()))
	ready = time.Time{}
	Background(t, 1, func(int) { WantError(t, ErrOf(Do(conn, kafka.NewListGroupsRequest())), nil) })()
}

// Fetch must not take a delay for the end of the partition.
func TestFetchWaitsForRecords(t *testing.T) {
	var s kapi.Server
	describeSelf(&s)
	requests := 0
	kapi.Handle(&s, func(_ *kafka.RequestHeader, _ *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		p := &resp.Responses[0].Partitions[0]
		p.HighWatermark = 5
		switch requests++; requests {
		case 1: // reading from remote storage takes longer than MaxWaitMs
		case 2: // beyond a quota, the response is empty (KIP-219)
			resp.Responses, resp.ThrottleTimeMs = nil, 10
		default:
			p.Records = []byte("records")
		}
		return nil
	})
	c := Start(t, &s)

	if data, err := c.Reader("t", 0).Fetch(t.Context(), 3); string(data) != "records" || err != nil || requests != 3 {
		t.Errorf("got %q, %v after %d requests, want the records after 3", data, err, requests)
	}

	c.Patience, requests = -1, 0
	if data, err := c.Reader("t", 0).Fetch(t.Context(), 3); err == nil {
		t.Errorf("without patience: got %q and no error, although there are records", data)
	}

	requests = 0 // the next response has no records
	if data, err := c.Reader("t", 0).Fetch(t.Context(), 5); len(data) > 0 || err != nil {
		t.Errorf("at the end: got %q, %v", data, err)
	}
}

func TestProduceRefusesSecondBatch(t *testing.T) {
	_, c := startPair(t)
	batch := make([]byte, 61)
	batch[11] = 49

	_, err := c.Produce(t.Context(), "t", 0, append(batch, batch...))
	if !errors.Is(err, kerror.InvalidRecord.Err()) || !strings.Contains(err.Error(), "one record batch") {
		t.Errorf("got error %v, want INVALID_RECORD with the reason", err)
	}
}

// JoinGroup may take as long as the rebalance, in addition to Timeout.
func TestTimeoutOfJoinGroup(t *testing.T) {
	const dayMs = 24 * 60 * 60 * 1000
	n := newNetwork()
	on(n, func(int32, *kafka.JoinGroupRequest, *kafka.JoinGroupResponse) error { return nil })
	var allowed time.Duration
	spy := deadlineSpy{Must(n.dial(t.Context(), "memory:0")), func(left time.Duration) { allowed = left }}
	conn := Must(kapi.NewConn(spy, ""))
	defer conn.Close()

	for _, req := range []*kafka.JoinGroupRequest{{RebalanceTimeoutMs: dayMs}, {SessionTimeoutMs: dayMs}} {
		Must(Do(conn, req))
		if allowed < 23*time.Hour {
			t.Errorf("%v may take %v, want about a day", kapi.Log(req), allowed)
		}
	}
}

// A connection that the broker has closed while it was idle must be replaced.
func TestClosedWhileIdle(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(*kafka.RequestHeader, *kafka.MetadataRequest, *kafka.MetadataResponse) error { return nil })

	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	accepted := make(chan net.Conn, 2)
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			accepted <- conn
			go s.ServeConn(conn)
		}
	}()

	config := kapi.Config{Addrs: []string{l.Addr().String()}}
	conns := watchConns(&config)
	c, err := config.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()

	(<-accepted).Close()
	Eventually(t, "the client sees the disconnect", conns.allClosed)
	if _, err := kapi.Ask(t.Context(), c, kafka.NewMetadataRequest()); err != nil {
		t.Errorf("after the broker has closed the connection: %v", err)
	}
}

// After a broker has not answered in time, another one must be used.
func TestSilentBrokerIsTriedLast(t *testing.T) {
	var s kapi.Server
	addr := Listen(t, &s, nil)

	block := make(chan struct{})
	defer close(block)
	var silent kapi.Server
	kapi.Handle(&silent, func(*Header, *kafka.DescribeClusterRequest, *kafka.DescribeClusterResponse) error {
		<-block
		return nil
	})
	first := Listen(t, &silent, nil)

	c, err := kapi.Config{Addrs: []string{first, addr}}.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()

	c.Timeout = 50 * time.Millisecond
	if _, err := kapi.Ask(t.Context(), c, kafka.NewDescribeClusterRequest()); err == nil {
		t.Error("got a response from the silent broker")
	}

	c.Timeout = 0
	if conn, err := c.Any(t.Context()); err != nil || conn.RemoteAddr().String() != addr {
		t.Errorf("got a connection to %v, %v, want %s", conn.RemoteAddr(), err, addr)
	}
}

// A broker that starts may not know any broker yet.
func TestMetadataWithoutBrokers(t *testing.T) {
	var s kapi.Server
	requests := 0
	kapi.Handle(&s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		requests++
		if requests > 2 {
			resp.ControllerId = 1
			resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 1, Host: "127.0.0.1", Port: int32(s.Addr().Port)}}
		}
		return nil
	})
	kapi.Handle(&s, func(*Header, *kafka.CreateTopicsRequest, *kafka.CreateTopicsResponse) error { return nil })

	c := Start(t, &s)
	if _, err := kapi.Ask(t.Context(), c, create); err != nil || requests != 3 {
		t.Errorf("error %v after %d Metadata requests, want none after 3", err, requests)
	}
}

// After REBOOTSTRAP_REQUIRED (KIP-1102), the cluster must start again with its
// first address.
func TestRebootstrap(t *testing.T) {
	n := newNetwork()
	c := n.bootstrap(t, "memory:0")
	n.leave(t, c, 0)
	var refusals atomic.Int32
	for _, node := range []int{1, 2} {
		kapi.Handle(&n.brokers[node], func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
			refusals.Add(1)
			resp.ErrorCode = kerror.RebootstrapRequired
			return nil
		})
	}

	resp, err := c.Metadata(t.Context())

	if err != nil || len(resp.Brokers) != 3 || refusals.Load() != 1 {
		t.Errorf("got %+v, %v after %d refusals, want the metadata of the first broker after one", resp, err, refusals.Load())
	}
}

// Brokers offer new versions of transactional requests, but reject them while
// transaction.version is below 2.
func TestTransactionVersion(t *testing.T) {
	for level, want := range map[int16][]int16{
		-1: {11, 4, 4},
		1:  {11, 4, 4},
		2:  {13, 5, 6},
	} {
		var s kapi.Server
		kapi.Handle(&s, func(_ *Header, _ *kafka.ApiVersionsRequest, resp *kafka.ApiVersionsResponse) error {
			for _, key := range []kafka.Key{kafka.KeyProduce, kafka.KeyEndTxn, kafka.KeyTxnOffsetCommit} {
				resp.ApiKeys = append(resp.ApiKeys, kafka.ApiVersionsResponseApiVersion{
					ApiKey:     int16(key),
					MaxVersion: kapi.Ours()[key].Highest,
				})
			}
			resp.FinalizedFeaturesEpoch = 0 // the lowest valid epoch
			if level >= 0 {
				resp.FinalizedFeatures = []kafka.ApiVersionsResponseFinalizedFeatureKey{
					{Name: "transaction.version", MaxVersionLevel: level},
				}
			}
			return nil
		})
		conn := Serve(t, &s)

		for i, req := range []kwire.Message{
			&kafka.ProduceRequest{TransactionalId: kwire.StringOf("x")},
			kafka.NewEndTxnRequest(),
			kafka.NewTxnOffsetCommitRequest(),
		} {
			if got, err := conn.Version(req); got != want[i] || err != nil {
				t.Errorf("transaction.version %d, %s: got version %d, %v, want %d",
					level, req.Info().Name, got, err, want[i])
			}
		}

		if got := Must(conn.Version(kafka.NewProduceRequest())); got != 13 {
			t.Errorf("transaction.version %d, Produce outside a transaction: got version %d, want 13", level, got)
		}
	}
}

func TestLongestTimeoutDoesNotOverflow(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(*Header, *kafka.JoinGroupRequest, *kafka.JoinGroupResponse) error { return nil })
	conn := Serve(t, &s)
	conn.Timeout = math.MaxInt64

	if _, err := kapi.Do(conn, kafka.NewJoinGroupRequest()); err != nil {
		t.Error(err)
	}
}

func TestFetchStaysWithinMaxFrame(t *testing.T) {
	var s kapi.Server
	describeSelf(&s)
	kapi.Handle(&s, func(_ *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		size := min(req.MaxBytes, req.Topics[0].Partitions[0].PartitionMaxBytes)
		resp.Responses[0].Partitions[0].Records = make([]byte, size) // Kafka fills the response
		return nil
	})
	c := Start(t, &s)

	for maxFrame, want := range map[int]int{0: 8 << 20, 64 << 10: 63 << 10} {
		c.MaxFrame = maxFrame
		if data, err := c.Reader("t", 0).Fetch(t.Context(), 0); len(data) != want || err != nil {
			t.Errorf("MaxFrame %d: got %d bytes, %v, want %d", maxFrame, len(data), err, want)
		}
	}
}

// The time that a Fetch request lets the broker wait must not count against Timeout.
func TestTimeoutOfFetch(t *testing.T) {
	var s kapi.Server
	wait := func() error {
		time.Sleep(60 * time.Millisecond)
		return nil
	}
	kapi.Handle(&s, func(*kafka.RequestHeader, *kafka.FetchRequest, *kafka.FetchResponse) error { return wait() })
	kapi.Handle(&s, func(*Header, *kafka.ShareFetchRequest, *kafka.ShareFetchResponse) error { return wait() })
	g := NewGate(t)
	kapi.Handle(&s, func(*Header, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error { return g.Hold() })

	conn := Serve(t, &s)
	conn.Timeout = 10 * time.Millisecond

	fetch, shareFetch := kafka.NewFetchRequest(), kafka.NewShareFetchRequest()
	fetch.MaxWaitMs, shareFetch.MaxWaitMs = 60_000, 60_000
	if _, err := kapi.Do(conn, fetch); err != nil {
		t.Errorf("Fetch: %v", err)
	}
	if _, err := kapi.Do(conn, shareFetch); err != nil {
		t.Errorf("ShareFetch: %v", err)
	}

	if _, err := kapi.Do(conn, kafka.NewListGroupsRequest()); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("ListGroups: got error %v, want a timeout", err)
	}
}

// A context must end the wait of a throttled client, which then sends nothing.
func TestThrottledContext(t *testing.T) {
	var s kapi.Server
	requests := 0
	kapi.Handle(&s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		requests++
		resp.ThrottleTimeMs = 60_000
		return nil
	})

	c := Start(t, &s)
	c.Patience = -1
	if _, err := c.Metadata(t.Context()); err != nil {
		t.Fatal(err)
	}

	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	if _, err := c.Metadata(ctx); !errors.Is(err, context.DeadlineExceeded) || requests != 1 {
		t.Errorf("got error %v after %d requests, want context.DeadlineExceeded after one", err, requests)
	}
}

func TestHandshakeThrottlesAndNeverShortensThrottle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		throttles := []int32{300_000, 1}
		kapi.Handle(&n.brokers[1], func(_ *Header, _ *kafka.ApiVersionsRequest, resp *kafka.ApiVersionsResponse) error {
			resp.ApiKeys = []kafka.ApiVersionsResponseApiVersion{{ApiKey: int16(kafka.KeyMetadata), MaxVersion: 13}}
			resp.ThrottleTimeMs, throttles = throttles[0], throttles[1:]
			return nil
		})
		c := n.connect(t, 0)

		for range 2 {
			conn := Must(c.Broker(t.Context(), 1))
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			WantError(t, ErrOf(kapi.DoContext(ctx, conn, kafka.NewMetadataRequest())), context.DeadlineExceeded)
			cancel()
			conn.Close() // forces a new connection
		}
		if len(throttles) > 0 {
			t.Error("the cluster has not made a second connection")
		}
	})
}
