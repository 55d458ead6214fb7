package kapi

import (
	"context"
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/kapi/internal/apis"
	"github.com/kgen-go/kgen/kapi/internal/fault"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
)

// This file looks up the coordinators of groups and transactions, with FindCoordinator.
// Each ID has its own outcome: a lookup of the groups g and h may yield the address b:9092
// for g, and the error COORDINATOR_NOT_AVAILABLE for h.

// findCoordinators returns a route for each group or transactional ID.
func (s *session) findCoordinators(ctx context.Context, target apis.Target, ids []string) (map[routeKey]route, error) {
	req := &kafka.FindCoordinatorRequest{CoordinatorKeys: ids}
	if target == apis.TransactionCoordinator {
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
		routes[routeKey{target: target, name: it.Key.Name}] = coordinatorRoute(it)
	}
	s.cluster.brokers.addCoordinators(routes)
	return routes, nil
}

// coordinatorRoute converts the outcome for one ID in a FindCoordinator request to a route.
func coordinatorRoute(it *item) route {
	id := it.Key.Name
	addr, err := coordinatorAddr(it)

	// A program's tests may send a request without a group ID to a Server that handles only
	// that API. It cannot name a coordinator, so it gets the request itself.
	isTestServer := id == "" && errors.Is(err, kwire.ErrUnsupportedVersion)
	if isTestServer {
		addr, err = anyAddr, nil
	}

	if err != nil {
		err = fmt.Errorf("no coordinator for %s: %w", printable.Line(id), err)
	}
	return route{addr: addr, err: err, source: it.from}
}

// coordinatorAddr returns the address in the result for one ID. The error is that of the request
// or the code in the result.
func coordinatorAddr(it *item) (string, error) {
	if it.err != nil {
		return "", it.err
	}
	c := it.result.Value.Addr().Interface().(*kafka.FindCoordinatorResponseCoordinator)
	return hostPort(c.Host, c.Port), fault.FromCode(c.ErrorCode, c.ErrorMessage.Value)
}
