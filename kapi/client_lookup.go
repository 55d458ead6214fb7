package kapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// This file turns routeKeys into addresses. Coordinators come from FindCoordinator, and all
// other routes from Metadata; any broker can answer either request.
//
// A lookup usually returns more than the call needs, and all of it is cached. For example, a
// lookup of the leader of orders-3 requests the metadata of the topic orders. That also yields
// the routes to its other partitions, to each broker and to the controller.

// resolveOne returns the route for key, from the cache if possible.
func (s *session) resolveOne(ctx context.Context, key routeKey) route {
	if key == bootstrapKey {
		return route{addr: s.cluster.brokers.bootstrap[0]}
	}
	if r, fresh := s.cluster.routes.getOrClaim(key); fresh {
		return r
	}
	return s.lookUp(ctx, []routeKey{key})[0]
}

// lookUp fetches and caches the route for each key. There is at least one key, all have the
// same target, and each can fail on its own. If no broker answers, a route that is merely old
// stays in use.
func (s *session) lookUp(caller context.Context, keys []routeKey) []route {
	previous := make([]route, len(keys))
	for i, key := range keys {
		previous[i], _ = s.cluster.routes.getOrClaim(key)
	}

	ctx, cancel := limitRefresh(caller, previous)
	defer cancel()
	s.rotate(previous[0].source) // that broker's metadata may be stale, so prefer another
	answers, err := s.fetchRoutes(ctx, keys)
	s.cluster.routes.reconcile(answers)

	routes := make([]route, len(keys))
	for i, key := range keys {
		r := answers[key]
		r.err = cmp.Or(err, r.err)

		unanswered := r.err != nil && !r.wasAnswered()
		if unanswered && previous[i].hasAddress() {
			if old, found := s.cluster.routes.postponeRefresh(key); found {
				routes[i] = old
				continue
			}
		}

		refreshTimedOut := ctx.Err() != nil && caller.Err() == nil
		if refreshTimedOut && errors.Is(r.err, ctx.Err()) {
			// A new bootstrap has erased the old route, so the call needs the answer after all.
			// Without that route, limitRefresh sets no limit, which ends the recursion.
			return s.lookUp(caller, keys)
		}

		brokerHangs := errors.Is(r.err, errNoResponse) && isTimeout(r.err)
		if brokerHangs && s.interrupted(ctx) == nil {
			r.err = mark(r.err, errUnreachable) // allows a retry, which goes to another broker
		}
		routes[i] = r
	}
	return routes
}

// fetchRoutes sends the request that suits the target of the keys. Unless it fails as a whole,
// the result has an entry for each key.
func (s *session) fetchRoutes(ctx context.Context, keys []routeKey) (map[routeKey]route, error) {
	switch target := keys[0].target; target {
	case GroupCoordinator, TransactionCoordinator:
		return s.findCoordinators(ctx, target, uniqueNames(keys))
	case PartitionLeader:
		return s.routesFromMetadata(ctx, uniqueNames(keys), keys)
	default:
		noTopics := []string{} // nil would mean all topics
		return s.routesFromMetadata(ctx, noTopics, keys)
	}
}

func uniqueNames(keys []routeKey) []string {
	names := make([]string, len(keys))
	for i, key := range keys {
		names[i] = key.name
	}
	return unique(names)
}

// routesFromMetadata returns the routes to the brokers, the controller and the leaders of the
// given topics. Each wanted key that is not among them gets a route with an error.
func (s *session) routesFromMetadata(
	ctx context.Context, topics []string, wanted []routeKey,
) (map[routeKey]route, error) {
	m, err := s.metadata(ctx, topics)
	if err != nil {
		return nil, err
	}
	if len(m.Brokers) == 0 {
		return nil, errNoBrokers // the broker is still starting
	}

	routes := brokerRoutes(m.MetadataResponse, m.source)
	topicErrs := map[string]error{}
	for _, t := range m.Topics {
		if t.ErrorCode != kerror.None {
			topicErrs[t.Name.Value] = t.ErrorCode.Err()
			continue
		}
		for _, p := range t.Partitions {
			routes[leaderKey(t.Name.Value, p.PartitionIndex)] = m.leaderRoute(&t, &p, routes)
		}
	}

	for _, key := range wanted {
		if _, found := routes[key]; !found {
			routes[key] = route{source: m.source, epoch: noEpoch, err: missingRoute(key, topicErrs[key.name])}
		}
	}
	return routes, nil
}

