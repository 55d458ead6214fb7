package main

import (
	"context"
	"math/rand/v2"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// initProducerID picks 63 random bits. A counter would repeat after a restart, and the server
// could then take a new producer's batch for one that an earlier producer has sent.
func (*broker) initProducerID(_ *kapi.RequestHeader, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
	resp.ProducerId, resp.ProducerEpoch = rand.Int64(), 0
	return nil
}

// produce queues the batch at once, and waits for its flush later, so that the producer's next batches can join that flush.
func (b *broker) produce(ctx context.Context, h *kapi.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
	var batch []byte
	var result *kafka.ProduceResponsePartitionProduceResponse
	for i, topic := range req.TopicData {
		for j, partition := range topic.PartitionData {
			r := &resp.Responses[i].PartitionResponses[j]
			if r.ErrorCode = findPartition(topic.Name, topic.TopicId, partition.Index); r.ErrorCode != kerror.None {
				continue
			}
			if result != nil {
				return errRepeated
			}
			batch, result = partition.Records, r
		}
	}
	if result == nil {
		return nil // the failures are in the results
	}

	// Refuse a batch here, in its prefilled result, and not in Later. The server then passes us no batch
	// behind it, even if we return Later for other partitions.
	header, code := checkBatch(batch, h.RequestApiVersion)
	if result.ErrorCode = code; code != kerror.None {
		return nil
	}

	// The function ignores its argument, the earlier error, because it cannot take the batch back: to fail
	// it would make the producer send a duplicate. That is safe only because the storage
	// fails every batch behind a failed one. Nor does it stop waiting if the client disconnects.
	offset, flush := b.storage.append(batch, &header)
	return kapi.Later(func(error) error {
		if flush.wait() != nil {
			return kerror.NotLeaderOrFollower.Err() // which producers retry
		}
		result.BaseOffset = offset
		stored.Add(kapi.Principal(ctx), int64(header.Count))
		return nil
	})
}

// checkBatch returns the header of a valid batch, or the code with which Kafka would refuse it.
func checkBatch(batch []byte, version int16) (records.Batch, kerror.Code) {
	if code, err := records.CheckProduce(batch); err != nil {
		return records.Batch{}, code
	}

	header, _, err := records.ReadBatch(batch, &records.Options{SkipChecksum: true})
	switch {
	case err != nil:
		return header, kerror.CorruptMessage
	case header.Attributes.Codec() == records.Zstd && version < 7:
		return header, kerror.UnsupportedCompressionType
	}
	return header, kerror.None
}
