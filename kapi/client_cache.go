package kapi

import (
	"maps"
	"net"
	"slices"
	"strconv"
	"sync"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// A routeKey names the broker that a request or an item must go to.
type routeKey struct {
	target Target
	name   string // the group, transactional ID or topic
	number int32  // the partition or node ID
}

// A route is the result of looking up a routeKey.
type route struct {
	addr    string
	topicID kwire.UUID // for a partition leader
	err     error
}

// maxRoutes bounds the cache of a program that keeps using new groups or topics.
const maxRoutes = 1 << 18

// A routeCache holds what a client has learned about its cluster. It is safe for
// concurrent use.
type routeCache struct {
	bootstrap []string // constant

	mu         sync.Mutex
	addrs      []string            // all known brokers, best first; replaced but never modified
	identities map[string]identity // by address
	routes     map[routeKey]route
}

// reset forgets everything but the bootstrap servers.
func (c *routeCache) reset() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.addrs, c.identities, c.routes = c.bootstrap, nil, map[routeKey]route{}
}

func (c *routeCache) candidates() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.addrs
}

func (c *routeCache) identityAt(addr string) identity {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.identities[addr]
}

func (c *routeCache) get(key routeKey) (r route, found bool) {
	if key.target == AnyBroker {
		return route{addr: anyAddr}, true
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	r, found = c.routes[key]
	return r, found
}

// add caches the routes that have no error.
func (c *routeCache) add(routes map[routeKey]route) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.routes) > maxRoutes {
		clear(c.routes)
	}
	for key, r := range routes {
		if r.err == nil {
			c.routes[key] = r
		}
	}
}

// forget drops the routes that lead to addr.
func (c *routeCache) forget(addr string) {
	if addr == anyAddr {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.routes, func(_ routeKey, r route) bool { return r.addr == addr })
}

// demote is like forget and also makes addr the last candidate.
func (c *routeCache) demote(addr string) {
	c.forget(addr)
	c.mu.Lock()
	defer c.mu.Unlock()
	if i := slices.Index(c.addrs, addr); i >= 0 {
		c.addrs = slices.Concat(c.addrs[:i], c.addrs[i+1:], []string{addr})
	}
}

// learn records the brokers in a response from the broker at source.
func (c *routeCache) learn(resp *kafka.MetadataResponse, source string) {
	if len(resp.Brokers) == 0 {
		return
	}
	addrs := []string{source}
	identities := map[string]identity{}
	for _, b := range resp.Brokers {
		addr := hostPort(b.Host, b.Port)
		id := identity{resp.ClusterId.Value, b.NodeId}
		if _, shared := identities[addr]; shared {
			id = identity{} // a proxy for several brokers
		}
		addrs, identities[addr] = append(addrs, addr), id
	}
	addrs = unique(append(addrs, c.bootstrap...)) // the metadata does not list load balancers

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.identities != nil && !maps.Equal(c.identities, identities) {
		clear(c.routes) // brokers have joined, left or moved
	}
	c.addrs, c.identities = addrs, identities
	maps.Copy(c.routes, brokerRoutes(resp))
}

// unique removes later duplicates from list, in place.
func unique(list []string) []string {
	seen := make(map[string]bool, len(list))
	return slices.DeleteFunc(list, func(s string) bool {
		duplicate := seen[s]
		seen[s] = true
		return duplicate
	})
}

func hostPort(host string, port int32) string { return net.JoinHostPort(host, strconv.Itoa(int(port))) }
