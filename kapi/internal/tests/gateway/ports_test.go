package gateway_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A portsRig is a gateway with fixed ports and its cluster, for a synctest bubble. At first, node 1 is
// on the host "a", which is the bootstrap server, and node 2 on "b". Change the rig before start.
type portsRig struct {
	t          *testing.T
	server     *kapi.Server
	options    kapi.Gateway
	log        *ServerLog
	brokerSASL *kapi.ServerSASL

	mu       sync.Mutex
	hosts    map[int32]string // of the cluster's nodes
	lacking  map[int32]bool   // the nodes for which Listen fails
	ports    map[int32]*rigPort
	listens  int      // the calls of Listen
	storedOn []string // the host that has got each Produce request
}

type rigPort struct {
	pipedPort
	failure  chan error // for Accept to return
	isClosed bool       // guarded by portsRig.mu
	rig      *portsRig
}

func (p *rigPort) Accept() (net.Conn, error) {
	select {
	case conn := <-p.pipedPort:
		return conn, nil
	case err := <-p.failure:
		return nil, err
	}
}

func (p *rigPort) Close() error {
	p.rig.mu.Lock()
	defer p.rig.mu.Unlock()
	p.isClosed = true
	p.failure <- net.ErrClosed
	return nil
}

func newPortsRig(t *testing.T) *portsRig {
	r := &portsRig{t: t, server: new(kapi.Server), hosts: map[int32]string{1: "a", 2: "b"}, ports: map[int32]*rigPort{}}
	r.options = kapi.Gateway{Addrs: []string{"a:9092"}, Dial: r.dialBroker, Listen: r.listen}
	r.log = LogOf(r.server)
	return r
}

func (r *portsRig) start() *portsRig {
	if err := r.server.Forward(r.options); err != nil {
		r.t.Fatal(err)
	}
	go r.server.Serve(make(pipedPort))
	r.t.Cleanup(func() { r.server.Close() })
	synctest.Wait()
	return r
}

func (r *portsRig) listen(node int32) (net.Listener, string, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.listens++
	if old := r.ports[node]; r.lacking[node] || old != nil && !old.isClosed {
		return nil, "", errors.New("address already in use")
	}
	r.ports[node] = &rigPort{pipedPort: make(pipedPort), failure: make(chan error, 1), rig: r}
	return r.ports[node], fmt.Sprint("gateway:", 9100+node), nil
}

// dialBroker connects to a broker that names all nodes. The key of a coordinator is its node ID.
func (r *portsRig) dialBroker(ctx context.Context, addr string) (net.Conn, error) {
	host, _, _ := net.SplitHostPort(addr)
	broker := &kapi.Server{SASL: r.brokerSASL, Lock: &r.mu}
	LogOf(broker)
	kapi.Handle(broker, func(h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		r.storedOn = append(r.storedOn, host)
		return AcknowledgeAll(h, req, resp)
	})
	kapi.Handle(broker, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		for _, node := range slices.Sorted(maps.Keys(r.hosts)) {
			resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: node, Host: r.hosts[node], Port: 9092})
		}
		return nil
	})
	kapi.Handle(broker, func(_ *Header, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
		for i := range resp.Coordinators {
			c := &resp.Coordinators[i]
			c.NodeId = int32(Must(strconv.Atoi(c.Key)))
			c.Host, c.Port = r.hosts[c.NodeId], 9092
		}
		return nil
	})
	return PipeTo(broker)(ctx, addr)
}

func (r *portsRig) locked(f func()) {
	synctest.Wait()
	r.mu.Lock()
	defer r.mu.Unlock()
	f()
}

func (r *portsRig) setHosts(hosts map[int32]string) { r.locked(func() { r.hosts = hosts }) }

// open connects to the port of a node.
func (r *portsRig) open(node int32, sasl kapi.SASL) (*kapi.Conn, error) {
	var port *rigPort
	r.locked(func() { port = r.ports[node] })
	if port == nil || port.isClosed {
		r.t.Fatalf("the port of node %d is closed", node)
	}

	conn, err := kapi.Config{SASL: sasl, Dial: func(context.Context, string) (net.Conn, error) {
		client, accepted := net.Pipe()
		port.pipedPort <- accepted
		return client, nil
	}}.Open(r.t.Context(), "gateway:0")
	if err == nil {
		r.t.Cleanup(func() { conn.Close() })
	}
	return conn, err
}

func (r *portsRig) dial(node int32) *kapi.Conn { return Must(r.open(node, kapi.SASL{})) }

// ask sends a request to the gateway's own port.
func (r *portsRig) ask(req kwire.Message, version int16) (resp kwire.Message, isServed bool) {
	return NewPipeClient(r.t, r.server).Exchange(req, version)
}

// refresh requests Metadata, and returns the addresses in it.
func (r *portsRig) refresh() (addrs []string) {
	resp, _ := r.ask(kafka.NewMetadataRequest(), 12)
	for _, b := range resp.(*kafka.MetadataResponse).Brokers {
		addrs = append(addrs, fmt.Sprint(b.Host, ":", b.Port))
	}
	return addrs
}

