package order

import "slices"

// maxReceipts is the batches that a producer may have in flight for a partition.
const maxReceipts = 5

// A storedBatch is one that a handler has acknowledged.
type storedBatch struct {
	batchID
	receipt
}

// isSameAs also recognizes a batch that the handler has changed, as for the append time, and passed to Restore.
func (b storedBatch) isSameAs(other storedBatch) bool {
	return b.batchID == other.batchID || b.hasNumbersOf(&other.batchID) && b.offset == other.offset && b.offset >= 0
}

// covers reports whether other is b or an earlier batch. Lower numbers at a higher offset are those of another
// producer with the same ID, but a receipt may have no offset to compare.
func (b storedBatch) covers(other storedBatch) bool {
	return !other.follows(&b.batchID) && (other.offset <= b.offset || b.offset < 0)
}

// A sourceState is what the server knows about a producer in a partition. Connections are numbered by age.
type sourceState struct {
	stored         []storedBatch // oldest first
	acknowledgedOn uint64        // the connection of the last one
	failedOn       uint64        // the connection on which the latest batch has failed or been refused, or 0
	fenced         uint64        // the server's newest connection when the last one's epoch got its first receipt
	gaps           gapHistory    // matters only while the producer is unknown
	isKnown        bool          // see resend_first.go; it stays true if stored becomes empty
	isMixed        bool          // the numbers have gone back, so connections may belong to different producers

	running   int32   // the batches that handlers have
	runningOn uint64  // their connection
	latest    batchID // the last of them

	finished chan struct{} // closed when one of them ends; nil unless a batch waits
}

// add takes a batch that has arrived on conn, and the number of the server's newest connection.
func (s *sourceState) add(b storedBatch, conn, accepted uint64) {
	s.acknowledgedOn = conn
	if n := len(s.stored); n > 0 && !b.follows(&s.stored[n-1].batchID) {
		if i := slices.IndexFunc(s.stored, b.isSameAs); i >= 0 { // its handler has called Restore
			s.stored[i] = b
			return
		}
		s.isMixed = true
	}

	if len(s.stored) == 0 || s.stored[len(s.stored)-1].epoch < b.epoch {
		s.fenced = accepted
	}
	if len(s.stored) == maxReceipts {
		s.stored = s.stored[:copy(s.stored, s.stored[1:])]
	} else if len(s.stored) == cap(s.stored) { // append would make room for eight
		s.stored = append(make([]storedBatch, 0, min(2*len(s.stored)+1, maxReceipts)), s.stored...)
	}
	s.stored = append(s.stored, b)
}

// finish ends one of the running batches, and wakes those that wait.
func (s *sourceState) finish() {
	s.running--
	if s.finished != nil {
		close(s.finished)
		s.finished = nil
	}
}

// A batchState says what to do with a batch that has just arrived.
type batchState int

const (
	batchIsNew        batchState = iota
	batchMustWait                // a handler may have it, or one that must precede it
	batchIsResent                // it has a receipt
	batchIsSuperseded            // it may be stored, but its receipt is gone; or its producer has given it up
	batchSkipsAhead              // it leaves a gap, and is not known to be a resend
)

func (s *sourceState) judge(b *arrivedBatch, conn uint64, idsMayRepeat bool, brokers brokerCount) (batchState, *receipt) {
	if s.running > 0 && (conn != s.runningOn || !b.follows(&s.latest) || b.leavesGapAfter(&s.latest)) {
		return batchMustWait, nil
	}
	for i := range s.stored {
		if stored := &s.stored[i]; b.hasNumbersOf(&stored.batchID) && b.hasContentOf(&stored.batchID, idsMayRepeat) {
			return batchIsResent, &stored.receipt
		}
	}
	if s.awaitsFirst() && !s.mayStartWith(b, conn, brokers) {
		return batchSkipsAhead, nil
	}
	if len(s.stored) == 0 || idsMayRepeat && s.isMixed {
		return batchIsNew, nil
	}

	switch last := &s.stored[len(s.stored)-1].batchID; {
	case conn < s.acknowledgedOn && !b.follows(last),
		conn != s.acknowledgedOn && conn <= s.fenced && b.epoch < last.epoch:
		return batchIsSuperseded, nil
	case conn != s.failedOn && s.running == 0 && b.leavesGapAfter(last):
		// franz-go can start a connection with a later batch, and Java and librdkafka can send one to a new leader.
		// After this refusal, the connection's backlog decides. So if another node has those in between, the resend is served.
		return batchSkipsAhead, nil
	}
	return batchIsNew, nil
}
