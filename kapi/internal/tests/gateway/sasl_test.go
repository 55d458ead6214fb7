package gateway_test

import (
	"context"
	"errors"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func loginOf(user string) kapi.SASL {
	return kapi.SASL{Mechanism: "SCRAM-SHA-256", User: user, Password: strings.ToUpper(user)}
}

// callers returns a function that lists who has sent the broker's Produce requests.
func (r *gatewayRig) callers() func() []string {
	var mu sync.Mutex
	var callers []string
	kapi.HandleContext(&r.broker.Server, func(ctx context.Context, h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		mu.Lock()
		defer mu.Unlock()
		callers = append(callers, kapi.Principal(ctx)+"/"+h.ClientId.Value)
		return AcknowledgeAll(h, req, resp)
	})
	return func() []string {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(callers)
	}
}

func TestGatewayRelaysSASL(t *testing.T) {
	r := newGatewayRig(t)
	r.broker.SASL = UsersWithPassword("alice", "bob")
	callers := r.callers()
	r.start()

	for _, user := range []string{"alice", "bob"} {
		Must(kapi.Call(Must(r.open(loginOf(user))), orderRequest(-1, "a")))
	}
	_, anonymous := kapi.Call(r.dial(), orderRequest(-1, "a"))
	_, unknown := r.open(loginOf("eve"))

	if anonymous == nil || !errors.Is(unknown, kerror.SaslAuthenticationFailed.Err()) {
		t.Errorf("an anonymous client got %v, and an unknown one %v", anonymous, unknown)
	}
	if diff := cmp.Diff([]string{"alice/shop", "bob/shop"}, callers()); diff != "" {
		t.Errorf("the broker's callers differ (-want +got):\n%s", diff)
	}
}

func TestGatewayHandlersServeOnlyWhomBrokerServes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const lifetime = time.Minute
		r := newPipedRig(t)
		r.broker.SASL = UsersWithPassword("alice")
		r.broker.SASL.Lifetime = lifetime
		var handled, read atomic.Int32
		kapi.Handle(r.server, func(*Header, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error {
			handled.Add(1)
			return nil
		})
		r.server.CheckRequest = func(_ context.Context, key kafka.Key, _ int16, _ int) error {
			if key == kafka.KeyProduce {
				read.Add(1)
			}
			return nil
		}
		r.start()

		_, anonymous := kapi.Do(r.dial(), kafka.NewListGroupsRequest())
		kapi.Do(r.dial(), orderRequest(-1, strings.Repeat("a", 600<<10)))
		if anonymous == nil || handled.Load() > 0 || read.Load() > 0 {
			t.Errorf("an anonymous client got %v; %d requests were handled, and %d large ones read", anonymous, handled.Load(), read.Load())
		}

		alice := Must(r.open(loginOf("alice")))
		Must(kapi.Do(alice, kafka.NewListGroupsRequest()))
		time.Sleep(lifetime)
		Must(alice.Write(Must(kafka.AppendRequest(nil, 1, "shop", kafka.NewListGroupsRequest(), 0)))) // without a renewal
		alice.SetDeadline(time.Now().Add(time.Minute))
		wantHangUp(t, alice)
	})
}

// Decoding many elements takes a share of the budget, which a stranger must not hold.
func TestGatewayDecodesManyElementsOnlyForWhomBrokerServes(t *testing.T) {
	r := newGatewayRig(t)
	r.broker.SASL = UsersWithPassword("alice")
	kapi.Handle(&r.broker.Server, func(*Header, *kafka.DescribeGroupsRequest, *kafka.DescribeGroupsResponse) error { return nil })
	r.server.MaxElements = 10_000
	r.start()
	groups := func(n int) *kafka.DescribeGroupsRequest {
		req := kafka.NewDescribeGroupsRequest()
		for i := range n {
			req.Groups = append(req.Groups, strconv.Itoa(i))
		}
		return req
	}

	resp := Must(kapi.Do(Must(r.open(loginOf("alice"))), groups(10_000)))
	_, anonymous := kapi.Do(r.dial(), groups(10_001)) // decoding it to the end would report MaxElements

	if len(resp.Groups) != 10_000 || anonymous == nil {
		t.Errorf("alice got %d groups, and an anonymous client %v", len(resp.Groups), anonymous)
	}
	r.log.Want(t, "the broker does not serve the client")
}