func (r *portsRig) wantOpenPorts(when string, want ...int32) {
	r.t.Helper()
	var got []int32
	r.locked(func() {
		got = slices.DeleteFunc(slices.Sorted(maps.Keys(r.ports)), func(node int32) bool { return r.ports[node].isClosed })
	})
	if !slices.Equal(got, want) {
		r.t.Errorf("%s, the nodes %v have ports, want %v", when, got, want)
	}
}

func (r *portsRig) wantStoredOn(want ...string) {
	r.t.Helper()
	var got []string
	r.locked(func() { got = slices.Clone(r.storedOn) })
	if !slices.Equal(got, want) {
		r.t.Errorf("the hosts %q have got the records, want %q", got, want)
	}
}

// The producer has Acks 0, so it would not notice if the gateway dropped its record after the login.
func TestRestartedGatewayServesClientThatKnowsOnlyBrokersPort(t *testing.T) {
	bearer := kapi.SASL{Mechanism: "OAUTHBEARER", Token: func(context.Context) (string, error) { return "forever", nil }}
	plain := kapi.SASL{Mechanism: "PLAIN", User: "alice", Password: "pear"}
	scram := kapi.SASL{Mechanism: "SCRAM-SHA-256", User: "alice", Password: "pear"}
	for name, c := range map[string]struct {
		login          kapi.SASL
		hasCredentials bool
		node           int32
		failedLogins   int
		host           string
	}{
		"no SASL":              {node: 2, host: "b"},
		"Credentials":          {login: plain, hasCredentials: true, node: 2, host: "b"},
		"PLAIN":                {login: plain, node: 2, failedLogins: 1, host: "b"},
		"SCRAM":                {login: scram, node: 2, failedLogins: 1, host: "b"},
		"OAUTHBEARER":          {login: bearer, node: 2, failedLogins: 1, host: "b"},
		"the bootstrap server": {login: plain, node: 1, host: "a"},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			r := newPortsRig(t)
			r.options.Nodes = []int32{1, 2}
			if c.login.Mechanism != "" {
				r.brokerSASL = AuthenticatingServer().SASL
			}
			if c.hasCredentials {
				r.server.SASL = r.brokerSASL
				r.options.Credentials = func(context.Context, string) (kapi.SASL, error) { return c.login, nil }
			}
			r.start()

			for range c.failedLogins {
				if _, err := r.open(c.node, c.login); err == nil || errors.As(err, new(*kerror.Error)) {
					t.Fatalf("the login at the wrong broker returned %v, want a network error", err)
				}
			}
			writeOrders(Must(r.open(c.node, c.login)), 0, 1)

			r.wantStoredOn(c.host)
		})
	}
}

func TestGatewayRefusesClientOfNodeThatClusterLacks(t *testing.T) {
	for name, test := range map[string]struct {
		hosts map[int32]string
		want  string
	}{
		"other nodes":  {map[int32]string{1: "a", 2: "b"}, "the cluster does not name broker 3"},
		"lookup fails": {nil, "cannot find broker 3: its response to Metadata lists no brokers"},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			r := newPortsRig(t)
			r.hosts, r.options.Nodes = test.hosts, []int32{3}

			_, err := kapi.Do(r.start().dial(3), orderRequest(-1, "a"))

			if err == nil {
				t.Error("Produce has succeeded")
			}
			r.wantStoredOn()
			r.log.Want(t, test.want)
		})
	}
}

// The client cannot see the new address, and the old one stays up.
func TestGatewayDisconnectsClientWhenItsBrokerMoves(t *testing.T) {
	for name, c := range map[string]struct {
		hosts map[int32]string
		news  kwire.Message
	}{
		"two brokers swap":     {map[int32]string{1: "b", 2: "a"}, kafka.NewMetadataRequest()},
		"a new address":        {map[int32]string{1: "a", 2: "c"}, kafka.NewMetadataRequest()},
		"a coordinator's move": {map[int32]string{1: "a", 2: "c"}, &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"2"}}},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			r := newPortsRig(t).start()
			used, unused := r.dial(2), r.dial(2)
			Must(kapi.Call(used, orderRequest(-1, "before")))

			r.setHosts(c.hosts)
			r.ask(c.news, 4)
			_, err := kapi.Call(used, orderRequest(-1, "refused"))
			Must(kapi.Call(unused, orderRequest(-1, "redirected")))
			Must(kapi.Call(r.dial(2), orderRequest(-1, "after")))

			if err == nil {
				t.Error("the connection to the old address still works")
			}
			r.wantStoredOn("b", c.hosts[2], c.hosts[2])
			r.log.Want(t, "the client must reconnect")
		})
	}
}

