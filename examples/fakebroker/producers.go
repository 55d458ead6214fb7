package fakebroker

import (
	"math"

	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// kapi.Server drops resent batches, but cannot tell whether another node has those in a gap. This broker
// has all batches, so it refuses a gap for good.

// A producerTable has the position of each idempotent producer in a partition, by ID.
type producerTable map[int64]producerPosition

type producerPosition struct {
	epoch int16
	next  int32 // the sequence number of its next batch
}

// check returns Kafka's code for a valid batch that leaves a gap. Like Kafka, it lets an unknown
// producer start anywhere, because librdkafka would not survive a refusal.
func (t producerTable) check(data []byte) kerror.Code {
	batch, _, _ := records.ReadBatch(data, nil)
	known, isKnown := t[batch.ProducerID]
	skipsStart := batch.ProducerEpoch > known.epoch && batch.BaseSequence != 0
	skipsNext := batch.ProducerEpoch == known.epoch && isAfter(batch.BaseSequence, known.next)
	if isKnown && (skipsStart || skipsNext) {
		return kerror.OutOfOrderSequenceNumber
	}
	return kerror.None
}

// advance notes a stored batch.
func (t *producerTable) advance(batch *records.Batch) {
	if batch.ProducerID < 0 {
		return
	}
	if *t == nil {
		*t = producerTable{}
	}

	next := (batch.BaseSequence + batch.Count) & math.MaxInt32
	known, isKnown := (*t)[batch.ProducerID]
	if !isKnown || batch.ProducerEpoch > known.epoch || batch.ProducerEpoch == known.epoch && isAfter(next, known.next) {
		(*t)[batch.ProducerID] = producerPosition{batch.ProducerEpoch, next}
	}
}

// isAfter compares sequence numbers, which wrap around to 0 after MaxInt32.
func isAfter(a, b int32) bool {
	distance := (a - b) & math.MaxInt32
	return distance > 0 && distance < math.MaxInt32/2
}
