package client_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// A host is the only address of a cluster with one broker. It can fail, and pass to another cluster.
type host struct {
	mu     sync.Mutex
	leader *fakeLeader
	conns  []*hostConn
	upAt   time.Time // until then, dials fail
}

// A hostConn is a client's connection to a host.
type hostConn struct {
	net.Conn
	isSilent atomic.Bool           // responses are lost
	failure  atomic.Pointer[error] // of reads, once the connection is closed
}

func (c *hostConn) Read(b []byte) (int, error) {
	for {
		n, err := c.Conn.Read(b)
		if failure := c.failure.Load(); err != nil && failure != nil {
			return 0, *failure
		}
		if err != nil || !c.isSilent.Load() {
			return n, err
		}
	}
}

var errRefused = errors.New("connection refused")

// onHost runs f on a fake clock, with a host that leads to l.
func onHost(t *testing.T, f func(t *testing.T, h *host, l *fakeLeader)) {
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(time.Hour) }) // lets the servers finish
		l := newFakeLeader()
		f(t, &host{leader: l}, l)
	})
}

func (h *host) dial(ctx context.Context, addr string) (net.Conn, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if time.Now().Before(h.upAt) {
		return nil, errRefused
	}
	conn := &hostConn{Conn: Must(h.leader.dial(ctx, addr))}
	h.conns = append(h.conns, conn)
	return conn, nil
}

func (h *host) config() kapi.Config { return kapi.Config{Addrs: []string{"memory:0"}, Dial: h.dial} }

func (h *host) connect(t *testing.T, limits kapi.Versions) *kapi.Cluster {
	c := Must(h.config().Connect(t.Context()))
	c.Limits = limits
	t.Cleanup(func() { c.Close() })
	return c
}

// goSilent loses all further responses on the open connections.
func (h *host) goSilent() {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, conn := range h.conns {
		conn.isSilent.Store(true)
	}
}

// fail ends the open connections with err, and refuses new ones for a while.
func (h *host) fail(err error, down time.Duration) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, conn := range h.conns {
		conn.failure.Store(&err)
		conn.Close()
	}
	h.conns, h.upAt = nil, time.Now().Add(down)
}

func (h *host) hangUp() { h.fail(io.EOF, 0) }

// passTo makes new connections lead to l.
func (h *host) passTo(l *fakeLeader) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.leader = l
}

// afterNth calls event after l has handled its nth request of an API, and before it responds.
func afterNth[Req kapi.Request[Resp], Resp kwire.Message](l *fakeLeader, n int, handle func(Req, Resp) error, event func()) {
	onLeader(l, func(req Req, resp Resp) error {
		if l.requests[kafka.Key(req.Info().APIKey)] == n {
			defer event()
		}
		return handle(req, resp)
	})
}

// These are the versions of two releases whose Produce names its topic.
var (
	withTopicIDs    = kapi.Versions{kafka.KeyProduce: {Highest: 11}}
	withoutTopicIDs = kapi.Versions{kafka.KeyProduce: {Highest: 8}, kafka.KeyMetadata: {Highest: 9}}
)

var outages = map[string]func(*host){
	"restart":   func(h *host) { h.fail(io.EOF, 20*time.Second) },
	"silence":   (*host).goSilent,
	"dead host": func(h *host) { h.fail(&net.OpError{Op: "read", Err: syscall.EHOSTUNREACH}, time.Second) },
}

func TestProduceOutlastsOutage(t *testing.T) {
	moments := map[string]func(l *fakeLeader, outage func()){
		"lookup":      func(l *fakeLeader, outage func()) { afterNth(l, 1, l.metadata, outage) },
		"producer ID": func(l *fakeLeader, outage func()) { afterNth(l, 1, l.initProducerID, outage) },
		"batch":       func(l *fakeLeader, outage func()) { afterNth(l, 1, l.produce, outage) },
	}
	for name, outage := range outages {
		for moment, schedule := range moments {
			t.Run(name+" at "+moment, func(t *testing.T) {
				onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
					schedule(l, func() { outage(h) })

					produceValues(t, h.connect(t, nil), "a")

					l.wantValues(t, "a")
				})
			})
		}
	}
}

func TestBatchWithoutNumbersIsNotResentAfterOutage(t *testing.T) {
	for name, outage := range outages {
		t.Run(name, func(t *testing.T) {
			onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
				afterNth(l, 1, l.produce, func() { outage(h) })
				c := h.connect(t, kapi.Versions{kafka.KeyInitProducerId: {Lowest: 99, Highest: 99}})

				if _, err := c.Produce(t.Context(), "t", 0, batchOfValues("a")); err == nil {
					t.Error("Produce has succeeded")
				}
				l.wantValues(t, "a")
			})
		})
	}
}

