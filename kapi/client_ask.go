package kapi

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/kgen-go/kgen/kwire"
)

// Ask sends a request to the right brokers and returns the response. If the response
// contains an error code, Ask returns both the response and an error; see [Err]. It does
// not modify req, and sends nothing once ctx is canceled.
//
// # Routing
//
//   - CreateTopics and similar requests go to the controller.
//   - Requests about groups or transactions go to their coordinators.
//   - ListOffsets, DeleteRecords, OffsetForLeaderEpoch and DescribeProducers go to the
//     leaders of their partitions.
//   - Requests for the configuration of a broker go to that broker.
//   - ListGroups, ListTransactions and DescribeLogDirs go to every broker; see [AskAll].
//   - Other requests for a partition leader or share coordinator are rejected. Use
//     [Cluster.Fetch], [Cluster.Produce], or [Cluster.Broker] and [DoContext].
//   - AlterReplicaLogDirs is rejected too, unless the cluster has only one broker.
//   - Anything else goes to any broker.
//
// Ask splits a list of groups, partitions or other items among brokers as needed and
// merges the responses. Items fail independently, and a non-nil response has a result
// for each. If no broker returned one, its code is that of the failed lookup,
// BROKER_NOT_AVAILABLE if the broker was unreachable, or NETWORK_EXCEPTION,
// REQUEST_TIMED_OUT or UNKNOWN_SERVER_ERROR if the outcome is unknown. Match results by
// name, not by position: brokers reorder them and may combine duplicates.
//
// Ask fetches all pages of DescribeTopicPartitions if Cursor is nil and
// ResponsePartitionLimit is 0 or the default.
//
// Recent versions of OffsetCommit, TxnOffsetCommit and OffsetFetch respond without topic
// names. Ask copies them from the request. For an OffsetFetch of all topics it looks them
// up; a name stays empty if the topic has just been deleted, or if the lookup, which needs
// Metadata version 12, fails.
//
// # Retries
//
// Ask retries temporary failures with backoff for up to [Cluster.Patience], resending
// only the items that failed. It resends a change only if it was never sent or the
// broker rejected it, as with NOT_CONTROLLER. After a lost connection or
// REQUEST_TIMED_OUT the change may have been executed, so Ask returns the error. Like
// Kafka's admin client, Ask takes the broker at its word, although one that loses its role
// during a write reports the same codes and its successor may complete that write.
//
// Codes that answer the request are not retried, even if Kafka calls them retriable: an
// unknown topic, an offline partition in Metadata, a failed disk in DescribeLogDirs or
// the outcome of an election. Ask also fails at once if no broker is reachable.
func Ask[R kwire.Message](ctx context.Context, c *Cluster, req Request[R]) (resp R, err error) {
	m, err := c.session().ask(ctx, req, req.NewResponse())
	resp, _ = m.(R)
	return resp, err
}

// ask implements Ask. It returns resp, another response of the same type, or nil.
func (s *session) ask(ctx context.Context, req, resp kwire.Message) (kwire.Message, error) {
	switch a := apiOf(req); {
	case a.items != nil:
		return s.askSplit(ctx, req, resp)
	case a.target == PartitionLeader || a.target == ShareCoordinator:
		return nil, fmt.Errorf("%s must be sent to the %s: use Cluster.Broker and DoContext", req.Info().Name, a.target)
	case a.broadcast:
		responses, err := s.broadcast(ctx, req, resp)
		return mergeBroadcast(responses, a.uniqueBy), err
	case a.needsNode:
		return s.askOnlyBroker(ctx, req, resp)
	case a.paged && wantsAllPages(req):
		return s.askPages(ctx, req, resp)
	default:
		return s.askWhole(ctx, a.requestRoute(req), req, resp)
	}
}

// askWhole sends a request to one broker, with retries. It returns resp or nil.
func (s *session) askWhole(ctx context.Context, to routeKey, req, resp kwire.Message) (got kwire.Message, err error) {
	err = s.retry(ctx, func() (bool, error) {
		got = nil
		r := s.resolveOne(ctx, to)
		if err := s.send(ctx, r, req, resp); err != nil {
			irreplaceable := to.target == ParticularBroker && errors.Is(err, errUnreachable)
			return isTemporary(err) && !irreplaceable, err
		}
		got = resp
		if apiOf(req).fillNames {
			copyTopicNames(body(resp), body(req))
		}
		if apiOf(req).listsBrokers {
			s.cluster.discover(resp)
		}
		err := s.check(resp, r.addr)
		return err != nil && apiOf(req).mayRetry(resp), err
	})
	return got, err
}

// send sends a request along r, or returns the error of r.
func (s *session) send(ctx context.Context, r route, req, resp kwire.Message) error {
	if r.err != nil {
		return r.err
	}
	return s.withConn(ctx, r.addr, req, func(conn *Conn) error { return conn.roundTrip(ctx, req, resp) })
}

// runConcurrently calls f(0) to f(n-1) concurrently and waits for them. n must be positive.
func runConcurrently(n int, f func(i int)) {
	var wg sync.WaitGroup
	for i := 1; i < n; i++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			f(i)
		}()
	}
	f(0)
	wg.Wait()
}
