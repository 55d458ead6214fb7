package gateway_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

// A trafficRig is a gateway that handles ListGroups, and a broker that notes what arrives. It is for a synctest bubble.
type trafficRig struct {
	t              *testing.T
	broker, server *kapi.Server
	options        kapi.Gateway
	log            *ServerLog

	mu      sync.Mutex
	traffic []string // "dial", or the name of an API
}

func newTrafficRig(t *testing.T) *trafficRig {
	r := &trafficRig{t: t, broker: NewPipedBroker(), server: new(kapi.Server)}
	r.log = LogOf(r.server)
	r.broker.CheckRequest = func(_ context.Context, key kafka.Key, _ int16, _ int) error {
		r.note(key.String())
		return nil
	}
	r.options.Addrs = []string{"memory:0"}
	r.options.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		r.note("dial")
		return PipeTo(r.broker)(ctx, addr)
	}
	kapi.Handle(r.server, func(*Header, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error { return nil })
	return r
}

func (r *trafficRig) note(event string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.traffic = append(r.traffic, event)
}

func (r *trafficRig) start() *trafficRig {
	WantError(r.t, r.server.Forward(r.options), nil)
	return r
}

// want checks the traffic since the last call.
func (r *trafficRig) want(traffic ...string) {
	r.t.Helper()
	synctest.Wait()
	r.mu.Lock()
	defer r.mu.Unlock()
	if diff := cmp.Diff(traffic, r.traffic); diff != "" {
		r.t.Errorf("traffic at the broker (-want +got):\n%s", diff)
	}
	r.traffic = nil
}

// logIn gives the gateway its own users, and returns a client that has authenticated.
func (r *trafficRig) logIn(credentials func(context.Context, string) (kapi.SASL, error)) *PipeClient {
	r.server.SASL, r.options.Credentials = AuthenticatingServer().SASL, credentials
	c := NewPipeClient(r.t, r.start().server)
	c.Exchange(ChooseMechanism("OAUTHBEARER"), 1)
	c.Exchange(&kafka.SaslAuthenticateRequest{AuthBytes: []byte("n,,\x01auth=Bearer forever\x01\x01")}, 2)
	return c
}

func TestRefusedRequestKeepsTheLinkAlive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		r.options.Inspect = failValue("bad", kerror.InvalidRecord)
		c := NewPipeClient(t, r.start().server)
		c.Exchange(orderRequest(-1, "good"), 9)
		r.want("dial", "Metadata", "Produce")

		time.Sleep(time.Minute)
		c.Exchange(orderRequest(-1, "bad"), 9)

		r.want("Metadata")
	})
}

func TestHandlerOfAPublicAPISendsNoKeepAlive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		kapi.Handle(r.server, func(*Header, *kafka.ApiVersionsRequest, *kafka.ApiVersionsResponse) error { return nil })
		c := NewPipeClient(t, r.start().server)
		c.Exchange(orderRequest(-1, "a"), 9)

		time.Sleep(time.Minute)
		c.Exchange(kafka.NewApiVersionsRequest(), 0)

		r.want("dial", "Produce")
	})
}

func TestGatewayAsksForCredentialsOncePerSession(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		c := r.logIn(func(context.Context, string) (kapi.SASL, error) {
			r.note("Credentials")
			return kapi.SASL{}, nil
		})

		c.Exchange(orderRequest(-1, "a"), 9)
		c.Exchange(orderRequest(-1, "b"), 9)

		r.want("dial", "Credentials", "Produce", "Produce")
	})
}

// The broker would serve an anonymous client.
func TestHandlerForwardsNothingAfterCredentialsHaveFailed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		kapi.HandleContext(r.server, func(ctx context.Context, h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			kapi.Forward(ctx, h, req, resp)
			kapi.Forward(ctx, h, req, resp)
			return kerror.KafkaStorageError.Err()
		})
		c := r.logIn(func(context.Context, string) (kapi.SASL, error) {
			return loginOf("alice"), errors.New("the vault is sealed")
		})

		c.Exchange(orderRequest(-1, "a"), 9)

		r.want("dial")
		if !c.HasEnded() {
			t.Error("the client is still connected")
		}
	})
}