func TestFetchAndOffsetsOutlastOutage(t *testing.T) {
	for name, outage := range outages {
		t.Run(name, func(t *testing.T) {
			onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
				afterNth(l, 1, l.fetch, func() { outage(h) })
				afterNth(l, 1, l.listOffsets, func() { outage(h) })
				l.add("a")
				c := h.connect(t, nil)

				wantScan(t, c.Reader("t", 0), 0, "a")
				if _, end, err := c.Offsets(t.Context(), "t", 0); end != 1 || err != nil {
					t.Errorf("Offsets returns the end %d and %v, want 1", end, err)
				}
			})
		})
	}
}

func TestLongOutageEndsCallAfterPatience(t *testing.T) {
	onHost(t, func(t *testing.T, h *host, _ *fakeLeader) {
		c := h.connect(t, nil)
		c.Patience = 10 * time.Second
		h.fail(io.EOF, time.Hour)
		start := time.Now()

		err := callFetch(t.Context(), c)

		WantError(t, err, errRefused)
		if took := time.Since(start); took < 9*time.Second || took > 10*time.Second {
			t.Errorf("the call took %v, want about %v", took, c.Patience)
		}
	})
}

func TestWrongSettingsFailAtOnce(t *testing.T) {
	for name, arrange := range map[string]func(*host, *fakeLeader){
		"address": func(h *host, _ *fakeLeader) { h.fail(io.EOF, time.Hour) },
		"no SASL": func(_ *host, l *fakeLeader) {
			onLeader(l, func(*kafka.MetadataRequest, *kafka.MetadataResponse) error { return ErrHangUp })
		},
	} {
		t.Run(name, func(t *testing.T) {
			onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
				arrange(h, l)
				c, _ := h.config().Connect(t.Context())
				defer c.Close()
				start := time.Now()

				_, _, offsetsErr := c.Offsets(t.Context(), "t", 0)
				produceErr, fetchErr := callProduce(t.Context(), c), callFetch(t.Context(), c)

				if took := time.Since(start); offsetsErr == nil || produceErr == nil || fetchErr == nil || took > 0 {
					t.Errorf("got the errors %v, %v and %v after %v, want three at once", offsetsErr, produceErr, fetchErr, took)
				}
			})
		})
	}
}

// One writer repeats a call that has missed its deadline, while the first request is still on its way.
func TestStalledBatchDoesNotLandBehindLaterOnes(t *testing.T) {
	onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
		var stalled records.Batch
		onLeader(l, func(req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			if l.requests[kafka.KeyProduce] != 2 {
				return l.produce(req, resp)
			}
			h.goSilent()
			stalled, _, _ = records.ReadBatch(bytes.Clone(req.TopicData[0].PartitionData[0].Records), nil)
			return kerror.RequestTimedOut.Err()
		})
		c := h.connect(t, nil)

		for _, value := range []string{"v0", "v1", "v2", "v3"} {
			WantError(t, succeedsWithin(time.Minute, 500*time.Millisecond, c, func(ctx context.Context, c *kapi.Cluster) error {
				return ErrOf(c.Produce(ctx, "t", 0, batchOfValues(value)))
			}), nil)
		}
		l.update(func() { l.storeOnce(stalled) })

		l.wantValues(t, "v0 v1 v2 v3")
	})
}

// newSuccessor returns another cluster, which has given its first producer ID to the client that it
// also returns. That client has written "a".
func newSuccessor(t *testing.T, clusterID string) (*fakeLeader, *kapi.Cluster) {
	l := newFakeLeader()
	l.clusterID, l.topicID = kwire.StringOf(clusterID), kwire.UUID{9}
	c := l.connect(t, 0)
	produceValues(t, c, "a")
	return l, c
}

// The successor would take the batch for a copy of "a", and acknowledge it.
func TestBatchIsNotResentToAnotherCluster(t *testing.T) {
	for name, test := range map[string]struct {
		successorID string
		end         func(*host)
		want        string
	}{
		"closed": {"theirs", (*host).hangUp, "the topic has been replaced; the batch may have been stored"},
		"silent": {"ours", (*host).goSilent, os.ErrDeadlineExceeded.Error()},
	} {
		t.Run(name, func(t *testing.T) {
			onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
				l.clusterID = kwire.StringOf("ours")
				l.elect(0) // so its route has a higher epoch than the successor's
				successor, _ := newSuccessor(t, test.successorID)
				afterNth(l, 1, l.produce, func() { h.passTo(successor); test.end(h) })

				_, err := h.connect(t, withoutTopicIDs).Produce(t.Context(), "t", 0, batchOfValues("mine"))

				WantErrorText(t, err, test.want)
				successor.wantRequests(t, kafka.KeyProduce, 1)
			})
		})
	}
}

