package fakebroker

import (
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func (b *Broker) deleteRecords(_ *kafka.RequestHeader, req *kafka.DeleteRecordsRequest, resp *kafka.DeleteRecordsResponse) error {
	for i, t := range req.Topics {
		for j, asked := range t.Partitions {
			answer := &resp.Topics[i].Partitions[j]
			answer.LowWatermark, answer.ErrorCode = b.deleteBefore(t.Name, asked.PartitionIndex, asked.Offset)
		}
	}
	return nil
}

// deleteBefore returns the new start of a partition, which never moves back. The offset -1 means its end.
func (b *Broker) deleteBefore(name string, index int32, offset int64) (int64, kerror.Code) {
	t, code := b.adminTopic(kafka.KeyDeleteRecords, name, index)
	if code != kerror.None {
		return -1, code
	}

	p, policy := t.partitions[index], listConfig(t.configs, cleanupPolicy)
	if offset == -1 {
		offset = p.End()
	}
	switch {
	case name == offsetsTopic:
		return -1, kerror.InvalidTopicException
	case slices.Contains(policy, "compact") && !slices.Contains(policy, "delete"):
		return -1, kerror.PolicyViolation
	case offset < 0 || offset > p.End():
		return -1, kerror.OffsetOutOfRange
	}

	p.start = max(p.start, offset)
	return p.start, kerror.None
}

// adminTopic returns the topic of a partition, and a code if the partition does not exist or
// BeforePartition fails it. The API has no topic IDs, so even an empty name is an unknown name.
func (b *Broker) adminTopic(api kafka.Key, name string, index int32) (*topic, kerror.Code) {
	if _, code := b.partition(name, kwire.UUID{}, index); code != kerror.None {
		return nil, kerror.UnknownTopicOrPartition
	}
	return b.topic(name, kwire.UUID{}), b.failure(api, name, kwire.UUID{}, index)
}

func (b *Broker) createPartitions(_ *kafka.RequestHeader, req *kafka.CreatePartitionsRequest, resp *kafka.CreatePartitionsResponse) error {
	if req.TimeoutMs <= 0 { // for Kafka's controller, the deadline has already passed
		return kerror.RequestTimedOut.Err()
	}

	for i, asked := range req.Topics {
		t, count := b.topic(asked.Name, kwire.UUID{}), int(asked.Count)
		switch answer := &resp.Results[i]; {
		case t == nil:
			answer.ErrorCode = kerror.UnknownTopicOrPartition
		case count <= len(t.partitions), count > maxPartitions:
			answer.ErrorCode = kerror.InvalidPartitions
		case asked.Assignments != nil && len(asked.Assignments) != count-len(t.partitions):
			answer.ErrorCode = kerror.InvalidReplicaAssignment
		case !req.ValidateOnly:
			t.grow(count)
		}
	}
	return nil
}
