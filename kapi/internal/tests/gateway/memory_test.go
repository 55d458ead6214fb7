package gateway_test

import (
	"context"
	"fmt"
	"io"
	"net"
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

// fetchGateway returns a gateway in front of a broker with a handler for Fetch.
func fetchGateway(t *testing.T, budget int64, fetch func(*Header, *kafka.FetchRequest, *kafka.FetchResponse) error) (*kapi.Server, *ServerLog) {
	broker, s := &kapi.Server{MemoryBudget: -1, Log: func(error) {}}, &kapi.Server{MemoryBudget: budget}
	kapi.Handle(broker, fetch)
	logged := LogOf(s)
	WantError(t, s.Forward(kapi.Gateway{Addrs: []string{"memory:0"}, Dial: PipeTo(broker)}), nil)
	return s, logged
}

// endlessBacklog returns a handler that sends as much as a consumer allows, up to size bytes.
func endlessBacklog(size int) func(*Header, *kafka.FetchRequest, *kafka.FetchResponse) error {
	data := make([]byte, size)
	return func(_ *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		resp.Responses[0].Partitions[0].Records = data[:min(size, int(req.MaxBytes))]
		return nil
	}
}

// consume fetches once, and returns the size of the response.
func consume(conn net.Conn) int {
	size := startFetch(conn)
	Must(io.CopyN(io.Discard, conn, int64(size)))
	return size
}

// startFetch is like consume, but leaves the response unread.
func startFetch(conn net.Conn) int {
	Must(conn.Write(RequestFrameOf(BacklogFetch(0), 12)))
	return ResponseSize(conn)
}

func TestGatewayKeepsResponsesWithinTheBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const consumers, pool = 10, 8 << 20
		s, _ := fetchGateway(t, 2*pool, endlessBacklog(8<<20))

		total := 0
		for range consumers {
			c := NewPipeClient(t, s)
			consume(c)
			size := startFetch(c)
			if total += size; size < 1<<20 {
				t.Errorf("a consumer gets only %d bytes", size)
			}
		}

		if want := pool + consumers*(1<<20+64<<10); total > want || total < want-1<<20 {
			t.Errorf("the unread responses have %d bytes, want just below %d", total, want)
		}
	})
}

func TestGatewayDisconnectsStalledConsumerOnlyForAnother(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const backlog = 5 << 20
		s, logged := fetchGateway(t, 16<<20, endlessBacklog(backlog))
		stalled, healthy := NewPipeClient(t, s), NewPipeClient(t, s)
		consume(stalled)
		startFetch(stalled)
		consume(healthy) // a first Fetch is small, however much room there is

		if time.Sleep(time.Minute); stalled.HasEnded() {
			t.Fatal("the stalled consumer is disconnected, although nobody lacks room")
		}
		before := consume(healthy)
		time.Sleep(2 * time.Second)
		after := consume(healthy)

		if before >= backlog || after < backlog || !stalled.HasEnded() {
			t.Errorf("the healthy consumer gets %d and then %d of %d bytes, want a part and then all", before, after, backlog)
		}
		logged.Want(t, "less than 1 MiB")
	})
}

func TestGatewayKeepsConsumerAboveTheLowestRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, logged := fetchGateway(t, 16<<20, endlessBacklog(5<<20))
		slow, other := NewPipeClient(t, s), NewPipeClient(t, s)
		consume(slow)

		for left := startFetch(slow); left > 0; left -= 300_000 {
			consume(other)
			time.Sleep(time.Second)
			Must(io.CopyN(io.Discard, slow, int64(min(left, 300_000))))
		}

		synctest.Wait()
		logged.Want(t)
	})
}

func TestGatewayLimitsLongPollThatHoldsRoom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var got []string
		backlog := endlessBacklog(2 << 20)
		s, _ := fetchGateway(t, 0, func(h *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
			got = append(got, fmt.Sprintf("%d to %d MiB in %d ms", req.MinBytes>>20, req.MaxBytes>>20, req.MaxWaitMs))
			return backlog(h, req, resp)
		})
		c, req := NewPipeClient(t, s), BacklogFetch(0)
		req.MinBytes, req.MaxWaitMs = 4<<20, 60_000

		c.Exchange(req, 12)
		c.Exchange(req, 12)

		if want := "[1 to 1 MiB in 60000 ms 4 to 8 MiB in 5000 ms]"; fmt.Sprint(got) != want {
			t.Errorf("the broker is asked for %v, want %s", got, want)
		}
	})
}

func TestGatewayRaisesMaxBytesForHandlerThatDoesNotForward(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const backlog = 5 << 20
		s, _ := fetchGateway(t, 0, endlessBacklog(0))
		s.OptionalSASL = true // or the broker would have to respond to Metadata
		kapi.Handle(s, endlessBacklog(backlog))
		c := NewPipeClient(t, s)

		consume(c)

		if size := consume(c); size < backlog {
			t.Errorf("the second response has %d bytes, want all %d", size, backlog)
		}
	})
}

const linkRoundTrip, linkBytesPerSecond = 100 * time.Millisecond, 125e6

// A distantConn is a client's end of a link with that round trip and rate.
type distantConn struct{ net.Conn }

func (c distantConn) Write(data []byte) (int, error) {
	time.Sleep(linkRoundTrip)
	return c.Conn.Write(data)
}

