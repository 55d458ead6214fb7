// Package order keeps the batches of idempotent producers in order, and each only once. It removes from a
// Produce request the batches that no handler must get, and adds their results to the response. It changes
// only copies of messages, keeps none beyond its [Request], and sees no connection and no handler.
//
// An idempotent producer has several batches in flight for a partition. If one fails, the producer
// relies on the broker to refuse those behind it. If the next one is stored instead, librdkafka
// reports both as delivered, and other producers reorder or duplicate records.
//
// So after a failure, a connection refuses a batch that leaves a gap, but only while sequence numbers
// rise. Once they stop rising, the producer is resending from its first unacknowledged batch:
//
//	sequence  7      8        9        7       8       9
//	          fails  refused  refused  served  served  served
//
// The server never needs to know what was stored. If another node has taken 7 to 20, then 21 is
// refused once and served when it is resent. That is also why the code must be one that producers
// simply retry: after OUT_OF_ORDER_SEQUENCE_NUMBER for its first batch, librdkafka fails for good.
//
// The table in resend.go decides which batches are duplicates. It also refuses a gap that follows no
// failure on its connection, because the missing batches may still be on their way to a former leader.
// For a gap before the first batch that the server gets from a producer, see resend_first.go.
package order

import (
	"fmt"

	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

const (
	overtakingCode = kerror.NotEnoughReplicas
	overtakingText = "an earlier batch has failed, and must be resent first"
)

var errOvertaking = fmt.Errorf("%s: %w", overtakingText, overtakingCode.Err())

// A Conn is what a connection knows about its producers. The zero value recognizes no resent batch.
type Conn struct {
	resends      *resendTable // or nil
	number       uint64       // in resends
	backlogs     backlogTable
	hasSequences bool
}

// HasSequences reports whether an idempotent producer has sent a batch. No request may be starting.
func (c *Conn) HasSequences() bool { return c.hasSequences }

// A Request follows the batches of one Produce request. Its methods come in the order of their use.
// The zero value has no batches.
type Request struct {
	conn      *Conn
	resends   *resendTable // nil if the request does not look for resent batches
	version   int16
	batches   []arrivedBatch
	isSettled bool // all earlier requests had finished before the handler started

	// The batches that overtake a failed one get a verdict if that is known before the handler starts.
	// With overlapping requests, it can turn out only afterward.
	verdicts verdictMap
	heldBack kwire.Message // a request with only the batches that have a verdict, or nil
	late     produced.Set
}

// Start reads the batches of req, and returns their size. Unless isClear is true, the caller must
// wait for the connection's earlier requests, and then call HoldBack. In any case, it must call Finish.
//
// The requests of a producer that has yet to catch up do not overlap, or each retry of a failed batch
// would start to store those behind it again.
func (r *Request) Start(c *Conn, req kwire.Message, version int16, getsResponse bool) (recordBytes int, isClear bool) {
	count := 0
	produced.EachBatch(req, func(_ produced.Partition, data []byte) {
		recordBytes += len(data)
		if rawbatch.Batch(data).HasSequence() {
			count++
		}
	})
	if count == 0 {
		return recordBytes, true
	}

	*r = Request{conn: c, version: version, batches: readBatches(req, version, count)}
	c.hasSequences = true
	if getsResponse { // otherwise the producer never resends
		r.resends = c.resends
	}
	return recordBytes, !c.backlogs.includeAny(r.batches) && (r.resends == nil || r.resends.tryStart(c.number, r.batches))
}

// readBatches returns the count batches in req that have sequence numbers.
func readBatches(req kwire.Message, version int16, count int) []arrivedBatch {
	batches, hasher, i := make([]arrivedBatch, count), produced.Hasher{Version: version}, 0
	produced.EachBatch(req, func(p produced.Partition, data []byte) {
		if rawbatch.Batch(data).HasSequence() {
			batches[i].read(hasher.Hash(p), data)
			batches[i].version = version
			i++
		}
	})
	return batches
}

// HoldBack returns req without the batches that no handler must get, or nil if none remain. The other
// partitions must proceed: after any retriable code, franz-go pauses a partition for seconds.
// It can wait for a batch on another connection.
func (r *Request) HoldBack(req kwire.Message, canceled <-chan struct{}) (kwire.Message, error) {
	r.isSettled, r.verdicts = true, verdictMap{}
	for p := range r.conn.backlogs.overtaking(r.batches) {
		r.verdicts[p] = verdict{reason: reasonOvertakes}
	}
	if r.resends != nil {
		r.markRepeatedPartitions(req)
		if err := r.resends.start(r.conn.number, r.batches, r.verdicts, canceled); err != nil {
			return nil, err
		}
	}
	if len(r.verdicts) == 0 {
		return req, nil
	}

	var admitted, heldBack []itemlist.Entry
	shape := &produced.Items.Request
	for _, e := range shape.Entries(req) {
		if r.verdicts.has(produced.HashEntry(e, r.version)) {
			heldBack = append(heldBack, e)
		} else {
			admitted = append(admitted, e)
		}
	}
	r.heldBack = shape.With(req, heldBack...)
	if admitted == nil {
		return nil, nil
	}
	return shape.With(req, admitted...), nil
}

func (r *Request) markRepeatedPartitions(req kwire.Message) {
	mentions := map[produced.Hash]int{}
	produced.EachBatch(req, func(p produced.Partition, _ []byte) { mentions[p.Hash(r.version)]++ })
	for i := range r.batches {
		b := &r.batches[i]
		b.hasCompany = b.hasCompany || mentions[b.partition] > 1
	}
}

// HasBatches reports whether the request has batches to keep in order.
func (r *Request) HasBatches() bool { return len(r.batches) > 0 }

// HasRefusal reports whether HoldBack has failed a batch. The connection's later requests learn of that only in Finish.
func (r *Request) HasRefusal() bool {
	for _, v := range r.verdicts {
		if v.reason != reasonResent {
			return true
		}
	}
	return false
}

// CheckOvertaking returns an error if a batch that the handler has seen is behind a failed one.
// All earlier requests must have finished.
func (r *Request) CheckOvertaking() error {
	if !r.isSettled && r.HasBatches() {
		r.late = r.conn.backlogs.overtaking(r.batches)
	}
	if len(r.late) > 0 {
		return errOvertaking
	}
	return nil
}

// Settle fails the overtaking batches in resp, adds the results of those that were held back, and notes
// the outcome of each. resp is nil if all were held back. The result has the type of like.
func (r *Request) Settle(resp, like kwire.Message, isWithheld bool) kwire.Message {
	if !r.HasBatches() {
		return resp
	}

	if len(r.late) > 0 {
		resp = r.withLateFailures(resp)
	}
	if r.heldBack != nil {
		resp = r.withVerdicts(resp, like)
	}
	r.readOutcomes(resp)
	for i := 0; isWithheld && i < len(r.batches); i++ {
		// The handler has cleared Acks, and so needs no offset for a batch. It may have discarded such a batch.
		outcome := &r.batches[i].outcome
		outcome.hasReceipt = outcome.hasReceipt && outcome.offset >= 0
	}
	return resp
}

// Finish notes the outcome of the batches for later requests. Unless Settle has run, all have failed.
// The connection must end after an error.
func (r *Request) Finish() error {
	if !r.HasBatches() {
		return nil
	}
	if r.resends != nil {
		r.resends.finish(r.conn.number, r.batches)
	}
	return r.conn.backlogs.update(r.batches)
}
