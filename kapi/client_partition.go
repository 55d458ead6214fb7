package kapi

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
)

// maxFetch is the number of bytes that [Cluster.Fetch] asks for. A response can
// be larger if it consists of a single batch.
const maxFetch = 8 << 20

// Fetch reads record batches of a partition, starting with the batch that
// contains the given offset. This batch may also contain earlier records. Fetch
// returns up to 8 MiB, or more if the first batch is larger, and the last batch
// may be incomplete. To read a whole partition, pass a function that calls
// Fetch to [github.com/kgen-go/kgen/kwire/records.Scan].
//
// The result is empty at the end of the partition, and only there. If the broker
// needs more time to read the records, for example from remote storage or
// because of a quota, Fetch asks again until [Cluster.Patience] is used up.
//
// Fetch sends the request to the leader of the partition. After a retriable
// error code, such as after a change of the leader, it tries again in the same
// way. It returns other codes as errors.
func (c *Cluster) Fetch(ctx context.Context, topic string, partition int32, offset int64) ([]byte, error) {
	p := *kafka.NewFetchRequestPartition()
	p.Partition, p.FetchOffset, p.PartitionMaxBytes = partition, offset, maxFetch
	req := kafka.NewFetchRequest()
	req.MaxBytes, req.MaxWaitMs = maxFetch, 100
	var data []byte
	err := c.retry(ctx, nil, func() error {
		leader, t, err := c.leader(ctx, topic, partition)
		if err != nil {
			return err
		}
		req.Topics = []kafka.FetchRequestTopic{{Topic: topic, TopicId: t.TopicId, Partitions: []kafka.FetchRequestPartition{p}}}
		resp := kafka.NewFetchResponse()
		if _, err = leader.call(ctx, req, resp); err != nil {
			return err
		}
		if len(resp.Responses) == 0 && resp.ThrottleTimeMs > 0 {
			return fmt.Errorf("%s-%d: a quota delays the records: %w", topic, partition, errNotReady)
		}
		if len(resp.Responses) != 1 || len(resp.Responses[0].Partitions) != 1 {
			return fmt.Errorf("FetchResponse does not contain partition %s-%d", topic, partition)
		}
		found := resp.Responses[0].Partitions[0]
		if len(found.Records) == 0 && found.HighWatermark > offset {
			return fmt.Errorf("%s-%d: the broker has records up to offset %d but returns none from %d: %w", topic, partition, found.HighWatermark, offset, errNotReady)
		}
		data = found.Records
		return nil
	})
	return data, err
}

// errNotReady means that a broker has records but has not returned them yet.
var errNotReady = errors.New("the broker needs more time")

// Produce appends a record batch to a partition. Create it with
// [github.com/kgen-go/kgen/kwire/records.Build]. Pass only one batch: brokers
// reject several, so Produce returns an error without sending them. Produce waits
// until all in-sync replicas have the records and returns the offset of the first
// one.
//
// Produce retries and returns errors like [Cluster.Fetch]. If a failed attempt
// was stored nevertheless, a retry stores the records a second time.
func (c *Cluster) Produce(ctx context.Context, topic string, partition int32, batch []byte) (offset int64, err error) {
	if hasSecondBatch(batch) {
		return 0, fmt.Errorf("%s-%d: a Produce request can only contain one record batch for a partition: %w", topic, partition, kerror.InvalidRecord.Err())
	}
	req := kafka.NewProduceRequest()
	req.Acks, req.TimeoutMs = -1, 30_000
	resp := kafka.NewProduceResponse()
	err = c.retry(ctx, nil, func() error {
		leader, t, err := c.leader(ctx, topic, partition)
		if err != nil {
			return err
		}
		req.TopicData = []kafka.ProduceRequestTopicProduceData{{
			Name: topic, TopicId: t.TopicId, PartitionData: []kafka.ProduceRequestPartitionProduceData{{Index: partition, Records: batch}},
		}}
		_, err = leader.call(ctx, req, resp)
		return err
	})
	if err != nil {
		return 0, err
	}
	if len(resp.Responses) != 1 || len(resp.Responses[0].PartitionResponses) != 1 {
		return 0, fmt.Errorf("ProduceResponse does not contain partition %s-%d", topic, partition)
	}
	return resp.Responses[0].PartitionResponses[0].BaseOffset, nil
}

// hasSecondBatch reports whether data continues after the first record batch.
func hasSecondBatch(data []byte) bool {
	const sizeEnd = 12 // the base offset and the size of the rest
	return len(data) > sizeEnd && uint64(binary.BigEndian.Uint32(data[8:]))+sizeEnd < uint64(len(data))
}

// leader returns a connection to the leader of a partition that no other
// goroutine uses, and the metadata of the topic. The metadata is cached until a broker
// cannot be reached or returns a retriable error code.
func (c *Cluster) leader(ctx context.Context, topic string, partition int32) (*Conn, *kafka.MetadataResponseTopic, error) {
	fail := func(code kerror.Code) (*Conn, *kafka.MetadataResponseTopic, error) {
		return nil, nil, fmt.Errorf("%s-%d: %w", topic, partition, code.Err())
	}
	c.mu.Lock()
	t := c.topics[topic]
	c.mu.Unlock()
	if t == nil {
		all, err := c.Metadata(ctx, topic)
		if err != nil {
			return nil, nil, err
		}
		if t = all.FindTopic(topic); t == nil {
			return fail(kerror.UnknownTopicOrPartition)
		}
		if t.ErrorCode != kerror.None {
			return fail(t.ErrorCode)
		}
		c.mu.Lock()
		c.topics[topic] = t
		c.mu.Unlock()
	}
	for _, p := range t.Partitions {
		switch {
		case p.PartitionIndex != partition:
		case p.LeaderId < 0:
			return fail(kerror.LeaderNotAvailable)
		default:
			addr, err := c.addressOf(ctx, p.LeaderId)
			if err != nil {
				return nil, nil, err
			}
			conn, err := c.takeResponsible(ctx, addr)
			return conn, t, err
		}
	}
	return fail(kerror.UnknownTopicOrPartition)
}
