package tenants_test

import (
	"io"
	"net"
	"net/netip"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/ports"
)

// A gateway is examples/tenants behind ports that the test keeps, as those of a load balancer stay open:
//
//	client ── relay ── examples/tenants ── broker
type gateway struct {
	t       *testing.T
	args    []string // with the program's path first
	relays  []*relay // the bootstrap address, and those for the nodes from 0, which does not exist
	process *program
}

func newGateway(t *testing.T, broker string) *gateway {
	path := filepath.Join(t.TempDir(), "tenants.exe")
	build := exec.Command("go", "build", "-buildvcs=false", "-o", path, "github.com/kgen-go/kgen/examples/tenants")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}

	reserved := reserveAdjacent(t, 2*(2+brokers)) // at once, because two calls could overlap
	inner, outer := reserved[:2+brokers], reserved[2+brokers:]
	g := &gateway{t: t, args: []string{path, "-listen", inner[0], "-advertise", outer[0], "-nodes", "1,2", broker}}
	for i := range outer {
		g.relays = append(g.relays, newRelay(t, outer[i], inner[i]))
	}
	return g
}

func (g *gateway) bootstrap() *relay { return g.relays[0] }

// start runs the gateway, and lets clients reach only the brokers' ports.
func (g *gateway) start() {
	g.process = startProgram(g.t, "the gateway", exec.Command(g.args[0], g.args[1:]...))
	g.process.await("listening", 1)
	for _, r := range g.relays[2:] {
		r.lead(true)
	}
}

func (g *gateway) kill() {
	for _, r := range g.relays {
		r.lead(false)
	}
	g.process.kill()
}

// reserveAdjacent returns n addresses with consecutive ports, which no other test gets.
func reserveAdjacent(t *testing.T, n int) (addrs []string) {
	for failures, next := 0, "127.0.0.1:0"; len(addrs) < n; {
		addr, release, err := ports.ReserveAt(next)
		if err != nil {
			if failures++; failures == 100 {
				t.Fatal(err)
			}
			addrs, next = nil, "127.0.0.1:0"
			continue
		}

		t.Cleanup(release)
		last := netip.MustParseAddrPort(addr)
		addrs, next = append(addrs, addr), netip.AddrPortFrom(last.Addr(), last.Port()+1).String()
	}
	return addrs
}

// A relay is a port that leads to one of the gateway's, or else hangs up on new clients.
type relay struct {
	addr, target string

	mu    sync.Mutex // held during a dial, so that none finds the gateway gone
	leads bool
}

func newRelay(t *testing.T, addr, target string) *relay {
	l, err := net.Listen("tcp", addr)
	check(t, err)
	t.Cleanup(func() { l.Close() })

	r := &relay{addr: addr, target: target}
	go func() {
		for client, err := l.Accept(); err == nil; client, err = l.Accept() {
			go r.serve(client)
		}
	}()
	return r
}

func (r *relay) lead(leads bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.leads = leads
}

// dial returns nil unless it has reached the gateway.
func (r *relay) dial() net.Conn {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.leads {
		return nil
	}
	conn, _ := net.Dial("tcp", r.target)
	return conn
}

func (r *relay) serve(client net.Conn) {
	defer client.Close()
	gateway := r.dial()
	if gateway == nil {
		return
	}

	go func() {
		defer gateway.Close()
		io.Copy(gateway, client)
	}()
	io.Copy(client, gateway)
}
