package sequence

import (
	"context"
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kwire"
)

// This file finds out whether Produce may use a producer ID on another connection than the one that
// obtained it. That connection may lead to another cluster, which gives the same ID to another client
// and could drop either's batch as a duplicate. A route proves nothing, because it may be old or come from
// another broker, so Produce requests metadata on the connection itself.

// checkCluster fails unless conn leads to the cluster that may have received the batch, if that has an ID.
func (c *Call) checkCluster(ctx context.Context, conn Conn) error {
	id := c.home.ClusterID
	if _, shown := conn.Producers().shownIDs.Load(id); shown || id == "" {
		return nil
	}

	resp, err := describeTopic(ctx, conn, c.key.Name)
	if err != nil || resp.ClusterId.Value == id {
		return err
	}
	c.routes.Fail(conn.Addr()) // the cluster may elect a leader elsewhere
	err = fmt.Errorf("%s: %s now leads to another cluster; the batch may have been stored", c.key.Label(), printable.Line(conn.Addr()))
	return fault.Mark(err, fault.ErrTryAgain)
}

// hasTopic reports whether conn leads to the cluster that has a topic ID. That is stronger than a cluster
// ID, which is often a constant that outlives the cluster's data and its producer IDs.
func (c *Call) hasTopic(ctx context.Context, conn Conn, id kwire.UUID) (bool, error) {
	if id == (kwire.UUID{}) {
		return false, nil
	}
	if _, shown := conn.Producers().shownIDs.Load(id); shown {
		return true, nil
	}

	resp, err := describeTopic(ctx, conn, c.key.Name)
	if err != nil || len(resp.Topics) != 1 {
		return false, err
	}
	topic := resp.Topics[0]
	if topic.TopicId != id && topic.ErrorCode.Retriable() { // the broker may not know the topic yet
		c.routes.Fail(conn.Addr())
		return false, fmt.Errorf("%s: %w", c.key.Label(), topic.ErrorCode.Err())
	}
	return topic.TopicId == id, nil
}

// describeTopic requests the metadata of a topic on conn, and remembers the IDs in the response. That is
// empty if the broker lacks the API.
func describeTopic(ctx context.Context, conn Conn, name string) (*kafka.MetadataResponse, error) {
	resp, err := conn.DescribeTopic(ctx, name)
	if errors.Is(err, kwire.ErrUnsupportedVersion) {
		return new(kafka.MetadataResponse), nil
	} else if err != nil {
		return nil, fault.Mark(err, fault.ErrNotSent) // whatever became of this request, the batch was not sent
	}

	shown := &conn.Producers().shownIDs
	shown.Store(resp.ClusterId.Value, true)
	if len(resp.Topics) == 1 {
		shown.Store(resp.Topics[0].TopicId, true)
	}
	return resp, nil
}