func (c distantConn) Read(data []byte) (int, error) {
	n, err := c.Conn.Read(data)
	time.Sleep(time.Duration(float64(n) / linkBytesPerSecond * float64(time.Second)))
	return n, err
}

// rateOf consumes for at least d, and returns the bytes per second.
func rateOf(conn net.Conn, d time.Duration) float64 {
	start, total := time.Now(), 0
	for time.Since(start) < d {
		total += consume(conn)
	}
	return float64(total) / time.Since(start).Seconds()
}

func TestGatewayKeepsTheRateOfADistantConsumer(t *testing.T) {
	if testing.Short() {
		t.Skip("it copies gigabytes")
	}
	synctest.Test(t, func(t *testing.T) {
		const size = 50 << 20
		unbounded := size / (linkRoundTrip.Seconds() + size/linkBytesPerSecond) // each response is full
		s, _ := fetchGateway(t, 0, endlessBacklog(size))
		healthy := distantConn{NewPipeClient(t, s)}

		alone := rateOf(healthy, 4*time.Second) / unbounded
		for range 20 {
			c := NewPipeClient(t, s)
			consume(c)
			consume(c)
			startFetch(c)
		}
		stalledAt := time.Now()
		crowded := rateOf(healthy, 2*time.Second) / unbounded
		recovered := crowded
		for recovered < 0.7 && time.Since(stalledAt) < 55*time.Second {
			recovered = rateOf(healthy, 2*time.Second) / unbounded
		}

		t.Logf("of %.0f MB/s, it gets %.0f%% alone, %.0f%% beside stalled consumers, and %.0f%% after %v",
			unbounded/1e6, 100*alone, 100*crowded, 100*recovered, time.Since(stalledAt).Round(time.Second))
		if alone < 0.9 || recovered < 0.7 {
			t.Error("want at least 90% alone, and 70% within a minute")
		}
	})
}

// A stallingCluster is a gateway to brokers of which all but the first stop reading at a Produce request.
type stallingCluster struct {
	t       *testing.T
	ports   []pipedPort // by node ID; the first is the gateway's own address, which leads to the last broker
	stalled atomic.Int32
}

func newStallingCluster(t *testing.T, brokers int32, budget int64) *stallingCluster {
	c := &stallingCluster{t: t, ports: []pipedPort{make(pipedPort)}}
	g, servers := kapi.Gateway{Addrs: []string{fmt.Sprint("memory:", brokers)}}, map[string]*kapi.Server{}
	for node := int32(1); node <= brokers; node++ {
		broker := &kapi.Server{Log: func(error) {}}
		kapi.Handle(broker, AcknowledgeAll)
		kapi.Handle(broker, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
			for id := int32(1); id <= brokers; id++ {
				b := kwire.Add(&resp.Brokers)
				b.NodeId, b.Host, b.Port = id, "memory", id
			}
			return nil
		})
		broker.CheckRequest = func(_ context.Context, key kafka.Key, _ int16, _ int) error {
			if key == kafka.KeyProduce && node > 1 {
				c.stalled.Add(1)
				<-t.Context().Done()
			}
			return nil
		}
		servers[fmt.Sprint("memory:", node)] = broker
		c.ports, g.Nodes = append(c.ports, make(pipedPort)), append(g.Nodes, node)
	}
	g.Dial = func(ctx context.Context, addr string) (net.Conn, error) { return PipeTo(servers[addr])(ctx, addr) }
	g.Listen = func(node int32) (net.Listener, string, error) {
		return c.ports[node], fmt.Sprint("gateway:", node), nil
	}

	s := &kapi.Server{MemoryBudget: budget, Log: func(error) {}}
	WantError(t, s.Forward(g), nil)
	go s.Serve(c.ports[0])
	t.Cleanup(func() {
		s.Close()
		time.Sleep(time.Minute) // for connections that linger
	})
	return c
}

// produce starts to send a large request to a port.
func (c *stallingCluster) produce(port int) *PipeClient {
	near, far := net.Pipe()
	c.t.Cleanup(func() { near.Close() })
	c.ports[port] <- far
	go near.Write(LargeProduce())
	synctest.Wait()
	return &PipeClient{Conn: near}
}

func TestStalledBrokerDoesNotBlockOthers(t *testing.T) {
	for name, port := range map[string]int{"at its port": 2, "at the bootstrap address": 0} {
		RunInBubble(t, name, func(t *testing.T) {
			c := newStallingCluster(t, 2, 16<<20)
			for range 5 { // more than the pool of frames
				c.produce(port).Close() // the producer gives up
			}
			start := time.Now()

			codes := c.produce(1).ProduceCodes(1)

			WantCodes(t, codes, kerror.None)
			if waited := time.Since(start); waited > 0 || c.stalled.Load() == 0 {
				t.Errorf("the request has waited %v beside %d stalled ones", waited, c.stalled.Load())
			}
		})
	}
}

func TestBudgetCoversAllBrokersTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const brokers = 8
		c := newStallingCluster(t, brokers, 8<<20)

		for node := 2; node <= brokers; node++ {
			c.produce(node)
		}

		if got := c.stalled.Load(); got != 2 {
			t.Errorf("the gateway holds %d requests of 2 MiB, want 2", got)
		}
	})
}
