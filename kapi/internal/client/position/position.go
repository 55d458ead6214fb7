package position

import (
	"cmp"
	"slices"

	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
	"github.com/kgen-go/kgen/kwire"
)

// A position says which log a reader has read, and how far. For example, a reader has started at
// offset 2 with the leader of epoch 4. It has read the offsets 2 to 4, which have epoch 0, and 5 to 8,
// which have epoch 3:
//
//	position{leaderEpoch: 4, start: 2, epochs: []epochEnd{{4, 2, true}, {0, 5, false}, {3, 9, false}}}
//
// It covers the offsets 2 to 9, at which the reader could continue. Positions are never modified.
type position struct {
	topicID     kwire.UUID
	leaderEpoch int32 // the highest among the leaders that have responded
	start       int64
	epochs      []epochEnd // empty until a leader has responded
}

// An epochEnd has the epoch of the records before an offset.
type epochEnd struct {
	epoch   int32
	end     int64
	isBound bool // the reader has not seen them, so epoch is the leader's, and theirs may be lower
}

// maxEpochs limits how far back a position reaches. A server that stores batches as they arrive
// can have another epoch in each.
const maxEpochs = 256

// last returns the entry for the end of p. If there is none, its epoch is routes.NoEpoch.
func (p position) last() epochEnd {
	if len(p.epochs) == 0 {
		return epochEnd{epoch: routes.NoEpoch, end: p.start, isBound: true}
	}
	return p.epochs[len(p.epochs)-1]
}

// covers reports whether the reader has been at offset. At 0, it cannot skip anything.
func (p position) covers(offset int64) bool {
	return len(p.epochs) > 0 && max(p.start, 1) <= offset && offset <= p.last().end
}

// upTo returns what a reader that continues at offset has read.
func (p position) upTo(offset int64) position {
	if !p.covers(offset) {
		return position{start: offset}
	}
	i := slices.IndexFunc(p.epochs, func(e epochEnd) bool { return offset <= e.end })
	p.epochs = slices.Clone(p.epochs[:i+1])
	p.epochs[i].end = offset
	return p
}

// isNewerThan reports whether the batch that follows p in records has a lower epoch than p's last one.
//
// It compares only epochs that an election can have caused, because some servers keep those of their writers.
// A producer writes -1 or 0, and a copy from another cluster can exceed the epoch of every leader.
func (p position) isNewerThan(records rawbatch.Batch) bool {
	last := p.last()
	if last.isBound || last.epoch > p.leaderEpoch {
		return false
	}
	for ; records.IsComplete(); records = records[records.Size():] {
		if records.NextOffset() > last.end {
			return 0 < records.LeaderEpoch() && records.LeaderEpoch() < last.epoch
		}
	}
	return false
}

// extend returns the position after a result that a leader has returned for the end of p.
func (p position) extend(leader routes.Route, records rawbatch.Batch) position {
	p.topicID = cmp.Or(leader.TopicID, p.topicID) // during an upgrade, only some brokers report it
	p.leaderEpoch = max(p.leaderEpoch, leader.Epoch)
	p.epochs = slices.Clone(p.epochs)
	if len(p.epochs) == 0 {
		p.epochs = []epochEnd{{epoch: leader.Epoch, end: p.start, isBound: true}}
	}

	for ; records.IsComplete(); records = records[records.Size():] {
		switch last := p.last(); {
		case records.NextOffset() <= last.end: // some servers start with earlier batches
			continue
		case records.LeaderEpoch() == last.epoch && !last.isBound:
			p.epochs = p.epochs[:len(p.epochs)-1]
		case len(p.epochs) == maxEpochs:
			p.start, p.epochs = p.epochs[0].end+1, p.epochs[1:]
		}
		p.epochs = append(p.epochs, epochEnd{epoch: records.LeaderEpoch(), end: records.NextOffset()})
	}
	return p
}
