package kapi

import (
	"context"
	"errors"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// This file chooses the broker for lookups and other requests that any broker can serve.
//
// They go to the first candidate until it fails. A call may also take a detour to another
// broker although the first one works. That broker may be dead, so a detour is brief.

// anyAddr stands for whichever broker is reachable.
const anyAddr = ""

// maxStall is how long a call waits for a busy broker before a detour. Tests shorten it.
var maxStall = time.Second

// maxDetour limits the time to get a connection on a detour.
const maxDetour = 2 * time.Second

// An endpoint is an address to connect to.
type endpoint struct {
	addr        string
	hasFallback bool // leave time before the caller's deadline to try other addresses
	impatient   bool // fail with errBusy instead of waiting longer than maxStall
}

// acquireAny is like acquire for any broker. If the first choice lacks the API, as it may
// during an upgrade, it prefers a connected broker that has it.
func (s *session) acquireAny(ctx context.Context, key kafka.Key, l lane) (*Conn, error) {
	hasAPI := func(conn *Conn) bool {
		_, found := conn.versions[key]
		return found
	}
	acquire := func(to endpoint) (*Conn, error) { return s.acquireOrDetour(ctx, to, l) }
	conn, err := s.firstReachable(ctx, acquire)
	if err != nil || hasAPI(conn) {
		return conn, err
	}
	other := s.findConn(hasAPI)
	if other == nil {
		return conn, nil
	}
	s.release(conn, l)
	if conn, err := s.detour(ctx, endpoint{addr: other.addr}, l); err == nil {
		return conn, nil
	}
	return s.firstReachable(ctx, acquire)
}

// acquireOrDetour is like acquire, but tries the other brokers while this one is throttling
// or busy. Otherwise it would hold up the lookups for calls to those brokers.
func (s *session) acquireOrDetour(ctx context.Context, to endpoint, l lane) (*Conn, error) {
	var tried []string
	to.impatient = true
	for {
		conn, err := s.acquire(ctx, to, l)
		if err != errBusy {
			return conn, err
		}
		other, found := s.cluster.brokers.otherBroker(to.addr, tried)
		if !found {
			to.impatient = false
			continue
		}
		if conn, err := s.detour(ctx, endpoint{addr: other, impatient: true}, l); err == nil {
			return conn, nil
		}
		tried = append(tried, other)
	}
}

// detour is like acquire but gives up after maxDetour.
func (s *session) detour(ctx context.Context, to endpoint, l lane) (*Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, maxDetour)
	defer cancel()
	return s.acquire(ctx, to, l)
}

// rotate makes the next broker the first candidate, if it is reachable.
func (s *session) rotate(ctx context.Context) {
	next, found := s.cluster.brokers.next()
	if !found {
		return
	}
	if conn, err := s.detour(ctx, endpoint{addr: next, impatient: true}, defaultLane); err == nil {
		s.release(conn, defaultLane)
		s.cluster.brokers.promote(next)
	}
}

// firstReachable calls connect for each address until it succeeds.
func (s *session) firstReachable(ctx context.Context, connect func(endpoint) (*Conn, error)) (*Conn, error) {
	addrs := s.cluster.brokers.candidates()
	if len(addrs) == 0 {
		return nil, errors.New("kapi: Config.Addrs is empty")
	}
	var errs []error
	for restarted := false; len(addrs) > 0; {
		conn, err := connect(endpoint{addr: addrs[0], hasFallback: len(addrs) > 1})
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

// discover records the brokers in the response to a program's own Metadata request, which
// may be of any generated package.
func (c *Cluster) discover(resp kwire.Message) {
	brokers := field(resp, "Brokers")
	if !isSet(brokers) || c.brokers.isCurrent(brokers.Len()) {
		return
	}
	metadata := kafka.NewMetadataResponse()
	metadata.ClusterId = stringValue(field(resp, "ClusterId"))
	for _, b := range brokers.Seq2() {
		metadata.Brokers = append(metadata.Brokers, kafka.MetadataResponseBroker{
			NodeId: int32(intValue(b.FieldByName("NodeId"))),
			Host:   stringValue(b.FieldByName("Host")).Value,
			Port:   int32(intValue(b.FieldByName("Port"))),
		})
	}
	c.learn(metadata)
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
