package gateway_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/poison"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/server/frames"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func poisonFrames(t *testing.T) {
	poison.Frames.Store(true)
	t.Cleanup(func() { poison.Frames.Store(false) })
}

// labeledRecords returns size bytes that no other topic or size has.
func labeledRecords(topic string, size int) []byte {
	label := fmt.Appendf(nil, "%s/%d ", topic, size)
	return bytes.Repeat(label, size/len(label)+1)[:size]
}

// labeledFetch asks a labelingBroker for size bytes.
func labeledFetch(topic string, size int) *kafka.FetchRequest {
	req := BacklogFetch(int64(size))
	req.Topics[0].Topic = topic
	return req
}

// labelingBroker returns a broker that takes the offset in a Fetch for the size of its records.
func labelingBroker() *kapi.Server {
	broker := &kapi.Server{MemoryBudget: -1, Log: func(error) {}}
	kapi.Handle(broker, NameOneBroker)
	kapi.Handle(broker, func(_ *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		topic := req.Topics[0]
		resp.Responses[0].Partitions[0].Records = labeledRecords(topic.Topic, int(topic.Partitions[0].FetchOffset))
		return nil
	})
	return broker
}

// wantLabeled checks each byte of the records in resp.
func wantLabeled(t *testing.T, resp *kafka.FetchResponse, topic string, size int) {
	t.Helper()
	if got := resp.Responses[0].Partitions[0].Records; !bytes.Equal(got, labeledRecords(topic, size)) {
		t.Errorf("got %d bytes that start with %.30q, want %d of %s", len(got), got, size, topic)
	}
}

// fetchOver sends req, and returns its response.
func fetchOver(conn net.Conn, req *kafka.FetchRequest) *kafka.FetchResponse {
	Must(conn.Write(RequestFrameOf(req, 12)))
	return readFetched(conn, ResponseSize(conn))
}

// readFetched reads the response whose size has been read.
func readFetched(conn net.Conn, size int) *kafka.FetchResponse {
	frame, resp := make([]byte, size), kafka.NewFetchResponse()
	Must(io.ReadFull(conn, frame))
	Must(kafka.DecodeResponse(frame, resp, 12))
	return resp
}

func TestConsumersOfOneGatewayGetOnlyTheirOwnRecords(t *testing.T) {
	poisonFrames(t)
	cert, pool := Certificate(t)
	for name, test := range map[string]struct {
		serving, trusting *tls.Config
		tenant            func(context.Context) string
		prefix            string
	}{
		"TCP":    {},
		"TLS":    {serving: &tls.Config{Certificates: []tls.Certificate{cert}}, trusting: &tls.Config{RootCAs: pool}},
		"Tenant": {tenant: func(context.Context) string { return "red" }, prefix: "red."},
	} {
		t.Run(name, func(t *testing.T) {
			broker, s := labelingBroker(), new(kapi.Server)
			defer broker.Close()
			defer s.Close()
			WantError(t, s.Forward(kapi.Gateway{
				Addrs:  []string{Listen(t, broker, test.serving)},
				TLS:    test.trusting,
				Tenant: test.tenant,
				Listen: func(int32) (net.Listener, string, error) { return make(pipedPort), "gateway:1", nil },
			}), nil)
			addr := Listen(t, s, test.serving)
			dial := new(net.Dialer).Dial
			if test.trusting != nil {
				dial = (&tls.Dialer{Config: test.trusting}).Dial
			}

			var consumers sync.WaitGroup
			for i := range 4 {
				consumers.Go(func() {
					conn, topic := Must(dial("tcp", addr)), fmt.Sprint("topic-", i)
					defer conn.Close()
					// The gateway copies the smallest, and supervises the write of the largest.
					for _, size := range []int{0, 100, 5000, 70_000, 1 << 20, 2 << 20, 100, 1 << 20, 70_000} {
						wantLabeled(t, fetchOver(conn, labeledFetch(topic, size+i)), test.prefix+topic, size+i)
					}
					Must(conn.Write(RequestFrameOf(labeledFetch(topic, 2<<20), 12)))
					ResponseSize(conn) // it leaves in the middle, while others go on
				})
			}
			consumers.Wait()
		})
	}
}

// A readSpy keeps the largest buffer that it has filled, which only a test may do.
type readSpy struct {
	net.Conn
	largest *[]byte
}

func (s readSpy) Read(p []byte) (int, error) {
	n, err := s.Conn.Read(p)
	if n > len(*s.largest) {
		*s.largest = p[:n]
	}
	return n, err
}

