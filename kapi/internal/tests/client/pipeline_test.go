package client_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/slowlink"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

// transit is what the link in this file adds to each round trip.
const transit = 150 * time.Millisecond

// connectDistant returns a cluster behind a slow link, which has measured Produce and Heartbeat.
func (sim *simulation) connectDistant(maxConns int) *kapi.Cluster {
	c := sim.connectWith(sim.distantConfig(maxConns))
	mustCall(sim.t, c, callProduce)
	mustCall(sim.t, c, callHeartbeat)
	return c
}

func (sim *simulation) distantConfig(maxConns int) kapi.Config {
	return kapi.Config{
		Addrs:             []string{"memory:0"},
		MaxConnsPerBroker: maxConns,
		Dial: func(ctx context.Context, addr string) (net.Conn, error) {
			conn, err := sim.dial(ctx, addr)
			if err != nil {
				return nil, err
			}
			return slowlink.Delay(conn, transit), nil
		},
	}
}

// timed returns how long f takes.
func timed(f func()) time.Duration {
	start := time.Now()
	f()
	return time.Since(start)
}

// Without pipelining, two connections would need eight round trips.
func TestSlowLinkCarriesCallsTogether(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectDistant(2)
		burst(2, time.Minute, c, callProduce)

		took := timed(func() { wantAtMost(t, "failed calls", burst(16, time.Minute, c, callProduce), 0) })

		if want := transit + 8*roundTrip; took != want {
			t.Errorf("16 calls took %v, want %v", took, want)
		}
		wantAtMost(t, "dials", sim.count(keyDial), 2)
	})
}

func TestCallsPreferTheirOwnConnections(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		burst(8, time.Minute, sim.connectDistant(16), callProduce)

		if dials := sim.count(keyDial); dials != 8 {
			t.Errorf("8 calls used %d connections, want 8", dials)
		}
	})
}

// A call that is not pipelined stays in line, so it survives the end of the connection.
func TestCallIsNotPipelined(t *testing.T) {
	tests := map[string]struct {
		connect func(*simulation) *kapi.Cluster
		ahead   clusterCall
		after   time.Duration
	}{
		"onFastLink": {
			connect: func(sim *simulation) *kapi.Cluster { return sim.connectLimited(1, false) },
			ahead:   callDeleteTopic,
		},
		"behindOtherAPI":    {ahead: callHeartbeat},
		"behindHeldRequest": {ahead: callDeleteTopic, after: 2 * transit},
		"atSlowBroker": {
			connect: func(sim *simulation) *kapi.Cluster {
				c := sim.connectDistant(1)
				sim.respondAfter(kafka.KeyDeleteTopics, 2*transit)
				return c
			},
			ahead: callDeleteTopic,
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				var c *kapi.Cluster
				if test.connect == nil {
					c = sim.connectDistant(1)
				} else {
					c = test.connect(sim)
				}
				mustCall(t, c, callDeleteTopic)
				sim.setDelays(map[kafka.Key]time.Duration{kafka.KeyDeleteTopics: time.Second, kafka.KeyHeartbeat: time.Second})
				occupy(c, test.ahead)
				time.AfterFunc(time.Second/2, func() { sim.disconnect(0) })
				time.Sleep(test.after)

				WantError(t, within(time.Minute, c, callDeleteTopic), nil)
			})
		})
	}
}

func TestDisconnectFailsPipelinedChanges(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectDistant(1)
		mustCall(t, c, callDeleteTopic)
		time.AfterFunc(transit/2, func() { sim.disconnect(0) })

		if failed := burst(3, time.Minute, c, callDeleteTopic); failed != 3 {
			t.Errorf("%d of 3 calls failed, want all, because the broker may have executed them", failed)
		}
	})
}

