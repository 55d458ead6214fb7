package main

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
)

// lag prints how many records the groups have left in each partition for which they
// have committed an offset. It prints ? for a partition without a leader. Like ListGroups,
// it omits the groups that ACLs hide or whose coordinator is offline.
func lag(ctx context.Context, w io.Writer, c *kapi.Cluster) error {
	all, err := kapi.Ask(ctx, c, kafka.NewListGroupsRequest())
	if err != nil {
		return err
	}

	req := kafka.NewOffsetFetchRequest()
	for _, listed := range all.Groups {
		if strings.EqualFold(listed.GroupType, "share") {
			continue // share groups do not commit offsets
		}
		g := kwire.Add(&req.Groups)
		g.GroupId, g.Topics = listed.GroupId, nil // null means all topics
	}
	if len(req.Groups) == 0 {
		return nil
	}

	committed, err := kapi.Ask(ctx, c, req)
	if err != nil {
		return err
	}
	ends, err := endOffsets(ctx, c)
	if err != nil {
		return err
	}

	for _, g := range committed.Groups {
		for _, t := range g.Topics {
			for _, p := range t.Partitions {
				if p.CommittedOffset < 0 {
					continue // -1 means that there is no commit
				}

				left := "?"
				if end, found := ends[partition{t.Name, p.PartitionIndex}]; found {
					left = fmt.Sprint(end - p.CommittedOffset)
				}
				fmt.Fprintf(w, "%s\t%s-%d\t%s\n", g.GroupId, t.Name, p.PartitionIndex, left)
			}
		}
	}
	return nil
}

type partition struct {
	topic string
	index int32
}

// endOffsets returns the end offsets of all partitions that are online.
func endOffsets(ctx context.Context, c *kapi.Cluster) (map[partition]int64, error) {
	metadata, err := c.Metadata(ctx)
	if err != nil {
		return nil, err
	}

	req := kafka.NewListOffsetsRequest()
	for _, t := range metadata.Topics {
		topic := kwire.Add(&req.Topics)
		topic.Name = t.Name.Value
		for _, p := range t.Partitions {
			if p.LeaderId < 0 {
				continue // Ask would wait for an election
			}
			latest := kwire.Add(&topic.Partitions)
			latest.PartitionIndex, latest.Timestamp = p.PartitionIndex, int64(kenum.OffsetSpecLatest)
		}
	}

	resp, err := kapi.Ask(ctx, c, req)
	if err != nil {
		return nil, err
	}

	ends := map[partition]int64{}
	for _, t := range resp.Topics {
		for _, p := range t.Partitions {
			ends[partition{t.Name, p.PartitionIndex}] = p.Offset
		}
	}
	return ends, nil
}
