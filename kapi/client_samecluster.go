package kapi

import (
	"context"
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/kapi/internal/fault"
	"github.com/kgen-go/kgen/kwire"
)

// This file finds out whether Produce may use a producer ID on another connection than the one that
// obtained it. That connection may lead to another cluster, which gives the same ID to another client
// and could drop either's batch as a duplicate. A route proves nothing, because it may be old or come from
// another broker, so Produce requests metadata on the connection itself.

// checkCluster fails unless conn leads to the cluster that may have received the batch, if that has an ID.
func (p *produceCall) checkCluster(ctx context.Context, conn *Conn) error {
	id := p.home.clusterID
	if _, shown := conn.producers.shownIDs.Load(id); shown || id == "" {
		return nil
	}

	resp, err := conn.describeTopic(ctx, p.topic)
	if err != nil || resp.ClusterId.Value == id {
		return err
	}
	p.session.cluster.routes.fail(conn.addr) // the cluster may elect a leader elsewhere
	err = fmt.Errorf("%s: %s now leads to another cluster; the batch may have been stored", p.label(), printable.Line(conn.addr))
	return fault.Mark(err, fault.ErrTryAgain)
}

// hasTopic reports whether conn leads to the cluster that has a topic ID. That is stronger than a cluster
// ID, which is often a constant that outlives the cluster's data and its producer IDs.
func (p *produceCall) hasTopic(ctx context.Context, conn *Conn, id kwire.UUID) (bool, error) {
	if id == (kwire.UUID{}) {
		return false, nil
	}
	if _, shown := conn.producers.shownIDs.Load(id); shown {
		return true, nil
	}

	resp, err := conn.describeTopic(ctx, p.topic)
	if err != nil || len(resp.Topics) != 1 {
		return false, err
	}
	topic := resp.Topics[0]
	if topic.TopicId != id && topic.ErrorCode.Retriable() { // the broker may not know the topic yet
		p.session.cluster.routes.fail(conn.addr)
		return false, fmt.Errorf("%s: %w", p.label(), topic.ErrorCode.Err())
	}
	return topic.TopicId == id, nil
}

// describeTopic requests the metadata of a topic on c, and remembers the IDs in the response. That is
// empty if the broker lacks the API.
func (c *Conn) describeTopic(ctx context.Context, name string) (*kafka.MetadataResponse, error) {
	req, resp := metadataRequest([]string{name}), kafka.NewMetadataResponse()
	version, _ := c.Version(req)
	req.AllowAutoTopicCreation = version < 4 // older versions cannot disable it
	if err := c.roundTrip(ctx, req, resp); err != nil && !errors.Is(err, kwire.ErrUnsupportedVersion) {
		return nil, fault.Mark(err, fault.ErrNotSent) // whatever became of this request, the batch was not sent
	}

	c.producers.shownIDs.Store(resp.ClusterId.Value, true)
	if len(resp.Topics) == 1 {
		c.producers.shownIDs.Store(resp.Topics[0].TopicId, true)
	}
	return resp, nil
}