func TestQuickCallPassesLongPollsOnSlowLink(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		handleSimulated(sim, 0, func(*simulatedRequest, *kafka.JoinGroupRequest, *kafka.JoinGroupResponse) error { return nil })
		callJoin := func(ctx context.Context, c *kapi.Cluster) error {
			return ErrOf(kapi.Ask(ctx, c, &kafka.JoinGroupRequest{GroupId: "g0"}))
		}
		c := sim.connectDistant(1)
		mustCall(t, c, callJoin)
		mustCall(t, c, callFetch)
		sim.setDelays(map[kafka.Key]time.Duration{kafka.KeyJoinGroup: 10 * time.Second, kafka.KeyFetch: 10 * time.Second})
		for range 3 {
			occupy(c, callJoin)
			occupy(c, callFetch)
		}

		WantError(t, within(time.Second, c, callHeartbeat), nil)

		if joins := sim.count(kafka.KeyJoinGroup); joins != 4 {
			t.Errorf("the broker has read %d JoinGroup requests, want all 4", joins)
		}
	})
}

// The broker mutes the connection for longer than Timeout after each of the requests.
func TestThrottleDoesNotTimeOutPipelinedRequest(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectDistant(1)
		sim.update(func() { sim.throttle = time.Minute })

		wantAtMost(t, "failed calls", burst(3, time.Hour, c, callProduce), 0)
		wantAtMost(t, "dials", sim.count(keyDial), 1)
	})
}

func TestPipelinedRequestDoesNotExtendTheTimeoutAheadOfIt(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectDistant(1)
		c.Timeout, c.Patience = 5*time.Second, -1
		mustCall(t, c, callDeleteTopic)
		sim.respondAfter(kafka.KeyDeleteTopics, time.Minute)
		behind := make(chan error, 1)
		time.AfterFunc(transit/2, func() { behind <- within(time.Hour, c, callDeleteTopic) })

		took := timed(func() { WantError(t, within(time.Hour, c, callDeleteTopic), os.ErrDeadlineExceeded) })

		if took != c.Timeout {
			t.Errorf("the first call failed after %v, want %v", took, c.Timeout)
		}
		WantError(t, <-behind, os.ErrDeadlineExceeded)
		wantAtMost(t, "dials", sim.count(keyDial), 1) // so they have shared a connection
	})
}

func TestCanceledCallKeepsConnection(t *testing.T) {
	for name, response := range map[string]time.Duration{"quickBroker": 200 * time.Millisecond, "slowBroker": 5 * time.Second} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				sim.respondAfter(kafka.KeyProduce, response)
				c := sim.connectLimited(1, false)
				c.Patience = -1

				for range 5 {
					WantError(t, within(response/2, c, callProduce), context.DeadlineExceeded)
					mustCall(t, c, callProduce)
				}

				wantAtMost(t, "dials", sim.count(keyDial), 2) // one is for the lookups after missed deadlines
			})
		})
	}
}

func TestOverdueResponseThatNoCallNeedsFreesItsPlace(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		sim.respondAfter(kafka.KeyProduce, time.Minute)
		WantError(t, within(roundTrip, c, callProduce), context.DeadlineExceeded)
		sim.setDelays(nil)

		WantError(t, within(2*time.Second, c, callProduce), nil)
	})
}

func TestCanceledCallSparesTheCallBehindIt(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectDistant(1)
		c.Patience = -1
		sim.respondAfter(kafka.KeyProduce, 5*time.Second)
		go within(transit, c, callProduce)
		synctest.Wait()

		WantError(t, within(time.Minute, c, callProduce), nil)
		wantAtMost(t, "dials", sim.count(keyDial), 1)
	})
}

func TestCancellationInterruptsBlockedWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		c := n.connect(t, 0)
		unblock := make(chan struct{})
		defer close(unblock)
		n.onWrite = func() error { <-unblock; return nil }

		WantError(t, within(time.Second, c, callMetadata), context.DeadlineExceeded)
	})
}

// The second call reads its own response, which stalls after the given number of bytes. The rest
// arrives after that call has left, and must not reach the third.
func TestCancellationInterruptsPartialResponse(t *testing.T) {
	for _, arrived := range []int{0, 2, 6} {
		t.Run(fmt.Sprint(arrived, "bytes"), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var s kapi.Server
				kapi.Handle(&s, func(*Header, *kafka.DescribeClusterRequest, *kafka.DescribeClusterResponse) error { return nil })
				var stall atomic.Bool
				dials := 0
				dial := func(context.Context, string) (net.Conn, error) {
					dials++
					client, server := net.Pipe()
					go s.ServeConn(stallingConn{server, &stall, arrived})
					return client, nil
				}
				c := Must(kapi.Config{Addrs: []string{"memory:0"}, Dial: dial, MaxConnsPerBroker: 1}.Connect(t.Context()))
				defer c.Close()
				ask := func(ctx context.Context, c *kapi.Cluster) error {
					return ErrOf(kapi.Ask(ctx, c, kafka.NewDescribeClusterRequest()))
				}
				mustCall(t, c, ask)
				stall.Store(true)

				took := timed(func() { WantError(t, within(stallTime/2, c, ask), context.DeadlineExceeded) })

				if took != stallTime/2 {
					t.Errorf("the call returned after %v, want %v", took, stallTime/2)
				}
				mustCall(t, c, ask)
				wantAtMost(t, "dials", dials, 1)
			})
		})
	}
}

