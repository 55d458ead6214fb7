// Package brokerlist orders the addresses to try for a request that any broker can serve. It reads
// Metadata responses and the clock, and opens no connection.
//
// Calls stay with the first address, the preferred broker, as long as it works. With the candidates
// A, B and C, a call takes an idle connection to A if there is one. Otherwise it races the addresses,
// and A has a head start. If B wins, the order becomes B, C, A.
package brokerlist

import (
	"maps"
	"net"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
)

// A List holds the addresses to try for a request that any broker can serve, best
// first. It is safe for concurrent use.
//
// An address that the metadata does not list is an alias: another name for a broker, a load
// balancer or a tunnel. It may be the only address that the client can reach.
type List struct {
	bootstrap []string // constant

	mu         sync.Mutex
	addrs      []string            // replaced but never modified
	identities map[string]Identity // by address; nil until the first metadata
	failedAt   map[string]time.Time
	learnedAt  time.Time
	count      int // the number of brokers in the last metadata
}

const (
	avoidFor        = time.Minute // how long an address that failed is skipped by rotate
	recentFor       = time.Minute // see IsRecent
	maxCoordinators = 3           // see AddCoordinators
)

// New returns a list that knows only the bootstrap servers.
func New(bootstrap []string) *List {
	l := &List{bootstrap: slices.Clone(bootstrap)}
	l.Reset()
	return l
}

// Bootstrap returns the bootstrap servers. The caller must not modify them.
func (l *List) Bootstrap() []string { return l.bootstrap }

// Reset forgets everything but the bootstrap servers.
func (l *List) Reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.addrs, l.identities, l.count = l.bootstrap, nil, 0
	l.failedAt = map[string]time.Time{}
}

// WereEverListed reports whether the cluster has ever returned metadata.
func (l *List) WereEverListed() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return !l.learnedAt.IsZero()
}

// Candidates returns the addresses, best first. The caller must not modify them.
func (l *List) Candidates() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.addrs
}

// IdentityAt returns the broker that the metadata lists at addr, if there is just one.
func (l *List) IdentityAt(addr string) Identity {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.identities[addr]
}

// IsRecent reports whether the list comes from recent metadata with count brokers.
func (l *List) IsRecent(count int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return count == l.count && time.Since(l.learnedAt) < recentFor
}

// IsAlias reports whether there is metadata, and it lacks addr.
func (l *List) IsAlias(addr string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.identities != nil && !l.isListed(addr)
}

// isListed reports whether the metadata has addr. The caller holds l.mu.
func (l *List) isListed(addr string) bool {
	_, listed := l.identities[addr]
	return listed
}

// isAvoided reports whether addr has failed recently. The caller holds l.mu.
func (l *List) isAvoided(addr string) bool { return time.Since(l.failedAt[addr]) < avoidFor }

// WithoutAliases returns the first of addrs and those that are known to lead to other
// brokers. Another name for the same broker would evade its throttle.
func (l *List) WithoutAliases(addrs []string) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.isListed(addrs[0]) {
		return addrs[:1]
	}
	return slices.DeleteFunc(slices.Clone(addrs), func(addr string) bool { return !l.isListed(addr) })
}

// Rotate moves on from addr, if it is the first candidate, to the next one that is ready and
// has not failed recently.
func (l *List) Rotate(addr string, ready func(addr string) bool) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if len(l.addrs) == 0 || l.addrs[0] != addr {
		return
	}
	i := slices.IndexFunc(l.addrs[1:], func(next string) bool { return !l.isAvoided(next) && ready(next) })
	if i >= 0 {
		l.addrs = WithFirst(withLast(l.addrs, addr), l.addrs[1+i])
	}
}

// Promote makes addr the first candidate, and the previous one the last.
func (l *List) Promote(addr string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.failedAt, addr)
	if slices.Contains(l.addrs, addr) {
		l.addrs = WithFirst(withLast(l.addrs, l.addrs[0]), addr)
	}
}

// Demote records that addr failed, and makes it the last candidate.
func (l *List) Demote(addr string) {
	l.mu.Lock()
	defer l.mu.Unlock()

	maps.DeleteFunc(l.failedAt, func(addr string, _ time.Time) bool { return !l.isAvoided(addr) })
	if slices.Contains(l.addrs, addr) {
		l.addrs = withLast(l.addrs, addr)
		l.failedAt[addr] = time.Now()
	}
}

// AddCoordinators adds the addresses of coordinators as fallbacks until there is metadata. It keeps
// only the latest few, because nothing reports that a coordinator has left.
func (l *List) AddCoordinators(addrs []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.identities != nil || len(addrs) == 0 {
		return
	}

	var coordinators, bootstrap []string
	for _, addr := range addrs {
		if !slices.Contains(l.bootstrap, addr) {
			coordinators = append(coordinators, addr)
		}
	}
	for _, addr := range l.addrs {
		if slices.Contains(l.bootstrap, addr) {
			bootstrap = append(bootstrap, addr)
		} else {
			coordinators = append(coordinators, addr)
		}
	}

	coordinators = unique(coordinators)
	l.addrs = unique(slices.Concat(l.addrs[:1], bootstrap, coordinators[:min(len(coordinators), maxCoordinators)]))
}

// Learn replaces the brokers with those in resp, and reports whether any have joined, left
// or moved. The first candidate stays, and the known brokers keep their order.
func (l *List) Learn(resp *kafka.MetadataResponse) (changed bool) {
	var listed []string
	identities := map[string]Identity{}
	for _, b := range resp.Brokers {
		addr := Addr(b.Host, b.Port)
		id := Identity{resp.ClusterId.Value, b.NodeId}
		if _, shared := identities[addr]; shared {
			id = Identity{} // a proxy for several brokers
		}
		listed = append(listed, addr)
		identities[addr] = id
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	changed = l.identities != nil && !maps.Equal(l.identities, identities)
	l.identities, l.count, l.learnedAt = identities, len(resp.Brokers), time.Now()

	known := slices.DeleteFunc(slices.Clone(l.addrs), func(addr string) bool { return !l.isListed(addr) })
	l.addrs = unique(slices.Concat(l.addrs[:1], known, listed, l.bootstrap))
	return changed
}

// WithFirst returns a copy of addrs that starts with addr.
func WithFirst(addrs []string, addr string) []string {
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

// An Identity names the broker that a client expects at an address. Since Kafka 4.4,
// any other broker responds with REBOOTSTRAP_REQUIRED, except on a listener with SASL.
// The zero value matches all.
type Identity struct {
	Cluster string
	Node    int32
}

// Addr returns the address of a broker that a response names.
func Addr(host string, port int32) string { return net.JoinHostPort(host, strconv.Itoa(int(port))) }
