package order

import (
	"errors"
	"slices"
	"sync"

	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
)

// maxBacklogs bounds the memory of a connection. Closing it keeps the order too.
const maxBacklogs = 1 << 16

var errTooManyBacklogs = errors.New("batches have failed for too many partitions and producers")

// A backlog is the sequence numbers that a source has yet to resend.
type backlog struct {
	epoch  int16
	next   int32 // the one that leaves no gap
	end    int32 // the first after all batches that have failed or been refused
	latest int32 // the start of the last batch to arrive
}

// inEpoch returns l as it applies to an epoch. Each epoch starts at 0, perhaps with the same records.
func (l backlog) inEpoch(epoch int16) backlog {
	if l.epoch == epoch {
		return l
	}
	return backlog{epoch: epoch, end: l.end - l.next}
}

func (l backlog) isOvertakenBy(b batchID) bool {
	l = l.inEpoch(b.epoch)
	return isLater(b.start, l.next) && isLater(b.start, l.latest)
}

// after returns what remains of l once b has been acknowledged or has failed.
func (l backlog) after(b batchID, hasFailed bool) backlog {
	isOvertaken := l.isOvertakenBy(b)
	l = l.inEpoch(b.epoch)
	l.latest = b.start
	if isLater(b.end, l.end) {
		l.end = b.end
	}

	switch {
	case !hasFailed:
		l.next = b.end
	case !isOvertaken:
		l.next = b.start
	}
	return l
}

// A backlogTable has the backlogs of a connection. It is safe for concurrent use, because requests can overlap.
type backlogTable struct {
	mu       sync.Mutex
	bySource map[batchSource]backlog // only the sources that have not caught up after a failure
}

// includeAny reports whether the source of any of the batches has a backlog.
func (t *backlogTable) includeAny(batches []arrivedBatch) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.bySource) > 0 && slices.ContainsFunc(batches, func(b arrivedBatch) bool {
		_, found := t.bySource[b.batchSource]
		return found
	})
}

// overtaking returns the partitions whose batches would overtake a failed one.
func (t *backlogTable) overtaking(batches []arrivedBatch) (partitions produced.Set) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, b := range batches {
		if l, found := t.bySource[b.batchSource]; found && l.isOvertakenBy(b.batchID) {
			if partitions == nil {
				partitions = produced.Set{}
			}
			partitions[b.partition] = true
		}
	}
	return partitions
}

// update notes the outcome of the batches.
func (t *backlogTable) update(batches []arrivedBatch) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range batches {
		b := &batches[i]
		l, found := t.bySource[b.batchSource]
		hasFailed := !b.outcome.isAcknowledged
		if !found && !hasFailed {
			continue
		}
		if !found {
			l = backlog{epoch: b.epoch, next: b.start, end: b.end}
		}

		l = l.after(b.batchID, hasFailed)
		if hasCaughtUp := !hasFailed && !isLater(l.end, l.next); hasCaughtUp {
			delete(t.bySource, b.batchSource)
			continue
		}
		if t.bySource == nil {
			t.bySource = map[batchSource]backlog{}
		}
		t.bySource[b.batchSource] = l
		if len(t.bySource) > maxBacklogs {
			return errTooManyBacklogs
		}
	}
	return nil
}