const stallTime = 400 * time.Millisecond

// A stallingConn pauses once in a write, when stall is set.
type stallingConn struct {
	net.Conn
	stall *atomic.Bool
	after int // bytes
}

func (c stallingConn) Write(b []byte) (int, error) {
	if !c.stall.Swap(false) {
		return c.Conn.Write(b)
	}
	c.Conn.Write(b[:c.after])
	time.Sleep(stallTime)
	n, err := c.Conn.Write(b[c.after:])
	return c.after + n, err
}

// Each response names the member of its request. Config.Observe must account for all the traffic.
func TestPipelinedResponsesReachTheirCallers(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		simulate(t, 1, func(t *testing.T, sim *simulation) {
			faults := rand.New(rand.NewPCG(seed, 0))
			executed := map[string]int{}
			handleSimulated(sim, 0, func(r *simulatedRequest, req *kafka.LeaveGroupRequest, resp *kafka.LeaveGroupResponse) error {
				id := req.Members[0].MemberId
				executed[id]++
				resp.Members = []kafka.LeaveGroupResponseMemberResponse{{MemberId: id}}
				switch faults.IntN(40) {
				case 0:
					return ErrHangUp
				case 1:
					r.delay = 3 * time.Second
				case 2:
					resp.ThrottleTimeMs = 100
				}
				return nil
			})
			config := sim.distantConfig(2)
			_, checkStats := observeWithWitness(t, &config)
			c := sim.connectWith(config)

			var callers sync.WaitGroup
			var succeeded atomic.Int32
			for caller := range 12 {
				r := rand.New(rand.NewPCG(seed, uint64(1+caller)))
				callers.Go(func() {
					for i := range 12 {
						id := strconv.Itoa(100*caller + i)
						ctx, cancel := context.WithTimeout(t.Context(), time.Duration(r.IntN(2000))*time.Millisecond)
						resp, err := kapi.Ask(ctx, c, &kafka.LeaveGroupRequest{
							GroupId: "g0",
							Members: []kafka.LeaveGroupRequestMemberIdentity{{MemberId: id}},
						})
						cancel()
						if err == nil && resp.Members[0].MemberId != id {
							t.Errorf("call %s got the response to call %s", id, resp.Members[0].MemberId)
						} else if err == nil {
							succeeded.Add(1)
						}
					}
				})
			}
			callers.Wait()
			c.Close()

			checkStats()
			sim.update(func() {
				for id, count := range executed {
					wantAtMost(t, "executions of call "+id, count, 1)
				}
			})
			if succeeded.Load() == 0 {
				t.Error("no call succeeded")
			}
		})
	})
}

// The program has a connection whose end the client has seen before the program uses it.
func TestCallOnClosedSharedConnFailsRoute(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		conn := Must(c.Broker(t.Context(), 0))
		sim.disconnect(0)
		time.Sleep(time.Second)
		WantError(t, ErrOf(kapi.Do(conn, Heartbeat)), net.ErrClosed)
		before := sim.count(kafka.KeyMetadata)

		Must(c.Broker(t.Context(), 0))

		if sim.count(kafka.KeyMetadata) == before {
			t.Error("Broker dialed the old address without a lookup")
		}
	})
}

func TestCallersOfAnyShareOneDial(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		c.Close()
		sim.update(func() { sim.handshake = time.Second })

		wantAtMost(t, "failed calls", burst(20, time.Minute, c, callAny), 0)
		wantAtMost(t, "dials", sim.count(keyDial), 2)
	})
}

