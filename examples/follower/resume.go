package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// This file finds out whether the log was truncated while the follower was down, which a new Reader cannot know.
//
// Each election raises the leader epoch, and a leader knows where each epoch ends in its log, even after
// compaction. If the copy ends at offset 60 in epoch 0, and that epoch now ends at 30, the rest was replaced.
// Not every server and every journal has epochs, so the follower also compares its last record with the log.

// checkResumption fails unless the log continues the journal. It takes the result of a fetch at f.offset.
func (f *follower) checkResumption(ctx context.Context, data []byte) error {
	switch {
	case f.hasResumed:
		return nil
	case len(data) == 0 && f.offset < f.out.next:
		return fmt.Errorf("the log was truncated: it ends at offset %d, but the copy at %d", f.offset, f.out.next)
	}

	if err := f.checkEpoch(ctx, data); err != nil {
		return err
	}
	return f.checkRecords(data)
}

// checkEpoch fails unless the journal's last epoch reaches the end of the journal in the leader's log too.
func (f *follower) checkEpoch(ctx context.Context, data []byte) error {
	if f.out.epoch == records.NoLeaderEpoch {
		return nil
	}

	req := kafka.NewOffsetForLeaderEpochRequest()
	topic := kwire.Add(&req.Topics)
	topic.Topic = f.topic
	partition := kwire.Add(&topic.Partitions)
	partition.Partition, partition.LeaderEpoch = f.partition, f.out.epoch
	resp, err := kapi.Ask(ctx, f.cluster, req)
	if errors.Is(err, kwire.ErrUnsupportedVersion) { // a server without elections, such as the fake broker
		return nil
	} else if err != nil {
		return requestError(err)
	}

	found := resp.Topics[0].Partitions[0]
	switch {
	case found.EndOffset < f.out.next:
		return fmt.Errorf("the log was truncated: epoch %d ends at offset %d, but the copy at %d", f.out.epoch, found.EndOffset, f.out.next)
	case found.LeaderEpoch == f.out.epoch:
		return nil
	}

	// The leader lacks the epoch. That is harmless if it has copied a compacted log, but not if older records are in its place.
	for batch, err := range records.NewReader(data, nil).Batches() {
		if err != nil {
			return err
		}
		if batch.LastOffset() >= f.out.next-1 && batch.LeaderEpoch < f.out.epoch {
			return fmt.Errorf("the log was truncated: offset %d now has the older epoch %d", batch.LastOffset(), batch.LeaderEpoch)
		}
	}
	return nil
}

// checkRecords fails if data disagrees with the journal from f.offset on.
func (f *follower) checkRecords(data []byte) error {
	// Without the markers, one that has replaced the last record would look like compaction.
	for record, err := range records.Iterate(data, &records.Options{StartOffset: f.offset, ControlRecords: true}) {
		if err != nil || record.Offset >= f.out.next {
			return err
		}
		if !f.agrees(record) {
			return fmt.Errorf("the log was truncated: offset %d now has another record", record.Offset)
		}
	}
	return nil
}

// agrees reports whether a record that is read again is the last copied one, or a marker after it.
func (f *follower) agrees(record records.Record) bool {
	last := f.out.last
	if last == nil || record.Offset != last.Offset {
		return record.Attributes.IsControl()
	}
	return record.Timestamp == last.Timestamp && bytes.Equal(record.Key, last.Key) && bytes.Equal(record.Value, last.Value)
}
