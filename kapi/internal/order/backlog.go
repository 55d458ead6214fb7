package order

import (
	"errors"
	"slices"
	"sync"

	"github.com/kgen-go/kgen/kapi/internal/produced"
	"github.com/kgen-go/kgen/kapi/internal/resend"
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

func (l backlog) isOvertakenBy(b resend.ID) bool {
	l = l.inEpoch(b.Epoch)
	return resend.IsLater(b.Start, l.next) && resend.IsLater(b.Start, l.latest)
}

// after returns what remains of l once b has been acknowledged or has failed.
func (l backlog) after(b resend.ID, hasFailed bool) backlog {
	isOvertaken := l.isOvertakenBy(b)
	l = l.inEpoch(b.Epoch)
	l.latest = b.Start
	if resend.IsLater(b.End, l.end) {
		l.end = b.End
	}

	switch {
	case !hasFailed:
		l.next = b.End
	case !isOvertaken:
		l.next = b.Start
	}
	return l
}

// A backlogTable has the backlogs of a connection. It is safe for concurrent use, because requests can overlap.
type backlogTable struct {
	mu       sync.Mutex
	bySource map[resend.Source]backlog // only the sources that have not caught up after a failure
}

// includeAny reports whether the source of any of the batches has a backlog.
func (t *backlogTable) includeAny(batches []resend.Batch) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.bySource) > 0 && slices.ContainsFunc(batches, func(b resend.Batch) bool {
		_, found := t.bySource[b.Source]
		return found
	})
}

// overtaking returns the partitions whose batches would overtake a failed one.
func (t *backlogTable) overtaking(batches []resend.Batch) (partitions produced.Set) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, b := range batches {
		if l, found := t.bySource[b.Source]; found && l.isOvertakenBy(b.ID) {
			if partitions == nil {
				partitions = produced.Set{}
			}
			partitions[b.Partition] = true
		}
	}
	return partitions
}

// update notes the outcome of the batches.
func (t *backlogTable) update(batches []resend.Batch) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range batches {
		b := &batches[i]
		l, found := t.bySource[b.Source]
		hasFailed := !b.Outcome.IsAcknowledged
		if !found && !hasFailed {
			continue
		}
		if !found {
			l = backlog{epoch: b.Epoch, next: b.Start, end: b.End}
		}

		l = l.after(b.ID, hasFailed)
		if hasCaughtUp := !hasFailed && !resend.IsLater(l.end, l.next); hasCaughtUp {
			delete(t.bySource, b.Source)
			continue
		}
		if t.bySource == nil {
			t.bySource = map[resend.Source]backlog{}
		}
		t.bySource[b.Source] = l
		if len(t.bySource) > maxBacklogs {
			return errTooManyBacklogs
		}
	}
	return nil
}
