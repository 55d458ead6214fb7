package gateway_test

import (
	"context"
	"errors"
	"math"
	"net"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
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
		nodes          []int32
	}{
		"at once":         {dials: 1},
		"after an outage": {outages: 5, dials: 6},
		"with Nodes":      {nodes: []int32{1}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				broker, server, port := NewPipedBroker(), new(kapi.Server), make(pipedPort)
				log := LogOf(server)
				var dials, opened atomic.Int32
				err := server.Forward(kapi.Gateway{
					Addrs: []string{"memory:0"},
					Nodes: c.nodes,
					Dial: func(ctx context.Context, addr string) (net.Conn, error) {
						if dials.Add(1) <= c.outages {
							return nil, errors.New("connection refused")
						}
						return PipeTo(broker)(ctx, addr)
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

				if opened.Load() != 1 || dials.Load() != c.dials {
					t.Fatalf("the gateway has opened %d ports after %d dials", opened.Load(), dials.Load())
				}
				client, accepted := net.Pipe()
				defer client.Close()
				port <- accepted
				writeOrders(client, -1, 1)
				readOrderResult(client)
				log.Want(t)
			})
		})
	}
}

// brokerThatHangsUp returns a broker without SASL, which closes the connection of its first n Metadata requests.
func brokerThatHangsUp(n int32) (broker *kapi.Server, attempts *atomic.Int32) {
	broker, attempts = new(kapi.Server), new(atomic.Int32)
	LogOf(broker)
	kapi.Handle(broker, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		if attempts.Add(1) <= n {
			return errors.New("the broker is restarting")
		}
		resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 1, Host: "memory", Port: 1}}
		return nil
	})
	return broker, attempts
}

// portsAfterAnHour starts a gateway with fixed ports, and returns how many it opens without any client.
func portsAfterAnHour(t *testing.T, broker *kapi.Server) int32 {
	var opened atomic.Int32
	server := new(kapi.Server)
	defer LogOf(server).Want(t, "Gateway.Nodes")
	err := server.Forward(kapi.Gateway{
		Addrs: []string{"memory:0"},
		Dial:  PipeTo(broker),
		Listen: func(int32) (net.Listener, string, error) {
			opened.Add(1)
			return make(pipedPort), "gateway.example:9101", nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	go server.Serve(make(pipedPort))
	defer server.Close()

	time.Sleep(time.Hour)
	return opened.Load()
}

func TestGatewayAsksForBrokersAgainAfterDisconnect(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		broker, attempts := brokerThatHangsUp(2)

		opened := portsAfterAnHour(t, broker)

		if opened != 1 || attempts.Load() != 3 {
			t.Errorf("the gateway has opened %d ports after %d attempts, want 1 after 3", opened, attempts.Load())
		}
	})
}

// Such a broker may require SASL after all, and count each attempt as a failed authentication.
func TestGatewayBacksOffFromBrokerThatAlwaysHangsUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		broker, attempts := brokerThatHangsUp(math.MaxInt32)

		portsAfterAnHour(t, broker)

		if got := attempts.Load(); got < 60 || got > 70 {
			t.Errorf("the gateway has made %d attempts in an hour, want about one a minute", got)
		}
	})
}

func TestGatewayHasOpenedNodesWhenStartReturns(t *testing.T) {
	var opened []int32
	r := newGatewayRig(t)
	r.options.Nodes = []int32{1, 2}
	r.options.Listen = func(node int32) (net.Listener, string, error) {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		opened = append(opened, node)
		return l, "", err
	}

	r.start()

	if !slices.Equal(opened, r.options.Nodes) {
		t.Errorf("the nodes %v have ports, want %v", opened, r.options.Nodes)
	}
}

func TestStartTriesEachNodeOnce(t *testing.T) {
	var attempts atomic.Int32
	r := newGatewayRig(t)
	r.options.Nodes = []int32{7}
	r.options.Listen = func(int32) (net.Listener, string, error) {
		attempts.Add(1)
		return nil, "", errors.New("the address is in use")
	}

	r.start().dial() // so the server has begun to accept

	if got := attempts.Load(); got != 1 {
		t.Errorf("Listen is called %d times, want once", got)
	}
	r.log.Want(t, "no port for broker 7")
}
