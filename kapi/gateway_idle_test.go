package kapi_test

import (
	"context"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// pipeTo returns a dial function to server.
func pipeTo(server *kapi.Server) func(context.Context, string) (net.Conn, error) {
	return func(context.Context, string) (net.Conn, error) {
		near, far := net.Pipe()
		go func() {
			defer far.Close()
			server.ServeConn(far)
		}()
		return near, nil
	}
}

func nameOneBroker(_ *header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
	b := kwire.Add(&resp.Brokers)
	b.NodeId, b.Host, b.Port = 1, "memory", 1
	return nil
}

// newPipedBroker returns a broker that names itself as node 1, and acknowledges Produce.
func newPipedBroker() *kapi.Server {
	broker := new(kapi.Server)
	logOf(broker)
	kapi.Handle(broker, acknowledgeAll)
	kapi.Handle(broker, nameOneBroker)
	kapi.Handle(broker, func(*header, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error { return nil })
	return broker
}

func TestGatewayKeepsClientThatUsesOnlyHandlers(t *testing.T) {
	for name, c := range map[string]struct {
		brokerSASL, ownSASL, optional bool
		forwardsFirst                 bool
	}{
		"no SASL":                    {},
		"relayed SASL":               {brokerSASL: true},
		"optional SASL":              {optional: true},
		"own SASL before forwarding": {brokerSASL: true, ownSASL: true},
		"own SASL after forwarding":  {brokerSASL: true, ownSASL: true, forwardsFirst: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				broker, server := newPipedBroker(), &kapi.Server{OptionalSASL: c.optional}
				broker.IdleTimeout = 10 * time.Minute
				options, login := kapi.Gateway{Addrs: []string{"memory:0"}, Dial: pipeTo(broker)}, kapi.SASL{}
				if c.brokerSASL {
					broker.SASL, login = usersWithPassword("alice"), loginOf("alice")
					broker.SASL.Lifetime = 25 * time.Minute
				}
				if c.ownSASL {
					server.SASL = usersWithPassword("alice")
					options.Credentials = func(context.Context, string) (kapi.SASL, error) { return login, nil }
				}
				log := logOf(server)
				kapi.Handle(server, func(*header, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error { return nil })
				if err := server.Forward(options); err != nil {
					t.Fatal(err)
				}
				conn := must(kapi.Config{SASL: login, Dial: pipeTo(server)}.Open(t.Context(), "memory:0"))
				defer conn.Close()
				if c.forwardsFirst {
					must(kapi.Call(conn, orderRequest(-1, "a")))
				}

				for step := range 240 {
					time.Sleep(16 * time.Second)
					if _, err := kapi.Call(conn, kafka.NewListGroupsRequest()); err != nil {
						t.Fatalf("request %d: %v", step, err)
					}
				}
				if _, err := kapi.Call(conn, orderRequest(-1, "b")); err != nil {
					t.Fatalf("a forwarded request: %v", err)
				}

				conn.SetDeadline(time.Now().Add(11 * time.Minute))
				wantHangUp(t, conn) // a client that is really idle
				log.want(t)
			})
		})
	}
}
