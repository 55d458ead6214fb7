// Package sequence supplies the numbers by which a broker recognizes a batch that Produce sends again.
// It requests producer IDs and metadata through a [Conn], and may fail routes. It neither sends a
// batch nor waits for a retry.
//
// A broker accepts a producer's batches for a partition only in sequence, but concurrent calls can
// overtake each other. Each call therefore borrows a whole series of numbers until it returns, and
// no series ever has two batches in flight. For example, with batches of ten records:
//
//	call                       producer ID  epoch  sequence
//	A                          7            0      0
//	B, while A runs            8            0      0
//	C, after A has succeeded   7            0      10
//	D, after C has failed      7            1      0
package sequence

import (
	"cmp"
	"context"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A Conn is a connection to a leader. Values for the same connection must be equal.
type Conn interface {
	Addr() string
	IsBroken() bool
	// Producers returns the state that belongs to this connection.
	Producers() *Producers
	// InitProducerID requests an ID, and DescribeTopic the metadata of a topic. They do not
	// check the response for error codes.
	InitProducerID(ctx context.Context) (*kafka.InitProducerIdResponse, error)
	DescribeTopic(ctx context.Context, name string) (*kafka.MetadataResponse, error)
}

// A Call numbers the batch of one call of Produce. Each attempt calls Follow, NumbersOn, CheckTopic, Sent
// and Judge, as far as it gets. The call ends with Succeed or Fail.
type Call struct {
	fences *Fences
	routes *routes.Cache
	key    routes.Key

	topicID kwire.UUID // the last one that a route had
	numbering
	earlier map[kwire.UUID]numbering // for the topic IDs that routes had before; see Follow
}

// A numbering has the numbers of a batch in one topic.
type numbering struct {
	plain      bool         // the broker has refused the batch because it had numbers
	series     *series      // nil while the batch has no numbers
	lender     Conn         // of series
	home       routes.Route // to lender, when the call got series
	sends      int          // the requests with the numbers of series that a broker may have received
	sentByName bool         // one of them had no topic ID
	inherited  bool         // series comes from a failed call; see fences.go
}

// NewCall starts a call for a partition of the cluster that has the given fences and routes.
func NewCall(fences *Fences, cache *routes.Cache, partition routes.Key) Call {
	return Call{fences: fences, routes: cache, key: partition}
}

// Follow decides what becomes of the batch's numbers if the route leads to another topic than before.
// Either the topic was recreated, or the addresses lead to another cluster, where the numbers may be
// another client's. Or the route is outdated, so the batch gets its numbers back if a later one returns.
func (c *Call) Follow(leader routes.Route) error {
	former := c.topicID
	isNewTopic := routes.AreDifferentTopics(leader.TopicID, former)
	isReplaced := isNewTopic || routes.AreDifferentClusters(leader.ClusterID, c.home.ClusterID)
	resumed, isReturn := c.earlier[leader.TopicID]
	c.topicID = cmp.Or(leader.TopicID, former)

	switch {
	case c.series == nil || !isReplaced:
	case c.sends == 0:
		c.abandonSeries()
	case isNewTopic && !c.sentByName: // at most the former topic has the batch
		c.setAside(former)
	case c.lender.IsBroken(): // old numbers could lose the batch, and new ones could duplicate it
		return fmt.Errorf("%s: the connection was lost and the topic has been replaced; the batch may have been stored", c.key.Label())
	case isReturn: // the topic may have the batch under either numbers
		return c.disagreement()
	}

	if isReturn {
		c.numbering = resumed
		delete(c.earlier, leader.TopicID)
	}
	return nil
}

// setAside keeps the batch's numbers for a topic, and leaves it without any.
func (c *Call) setAside(topicID kwire.UUID) {
	if c.earlier == nil {
		c.earlier = map[kwire.UUID]numbering{}
	}
	c.earlier[topicID], c.numbering = c.numbering, numbering{}
}

// NumbersOn returns the numbers with which to send the batch on conn. Once a broker may have
// received the batch, it keeps its numbers on every connection to the same cluster.
func (c *Call) NumbersOn(ctx context.Context, conn Conn, leader routes.Route) (_ rawbatch.Numbers, err error) {
	if c.sends == 0 {
		c.giveUpSeries() // the series was chosen for a connection that has failed
	}

	switch {
	case c.plain:
	case c.series == nil:
		c.lender, c.home, c.sends, c.sentByName = conn, leader, 0, false
		c.series, err = c.takeFence(ctx, conn)
		if c.inherited = c.series != nil; !c.inherited && err == nil {
			c.series, err = borrowSeries(ctx, conn, c.key)
		}
	case conn != c.lender:
		err = c.checkCluster(ctx, conn)
	}

	if c.series == nil {
		return unnumbered, err
	}
	return c.series.next, err
}

// CheckTopic fails if the given version of Produce could take the batch to a topic that may have it under other
// numbers. A request by name reaches the leader's topic even if the route has an outdated ID.
func (c *Call) CheckTopic(ctx context.Context, conn Conn, version int16) error {
	if version >= produced.ByIDFrom || len(c.earlier) == 0 {
		return nil
	}

	resp, err := describeTopic(ctx, conn, c.key.Name)
	if err != nil || len(resp.Topics) == 1 && resp.Topics[0].TopicId == c.topicID {
		return err
	}
	c.routes.Fail(conn.Addr())
	return fault.Mark(c.disagreement(), fault.ErrTryAgain)
}

func (c *Call) disagreement() error {
	return fmt.Errorf("%s: brokers disagree on the ID of the topic; the batch may have been stored", c.key.Label())
}

// Sent records that a broker may have received the batch, in the given version of Produce.
func (c *Call) Sent(version int16) {
	c.sends++
	c.sentByName = c.sentByName || version < produced.ByIDFrom
}

// Judge takes the error of an attempt, and reports whether to send the batch again at once, with other
// numbers. Otherwise it returns the attempt's result: nil if the broker has the batch, or an error that
// matches [fault.ErrTryAgain] if the numbers make a retry safe, or err.
func (c *Call) Judge(err error) (again bool, _ error) {
	if err == nil || c.series == nil {
		return false, err
	}

	if c.inherited && c.sends == 1 && refusesFence(fault.Code(err)) {
		c.series = nil // for good, or each later call would inherit it and fail
		return true, nil
	}

	switch fault.Code(err) {
	case kerror.OutOfOrderSequenceNumber, kerror.UnknownProducerId:
		if c.series.next.Sequence > 0 { // the broker has lost the earlier batches, and lacks this one too
			c.abandonSeries()
			return true, nil
		}
	case kerror.ClusterAuthorizationFailed, kerror.UnsupportedForMessageFormat:
		if c.sends == 1 { // idempotence needs an ACL before Kafka 2.8, and a topic with record batches
			c.abandonSeries()
			c.plain = true
			return true, nil
		}
	case kerror.InvalidProducerEpoch:
		if c.sends == 1 { // some brokers keep one epoch for all partitions, and another series has raised it
			c.abandonSeries()
			return false, fault.Mark(err, fault.ErrTryAgain)
		}
	case kerror.DuplicateSequenceNumber:
		if c.sends > 1 { // some brokers acknowledge a repeated batch this way, perhaps without its offset
			return false, nil
		}
	}

	// In the time of a timeout, a cluster can be set up again under its old ID. Only a topic ID shows that.
	if fault.IsLostConn(err) && (!fault.IsTimeout(err) || c.topicID != kwire.UUID{}) {
		return false, fault.Mark(err, fault.ErrTryAgain)
	}
	return false, err
}

// Succeed gives back the series, if any, after the broker has stored b.
func (c *Call) Succeed(b rawbatch.Batch) {
	if c.series != nil {
		c.series.advance(b.Count())
	}
	c.abandonEarlier()
}

// Fail gives up the series, if any.
func (c *Call) Fail() {
	c.giveUpSeries()
	c.abandonEarlier()
}

// giveUpSeries leaves a fence if one of the series' batches may still arrive, and otherwise abandons it.
func (c *Call) giveUpSeries() {
	if c.sends == 0 && !c.inherited {
		c.abandonSeries()
	} else if c.series != nil && c.series.raiseEpoch() {
		c.fences.add(c.key, fence{c.series, c.home.TopicID})
	}
	c.series = nil
}

func (c *Call) abandonEarlier() {
	for _, n := range c.earlier {
		n.abandonSeries()
	}
}

// abandonSeries gives back the series, if any, without knowing that the batch was stored.
func (n *numbering) abandonSeries() {
	if n.series != nil && n.series.raiseEpoch() {
		n.series.giveBack()
	}
	n.series = nil
}