func TestGatewayChecksItsSettingsAgainBeforeItConnects(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t).start()
		r.server.Lock = new(sync.Mutex)

		NewPipeClient(t, r.server).Exchange(orderRequest(-1, "a"), 9)

		r.want()
		r.log.Want(t, "Server.Lock")
	})
}

func TestGatewayCopiesItsAddrs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		r.options.Dial = func(_ context.Context, addr string) (net.Conn, error) {
			r.note(addr)
			return nil, errors.New("connection refused")
		}
		r.start().options.Addrs[0] = "changed:0"

		NewPipeClient(t, r.server).Exchange(orderRequest(-1, "a"), 9)

		r.want("memory:0")
	})
}

func TestCloseEndsADialToTheBroker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, port := newTrafficRig(t), make(pipedPort)
		r.options.Dial = func(ctx context.Context, _ string) (net.Conn, error) {
			<-ctx.Done()
			r.note(ctx.Err().Error())
			return nil, ctx.Err()
		}
		go r.start().server.Serve(port)
		client, accepted := net.Pipe()
		port <- accepted
		writeOrders(client, 0, 1)
		r.want()

		r.server.Close()

		r.want("context canceled")
	})
}

func TestForwardSendsNothingWithACanceledContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		kapi.HandleContext(r.server, func(ctx context.Context, h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			ctx, cancel := context.WithCancel(ctx)
			cancel()
			WantError(t, kapi.Forward(ctx, h, req, resp), context.Canceled)
			return kerror.RequestTimedOut.Err()
		})

		NewPipeClient(t, r.start().server).Exchange(orderRequest(-1, "a"), 9)

		r.want("dial", "Metadata")
	})
}

func TestForwardingNeedsAConnectionOfAGateway(t *testing.T) {
	plain, gateway := new(kapi.Server), newTrafficRig(t).start().server
	kapi.HandleContext(plain, onlyForward[*kafka.HeartbeatRequest, *kafka.HeartbeatResponse])

	WantErrorText(t, ErrOf(plain.Answer(FrameToAnswer(Heartbeat, 0))), "Forward needs the context of a handler")
	WantErrorText(t, ErrOf(gateway.Answer(FrameToAnswer(Heartbeat, 0))), "forwarding needs a connection")
}

func TestForwardLeavesAcksOfTheRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		kapi.HandleContext(r.server, func(ctx context.Context, h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			err := kapi.Forward(ctx, h, req, resp)
			r.note(fmt.Sprint("Acks ", req.Acks))
			return err
		})

		writeOrders(NewPipeClient(t, r.start().server), 0, 1)

		r.want("dial", "Metadata", "Produce", "Acks 0")
	})
}

func TestGatewaySaysWhyItHasNoBroker(t *testing.T) {
	unreachable := func(context.Context, string) (net.Conn, error) { return nil, errors.New("connection refused") }
	noLogin := func(context.Context, string) (kapi.SASL, error) { return kapi.SASL{}, nil }
	for name, test := range map[string]struct {
		dial                        func(context.Context, string) (net.Conn, error)
		optionalSASL, hasOwnClients bool
		want                        string
	}{
		"before a handler":      {dial: unreachable, want: "cannot reach a broker"},
		"in Forward":            {dial: unreachable, optionalSASL: true, want: "cannot reach a broker"},
		"while Forward waits":   {dial: brokerThatDies(io.EOF), optionalSASL: true, want: "has ended"},
		"before its own log-in": {dial: unreachable, hasOwnClients: true, want: "cannot reach a broker"},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			r := newTrafficRig(t)
			r.options.Dial, r.server.OptionalSASL = test.dial, test.optionalSASL
			kapi.HandleContext(r.server, onlyForward[*kafka.HeartbeatRequest, *kafka.HeartbeatResponse])
			var c *PipeClient
			if test.hasOwnClients {
				c = r.logIn(noLogin)
			} else {
				c = NewPipeClient(t, r.start().server)
			}

			if resp, isServed := c.Exchange(Heartbeat, 0); isServed {
				t.Errorf("the client has got %v", resp)
			}

			r.log.Want(t, test.want)
		})
	}
}

