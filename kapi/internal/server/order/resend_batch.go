package order

import (
	"math"

	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
)

// An arrivedBatch is a batch of an idempotent producer, as it was before a handler could change it.
type arrivedBatch struct {
	batchSource
	batchID

	// hasCompany means that the request has other data for the partition, which a receipt would cover too.
	hasCompany bool
	// version is that of the request.
	version int16
	// outcome is for resendTable.finish.
	outcome batchOutcome

	size      int64        // as its header says
	isRunning bool         // state counts it
	state     *sourceState // or nil
}

// read sets b to the batch at the start of data, which must have a sequence number.
func (b *arrivedBatch) read(partition produced.Hash, data rawbatch.Batch) {
	n := data.Numbers()
	b.partition, b.producer = partition, n.ProducerID
	b.epoch, b.start, b.end, b.digest = n.Epoch, n.Sequence, n.Sequence+data.Count(), data.Digest()
	b.hasCompany, b.size = data.IsFollowed(), data.Size()
}

// hasContentOf takes whether producer IDs may repeat. Only the time then tells two producers of equal records apart.
// Otherwise the time must not count, because KafkaJS reads the clock for each attempt.
func (b *arrivedBatch) hasContentOf(other *batchID, idsMayRepeat bool) bool {
	return b.digest == other.digest || !idsMayRepeat && b.digest.EqualExceptTime(other.digest, b.size)
}

// A batchSource is a producer that writes to a partition.
type batchSource struct {
	partition produced.Hash
	producer  int64
}

// A batchID tells the batches of a source apart.
type batchID struct {
	epoch      int16
	start, end int32 // the sequence number of the first record, and the one after the last
	digest     rawbatch.Digest
}

func (b *batchID) hasNumbersOf(other *batchID) bool {
	return b.start == other.start && b.end == other.end && b.epoch == other.epoch
}

// follows reports whether b comes after all records of earlier.
func (b *batchID) follows(earlier *batchID) bool {
	return b.epoch > earlier.epoch || b.epoch == earlier.epoch && !isLater(earlier.end, b.start)
}

func (b *batchID) leavesGapAfter(earlier *batchID) bool {
	return b.epoch > earlier.epoch && b.start != 0 || b.epoch == earlier.epoch && isLater(b.start, earlier.end)
}

// isLater reports whether sequence number a follows b. They wrap around to 0 after MaxInt32.
func isLater(a, b int32) bool {
	distance := (a - b) & math.MaxInt32
	return distance > 0 && distance < math.MaxInt32/2
}

// A batchOutcome is what a response says about a batch. The zero value is a failure.
type batchOutcome struct {
	isAcknowledged bool // the producer takes it for stored
	hasReceipt     bool // the server may repeat the receipt
	receipt
}

// A receipt is the result with which a handler has acknowledged a batch.
type receipt struct{ offset, appendTime int64 }

// A verdict is the result of a batch that no handler gets.
type verdict struct {
	reason  verdictReason
	receipt // if the reason is reasonResent
}

// A verdictReason says why no handler gets a batch.
type verdictReason int

const (
	reasonResent       verdictReason = iota // a handler has acknowledged it before
	reasonOvertakes                         // its producer must resend an earlier batch first
	reasonStillRunning                      // a handler may still have it, or one that must precede it
)

// A verdictMap has the verdicts for the partitions of one request.
type verdictMap map[produced.Hash]verdict

// has reports whether a partition has a verdict.
func (v verdictMap) has(p produced.Hash) bool {
	_, found := v[p]
	return found
}
