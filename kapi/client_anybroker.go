package kapi

import (
	"context"
	"errors"
	"net"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// This file chooses the broker for lookups and other requests that any broker can serve.

// anyAddr stands for whichever broker is reachable.
const anyAddr = ""

// An endpoint is an address to connect to.
type endpoint struct {
	addr        string
	hasFallback bool // leave time before the caller's deadline to try other addresses
}

// acquireAny is like acquire for any broker. If the first choice lacks the API, as it may
// during an upgrade, it prefers a connected broker that has it.
func (s *session) acquireAny(ctx context.Context, key kafka.Key, l lane) (*Conn, error) {
	hasAPI := func(conn *Conn) bool {
		_, found := conn.versions[key]
		return found
	}
	conn, err := s.firstReachable(ctx, s.candidates(l), func(to endpoint) (*Conn, error) { return s.acquire(ctx, to, l) })
	if err != nil || hasAPI(conn) {
		return conn, err
	}
	other := s.findConn(hasAPI)
	if other == nil {
		return conn, nil
	}
	s.release(conn, l)
	return s.acquireAt(ctx, other.addr, key, l)
}

// candidates returns the addresses to try for a request in lane l. It prefers a broker that
// can take the request now, so that one slow broker does not hold up the lookups for others.
func (s *session) candidates(l lane) []string {
	addrs := s.cluster.brokers.candidates()
	if len(addrs) < 2 || s.pool(addrs[0]).isReady(l) {
		return addrs
	}
	for _, addr := range s.cluster.brokers.alternatives(addrs[0]) {
		if s.pool(addr).isReady(l) {
			return withFirst(addrs, addr)
		}
	}
	return addrs
}

// firstReachable calls connect for each address until it succeeds.
func (s *session) firstReachable(ctx context.Context, addrs []string, connect func(endpoint) (*Conn, error)) (*Conn, error) {
	if len(addrs) == 0 {
		return nil, errors.New("kapi: Config.Addrs is empty")
	}
	var errs []error
	for restarted := false; len(addrs) > 0; {
		conn, err := connect(endpoint{addrs[0], len(addrs) > 1})
		if err == nil {
			return conn, nil
		}
		errs, addrs = append(errs, err), addrs[1:]
		if s.interrupted(ctx) != nil {
			break
		}
		if errors.Is(err, errMisrouted) && !restarted {
			addrs, restarted = s.cluster.brokers.bootstrap, true
		}
	}
	return nil, errors.Join(errs...)
}

// learn records the brokers in resp.
func (c *Cluster) learn(resp *kafka.MetadataResponse) {
	if len(resp.Brokers) == 0 {
		return
	}
	if changed := c.brokers.learn(resp); changed {
		c.routes.reset()
	}
	c.routes.add(brokerRoutes(resp))
}

// discover records the brokers in the response to a program's own Metadata request, if no
// lookup has listed them yet. The response may be of any generated package.
func (c *Cluster) discover(resp kwire.Message) {
	if c.brokers.hasMetadata() {
		return
	}
	brokers := field(resp, "Brokers")
	if !isSet(brokers) {
		return
	}
	const noController = -1
	metadata := &kafka.MetadataResponse{ClusterId: stringValue(field(resp, "ClusterId")), ControllerId: noController}
	for _, b := range brokers.Seq2() {
		metadata.Brokers = append(metadata.Brokers, kafka.MetadataResponseBroker{
			NodeId: int32(intValue(b.FieldByName("NodeId"))),
			Host:   stringValue(b.FieldByName("Host")).Value,
			Port:   int32(intValue(b.FieldByName("Port"))),
		})
	}
	c.learn(metadata)
}

// retireAlias stops using an alias once a connection shows which broker is behind it.
func (s *session) retireAlias() {
	alias, found := s.cluster.brokers.firstAlias()
	if !found {
		return
	}
	usesAlias := func(conn *Conn) bool { return conn.addr == alias }
	aliased := s.findConn(usesAlias)
	if aliased == nil {
		return
	}
	direct := s.findConn(func(conn *Conn) bool { return !usesAlias(conn) && haveSamePeer(conn, aliased) })
	if direct != nil && s.cluster.brokers.replaceAlias(alias, direct.addr) {
		s.closeIdle(usesAlias)
	}
}

// haveSamePeer reports whether a and b are TCP connections to the same IP address and port.
func haveSamePeer(a, b net.Conn) bool {
	x, _ := a.RemoteAddr().(*net.TCPAddr)
	y, _ := b.RemoteAddr().(*net.TCPAddr)
	return x != nil && y != nil && x.IP.Equal(y.IP) && x.Port == y.Port
}

// demote steers later calls away from a broker that failed.
func (c *Cluster) demote(addr string) {
	c.routes.forget(addr)
	c.brokers.demote(addr)
}

// rebootstrap starts over from the bootstrap servers.
func (s *session) rebootstrap() {
	all := func(*Conn) bool { return true }
	s.cluster.brokers.reset()
	s.cluster.routes.reset()
	s.closeIdle(all)
	s.closeShared(all)
}
