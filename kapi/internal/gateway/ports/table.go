// Package ports decides when a gateway has a port for a broker, and where that port leads.
//
// A port stands for a node ID. It is open while Gateway.Nodes lists that node or the cluster names it, and
// leads only to the address that the cluster has named last. In each response, it replaces that address:
//
//	{NodeId: 2, Host: "kafka-2", Port: 9092}  →  {NodeId: 2, Host: "gateway", Port: 9102}
//
// To clients, a broker without a port is offline. The package reads the clock, and leaves all I/O to its [Server].
package ports

import (
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kwire"
)

// grace is how long a port outlasts the first response that omits its broker. Brokers learn of
// each other at different times, so one response without it proves nothing.
const grace = 30 * time.Second

// A Server serves the ports of a Table. The table holds its lock during all calls but those of Log.
type Server interface {
	// Listen is like Gateway.Listen.
	Listen(node int32) (l net.Listener, advertised string, err error)
	// Serve accepts the clients of a node in the background.
	Serve(node int32, l net.Listener) Served
	// IsClosed reports whether the server has stopped, or is shutting down.
	IsClosed() bool
	Log(error)
}

// Served is a listener that a Server has taken over.
type Served interface {
	IsOpen() bool
	Stop()
}

// A Client is a connection to the gateway.
type Client interface{ LocalAddr() net.Addr }

// A Table has the ports of a gateway. It is safe for concurrent use.
type Table struct {
	server    Server
	bootstrap []string
	fixed     []int32
	turns     atomic.Uint32 // counts the connections to bootstrap servers

	mu    sync.Mutex
	ports map[int32]*port // by node ID
}

// New returns a table without any open port. It takes Gateway.Addrs and Gateway.Nodes.
func New(s Server, bootstrap []string, fixed []int32) *Table {
	return &Table{server: s, bootstrap: bootstrap, fixed: fixed, ports: map[int32]*port{}}
}

type port struct {
	served Served // nil if err is set
	err    error  // why the port is not open
	host   string // to advertise; "" means the IP address that the client has reached
	number int32  // to advertise

	// Table.mu guards these.
	broker       string    // the latest address of the broker, or "" if that is unknown
	missingSince time.Time // zero unless the latest news is that the cluster lacks the broker
}

func (p *port) isOpen() bool { return p.served != nil && p.served.IsOpen() }

// OpenFixed opens the ports of the fixed nodes, unless they are open.
func (t *Table) OpenFixed() {
	for _, node := range t.fixed {
		t.portFor(node, "")
	}
}

// Learn gives each broker a port.
func (t *Table) Learn(brokers []kafka.MetadataResponseBroker) {
	for _, b := range brokers {
		t.portFor(b.NodeId, joinAddress(b.Host, b.Port))
	}
}

// Rewrite points each broker in resp at its port, for a client. It returns an error if no broker is left.
func (t *Table) Rewrite(resp kwire.Message, client Client) error {
	named := map[int32]*port{} // FindCoordinator repeats a broker for each key, and Listen must not fail as often
	err := replaceAddresses(resp, func(a Address) error {
		node := a.nodeID()
		if named[node] == nil {
			named[node] = t.portFor(node, joinAddress(*a.Host, *a.Port))
		}
		return named[node].advertise(a, client)
	})
	if apis.BelongsTo(resp, kafka.KeyMetadata) && len(named) > 0 { // a broker that is starting can know none
		t.forgetAllBut(named)
	}
	return err
}

// advertise sets a to the address at which a client reaches the port.
func (p *port) advertise(a Address, client Client) error {
	if p.err != nil {
		return p.err
	}

	*a.Host, *a.Port = p.host, p.number
	if p.host == "" {
		tcp, isTCP := client.LocalAddr().(*net.TCPAddr)
		if !isTCP {
			return errors.New("the client has not connected by TCP, so Gateway.Listen must return an address")
		}
		*a.Host = tcp.IP.String()
	}
	return nil
}

// portFor returns the port for a broker, and notes its address unless that is empty. It opens the port if the
// broker is new, or if the server has restarted. A server that is shutting down still names its closed ports,
// to finish its responses.
func (t *Table) portFor(node int32, broker string) *port {
	var news error
	defer func() { // without the lock
		if news != nil {
			t.server.Log(news)
		}
	}()
	t.mu.Lock()
	defer t.mu.Unlock()

	p := t.ports[node]
	if p == nil || !p.isOpen() && !t.server.IsClosed() {
		isReported := p != nil && p.err != nil
		p = new(port)
		t.ports[node] = p
		if err := t.open(node, p); err != nil {
			p.err = fmt.Errorf("no port for broker %d: %w", node, err)
		}
		if !isReported {
			news = p.err
		}
	}
	if broker != "" {
		p.broker, p.missingSince = broker, time.Time{}
	}
	return p
}

func (t *Table) open(node int32, p *port) error {
	l, advertised, err := t.server.Listen(node)
	if err != nil {
		return err
	}

	if advertised == "" {
		_, p.number, err = splitAddress(l.Addr().String())
	} else {
		p.host, p.number, err = splitAddress(advertised)
	}
	if err != nil {
		l.Close()
		return err
	}
	p.served = t.server.Serve(node, l)
	return nil
}

// forgetAllBut takes the ports of all brokers in the cluster, by node ID.
func (t *Table) forgetAllBut(current map[int32]*port) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for node, p := range t.ports {
		switch {
		case current[node] != nil:
		case p.missingSince.IsZero():
			p.missingSince = time.Now()
		case time.Since(p.missingSince) < grace:
		case slices.Contains(t.fixed, node):
			p.broker = "" // another broker may get that address
		default:
			delete(t.ports, node)
			if p.served != nil {
				p.served.Stop()
			}
		}
	}
}

// Broker returns the latest address of a node, or "" if that is unknown.
func (t *Table) Broker(node int32) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if p := t.ports[node]; p != nil { // a connection can outlast its port
		return p.broker
	}
	return ""
}

// Bootstrap returns the bootstrap servers, which take turns at coming first.
func (t *Table) Bootstrap() []string {
	first := (t.turns.Add(1) - 1) % uint32(len(t.bootstrap))
	return slices.Concat(t.bootstrap[first:], t.bootstrap[:first])
}

func joinAddress(host string, port int32) string {
	return net.JoinHostPort(host, strconv.Itoa(int(port)))
}

func splitAddress(addr string) (host string, port int32, err error) {
	host, digits, err := net.SplitHostPort(addr)
	if err != nil {
		return "", 0, err
	}
	number, err := strconv.ParseUint(digits, 10, 16)
	if err != nil || number == 0 {
		return "", 0, fmt.Errorf("the address %q has no valid port", addr)
	}
	return host, int32(number), nil
}
