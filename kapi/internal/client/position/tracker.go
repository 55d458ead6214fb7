// Package position remembers which log a reader has read, and decides whether a leader's log
// continues it. It reads only through a [Leader], and neither routes nor retries.
package position

import (
	"context"
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kwire"
)

// A Leader sends requests about one partition along a route.
type Leader interface {
	// Fetch returns the result at offset, or its error code as an error. lastEpoch is that of the
	// records before the offset if the leader must check it, and otherwise [routes.NoEpoch].
	Fetch(ctx context.Context, to routes.Route, offset int64, lastEpoch int32) (*kafka.FetchResponsePartitionData, error)
	// End returns the offset after the last record, according to ListOffsets.
	End(ctx context.Context, to routes.Route) (int64, error)
	// Label identifies the partition in an error.
	Label() string
}

// A Tracker follows one reader of a partition. The zero value has read nothing.
type Tracker struct {
	read    position
	settled leaderID // the latest leader whose high watermark is known not to lag
}

type leaderID struct {
	topicID kwire.UUID
	epoch   int32
}

// Read returns the batches at offset from the leader at the end of a route, and moves t past them. They
// are empty only at the end of the partition. After an error, t has not moved. The error has the code
// OFFSET_OUT_OF_RANGE if the records before offset have been replaced, and matches [fault.ErrTryAgain]
// if the leader withholds records.
func (t *Tracker) Read(ctx context.Context, leader Leader, to routes.Route, offset int64) ([]byte, error) {
	a := attempt{leader: leader, to: to, offset: offset, from: t.read.upTo(offset)}
	records, err := a.read(ctx)
	if err != nil {
		return nil, err
	}

	// The first leader cannot lag, and without epochs nothing tells that one is new.
	id := leaderID{to.TopicID, to.Epoch}
	if len(records) == 0 && to.Epoch > 0 && t.settled != id {
		if records, err = a.confirmEnd(ctx, records); err != nil {
			return nil, err
		}
		t.settled = id
	}

	t.read = a.from.extend(to, records)
	if last := t.read.last(); !last.isBound && last.epoch == to.Epoch { // a batch of its own shows that it has caught up
		t.settled = id
	}
	return records, nil
}

// KeepsTopic reports whether an empty result at offset leaves t with the topic that it has, so that t
// does not rely on the route's ID. At 0, t has none.
func (t *Tracker) KeepsTopic(to routes.Route, offset int64) bool {
	return offset == 0 || t.read.covers(offset) && t.read.topicID == to.TopicID
}

// An attempt is one call of Read.
type attempt struct {
	leader Leader
	to     routes.Route
	offset int64
	from   position // ends at offset
}

// confirmEnd returns an empty result if it was the end, and otherwise reads again. For a moment, a new
// leader hides acknowledged records from Fetch, but it refuses ListOffsets until then.
func (a *attempt) confirmEnd(ctx context.Context, empty []byte) ([]byte, error) {
	end, err := a.leader.End(ctx, a.to)
	if err != nil && !errors.Is(err, kwire.ErrUnsupportedVersion) {
		return nil, err
	}
	if end > a.offset {
		return a.read(ctx)
	}
	return empty, nil
}

// read returns the records, unless the leader's log does not continue the one that the reader comes from.
func (a *attempt) read(ctx context.Context) ([]byte, error) {
	result, err := a.fetchChecked(ctx)
	if err != nil {
		return nil, err
	}
	if len(result.Records) == 0 && result.HighWatermark > a.offset {
		return nil, fmt.Errorf("%s: the broker has records up to offset %d but returned none at %d: %w",
			a.leader.Label(), result.HighWatermark, a.offset, fault.ErrTryAgain)
	}
	return result.Records, nil
}

// fetch reads at offset, whatever the records before it.
func (a *attempt) fetch(ctx context.Context, offset int64) (*kafka.FetchResponsePartitionData, error) {
	return a.leader.Fetch(ctx, a.to, offset, routes.NoEpoch)
}