// brokerRoutes returns the routes to the brokers and the controller.
func brokerRoutes(resp *kafka.MetadataResponse, source string) map[routeKey]route {
	routes := map[routeKey]route{}
	for _, b := range resp.Brokers {
		r := route{addr: hostPort(b.Host, b.Port), source: source}
		routes[brokerKey(b.NodeId)] = r
		if b.NodeId == resp.ControllerId {
			routes[routeKey{target: Controller}] = r
		}
	}
	return routes
}

// reliableEpochsFrom is the first version of Metadata whose leader epochs can be trusted.
// Earlier brokers report stale epochs during a reassignment.
const reliableEpochsFrom = 9

// leaderRoute returns the route to the leader of a partition, given the routes to the brokers.
func (m metadataAnswer) leaderRoute(
	t *kafka.MetadataResponseTopic, p *kafka.MetadataResponsePartition, brokers map[routeKey]route,
) route {
	leader := brokerKey(p.LeaderId)
	r, listed := brokers[leader]
	switch {
	case p.LeaderId < 0:
		r.err = fmt.Errorf("%s-%d: %w", t.Name.Value, p.PartitionIndex, kerror.LeaderNotAvailable.Err())
	case !listed:
		r.err = mark(missingRoute(leader, nil), errUnreachable)
	}

	// Even an error gets an epoch, so that a cached route with a higher one can outrank it.
	r.source = m.source
	r.topicID = t.TopicId
	r.epoch = noEpoch
	if m.version >= reliableEpochsFrom {
		r.epoch = p.LeaderEpoch
	}
	return r
}

// missingRoute explains why the metadata has no route for key.
func missingRoute(key routeKey, topicErr error) error {
	switch key.target {
	case Controller:
		return fmt.Errorf("the cluster has no active controller: %w", kerror.NotController.Err())
	case ParticularBroker:
		return fmt.Errorf("no broker with node ID %d: %w", key.number, kerror.BrokerNotAvailable.Err())
	}
	return fmt.Errorf("%s-%d: %w", key.name, key.number, cmp.Or(topicErr, kerror.UnknownTopicOrPartition.Err()))
}

// findCoordinators returns a route for each group or transactional ID.
func (s *session) findCoordinators(ctx context.Context, target Target, ids []string) (map[routeKey]route, error) {
	req := &kafka.FindCoordinatorRequest{CoordinatorKeys: ids}
	if target == TransactionCoordinator {
		req.KeyType = int8(kenum.CoordinatorTypeTransaction)
	}

	// A splitCall matches the results to the IDs, and sends an old broker one request for each.
	call, err := newSplitCall(s, req, req.NewResponse())
	if err != nil {
		return nil, err
	}
	call.sendPart(ctx, anyAddr, call.items)

	routes := map[routeKey]route{}
	for _, it := range call.items {
		routes[routeKey{target: target, name: it.key.name}] = coordinatorRoute(it)
	}
	s.cluster.brokers.addCoordinators(routes)
	return routes, nil
}

// coordinatorRoute converts the outcome for one ID in a FindCoordinator request to a route.
func coordinatorRoute(it *item) route {
	r := route{err: it.err}
	if it.err == nil {
		c := it.result.value.Addr().Interface().(*kafka.FindCoordinatorResponseCoordinator)
		r = route{addr: hostPort(c.Host, c.Port), err: codeError(c.ErrorCode, c.ErrorMessage.Value)}
	}
	if it.key.name == "" && errors.Is(r.err, kwire.ErrUnsupportedVersion) {
		r = route{addr: anyAddr} // a test server without FindCoordinator
	}

	if r.err != nil {
		r.err = fmt.Errorf("no coordinator for %s: %w", it.key.name, r.err)
	}
	r.source = it.from
	return r
}