func TestBatchIsResentWithoutTopicIDs(t *testing.T) {
	onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
		l.clusterID = kwire.StringOf("ours")
		afterNth(l, 1, l.produce, func() { h.fail(io.EOF, time.Second) })

		produceValues(t, h.connect(t, withoutTopicIDs), "a")

		l.wantValues(t, "a")
	})
}

// For a while, the lookups still name an address that has passed to a broker of another cluster.
func TestBatchIsResentOnlyOnConnectionToItsCluster(t *testing.T) {
	onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
		var leader atomic.Int32
		onLeader(l, func(req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
			l.metadata(req, resp)
			resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: 1, Host: "memory", Port: 1})
			resp.Topics[0].Partitions[0].LeaderId = leader.Load()
			return nil
		})
		l.clusterID = kwire.StringOf("ours")
		successor, _ := newSuccessor(t, "theirs")
		afterNth(l, 1, l.produce, func() { h.passTo(successor); h.hangUp() })
		time.AfterFunc(9*time.Second, func() { leader.Store(1) })
		onLeader(successor, func(req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
			resp.ClusterId = successor.clusterID
			return nil // without brokers, so that no lookup is answered here
		})
		c := Must(kapi.Config{
			Addrs:  []string{"memory:1"},
			Limits: withTopicIDs,
			Dial: func(ctx context.Context, addr string) (net.Conn, error) {
				if addr == "memory:0" {
					return h.dial(ctx, addr)
				}
				return l.dial(ctx, addr)
			},
		}.Connect(t.Context()))
		defer c.Close()

		produceValues(t, c, "mine")

		l.wantValues(t, "mine")
		successor.wantRequests(t, kafka.KeyProduce, 1)
	})
}

// In the successor, the failed call's producer ID would fence the other client, or hide its next batch.
// A cluster ID does not show that, because a cluster that is set up again often keeps it.
func TestFenceStaysInItsCluster(t *testing.T) {
	for name, event := range map[string]func(h *host, cancel func()){
		"canceled call":  func(h *host, cancel func()) { h.goSilent(); cancel() },
		"replaced topic": func(h *host, _ func()) { h.hangUp() },
	} {
		t.Run(name, func(t *testing.T) {
			onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
				l.clusterID = kwire.StringOf("same")
				successor, other := newSuccessor(t, "same")
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				afterNth(l, 1, l.produce, func() { h.passTo(successor); event(h, cancel) })
				c := h.connect(t, withTopicIDs)
				if _, err := c.Produce(ctx, "t", 0, batchOfValues("failed")); err == nil {
					t.Fatal("the first call has succeeded")
				}
				time.Sleep(time.Minute)

				produceValues(t, c, "b")
				produceValues(t, other, "c")

				successor.wantValues(t, "a b c")
			})
		})
	}
}

// Unlike Kafka, some servers accept only the producer IDs and epochs that they remember giving out.
func TestProduceRecoversIfBrokerRefusesFence(t *testing.T) {
	for _, code := range []kerror.Code{
		kerror.UnknownProducerId, kerror.OutOfOrderSequenceNumber, kerror.ProducerFenced, kerror.UnknownLeaderEpoch,
	} {
		t.Run(code.String(), func(t *testing.T) {
			onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
				afterNth(l, 1, func(req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
					if b, _, _ := records.ReadBatch(req.TopicData[0].PartitionData[0].Records, nil); b.ProducerEpoch > 0 {
						return code.Err()
					}
					return l.produce(req, resp)
				}, func() { h.fail(io.EOF, time.Minute) })
				c := h.connect(t, nil)
				WantError(t, ErrOf(c.Produce(t.Context(), "t", 0, batchOfValues("failed"))), errRefused)
				time.Sleep(time.Minute)

				produceValues(t, c, "a")
				produceValues(t, c, "b")

				l.wantValues(t, "failed a b")
			})
		})
	}
}

// The connection lasts, so a series that the call gave back would be the one that it borrows next.
func TestProduceRecoversIfBrokerCallsRaisedEpochInvalid(t *testing.T) {
	onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
		isFirst := true
		onLeader(l, func(req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			switch b, _, _ := records.ReadBatch(req.TopicData[0].PartitionData[0].Records, nil); {
			case isFirst:
				isFirst = false
				return kerror.MessageTooLarge.Err()
			case b.ProducerEpoch > 0:
				return kerror.InvalidProducerEpoch.Err()
			}
			return l.produce(req, resp)
		})
		c := h.connect(t, nil)
		WantError(t, ErrOf(c.Produce(t.Context(), "t", 0, batchOfValues("failed"))), kerror.MessageTooLarge.Err())

		produceValues(t, c, "a")
		produceValues(t, c, "b")

		l.wantValues(t, "a b")
	})
}
