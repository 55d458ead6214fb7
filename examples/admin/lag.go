package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

type partition struct {
	topic string
	index int32
}

// noCommit is the offset that Kafka returns for a partition in which a group has not committed.
const noCommit = -1

var errNoOffsets = errors.New("no committed offsets and no assigned partitions")

// lagOfAll calls lag for each group that the cluster lists, even if some fail.
func lagOfAll(ctx context.Context, w io.Writer, cluster *kapi.Cluster) error {
	// The list can be incomplete, without an error. Kafka omits the groups that ACLs hide, and those
	// whose partition of __consumer_offsets is offline or moving to another broker.
	listed, err := kapi.Ask(ctx, cluster, kafka.NewListGroupsRequest())
	if err != nil {
		return err
	}

	var failures []error
	for _, g := range listed.Groups {
		// A share group has no commits. Read each partition's Lag from DescribeShareGroupOffsets instead.
		// Lag needs version 1 (Kafka 4.2), and is -1 in version 0 or if the group has not started to read
		// the partition. Do not subtract StartOffset from the end: that counts acknowledged records too.
		if strings.EqualFold(g.GroupType, "share") {
			continue
		}

		if err := lag(ctx, w, cluster, g.GroupId); !errors.Is(err, errNoOffsets) {
			failures = append(failures, err)
		}
	}
	return errors.Join(failures...)
}

// lag prints a group's lag in each partition: the end offset minus the committed offset. Like
// kafka-consumer-groups, it also lists the partitions that a member holds without a commit.
func lag(ctx context.Context, w io.Writer, cluster *kapi.Cluster, groupID string) error {
	committed, err := positions(ctx, cluster, groupID)
	if err != nil {
		return fmt.Errorf("group %s: %w", groupID, err)
	}
	partitions := slices.SortedFunc(maps.Keys(committed), func(a, b partition) int {
		return cmp.Or(cmp.Compare(a.topic, b.topic), cmp.Compare(a.index, b.index))
	})

	// Ask retries an offline partition for up to cluster.Patience, so a monitor should shorten that.
	// It then returns an error, and also a response with the results of the other partitions.
	resp, err := kapi.Ask(ctx, cluster, endsRequest(partitions))
	if resp == nil {
		return err
	}
	ends := map[partition]kafka.ListOffsetsResponsePartitionResponse{}
	for _, t := range resp.Topics { // in any order, so match them by name and index
		for _, p := range t.Partitions {
			ends[partition{t.Name, p.PartitionIndex}] = p
		}
	}

	for _, p := range partitions {
		fmt.Fprintf(w, "%s %s-%d: ", groupID, p.topic, p.index)
		switch offset, end := committed[p], ends[p]; {
		case end.ErrorCode != kerror.None:
			fmt.Fprintln(w, end.ErrorCode)
		case offset == noCommit: // the lag is undefined
			fmt.Fprintf(w, "no commit, end %d\n", end.Offset)
		default:
			fmt.Fprintf(w, "committed %d, end %d, lag %d\n", offset, end.Offset, end.Offset-offset)
		}
	}
	return err
}

// positions returns a group's committed offsets, and noCommit for its other assigned partitions.
func positions(ctx context.Context, cluster *kapi.Cluster, groupID string) (map[partition]int64, error) {
	req := kafka.NewOffsetFetchRequest()
	group := kwire.Add(&req.Groups)
	group.GroupId, group.Topics = groupID, nil // null means all topics
	resp, err := kapi.Ask(ctx, cluster, req)
	if err != nil {
		return nil, err
	}
	held, err := assigned(ctx, cluster, groupID)
	if err != nil {
		return nil, err
	}

	committed := map[partition]int64{}
	for _, p := range held {
		committed[p] = noCommit
	}
	for _, t := range resp.Groups[0].Topics {
		for _, p := range t.Partitions {
			if p.CommittedOffset >= 0 {
				committed[partition{t.Name, p.PartitionIndex}] = p.CommittedOffset
			}
		}
	}

	if len(committed) == 0 { // OffsetFetch reports no error for an unknown group
		return nil, errNoOffsets
	}
	return committed, nil
}

// endsRequest asks for the ends of partitions, which must be sorted by topic.
func endsRequest(partitions []partition) *kafka.ListOffsetsRequest {
	req := kafka.NewListOffsetsRequest()
	var topic *kafka.ListOffsetsRequestTopic
	for _, p := range partitions {
		if topic == nil || topic.Name != p.topic {
			topic = kwire.Add(&req.Topics)
			topic.Name = p.topic
		}
		latest := kwire.Add(&topic.Partitions)
		latest.PartitionIndex, latest.Timestamp = p.index, int64(kenum.OffsetSpecLatest)
	}
	return req
}
