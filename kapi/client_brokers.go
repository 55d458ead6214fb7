package kapi

import (
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
)

// A brokerList holds the addresses to try for a request that any broker can serve, best
// first. It is safe for concurrent use.
//
// An address that the metadata does not list is an alias: another name for a broker, or a
// load balancer. It does not share the throttle and the connection limit of the broker
// behind it, so the list never switches to an alias unless the brokers before it fail.
type brokerList struct {
	bootstrap []string // constant

	mu         sync.Mutex
	addrs      []string            // replaced but never modified
	identities map[string]identity // by address; nil until the first metadata
	failedAt   map[string]time.Time
}

// avoidFor is how long an address that failed is used only if those before it fail too.
const avoidFor = time.Minute

// reset forgets everything but the bootstrap servers.
func (l *brokerList) reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.addrs, l.identities, l.failedAt = l.bootstrap, nil, map[string]time.Time{}
}

func (l *brokerList) candidates() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.addrs
}

func (l *brokerList) identityAt(addr string) identity {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.identities[addr]
}

func (l *brokerList) hasMetadata() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.identities != nil
}

// isAlias reports whether addr is known to be an alias. The caller holds l.mu.
func (l *brokerList) isAlias(addr string) bool {
	_, listed := l.identities[addr]
	return l.identities != nil && !listed
}

// isHealthy reports whether it is worth switching to addr although the first candidate
// works. The caller holds l.mu.
func (l *brokerList) isHealthy(addr string) bool {
	return !l.isAlias(addr) && time.Since(l.failedAt[addr]) > avoidFor
}

// alternatives returns the healthy addresses that do not lead to the broker at addr.
func (l *brokerList) alternatives(addr string) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isAlias(addr) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(l.addrs), func(other string) bool { return other == addr || !l.isHealthy(other) })
}

// rotate makes the next healthy address the first candidate, if there is one.
func (l *brokerList) rotate() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.addrs) < 2 {
		return
	}
	if i := slices.IndexFunc(l.addrs[1:], l.isHealthy); i >= 0 {
		l.addrs = withFirst(withLast(l.addrs, l.addrs[0]), l.addrs[1+i])
	}
}

// demote records that addr failed, and makes it the last candidate.
func (l *brokerList) demote(addr string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if slices.Contains(l.addrs, addr) {
		l.addrs, l.failedAt[addr] = withLast(l.addrs, addr), time.Now()
	}
}

// firstAlias returns the first candidate if it is an alias.
func (l *brokerList) firstAlias() (alias string, found bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.addrs[0], l.isAlias(l.addrs[0])
}

// replaceAlias swaps alias for addr as the first candidate. It reports false if addr is an
// alias too.
func (l *brokerList) replaceAlias(alias, addr string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isAlias(addr) {
		return false
	}
	l.addrs = withFirst(withLast(l.addrs, alias), addr)
	return true
}

// addCoordinators adds the addresses in routes as the last candidates.
func (l *brokerList) addCoordinators(routes map[routeKey]route) {
	l.mu.Lock()
	defer l.mu.Unlock()
	addrs := slices.Clone(l.addrs)
	for _, r := range routes {
		if r.err == nil && r.addr != anyAddr {
			addrs = append(addrs, r.addr)
		}
	}
	l.addrs = unique(addrs)
}

// learn replaces the brokers with those in resp, and reports whether any have joined, left
// or moved. The first candidate stays, and the known brokers keep their order.
func (l *brokerList) learn(resp *kafka.MetadataResponse) (changed bool) {
	var listed []string
	identities := map[string]identity{}
	for _, b := range resp.Brokers {
		addr := hostPort(b.Host, b.Port)
		id := identity{resp.ClusterId.Value, b.NodeId}
		if _, shared := identities[addr]; shared {
			id = identity{} // a proxy for several brokers
		}
		listed, identities[addr] = append(listed, addr), id
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	changed = l.identities != nil && !maps.Equal(l.identities, identities)
	l.identities = identities
	known := slices.DeleteFunc(slices.Clone(l.addrs), l.isAlias)
	l.addrs = unique(slices.Concat(l.addrs[:1], known, listed, l.bootstrap))
	maps.DeleteFunc(l.failedAt, func(_ string, at time.Time) bool { return time.Since(at) > avoidFor })
	return changed
}

// withFirst returns a copy of addrs that starts with addr.
func withFirst(addrs []string, addr string) []string {
	return unique(slices.Concat([]string{addr}, addrs))
}

// withLast returns a copy of addrs that ends with addr.
func withLast(addrs []string, addr string) []string {
	others := slices.DeleteFunc(slices.Clone(addrs), func(other string) bool { return other == addr })
	return append(others, addr)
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
