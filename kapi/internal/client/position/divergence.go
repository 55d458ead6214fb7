package position

import (
	"context"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
	"github.com/kgen-go/kgen/kerror"
)

// This file decides whether a leader's log continues the one that a reader has read.
//
// A Fetch request can name the epoch of the record before its offset. If the leader lacks that epoch,
// or it ends before the offset, the response has no records, but says where the leader's next higher
// epoch starts (KIP-595). For a reader at offset 10, whose last batch has epoch 3:
//
//	the next epoch starts  the leader's batch at or after 9  meaning
//	before 10                                                the log was truncated
//	at 10 or later         has an epoch below 3              a former leader's log was restored
//	at 10 or later         has an epoch above 3              the leader has copied a compacted log
//
// Only in the last case may the reader continue.
//
// A leader whose own epoch is 3 or lower has no higher one to report. But its cluster may have been restored
// from a backup, with lower epochs. Then its batch at offset 10 can show that it has another log.

// fetchChecked is like fetch at the attempt's offset, but fails if the reader has lost its position.
func (a *attempt) fetchChecked(ctx context.Context) (*kafka.FetchResponsePartitionData, error) {
	if routes.AreDifferentTopics(a.from.topicID, a.to.TopicID) {
		// Only a leader that has served the topic's ID proves that the route is not outdated.
		if _, err := a.fetch(ctx, a.offset); err != nil && !isOutOfRange(err) {
			return nil, err
		}
		return nil, a.lostPosition("the topic was deleted and created again")
	}

	last := a.from.last()
	if last.epoch == routes.NoEpoch || last.epoch >= a.to.Epoch {
		result, err := a.fetch(ctx, a.offset)
		if err == nil && a.from.isNewerThan(result.Records) {
			return nil, a.lostPosition("the leader epochs have gone back, as after a restore from a backup")
		}
		return result, err
	}

	result, err := a.leader.Fetch(ctx, a.to, a.offset, last.epoch)
	if last.isBound && isOutOfRange(err) { // also Kafka's answer for a log of message sets, which has no epochs
		return a.fetch(ctx, a.offset)
	}
	if err != nil {
		return nil, err
	}

	switch nextEpochStart := result.GetDivergingEpoch().EndOffset; {
	case nextEpochStart < 0:
		return result, nil
	case nextEpochStart < a.offset:
		return nil, a.lostPosition(fmt.Sprintf("a new leader has replaced the records from offset %d", nextEpochStart))
	case last.isBound: // every record before the offset is older than the reader
		return a.fetch(ctx, a.offset)
	}
	return a.fetchUnlessRestored(ctx, last.epoch)
}

// fetchUnlessRestored reads from a leader that lacks the epoch of the reader's last batch. Epochs never
// fall within a log, so a lower one in that batch's place or after it belongs to another log.
func (a *attempt) fetchUnlessRestored(ctx context.Context, lastEpoch int32) (*kafka.FetchResponsePartitionData, error) {
	const reason = "a new leader has restored older records"
	isOlder := func(first rawbatch.Batch) bool { return first.HasHeader() && first.LeaderEpoch() < lastEpoch }

	switch before, err := a.fetch(ctx, a.offset-1); {
	case isOutOfRange(err): // retention has deleted that record, so only the next one can tell
	case err != nil:
		return nil, err
	case len(before.Records) == 0: // the high watermark lags, or the broker reads from remote storage
		return nil, fmt.Errorf("%s: the new leader does not yet return offset %d: %w", a.leader.Label(), a.offset-1, fault.ErrTryAgain)
	case isOlder(before.Records):
		return nil, a.lostPosition(reason)
	}

	result, err := a.fetch(ctx, a.offset)
	if err == nil && isOlder(result.Records) {
		return nil, a.lostPosition(reason)
	}
	return result, err
}

func (a *attempt) lostPosition(reason string) error {
	return fmt.Errorf("%s: this Reader cannot continue at offset %d: %s: %w", a.leader.Label(), a.offset, reason, kerror.OffsetOutOfRange.Err())
}

func isOutOfRange(err error) bool { return fault.Code(err) == kerror.OffsetOutOfRange }