// Kafka ends a session even if the client's version cannot tell it the lifetime. It answers a
// SaslAuthenticate outside an exchange with an error, but keeps the connection and the session.
func TestGatewayHandlersEndWithBrokersSession(t *testing.T) {
	const lifetime = time.Minute
	for name, c := range map[string]struct {
		versions []int16 // of the client's SaslAuthenticate requests
		early    int     // the bytes of the last request that arrive during the session
	}{
		"a known lifetime":         {[]int16{1}, 0},
		"an unknown lifetime":      {[]int16{0}, 0},
		"a stray SaslAuthenticate": {[]int16{1, 1}, 0},
		"a slow request":           {[]int16{1}, 10},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var expiry time.Time
				broker := scriptedBroker(func(_ string, frame []byte) []byte {
					h, req, _ := kafka.DecodeRequest(frame)
					var resp kwire.Message
					switch _, isLogin := req.(*kafka.SaslAuthenticateRequest); {
					case isLogin && expiry.IsZero():
						expiry, resp = time.Now().Add(lifetime), &kafka.SaslAuthenticateResponse{SessionLifetimeMs: lifetime.Milliseconds()}
					case isLogin:
						resp = &kafka.SaslAuthenticateResponse{ErrorCode: kerror.IllegalSaslState}
					case time.Now().Before(expiry):
						metadata := kafka.NewMetadataResponse()
						kwire.Add(&metadata.Brokers)
						resp = metadata
					default:
						return make([]byte, 4) // an empty frame, which ends the connection
					}
					return Must(kafka.AppendResponse(nil, h.CorrelationId, resp, h.RequestApiVersion))
				})
				server := new(kapi.Server)
				LogOf(server)
				kapi.Handle(server, func(*Header, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error { return nil })
				if err := server.Forward(kapi.Gateway{Addrs: []string{"memory:0"}, Dial: broker}); err != nil {
					t.Fatal(err)
				}
				client, accepted := net.Pipe()
				defer client.Close()
				go func() {
					defer accepted.Close()
					server.ServeConn(accepted)
				}()
				isServed := func(data []byte) bool {
					client.Write(data)
					_, err := kwire.ReadFrame(client, nil, 1<<20)
					return err == nil
				}
				list := Must(kafka.AppendRequest(nil, 1, "shop", kafka.NewListGroupsRequest(), 0))

				for _, version := range c.versions {
					isServed(Must(kafka.AppendRequest(nil, 1, "shop", kafka.NewSaslAuthenticateRequest(), version)))
				}
				during := isServed(list)
				client.Write(list[:c.early])
				time.Sleep(lifetime)
				after := isServed(list[c.early:])

				if !during || after {
					t.Errorf("the client was served during its session: %v, and after it: %v", during, after)
				}
			})
		})
	}
}

func TestGatewayUsesCredentialsOfEachPrincipal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const lifetime = time.Minute
		r := newPipedRig(t)
		r.broker.SASL, r.server.SASL = UsersWithPassword("for-alice", "for-bob"), UsersWithPassword("alice", "bob", "carol")
		r.broker.SASL.Lifetime = lifetime
		r.options.Credentials = func(_ context.Context, principal string) (kapi.SASL, error) { return loginOf("for-" + principal), nil }
		callers := r.callers()
		r.start()

		alice := Must(r.open(loginOf("alice")))
		Must(kapi.Call(alice, orderRequest(-1, "a")))
		Must(kapi.Call(Must(r.open(loginOf("bob"))), orderRequest(-1, "a")))
		_, anonymous := kapi.Do(r.dial(), orderRequest(-1, "a"))
		_, rejected := kapi.Do(Must(r.open(loginOf("carol"))), orderRequest(-1, "a"))
		time.Sleep(lifetime)
		Must(kapi.Call(alice, orderRequest(-1, "a")))

		if anonymous == nil || rejected == nil {
			t.Errorf("an anonymous client got %v, and one that the broker rejects %v", anonymous, rejected)
		}
		if diff := cmp.Diff([]string{"for-alice/shop", "for-bob/shop", "for-alice/shop"}, callers()); diff != "" {
			t.Errorf("the broker's callers differ (-want +got):\n%s", diff)
		}
		r.log.Want(t, "has not authenticated", `cannot authenticate to the broker for "carol"`)
	})
}