func TestGatewayDisconnectsClientOfHandlersWhenItsBrokerMoves(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newPortsRig(t)
		kapi.Handle(r.server, AcknowledgeAll)
		conn := r.start().dial(2)
		Must(kapi.Call(conn, kafka.NewMetadataRequest()))
		r.setHosts(map[int32]string{1: "a", 2: "c"})
		r.refresh()

		for range 3 {
			time.Sleep(time.Minute)
			kapi.Do(conn, orderRequest(-1, "a")) // it fails once the gateway has hung up
		}

		r.log.Want(t, "the client must reconnect")
	})
}

func TestGatewayClosesPortOfFormerBroker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newPortsRig(t)
		r.options.Nodes = []int32{3}
		all := map[int32]string{1: "a", 2: "b", 3: "c"}
		r.setHosts(all)
		r.start().refresh()

		time.Sleep(5 * time.Minute)
		r.setHosts(map[int32]string{1: "a"})
		r.refresh()
		r.wantOpenPorts("after one response without them", 1, 2, 3)

		time.Sleep(29 * time.Second)
		r.refresh()
		r.wantOpenPorts("after 29 seconds", 1, 2, 3)

		time.Sleep(time.Second)
		r.refresh()
		r.wantOpenPorts("after 30 seconds", 1, 3)
		if _, err := kapi.Do(r.dial(3), orderRequest(-1, "a")); err == nil {
			t.Error("the port of node 3 still leads to its former address")
		}

		r.setHosts(all)
		r.refresh()
		r.wantOpenPorts("after their return", 1, 2, 3)
		Must(kapi.Call(r.dial(2), orderRequest(-1, "a")))
		r.wantStoredOn("b")
	})
}

func TestGatewayKeepsPortOfBrokerThatSomeResponsesOmit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newPortsRig(t).start()

		for range 3 {
			for _, hosts := range []map[int32]string{{1: "a"}, {}, {1: "a", 2: "b"}} {
				time.Sleep(time.Minute)
				r.setHosts(hosts)
				r.refresh()
				r.wantOpenPorts("while brokers disagree", 1, 2)
			}
		}
	})
}

func TestGatewayShowsBrokerWithoutPortAsOffline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newPortsRig(t)
		r.lacking = map[int32]bool{2: true}
		r.start()
		type coordinator = kafka.FindCoordinatorResponseCoordinator

		addrs := r.refresh()
		one, _ := r.ask(&kafka.FindCoordinatorRequest{Key: "2"}, 3)
		r.locked(func() { r.listens = 0 })
		many, _ := r.ask(&kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"1", "2", "02"}}, 4)

		if !slices.Equal(addrs, []string{"gateway:9101"}) {
			t.Errorf("Metadata has the brokers %q, want only the port of node 1", addrs)
		}
		if c := one.(*kafka.FindCoordinatorResponse); c.ErrorCode != kerror.CoordinatorNotAvailable || c.NodeId != -1 || c.Host != "" {
			t.Errorf("FindCoordinator 3 returned %v, want COORDINATOR_NOT_AVAILABLE", kapi.Log(c))
		}
		want := []coordinator{
			{Key: "1", NodeId: 1, Host: "gateway", Port: 9101},
			{Key: "2", NodeId: -1, Port: -1, ErrorCode: kerror.CoordinatorNotAvailable},
			{Key: "02", NodeId: -1, Port: -1, ErrorCode: kerror.CoordinatorNotAvailable},
		}
		if diff := cmp.Diff(want, many.(*kafka.FindCoordinatorResponse).Coordinators, cmpopts.IgnoreTypes(kwire.NullString{})); diff != "" {
			t.Errorf("the coordinators differ (-want +got):\n%s", diff)
		}
		if r.listens != 1 {
			t.Errorf("one response has called Listen %d times", r.listens)
		}
		r.log.Want(t, "no port for broker 2: address already in use")

		r.locked(func() { r.lacking = nil })
		if addrs := r.refresh(); !slices.Equal(addrs, []string{"gateway:9101", "gateway:9102"}) {
			t.Errorf("once Listen works, Metadata has the brokers %q, want both ports", addrs)
		}
	})
}

func TestGatewayOpensPortAgainAfterItsListenerHasFailed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newPortsRig(t).start()

		r.ports[2].failure <- errors.New("the network is down")
		synctest.Wait()
		r.refresh()
		Must(kapi.Call(r.dial(2), orderRequest(-1, "a")))

		r.wantStoredOn("b")
		r.log.Want(t, "the port for broker 2 has failed: the network is down")
	})
}

func TestApiVersionsDoesNotFreeAClientToFollowItsBroker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newPortsRig(t).start()
		conn := r.dial(2)
		Must(kapi.Call(conn, orderRequest(-1, "before")))
		kapi.Call(conn, kafka.NewApiVersionsRequest())

		r.setHosts(map[int32]string{1: "a", 2: "c"})
		r.refresh()
		kapi.Call(conn, orderRequest(-1, "refused"))

		r.wantStoredOn("b")
	})
}
