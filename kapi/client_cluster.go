package kapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A Cluster keeps connections to the brokers of a cluster and opens them when
// they are needed. Several goroutines can use it at the same time; it then opens
// more connections to a broker that is busy. Set the fields before that, and
// close the cluster at the end.
type Cluster struct {
	// Limits, Timeout and MaxFrame apply to all connections; see [Conn].
	// Timeout also limits the time to connect.
	Limits   Versions
	Timeout  time.Duration
	MaxFrame int
	// Patience limits how long [Ask], Fetch and Produce retry. Zero means 30
	// seconds; a negative value disables retries.
	Patience time.Duration

	config *Config // a pointer, so that printing a Cluster shows no password

	mu           sync.Mutex         // protects the fields below
	addrs        []string           // of all known brokers; Any tries them in this order
	conns        map[string][]*Conn // by address
	controller   int32              // node id, or -1 if unknown
	id           string             // of the cluster, or empty if unknown
	brokers      map[int32]string   // addresses by node id
	coordinators map[string]string  // addresses by type and id, such as "GROUP billing"
	topics       map[string]*kafka.MetadataResponseTopic
}

// maxIdle is the idle time after which a connection is replaced. By default,
// brokers close a connection after ten idle minutes.
const maxIdle = 9 * time.Minute

// Connect connects to one broker of a cluster. It finds the other brokers
// through this one when they are needed. The context only limits the time to
// connect. For several addresses, TLS or a password, use [Config.Connect], which
// also describes the errors.
func Connect(ctx context.Context, addr, clientID string) (*Cluster, error) {
	return Config{Addrs: []string{addr}, ClientID: clientID}.Connect(ctx)
}

func newCluster(cfg Config) *Cluster {
	c := &Cluster{Limits: cfg.Limits, config: &cfg, addrs: slices.Clone(cfg.Addrs), conns: map[string][]*Conn{}}
	c.clearCache()
	return c
}

// Close closes all connections.
func (c *Cluster) Close() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	var errs []error
	for _, list := range c.conns {
		for _, conn := range list {
			errs = append(errs, conn.Close())
		}
	}
	clear(c.conns)
	return errors.Join(errs...)
}

// forget clears the cached metadata. It is called when a broker cannot be
// reached or returns a retriable error code, because the metadata may be out of
// date.
func (c *Cluster) forget() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.clearCache()
}

// clearCache is like forget for a caller that holds c.mu.
func (c *Cluster) clearCache() {
	c.controller, c.brokers, c.coordinators = -1, nil, map[string]string{}
	c.topics = map[string]*kafka.MetadataResponseTopic{}
}

// restart drops everything that the cluster has learned, and starts again with
// the addresses of the configuration.
func (c *Cluster) restart() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closeIdle(0)
	c.clearCache()
	c.addrs = slices.Clone(c.config.Addrs)
}

// take returns a connection to addr that no other goroutine uses. It opens a new
// one if there is none. The caller must unlock conn.mu when it is done.
func (c *Cluster) take(ctx context.Context, addr string) (*Conn, error) {
	for {
		conn := c.takeOpen(addr)
		if conn == nil {
			return c.open(ctx, addr)
		}
		if conn.alive() {
			return conn, nil
		}
		c.remove(conn)
		conn.Close()
		conn.mu.Unlock()
	}
}

// takeOpen returns an open connection to addr that is not in use, or nil. It
// holds the connection's lock.
func (c *Cluster) takeOpen(addr string) *Conn {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, conn := range c.conns[addr] {
		if !conn.mu.TryLock() {
			continue
		}
		if time.Since(conn.lastUsed) <= maxIdle {
			c.configure(conn)
			return conn
		}
		conn.mu.Unlock()
	}
	c.closeIdle(maxIdle)
	return nil
}

// configure applies the settings of the cluster to a connection. It writes only
// what has changed, because another goroutine may read the settings.
func (c *Cluster) configure(conn *Conn) {
	if reflect.ValueOf(conn.Limits).UnsafePointer() != reflect.ValueOf(c.Limits).UnsafePointer() {
		conn.Limits = c.Limits
	}
	if conn.Timeout != c.Timeout {
		conn.Timeout = c.Timeout
	}
	if conn.MaxFrame != c.MaxFrame {
		conn.MaxFrame = c.MaxFrame
	}
}

// open creates a connection and locks it. All connections of the cluster are
// created here.
func (c *Cluster) open(ctx context.Context, addr string) (*Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(c.Timeout, defaultTimeout))
	defer cancel()
	config := *c.config
	config.Limits = c.Limits
	conn, err := config.openNode(ctx, addr, c.nodeAt(addr))
	if errors.Is(err, errMisrouted) {
		c.restart()
		return nil, fmt.Errorf("%s leads to another broker than before: %w", addr, err)
	}
	if err != nil {
		c.forget()
		c.tryLast(addr)
		return nil, err
	}
	c.configure(conn)
	conn.onFailure = func() {
		conn.Close()
		if c.remove(conn) {
			c.forget()
			c.tryLast(addr)
		}
	}
	conn.mu.Lock()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.conns[addr] = append(c.conns[addr], conn)
	return conn, nil
}

