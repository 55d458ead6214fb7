package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// reset makes a group continue at the first record at or after a time, in each partition of
// a topic. It commits the same offsets as kafka-consumer-groups --reset-offsets --to-datetime.
//
// Producers set the timestamps, so a replayed record can have an old one. Only the start of 1970
// is sure to skip no unread record.
func reset(ctx context.Context, w io.Writer, cluster *kapi.Cluster, groupID, topicName string, at time.Time) error {
	offsets, err := offsetsAt(ctx, cluster, topicName, at)
	if err != nil {
		return err
	}
	return commit(ctx, w, cluster, groupID, topicName, offsets)
}

// offsetsAt returns, by partition, the offset of the first record at or after a time,
// or the end offset if there is no such record. For the start of 1970 or an earlier time,
// it returns the start of each partition.
func offsetsAt(ctx context.Context, cluster *kapi.Cluster, topicName string, at time.Time) ([]int64, error) {
	topic, err := describeTopic(ctx, cluster, topicName)
	if err != nil {
		return nil, err
	}
	partitions := len(topic.Partitions)

	// Get the ends first, or the group would skip a record that arrives between the two requests.
	ends, err := listOffsets(ctx, cluster, topicName, partitions, int64(kenum.OffsetSpecLatest))
	if err != nil {
		return nil, err
	}

	timestamp := at.UnixMilli()
	if timestamp <= 0 { // negative values have special meanings, and a search from 0 skips records without a timestamp
		timestamp = int64(kenum.OffsetSpecEarliest)
	}
	offsets, err := listOffsets(ctx, cluster, topicName, partitions, timestamp)
	if err != nil {
		return nil, err
	}

	// ListOffsets returns -1, without an error, if no record is that recent. Kafka would accept a commit
	// of -1, and the group would lose its position: its consumers fall back on auto.offset.reset, and
	// may replay the whole partition. Ask refuses that commit.
	for index, offset := range offsets {
		if offset < 0 {
			offsets[index] = ends[index]
		}
	}
	return offsets, nil
}

func listOffsets(ctx context.Context, cluster *kapi.Cluster, topicName string, partitions int, timestamp int64) ([]int64, error) {
	req := kafka.NewListOffsetsRequest()
	topic := kwire.Add(&req.Topics)
	topic.Name = topicName
	for index := range partitions {
		p := kwire.Add(&topic.Partitions)
		p.PartitionIndex, p.Timestamp = int32(index), timestamp
	}

	resp, err := kapi.Ask(ctx, cluster, req)
	if err != nil {
		return nil, err
	}

	offsets := make([]int64, partitions)
	for _, t := range resp.Topics {
		for _, p := range t.Partitions { // in any order
			offsets[p.PartitionIndex] = p.Offset
		}
	}
	return offsets, nil
}

// commit commits offsets[i] in partition i, and prints a line for each partition.
func commit(ctx context.Context, w io.Writer, cluster *kapi.Cluster, groupID, topicName string, offsets []int64) error {
	req := kafka.NewOffsetCommitRequest()
	req.GroupId = groupID // a commit creates the group, so a misspelled name is not an error
	topic := kwire.Add(&req.Topics)
	topic.Name = topicName
	for index, offset := range offsets {
		p := kwire.Add(&topic.Partitions)
		p.PartitionIndex, p.CommittedOffset = int32(index), offset
	}

	// While a group has members, Kafka rejects a commit from outside, and changes no offset. A consumer
	// that crashed or has a group.instance.id remains a member until its session times out.
	// The fake broker does not check for members.
	resp, err := kapi.Ask(ctx, cluster, req)
	if errors.Is(err, kerror.UnknownMemberId.Err()) {
		return fmt.Errorf("group %s has members; stop its consumers first", groupID)
	}
	if resp == nil {
		return err
	}

	for _, t := range resp.Topics {
		for _, p := range t.Partitions {
			if p.ErrorCode != kerror.None {
				fmt.Fprintf(w, "%s-%d: %v\n", t.Name, p.PartitionIndex, p.ErrorCode)
				continue
			}
			fmt.Fprintf(w, "%s-%d: reset to %d\n", t.Name, p.PartitionIndex, offsets[p.PartitionIndex])
		}
	}
	return err // not nil if any partition failed
}
