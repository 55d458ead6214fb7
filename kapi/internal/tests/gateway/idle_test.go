package gateway_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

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
				broker, server := NewPipedBroker(), &kapi.Server{OptionalSASL: c.optional}
				broker.IdleTimeout = 10 * time.Minute
				options, login := kapi.Gateway{Addrs: []string{"memory:0"}, Dial: PipeTo(broker)}, kapi.SASL{}
				if c.brokerSASL {
					broker.SASL, login = UsersWithPassword("alice"), loginOf("alice")
					broker.SASL.Lifetime = 25 * time.Minute
				}
				if c.ownSASL {
					server.SASL = UsersWithPassword("alice")
					options.Credentials = func(context.Context, string) (kapi.SASL, error) { return login, nil }
				}
				log := LogOf(server)
				kapi.Handle(server, func(*Header, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error { return nil })
				if err := server.Forward(options); err != nil {
					t.Fatal(err)
				}
				conn := Must(kapi.Config{SASL: login, Dial: PipeTo(server)}.Open(t.Context(), "memory:0"))
				defer conn.Close()
				if c.forwardsFirst {
					Must(kapi.Call(conn, orderRequest(-1, "a")))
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
				log.Want(t)
			})
		})
	}
}