func TestGatewayReusesOnlyResponsesThatTheProgramHasNotSeen(t *testing.T) {
	poisonFrames(t)
	const size = 50_000
	type program struct {
		server  kapi.Server
		gateway kapi.Gateway
		kept    *kafka.FetchResponse
	}
	for name, test := range map[string]struct {
		setUp    func(*program)
		isReused bool
	}{
		"nothing": {isReused: true, setUp: func(*program) {}},
		"Observe": {isReused: true, setUp: func(p *program) { p.server.Observe = new(StatsLog).Observe }},
		"Allow": {isReused: true, setUp: func(p *program) {
			p.gateway.Allow = func(context.Context, kreflect.Entity, string) bool { return true }
		}},
		"Inspect": {setUp: func(p *program) {
			p.gateway.Inspect = func(context.Context, *Header, kwire.Message) (func(kwire.Message) error, error) {
				return func(resp kwire.Message) error {
					p.kept = resp.(*kafka.FetchResponse)
					return nil
				}, nil
			}
		}},
		"handler": {setUp: func(p *program) {
			p.server.ReuseRecords = true // which is only about Produce
			kapi.HandleContext(&p.server, func(ctx context.Context, h *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
				p.kept = resp
				return kapi.Forward(ctx, h, req, resp)
			})
		}},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			var p program
			var frame []byte
			p.gateway.Addrs = []string{"memory:0"}
			p.gateway.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
				return readSpy{Must(PipeTo(labelingBroker())(ctx, addr)), &frame}, nil
			}
			test.setUp(&p)
			WantError(t, p.server.Forward(p.gateway), nil)

			resp := fetchOver(NewPipeClient(t, &p.server), labeledFetch("orders", size))
			synctest.Wait()

			wantLabeled(t, resp, "orders", size)
			if isReused := !bytes.Contains(frame, []byte("orders")); isReused != test.isReused {
				t.Errorf("the broker's frame is reused: %t, want %t", isReused, test.isReused)
			}
			if !test.isReused {
				wantLabeled(t, p.kept, "orders", size)
			}
		})
	}
}

func TestAllowMayKeepTheNamesInAReusedResponse(t *testing.T) {
	poisonFrames(t)
	synctest.Test(t, func(t *testing.T) {
		var names []string
		broker, s := labelingBroker(), new(kapi.Server)
		kapi.Handle(broker, func(_ *Header, _ *kafka.FetchRequest, resp *kafka.FetchResponse) error {
			kwire.Add(&resp.Responses).Topic = "of-the-session"
			return nil
		})
		WantError(t, s.Forward(kapi.Gateway{
			Addrs: []string{"memory:0"},
			Dial:  PipeTo(broker),
			Allow: func(_ context.Context, _ kreflect.Entity, name string) bool {
				names = append(names, name)
				return true
			},
		}), nil)

		fetchOver(NewPipeClient(t, s), labeledFetch("orders", 0))
		synctest.Wait()

		if diff := cmp.Diff([]string{"orders", "of-the-session"}, names); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
}

// securePipe returns a connection to s that gets responses without a copy, as a socket does, but works in a bubble.
func securePipe(t *testing.T, s *kapi.Server, cert tls.Certificate) net.Conn {
	near, far := net.Pipe()
	t.Cleanup(func() { near.Close() })
	go func() {
		defer far.Close()
		s.ServeConn(tls.Server(far, &tls.Config{Certificates: []tls.Certificate{cert}, SessionTicketsDisabled: true}))
	}()
	return tls.Client(near, &tls.Config{InsecureSkipVerify: true})
}

func TestUnreadResponseKeepsItsBufferAndPaysForIt(t *testing.T) {
	poisonFrames(t)
	cert, _ := Certificate(t)
	const pool, free, mib = 8 << 20, 1<<20 + 64<<10, float64(1 << 20)
	for name, test := range map[string]struct {
		size, charge int
		isCopied     bool
	}{
		"small":  {size: 1 << 20},
		"large":  {size: 4 << 20, charge: 5<<20 - free}, // with its header, it needs the next size of buffer
		"copied": {size: 4 << 20, charge: 4<<20 - free, isCopied: true},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			if frames.IsRaceBuild && name == "large" {
				t.Skip("under the race detector, each response is copied")
			}
			var maxBytes int32
			s, _ := fetchGateway(t, 2*pool, func(_ *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
				maxBytes = req.MaxBytes
				resp.Responses[0].Partitions[0].Records = labeledRecords(req.Topics[0].Topic, test.size)
				return nil
			})
			other, stalled := NewPipeClient(t, s), net.Conn(NewPipeClient(t, s))
			if !test.isCopied {
				stalled = securePipe(t, s, cert)
			}

			Must(stalled.Write(RequestFrameOf(labeledFetch("stalled", 0), 12)))
			size := ResponseSize(stalled)
			fetchOver(other, labeledFetch("other", 0))
			fetchOver(other, labeledFetch("other", 0)) // it is offered a MiB, and half of the room

			charge := pool - 2*(int(maxBytes)-1<<20)
			if charge < test.charge || charge > test.charge+16<<10 {
				t.Errorf("the unread response is charged %.2f MiB, want %.2f", float64(charge)/mib, float64(test.charge)/mib)
			}
			wantLabeled(t, readFetched(stalled, size), "stalled", test.size)
		})
	}
}
