package order

import (
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
)

// The files that start with resend are a server's table of duplicates. It sees no message and no connection,
// and keeps only numbers from the headers of batches, never their bytes.
//
// An idempotent producer sends a batch again if it has lost the response. If a handler has acknowledged
// that batch, the server repeats the result, which to both sides is a response that arrives late.
//
// Unlike Kafka, the server does not assume that it has seen all batches of a producer, or that no two
// producers have the same ID. So it serves a gap that is resent, and compares checksums too. Whatever it
// forgets costs at most a duplicate. That is why the backlogs are not part of this table: to forget
// one of those, or to confuse two producers there, would lose records.

// patience is how long a batch waits for those that its producer has left on another connection.
const patience = 5 * time.Second

// maxCounted bounds the producer IDs that look as if they came from a counter.
const maxCounted = 1 << 32

// errSuperseded closes the connection, so that a producer that does still use it gets a newer one.
var errSuperseded = errors.New("its producer has sent later batches on another connection")

// A resendTable has the state of all producers of a server. The zero value is empty. It is safe for concurrent use.
type resendTable struct {
	accepted atomic.Uint64 // the number of the server's newest connection

	mu         sync.Mutex
	sources    recentMap[batchSource, sourceState]
	issued     recentMap[producerEpoch, uint64] // what InitProducerId has responded with, and the number of the next connection then
	shared     recentMap[int64, bool]           // the IDs that it has given out twice; producers raise epochs on their own
	hasCounter bool                             // it has given out an ID that another node or process may have given out too
	brokers    brokerCount
}

// newConn returns the number for a connection that the server has just accepted.
func (t *resendTable) newConn() uint64 { return t.accepted.Add(1) }

// tryStart marks the batches of a request as running if all are new, and reports whether it did.
func (t *resendTable) tryStart(conn uint64, batches []arrivedBatch) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range batches {
		if state, _ := t.judge(&batches[i], conn); state != batchIsNew {
			return false
		}
	}
	markRunning(conn, batches, nil)
	return true
}

// start adds a verdict for each batch that is not new, and marks those without one as running. It holds none
// of them while it waits, so two calls never wait for each other. The connection must have no other call,
// and must end after an error.
func (t *resendTable) start(conn uint64, batches []arrivedBatch, verdicts verdictMap, canceled <-chan struct{}) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	var awaited *sourceState
	mustWait := func(b arrivedBatch) bool {
		state, _ := t.judge(&b, conn)
		awaited = b.state
		return state == batchMustWait
	}
	timeout := time.After(patience)
	for slices.ContainsFunc(batches, mustWait) {
		if !t.wait(awaited, timeout, canceled) {
			break
		}
	}

	for i := range batches {
		b := &batches[i]
		switch state, receipt := t.judge(b, conn); {
		case state == batchIsSuperseded:
			return errSuperseded
		case verdicts.has(b.partition):
		case state == batchSkipsAhead:
			b.state.noteGap(b, conn)
			verdicts[b.partition] = verdict{reason: reasonOvertakes}
		case state == batchMustWait:
			verdicts[b.partition] = verdict{reason: reasonStillRunning}
		case state == batchIsResent && !b.hasCompany:
			verdicts[b.partition] = verdict{reason: reasonResent, receipt: *receipt}
		}
	}
	markRunning(conn, batches, verdicts)
	return nil
}

// judge needs t.mu. It takes each batch for new if the handler has given its ID to several producers.
func (t *resendTable) judge(b *arrivedBatch, conn uint64) (batchState, *receipt) {
	b.state = t.sources.touch(b.batchSource)
	if b.start == 0 && t.isIssuedAfter(b.producer, b.state.fenced) {
		b.state.stored = nil // those of another producer, which had the ID before a restart
	}

	state, receipt := b.state.judge(b, conn, t.hasCounter, t.brokers)
	if state != batchIsNew && t.shared.get(b.producer) {
		b.state = nil
		return batchIsNew, nil
	}
	return state, receipt
}

// isIssuedAfter reports whether the server has given out an ID after it accepted a connection newer than conn. It needs t.mu.
func (t *resendTable) isIssuedAfter(id int64, conn uint64) bool {
	return t.issued.get(producerEpoch{id: id}) > conn+1
}

// wait unlocks t.mu until a batch of s stops running, and reports whether that has happened in time.
func (t *resendTable) wait(s *sourceState, timeout <-chan time.Time, canceled <-chan struct{}) bool {
	if s.finished == nil {
		s.finished = make(chan struct{})
	}
	finished := s.finished
	t.mu.Unlock()
	defer t.mu.Lock()

	select {
	case <-finished:
		return true
	case <-timeout:
	case <-canceled:
	}
	return false
}

// markRunning needs the lock of the table.
func markRunning(conn uint64, batches []arrivedBatch, verdicts verdictMap) {
	for i := range batches {
		b := &batches[i]
		if b.state == nil {
			continue
		}
		if b.isRunning = !verdicts.has(b.partition); b.isRunning {
			b.state.running++
			b.state.runningOn, b.state.latest = conn, b.batchID
		}
	}
}

// finish notes which batches have failed, ends those that are running, and keeps the receipts in their outcomes.
func (t *resendTable) finish(conn uint64, batches []arrivedBatch) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range batches {
		b := &batches[i]
		switch {
		case b.state == nil:
		case !b.outcome.isAcknowledged:
			b.state.failedOn = conn
		case b.state.failedOn == conn || !t.hasCounter: // otherwise one owner of an ID could starve the other
			b.state.failedOn = 0
		}

		if b.isRunning {
			b.state.finish()
			b.state.noteOutcome(b)
			if b.outcome.hasReceipt {
				b.state.add(storedBatch{b.batchID, b.outcome.receipt}, conn, t.accepted.Load())
			}
		}
	}
}

// restore adds a batch that another node or process has stored. The producer has been there since it last
// used a connection of this server, so what is stuck in one of those is outdated, and so is any failure.
func (t *resendTable) restore(source batchSource, id batchID, offset int64) {
	b, accepted := storedBatch{id, receipt{offset: offset, appendTime: -1}}, t.accepted.Load()

	t.mu.Lock()
	defer t.mu.Unlock()
	state := t.sources.touch(source)
	state.isKnown = true
	state.failedOn = 0 // even if the batch is known, because a leader can return before another has stored anything
	if n := len(state.stored); n > 0 && state.stored[n-1].covers(b) {
		return
	}
	state.add(b, accepted+1, accepted)
}

// forget removes the receipts from an offset on, in the partitions that match. A receipt without an offset counts as 0.
func (t *resendTable) forget(from int64, matches func(produced.Hash) bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for source, state := range t.sources.all {
		if matches(source.partition) {
			state.stored = slices.DeleteFunc(state.stored, func(b storedBatch) bool { return max(b.offset, 0) >= from })
		}
	}
}

// A producerEpoch is a producer ID with its epoch.
type producerEpoch struct {
	id    int64
	epoch int16
}

// noteIssued takes a result of InitProducerId, to learn whether producers share an ID. isRenewal means that
// the producer has asked for a higher epoch; if it repeats that request, it gets the same one again.
func (t *resendTable) noteIssued(p producerEpoch, isRenewal bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.hasCounter = t.hasCounter || p.id < maxCounted
	issuedAt := t.issued.touch(p)
	if *issuedAt > 0 && !isRenewal {
		*t.shared.touch(p.id) = true
	}
	*issuedAt = t.accepted.Load() + 1
}

// noteBrokers takes how many brokers the handler for Metadata has listed.
func (t *resendTable) noteBrokers(count int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.brokers.note(count)
}