// nodeAt returns the broker with the given address, or the zero value if it is
// unknown or if several brokers share the address, for example that of a proxy.
func (c *Cluster) nodeAt(addr string) (found node) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for id, other := range c.brokers {
		if other != addr {
			continue
		}
		if found.cluster != "" {
			return node{}
		}
		found = node{c.id, id}
	}
	return found
}

// remove removes a connection. It returns false if that was done before.
func (c *Cluster) remove(conn *Conn) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	i := slices.Index(c.conns[conn.addr], conn)
	if i < 0 {
		return false
	}
	c.conns[conn.addr] = slices.Delete(c.conns[conn.addr], i, i+1)
	return true
}

// closeIdle closes all connections that were idle for at least the given time.
// Some may belong to brokers that have left the cluster. The caller must hold
// c.mu.
func (c *Cluster) closeIdle(limit time.Duration) {
	for addr, list := range c.conns {
		c.conns[addr] = slices.DeleteFunc(list, func(conn *Conn) bool {
			if !conn.mu.TryLock() {
				return false // in use
			}
			defer conn.mu.Unlock()
			idle := time.Since(conn.lastUsed) >= limit
			if idle {
				conn.Close()
			}
			return idle
		})
		if len(c.conns[addr]) == 0 {
			delete(c.conns, addr)
		}
	}
}

// tryLast makes addr the last one that Any tries.
func (c *Cluster) tryLast(addr string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if i := slices.Index(c.addrs, addr); i >= 0 {
		c.addrs = append(slices.Delete(c.addrs, i, i+1), addr)
	}
}

// Any returns a connection for requests that any broker can answer. It first tries
// the broker that has answered last, and then the others. If it cannot connect to
// any broker, the error contains the error of each.
//
// The cluster keeps the connection, so do not close it.
func (c *Cluster) Any(ctx context.Context) (*Conn, error) { return unlocked(c.takeAny(ctx)) }

// unlocked unlocks a connection that take has returned.
func unlocked(conn *Conn, err error) (*Conn, error) {
	if err != nil {
		return nil, err
	}
	conn.mu.Unlock()
	return conn, nil
}

// takeAny is like Any but returns a connection that no other goroutine uses.
func (c *Cluster) takeAny(ctx context.Context) (*Conn, error) {
	c.mu.Lock()
	left := len(c.addrs)
	c.mu.Unlock()
	if left == 0 {
		return nil, errors.New("kapi: Config.Addrs is empty")
	}
	var errs []error
	for ; left > 0; left-- {
		c.mu.Lock()
		addr := c.addrs[0] // take moves an address to the end if it fails
		c.mu.Unlock()
		conn, err := c.takeWithin(ctx, addr, left)
		if err == nil {
			return conn, nil
		}
		errs = append(errs, err)
		if ctx.Err() != nil {
			break
		}
	}
	return nil, errors.Join(errs...)
}

// takeWithin is like take but leaves time for the other addresses that the caller
// has not tried yet.
func (c *Cluster) takeWithin(ctx context.Context, addr string, left int) (*Conn, error) {
	if end, limited := ctx.Deadline(); limited && left > 1 {
		part, cancel := context.WithTimeout(ctx, time.Until(end)/2)
		defer cancel()
		ctx = part
	}
	return c.take(ctx, addr)
}

// Broker returns the connection to the broker with the given node id. Use it
// for requests that only this broker can answer, for example because it leads a
// partition. If the cluster has no such broker, the error has the code
// BROKER_NOT_AVAILABLE.
//
// The cluster keeps the connection, so do not close it.
func (c *Cluster) Broker(ctx context.Context, node int32) (*Conn, error) {
	conn, err := c.takeBroker(ctx, node)
	if errors.Is(err, errMisrouted) {
		conn, err = c.takeBroker(ctx, node)
	}
	return unlocked(conn, err)
}

// takeBroker is like Broker but returns a connection that no other goroutine
// uses.
func (c *Cluster) takeBroker(ctx context.Context, node int32) (*Conn, error) {
	addr, err := c.addressOf(ctx, node)
	if err != nil {
		return nil, err
	}
	return c.take(ctx, addr)
}

