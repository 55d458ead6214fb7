package client

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// CommitOffset commits an offset for partition 0 of a topic, with note as its
// metadata. If the group has no members, joined is nil.
func (c *Client) CommitOffset(
	group string, joined *kafka.JoinGroupResponse, topic Topic, offset int64, note string,
) error {
	req := kafka.NewOffsetCommitRequest()
	req.GroupId = group
	if joined != nil {
		req.GenerationIdOrMemberEpoch, req.MemberId = joined.GenerationId, joined.MemberId
	}
	t := kwire.Add(&req.Topics)
	t.Name, t.TopicId = topic.Name, topic.ID
	partition := kwire.Add(&t.Partitions)
	partition.CommittedOffset, partition.CommittedMetadata = offset, kwire.StringOf(note)

	resp := kafka.NewOffsetCommitResponse()
	if err := c.Do(req, resp); err != nil {
		return err
	}
	if len(resp.Topics) != 1 || len(resp.Topics[0].Partitions) != 1 {
		return errMissing
	}
	return resp.Topics[0].Partitions[0].ErrorCode.Err()
}

// CommittedOffset returns the offset and note that CommitOffset has committed, or the
// offset -1 if there is none.
func (c *Client) CommittedOffset(group string, topic Topic) (offset int64, note string, err error) {
	req := kafka.NewOffsetFetchRequest()
	version, err := c.Version(kafka.KeyOffsetFetch)
	if err != nil {
		return 0, "", err
	}
	if version < 8 {
		req.GroupId = group
		t := kwire.Add(&req.Topics)
		t.Name, t.PartitionIndexes = topic.Name, []int32{0}
	} else {
		g := kwire.Add(&req.Groups)
		g.GroupId = group
		t := kwire.Add(&g.Topics)
		t.Name, t.TopicId, t.PartitionIndexes = topic.Name, topic.ID, []int32{0}
	}

	resp := kafka.NewOffsetFetchResponse()
	if err := c.Do(req, resp); err != nil {
		return 0, "", err
	}

	if version < 8 {
		if err := resp.ErrorCode.Err(); err != nil {
			return 0, "", err
		}
		if len(resp.Topics) != 1 || len(resp.Topics[0].Partitions) != 1 {
			return 0, "", errMissing
		}
		p := resp.Topics[0].Partitions[0]
		return p.CommittedOffset, p.Metadata.Value, p.ErrorCode.Err()
	}

	if len(resp.Groups) != 1 {
		return 0, "", errMissing
	}
	g := resp.Groups[0]
	if err := g.ErrorCode.Err(); err != nil {
		return 0, "", err
	}
	if len(g.Topics) != 1 || len(g.Topics[0].Partitions) != 1 {
		return 0, "", errMissing
	}
	p := g.Topics[0].Partitions[0]
	return p.CommittedOffset, p.Metadata.Value, p.ErrorCode.Err()
}

// DeleteOffset deletes the committed offset of partition 0 of a topic.
func (c *Client) DeleteOffset(group, topic string) error {
	req := kafka.NewOffsetDeleteRequest()
	req.GroupId = group
	t := kwire.Add(&req.Topics)
	t.Name = topic
	kwire.Add(&t.Partitions) // partition 0

	resp := kafka.NewOffsetDeleteResponse()
	if err := c.Do(req, resp); err != nil {
		return err
	}
	if err := resp.ErrorCode.Err(); err != nil {
		return err
	}
	if len(resp.Topics) != 1 || len(resp.Topics[0].Partitions) != 1 {
		return errMissing
	}
	return resp.Topics[0].Partitions[0].ErrorCode.Err()
}