func TestHandlerWithTopicIDsServesOnlyWhomBrokerServes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		r.broker.SASL, r.options.TopicIDs = UsersWithPassword("alice"), true

		NewPipeClient(t, r.start().server).Exchange(kafka.NewListGroupsRequest(), 0)

		r.log.Want(t, "may need to authenticate")
	})
}

func TestGatewayForwardsNoLargeRequestOfAPublicAPI(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t).start()

		NewPipeClient(t, r.server).Exchange(&kafka.SaslAuthenticateRequest{AuthBytes: make([]byte, 512<<10)}, 1)

		r.want()
		r.log.Want(t, "512 KiB")
	})
}

func TestGatewayDisconnectsClientThatRenewsAsAnotherUser(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		kapi.Handle(r.broker, func(_ *Header, _ *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
			resp.Mechanisms = []string{"PLAIN"}
			return nil
		})
		kapi.Handle(r.broker, func(*Header, *kafka.SaslAuthenticateRequest, *kafka.SaslAuthenticateResponse) error { return nil })
		c := NewPipeClient(t, r.start().server)

		for _, user := range []string{"alice", "bob"} {
			c.Exchange(ChooseMechanism("PLAIN"), 1)
			c.Exchange(&kafka.SaslAuthenticateRequest{AuthBytes: []byte("\x00" + user + "\x00pear")}, 1)
		}

		if !c.HasEnded() {
			t.Error("the client is still connected")
		}
		r.log.Want(t, "as another user")
	})
}

// A consumer that has caught up must not keep reserving room.
func TestGatewayLowersMaxBytesAfterASmallResponse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var got []int32
		sizes := []int{1 << 20, 1, 1}
		s, _ := fetchGateway(t, 0, func(_ *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
			resp.Responses[0].Partitions[0].Records = make([]byte, sizes[len(got)])
			got = append(got, req.MaxBytes>>20)
			return nil
		})
		c := NewPipeClient(t, s)

		for range sizes {
			consume(c)
			c.Exchange(Heartbeat, 0) // its response does not count
		}

		if diff := cmp.Diff([]int32{1, 8, 1}, got); diff != "" {
			t.Errorf("MaxBytes in MiB (-want +got):\n%s", diff)
		}
	})
}

func TestGatewayKeepsASmallMaxBytes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := fetchGateway(t, 0, endlessBacklog(2000))
		req := BacklogFetch(0)
		req.MaxBytes = 1000

		resp, _ := NewPipeClient(t, s).Exchange(req, 12)

		if got := len(resp.(*kafka.FetchResponse).Responses[0].Partitions[0].Records); got != 1000 {
			t.Errorf("the consumer gets %d bytes, want 1000", got)
		}
	})
}

// A broker that awaits SASL would refuse a keep-alive, and the client has seen the versions of that broker.
func TestUnusedLinkIsReplacedByOneToTheSameBroker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		r.server.OptionalSASL, r.options.Addrs = true, []string{"a:0", "b:0"}
		r.options.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
			r.note(addr)
			return PipeTo(r.broker)(ctx, addr)
		}
		c := NewPipeClient(t, r.start().server)
		c.Exchange(kafka.NewApiVersionsRequest(), 0)

		time.Sleep(time.Minute)
		c.Exchange(kafka.NewListGroupsRequest(), 0)
		c.Exchange(orderRequest(-1, "a"), 9)

		r.want("a:0", "ApiVersions", "a:0", "Produce")
	})
}

func TestGatewayRenewsItsSessionOnlyNearTheEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newTrafficRig(t)
		r.broker.SASL = AuthenticatingServer().SASL
		c := r.logIn(func(context.Context, string) (kapi.SASL, error) {
			return kapi.SASL{Mechanism: "OAUTHBEARER", Token: func(context.Context) (string, error) { return "minute", nil }}, nil
		})
		c.Exchange(orderRequest(-1, "a"), 9)
		r.want("dial", "SaslHandshake", "SaslAuthenticate", "Produce")

		time.Sleep(30 * time.Second)
		c.Exchange(orderRequest(-1, "b"), 9)
		r.want("Produce")

		time.Sleep(29 * time.Second)
		c.Exchange(orderRequest(-1, "c"), 9)
		r.want("SaslHandshake", "SaslAuthenticate", "Produce")
	})
}
