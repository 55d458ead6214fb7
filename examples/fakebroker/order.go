package fakebroker

import (
	"math"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// An idempotent producer has several batches in flight. If one fails, it relies on the broker
// to reject those behind it; otherwise they would be stored out of order, or twice. So after an
// injected failure, the broker checks sequence numbers until every rejected batch is stored,
// or the producer starts over in a new epoch.

// A writer is an idempotent producer that writes to a partition.
type writer struct {
	partition *partitionLog
	id        int64
}

// A producerKey identifies a writer's series of batches. Each epoch starts a new series.
type producerKey struct {
	writer
	epoch int16
}

// A span has the sequence numbers from start up to, but not including, end.
type span struct{ start, end int32 }

// isAfter reports whether sequence number a follows b. They wrap around to 0 after MaxInt32.
func isAfter(a, b int32) bool {
	distance := (a - b) & math.MaxInt32
	return distance > 0 && distance < math.MaxInt32/2
}

// sequencesOf returns the series and the sequence numbers of a batch for p, if it is idempotent.
func sequencesOf(p *partitionLog, data []byte) (key producerKey, s span, isIdempotent bool) {
	batch, _, err := records.ReadBatch(data, nil)
	if err != nil || batch.ProducerID == records.NoProducerID {
		return producerKey{}, span{}, false
	}
	end := (batch.BaseSequence + batch.Count) & math.MaxInt32
	return producerKey{writer{p, batch.ProducerID}, batch.ProducerEpoch}, span{batch.BaseSequence, end}, true
}

// await notes that the producer must resend a rejected batch before any later one.
func (b *Broker) await(p *partitionLog, data []byte) {
	key, rejected, isIdempotent := sequencesOf(p, data)
	if !isIdempotent {
		return
	}

	b.failedIn[key.writer] = max(b.failedIn[key.writer], key.epoch)
	awaited, isWaiting := b.awaited[key]
	if !isWaiting {
		b.awaited[key] = rejected
	} else if isAfter(rejected.end, awaited.end) {
		b.awaited[key] = span{awaited.start, rejected.end}
	}
}

// awaitAll calls await for each batch of a failed request.
func (b *Broker) awaitAll(req *kafka.ProduceRequest) {
	for _, t := range req.TopicData {
		for _, asked := range t.PartitionData {
			if p, code := b.partition(t.Name, t.TopicId, asked.Index); code == kerror.None {
				b.await(p, asked.Records)
			}
		}
	}
}

// admit rejects a batch that would overtake an awaited one. The caller must store any other batch.
func (b *Broker) admit(p *partitionLog, data []byte) kerror.Code {
	if len(b.awaited) == 0 {
		return kerror.None
	}

	key, batch, _ := sequencesOf(p, data)
	if epoch, hasFailed := b.failedIn[key.writer]; hasFailed && key.epoch > epoch {
		if batch.start != 0 {
			return kerror.OutOfOrderSequenceNumber // it was numbered before the producer started over
		}
		delete(b.failedIn, key.writer)
	}

	awaited, isWaiting := b.awaited[key]
	switch {
	case !isWaiting:
	case isAfter(batch.start, awaited.start):
		b.await(p, data)
		return kerror.OutOfOrderSequenceNumber
	case !isAfter(batch.end, awaited.start):
		// The batch has only earlier records.
	case isAfter(awaited.end, batch.end):
		b.awaited[key] = span{batch.end, awaited.end}
	default:
		delete(b.awaited, key)
		delete(b.failedIn, key.writer)
	}
	return kerror.None
}
