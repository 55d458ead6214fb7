package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
)

const backoff = 100 * time.Millisecond

// sendToLeader sends a request to a partition's leader, and retries after retriable error
// codes until ctx is canceled. The leader recognizes a repeated batch by its sequence
// number, and stores it only once.
func sendToLeader(ctx context.Context, cluster *kapi.Cluster, to partition, req *kafka.ProduceRequest) error {
	for {
		err := sendOnce(ctx, cluster, to, req)
		var failure *kerror.Error
		if !errors.As(err, &failure) || !failure.Code.Retriable() {
			return err
		}

		select {
		case <-time.After(backoff):
		case <-ctx.Done():
			return errors.Join(err, ctx.Err())
		}
	}
}

func sendOnce(ctx context.Context, cluster *kapi.Cluster, to partition, req *kafka.ProduceRequest) error {
	leader, err := findLeader(ctx, cluster, to)
	if err != nil {
		return err
	}
	conn, err := cluster.Broker(ctx, leader)
	if err != nil {
		return err
	}

	resp, err := kapi.DoContext(ctx, conn, req)
	if err != nil {
		return err
	}
	return kapi.Err(resp)
}

// findLeader returns the node ID of a partition's leader. A busy producer would cache it
// until a request fails.
func findLeader(ctx context.Context, cluster *kapi.Cluster, of partition) (int32, error) {
	metadata, err := cluster.Metadata(ctx, of.topic)
	if err != nil {
		return 0, err
	}

	topic := metadata.Topics[0]
	if topic.ErrorCode != kerror.None { // not wrapped, so that a misspelled name is not retried
		return 0, fmt.Errorf("topic %s: %v", of.topic, topic.ErrorCode)
	}
	for _, p := range topic.Partitions {
		if p.PartitionIndex == of.index {
			return p.LeaderId, p.ErrorCode.Err()
		}
	}
	return 0, fmt.Errorf("topic %s has no partition %d", of.topic, of.index)
}