// The race detector reports it if fmt reads what a call or the reader writes.
func TestPrintingLiveConn(t *testing.T) {
	c := newNetwork().connect(t, 0)
	conn := Must(c.Any(t.Context()))
	wait := Background(t, 1, func(int) {
		for range 20 {
			Must(kapi.Do(conn, kafka.NewMetadataRequest()))
		}
	})
	defer wait()

	for verb := range strings.FieldsSeq("%v %+v %#v %s %d") {
		if got, want := fmt.Sprintf(verb, conn), "kapi.Conn(memory:0)"; got != want {
			t.Errorf("%s printed %q, want %q", verb, got, want)
		}
		fmt.Fprintf(io.Discard, verb, struct{ hidden *kapi.Conn }{conn})
	}
}

func TestObserverPanicAfterCancellationIsLogged(t *testing.T) {
	for _, api := range []string{"Heartbeat", "SaslHandshake"} {
		t.Run(api, func(t *testing.T) {
			var logged bytes.Buffer
			defer log.SetOutput(log.Writer())
			log.SetOutput(&logged)

			simulate(t, 1, func(t *testing.T, sim *simulation) {
				handleSimulated(sim, 0,
					func(_ *simulatedRequest, _ *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
						resp.Mechanisms = []string{"PLAIN"}
						return nil
					})
				handleSimulated(sim, 0,
					func(_ *simulatedRequest, _ *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
						resp.SessionLifetimeMs = time.Minute.Milliseconds()
						return nil
					})
				c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, SASL: plainSASL, Observe: panicAt})
				mustCall(t, c, callHeartbeat)
				if api == "SaslHandshake" {
					time.Sleep(time.Minute)
				}
				ctx, cancel := context.WithTimeout(context.WithValue(t.Context(), panicAtKey{}, api), roundTrip/2)
				defer cancel()

				WantError(t, callHeartbeat(ctx, c), context.DeadlineExceeded)
				time.Sleep(time.Second)

				mustCall(t, c, callHeartbeat)
			})

			if !strings.Contains(logged.String(), "in Observe") {
				t.Errorf("logged %q, want the panic", &logged)
			}
		})
	}
}

// Otherwise a stream of heartbeats could starve the call that needs the connection for itself.
func TestPipelinedCallDoesNotPassTheLine(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectDistant(1)
		mustCall(t, c, callMetadata)
		occupy(c, callHeartbeat)
		occupy(c, callMetadata)

		wantTook(t, 3*(transit+roundTrip), func() { mustCall(t, c, callHeartbeat) })
	})
}

// The broker reads nothing from a muted connection, so the request would time out there.
func TestMutedConnDelaysCallUnderAnotherQuota(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		c.Timeout = time.Second
		conn := Must(c.Any(t.Context()))
		sim.update(func() { sim.throttle = time.Minute })
		Must(kapi.Do(conn, create))

		wantTook(t, time.Minute+roundTrip, func() { WantError(t, within(time.Hour, c, callOn(conn)), nil) })
	})
}

func TestCallThatWaitsForItsTurnLeavesUnsent(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		call := callOn(Must(c.Any(t.Context())))
		sim.respondAfter(kafka.KeyHeartbeat, 10*time.Second)
		occupy(c, call)
		before := sim.count(kafka.KeyHeartbeat)

		wantTook(t, time.Second, func() { WantError(t, within(time.Second, c, call), context.DeadlineExceeded) })

		mustCall(t, c, call)
		wantCount(t, "further requests", sim.count(kafka.KeyHeartbeat)-before, 1)
	})
}

func TestCallsThatShareAConnDoNotWaitForAReader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		on(n, func(int32, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error {
			time.Sleep(time.Millisecond)
			return nil
		})
		c := n.connect(t, 0)
		call := callOn(Must(c.Any(t.Context())))

		wantTook(t, 3*time.Millisecond, func() { wantCount(t, "failed calls", burst(3, time.Minute, c, call), 0) })
	})
}

func TestPipelinedCallsSpreadOverTheConns(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectDistant(2)
		burst(2, time.Minute, c, callProduce)

		wantTook(t, transit+2*roundTrip, func() { wantCount(t, "failed calls", burst(4, time.Minute, c, callProduce), 0) })
	})
}
