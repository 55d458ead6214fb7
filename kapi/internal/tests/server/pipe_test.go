package server_test

import (
	"github.com/kgen-go/kgen/gen/kafka"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire/records"
)

func sequencedFrame(sequence int32) []byte {
	return RequestFrameOf(SequencedRequest(-1, sequence, 1), 9)
}

func sequenceIn(req *kafka.ProduceRequest) int32 {
	batch, _, _ := records.ReadBatch(req.TopicData[0].PartitionData[0].Records, nil)
	return batch.BaseSequence
}
