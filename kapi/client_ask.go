package kapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

const defaultPatience = 30 * time.Second

// The pause before a retry starts at minPause and doubles up to maxPause. Tests use
// shorter ones.
var minPause, maxPause = 50 * time.Millisecond, time.Second

// Ask sends a request to the right brokers and returns the response. It looks up
// these brokers if necessary:
//
//   - Some requests must go to the controller, such as CreateTopics.
//   - Requests about groups or transactions go to their coordinators.
//   - Requests for the configuration of a broker go to this broker.
//   - ListGroups, ListTransactions and DescribeLogDirs go to all brokers, because
//     each one only knows its own part.
//   - All other requests go to the broker that [Cluster.Any] returns.
//
// If a request goes to several brokers, Ask joins their responses. To get the
// response of each broker, use [AskAll]. To ask a certain broker, use
// [Cluster.Broker] and [Call].
//
// Ask returns an error for requests that only the leader of a partition or a
// share coordinator can answer. Use [Cluster.Fetch], [Cluster.Produce], or
// [Cluster.Broker] with [Call].
//
// Like [Call], Ask returns an error if the response contains an error code. If
// the code is retriable, Ask looks up the broker and tries again, until
// [Cluster.Patience] is used up. If the request is a list of topics, groups or
// other resources, it repeats only those that have failed. It does not retry
// after UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID and ELECTION_NOT_NEEDED:
// Kafka calls them retriable, but they are rarely temporary.
//
// If the connection fails after the request was sent, Ask returns the error and
// does not retry, because the broker may have executed the request. If the right
// broker has stopped before, Ask looks up the one that has taken over its tasks.
func Ask[R kwire.Message](ctx context.Context, c *Cluster, req Request[R]) (resp R, err error) {
	answer, err := c.ask(ctx, req, req.NewResponse())
	if answer != nil {
		resp = answer.(R)
	}
	return resp, err
}

// ask is like Ask for any type of message. It returns resp, another response of
// the same type, or nil.
func (c *Cluster) ask(ctx context.Context, req, resp kwire.Message) (answer kwire.Message, err error) {
	key := kafka.Key(req.Info().APIKey)
	if target := Route(key); target == PartitionLeader || target == ShareCoordinator {
		return nil, fmt.Errorf("%s must be sent to the %s: use Cluster.Broker and Call", req.Info().Name, target)
	}
	if list, found := lists[key]; found && elements(field(req, list.items)) > 1 {
		return c.askItems(ctx, req, resp, list)
	}
	if asksAll[key] {
		answers, err := c.askAll(ctx, req, resp)
		return joinAnswers(answers), err
	}
	err = c.retry(ctx, notRetried, func() error {
		answer = nil
		conn, err := c.route(ctx, req)
		if err == nil {
			answer, err = conn.call(ctx, req, resp)
		}
		return err
	})
	return answer, err
}

// notRetried lists the retriable codes that Ask returns at once.
var notRetried = []kerror.Code{kerror.UnknownTopicOrPartition, kerror.UnknownTopicId, kerror.ElectionNotNeeded}

// retriable reports whether a request that has failed with err can succeed later.
// except lists retriable codes for which the result is false.
func retriable(err error, except []kerror.Code) bool {
	for _, temporary := range []error{errNoBrokers, errNotReady, errMisrouted, errStopped} {
		if errors.Is(err, temporary) {
			return true
		}
	}
	var failed *kerror.Error
	return errors.As(err, &failed) && failed.Code.Retriable() && !slices.Contains(except, failed.Code)
}

// retry calls f until it succeeds or fails with an error that is not retriable,
// or with one of the codes in except. It also ends with the context or when the
// cluster's Patience is used up.
func (c *Cluster) retry(ctx context.Context, except []kerror.Code, f func() error) error {
	end := time.Now().Add(cmp.Or(c.Patience, defaultPatience))
	for pause := minPause; ; pause = min(2*pause, maxPause) {
		err := f()
		if err == nil {
			return nil
		}
		if retriable(err, nil) && !errors.Is(err, errNotReady) {
			c.forget()
		}
		if !retriable(err, except) || time.Now().Add(pause).After(end) {
			return err
		}
		if ended := sleep(ctx, pause); ended != nil {
			return withCause(ended, err)
		}
	}
}

// withCause adds the error of a context, which was the cause of err. err can be nil.
func withCause(cause, err error) error {
	if err == nil {
		return cause
	}
	return fmt.Errorf("%w: %w", cause, err)
}

// send sends a request on a connection that [Cluster.take] has returned, and
// unlocks it.
func (c *Conn) send(ctx context.Context, req, resp kwire.Message) error {
	defer c.mu.Unlock()
	return c.roundTripWithin(ctx, req, resp)
}

// roundTripWithin is like roundTrip but returns when the context ends, because it
// then closes the connection.
func (c *Conn) roundTripWithin(ctx context.Context, req, resp kwire.Message) error {
	stop := context.AfterFunc(ctx, func() { c.Close() })
	err := c.roundTrip(ctx, req, resp)
	if !stop() {
		c.onFailure()
		err = withCause(ctx.Err(), err)
	}
	return err
}

// call is like send but returns the response, and an error if it contains an
// error code.
func (c *Conn) call(ctx context.Context, req, resp kwire.Message) (kwire.Message, error) {
	if err := c.send(ctx, req, resp); err != nil {
		return nil, err
	}
	return resp, Err(resp)
}

// route returns the connection to the broker for a request with at most one item.
func (c *Cluster) route(ctx context.Context, req kwire.Message) (*Conn, error) {
	subjects, places := [1]string{subject(req)}, [1]string{}
	if err := c.findPlaces(ctx, req, subjects[:], places[:]); err != nil {
		return nil, err
	}
	return c.takePlace(ctx, places[0])
}
