package kgo

import (
	"math"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// BenchProducer returns a function that encodes one batch for each partition as a
// Produce request frame. It takes the steps of a Client, without its queues and hooks.
func BenchProducer(clientID, topic string, topicID [16]byte, version int16, partitions [][]*Record, c Compressor) func() []byte {
	formatter := kmsg.NewRequestFormatter(kmsg.FormatterClientID(clientID))
	req := &produceRequest{
		version:       version,
		acks:          -1,
		timeout:       30_000,
		producerID:    -1,
		producerEpoch: -1,
		compressor:    c,
	}
	batches := make([]recBatch, len(partitions))
	for i := range batches {
		req.batches.addBatch(topic, topicID, int32(i), 0, &batches[i])
	}

	var frame []byte
	return func() []byte {
		for i, recs := range partitions {
			batches[i] = recBatch{records: batches[i].records[:0], wireLength: recordBatchOverhead}
			for _, rec := range recs {
				batches[i].tryBuffer(promisedRec{Record: rec}, int32(version), math.MaxInt32, false)
			}
		}
		frame = formatter.AppendRequest(frame[:0], req, 1)
		return frame
	}
}
