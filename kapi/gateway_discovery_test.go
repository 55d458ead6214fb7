package kapi_test

import (
	"context"
	"errors"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/kapi"
)

// A pipedPort is a listener for the connections that are sent to it.
type pipedPort chan net.Conn

func (p pipedPort) Addr() net.Addr { return &net.UnixAddr{Name: "memory"} }

func (p pipedPort) Close() error {
	close(p)
	return nil
}

func (p pipedPort) Accept() (net.Conn, error) {
	if conn, isOpen := <-p; isOpen {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func TestGatewayOpensFixedPortsWhenItStarts(t *testing.T) {
	for name, c := range map[string]struct {
		outages, dials int32
		needsSASL      bool
	}{
		"at once":             {dials: 1},
		"after an outage":     {outages: 5, dials: 6},
		"not if SASL hinders": {dials: 1, needsSASL: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				broker, server, port := newPipedBroker(), new(kapi.Server), make(pipedPort)
				if c.needsSASL {
					broker.SASL = usersWithPassword("alice")
				}
				log := logOf(server)
				var dials, opened atomic.Int32
				err := server.Forward(kapi.Gateway{
					Addrs: []string{"memory:0"},
					Dial: func(ctx context.Context, addr string) (net.Conn, error) {
						if dials.Add(1) <= c.outages {
							return nil, errors.New("connection refused")
						}
						return pipeTo(broker)(ctx, addr)
					},
					Listen: func(int32) (net.Listener, string, error) {
						opened.Add(1)
						return port, "gateway.example:9101", nil
					},
				})
				if err != nil {
					t.Fatal(err)
				}
				go server.Serve(make(pipedPort))
				defer server.Close()

				time.Sleep(time.Minute)

				if isOpen := opened.Load() == 1; isOpen == c.needsSASL || dials.Load() != c.dials {
					t.Fatalf("the gateway has opened %d ports after %d dials", opened.Load(), dials.Load())
				}
				if !c.needsSASL {
					client, accepted := net.Pipe()
					defer client.Close()
					port <- accepted
					writeOrders(client, -1, 1)
					readOrderResult(client)
				}
				log.want(t)
			})
		})
	}
}
