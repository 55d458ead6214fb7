package fakebroker

import (
	"cmp"
	"math"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// specVersions has the first version of ListOffsets that allows each special timestamp.
var specVersions = map[kenum.OffsetSpec]int16{
	kenum.OffsetSpecLatest:                1,
	kenum.OffsetSpecEarliest:              1,
	kenum.OffsetSpecMaxTimestamp:          7,
	kenum.OffsetSpecEarliestLocal:         8,
	kenum.OffsetSpecLatestTiered:          9,
	kenum.OffsetSpecEarliestPendingUpload: 11,
}

func (b *Broker) listOffsets(h *kafka.RequestHeader, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
	for i, t := range req.Topics {
		for j, asked := range t.Partitions {
			p, code := b.partition(t.Name, kwire.UUID{}, asked.PartitionIndex)
			since, isKnown := specVersions[kenum.OffsetSpec(asked.Timestamp)]
			if asked.Timestamp < 0 && (!isKnown || h.RequestApiVersion < since) {
				code = kerror.UnsupportedVersion
			}
			code = cmp.Or(b.failure(kafka.KeyListOffsets, t.Name, kwire.UUID{}, asked.PartitionIndex), code)

			answer := &resp.Topics[i].Partitions[j]
			if answer.ErrorCode = code; code != kerror.None {
				continue
			}

			var err error
			if answer.Offset, answer.Timestamp, err = findOffset(p, asked.Timestamp); err != nil {
				return err
			}
			if answer.Offset >= 0 {
				answer.LeaderEpoch = leaderEpoch
			}
		}
	}
	return nil
}

// findOffset returns the offset for a timestamp or a [kenum.OffsetSpec], and the
// timestamp of the record that it has searched for. Either is -1 if there is none.
// Like Kafka before it removes a segment, it can find the highest timestamp in a deleted record.
func findOffset(p *partitionLog, target int64) (offset, timestamp int64, err error) {
	offset, timestamp = -1, records.NoTimestamp
	spec := kenum.OffsetSpec(target)
	switch spec {
	case kenum.OffsetSpecEarliest, kenum.OffsetSpecEarliestLocal:
		return p.start, timestamp, nil
	case kenum.OffsetSpecLatest:
		return p.End(), timestamp, nil
	case kenum.OffsetSpecLatestTiered, kenum.OffsetSpecEarliestPendingUpload:
		return offset, timestamp, nil // there is no tiered storage
	}

	for rec, err := range records.Iterate(p.From(0, math.MaxInt), nil) {
		switch {
		case err != nil:
			return 0, 0, err
		case target >= 0 && rec.Timestamp >= target && rec.Offset >= p.start:
			return rec.Offset, rec.Timestamp, nil
		case spec == kenum.OffsetSpecMaxTimestamp && (offset < 0 || rec.Timestamp > timestamp):
			offset, timestamp = rec.Offset, rec.Timestamp
		}
	}
	return offset, timestamp, nil
}