// takeResponsible is like take for the broker that is responsible for a request. If it has
// stopped, the error is errStopped: another one may have taken over its tasks, so
// retry lets the caller look up the broker again.
func (c *Cluster) takeResponsible(ctx context.Context, addr string) (*Conn, error) {
	conn, err := c.take(ctx, addr)
	var failed *net.OpError
	if closed(err) || errors.As(err, &failed) && failed.Op == "dial" && !failed.Timeout() {
		return nil, fmt.Errorf("%w: %w", errStopped, err)
	}
	return conn, err
}

var errStopped = errors.New("the broker may have stopped")

// addressOf returns the address of a broker.
func (c *Cluster) addressOf(ctx context.Context, node int32) (string, error) {
	c.mu.Lock()
	addr := c.brokers[node]
	c.mu.Unlock()
	if addr != "" {
		return addr, nil
	}
	brokers, err := c.lookUpBrokers(ctx)
	if err != nil {
		return "", err
	}
	for _, b := range brokers {
		if b.NodeId == node {
			return address(b.Host, b.Port), nil
		}
	}
	return "", fmt.Errorf("no broker with node id %d: %w", node, kerror.BrokerNotAvailable.Err())
}

// lookUpBrokers returns the brokers of the cluster, and updates the cached brokers
// and the controller. A broker that is still starting may not know any broker, so
// it is asked again.
func (c *Cluster) lookUpBrokers(ctx context.Context) (brokers []kafka.MetadataResponseBroker, err error) {
	err = c.retry(ctx, nil, func() error {
		resp, err := c.describe(ctx, []kafka.MetadataRequestTopic{})
		if err != nil {
			return err
		}
		if brokers = resp.Brokers; len(brokers) == 0 {
			return errNoBrokers
		}
		return nil
	})
	return brokers, err
}

var errNoBrokers = fmt.Errorf("the metadata contains no brokers: %w", kerror.BrokerNotAvailable.Err())

// Metadata returns the brokers of the cluster and the given topics, or all
// topics if none are given. It returns an error if the request as a whole
// fails. Check the error codes of the topics and partitions yourself, or call
// [Err].
//
// Missing topics are not created, unless the broker is so old that it only
// supports Metadata versions below 4.
func (c *Cluster) Metadata(ctx context.Context, topics ...string) (*kafka.MetadataResponse, error) {
	var list []kafka.MetadataRequestTopic
	for _, name := range topics {
		list = append(list, kafka.MetadataRequestTopic{Name: kwire.StringOf(name)})
	}
	return c.describe(ctx, list)
}

// describe sends a Metadata request and caches the brokers in the response. A
// nil list of topics means all topics.
func (c *Cluster) describe(ctx context.Context, topics []kafka.MetadataRequestTopic) (*kafka.MetadataResponse, error) {
	resp, err := c.describeOnce(ctx, topics)
	if errors.Is(err, errMisrouted) {
		resp, err = c.describeOnce(ctx, topics)
	}
	return resp, err
}

// errMisrouted means that the addresses of the cluster are out of date (KIP-1102,
// KIP-1242).
var errMisrouted = kerror.RebootstrapRequired.Err()

func (c *Cluster) describeOnce(ctx context.Context, topics []kafka.MetadataRequestTopic) (*kafka.MetadataResponse, error) {
	conn, err := c.takeAny(ctx)
	if err != nil {
		return nil, err
	}
	req := kafka.NewMetadataRequest()
	req.Topics = topics
	version, err := conn.Version(req)
	if err != nil {
		conn.mu.Unlock()
		return nil, err
	}
	req.AllowAutoTopicCreation = version < 4 // versions before 4 cannot forbid it
	resp := kafka.NewMetadataResponse()
	if err := conn.send(ctx, req, resp); err != nil {
		return nil, err
	}
	if resp.ErrorCode == kerror.RebootstrapRequired {
		c.restart()
	}
	if resp.ErrorCode != kerror.None {
		return resp, resp.ErrorCode.Err()
	}
	c.learn(resp, conn.addr)
	return resp, nil
}

// learn caches the brokers in a response from the broker at addr.
func (c *Cluster) learn(resp *kafka.MetadataResponse, addr string) {
	if len(resp.Brokers) == 0 {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.id, c.controller, c.brokers = resp.ClusterId.Value, resp.ControllerId, map[int32]string{}
	c.addrs = []string{addr}
	seen := map[string]bool{addr: true} // a search in c.addrs is too slow for many brokers
	add := func(addr string) {
		if !seen[addr] {
			seen[addr], c.addrs = true, append(c.addrs, addr)
		}
	}
	for _, b := range resp.Brokers {
		c.brokers[b.NodeId] = address(b.Host, b.Port)
		add(c.brokers[b.NodeId])
	}
	for _, addr := range c.config.Addrs {
		add(addr) // may be a load balancer, which is not in the response
	}
}

func address(host string, port int32) string {
	return net.JoinHostPort(host, strconv.Itoa(int(port)))
}
