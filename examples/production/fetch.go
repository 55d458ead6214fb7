package main

import (
	"context"
	"log/slog"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// maxFetch limits the records in a response, in bytes. Each connection can hold that much.
const maxFetch = 1 << 20

func (b *broker) fetch(ctx context.Context, _ *kapi.RequestHeader, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
	var asked *kafka.FetchRequestPartition
	var result *kafka.FetchResponsePartitionData
	for i, topic := range req.Topics {
		for j, partition := range topic.Partitions {
			r := &resp.Responses[i].Partitions[j]
			if r.ErrorCode = findPartition(topic.Topic, topic.TopicId, partition.Partition); r.ErrorCode != kerror.None {
				continue
			}
			if result != nil {
				return errRepeated
			}
			asked, result = &partition, r
		}
	}
	if result == nil {
		b.poll(ctx, req, nil) // or the consumer would ask again at once
		return nil
	}

	log := b.storage.view()
	if asked.FetchOffset == log.end() {
		b.poll(ctx, req, log.outdated)
		log = b.storage.view()
	}
	if asked.FetchOffset < log.start || asked.FetchOffset > log.end() {
		result.ErrorCode = kerror.OffsetOutOfRange
		return nil
	}

	batches, err := log.read(asked.FetchOffset, int64(min(asked.PartitionMaxBytes, req.MaxBytes, maxFetch)))
	if err != nil {
		result.ErrorCode = readFailure(err)
		return nil
	}
	result.Records, result.LogStartOffset = batches, log.start
	result.HighWatermark, result.LastStableOffset = log.end(), log.end()
	return nil
}

// poll sleeps until records arrive, or for as long as the consumer allows. Any record ends the wait, whatever MinBytes is.
func (b *broker) poll(ctx context.Context, req *kafka.FetchRequest, arrived <-chan struct{}) {
	if req.MinBytes <= 0 {
		return
	}
	select {
	case <-arrived:
	case <-time.After(time.Duration(req.MaxWaitMs) * time.Millisecond):
	case <-ctx.Done(): // the consumer has disconnected
	case <-b.stopping: // Shutdown does not cancel ctx
	}
}

func (b *broker) listOffsets(_ *kapi.RequestHeader, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
	found := false
	for i, topic := range req.Topics {
		for j, partition := range topic.Partitions {
			r := &resp.Topics[i].Partitions[j]
			if r.ErrorCode = findPartition(topic.Name, kwire.UUID{}, partition.PartitionIndex); r.ErrorCode != kerror.None {
				continue
			}
			if found {
				return errRepeated
			}
			found = true
			r.Offset, r.Timestamp, r.ErrorCode = findOffset(b.storage.view(), partition.Timestamp)
		}
	}
	return nil
}

// findOffset takes a timestamp or a kenum.OffsetSpec.
func findOffset(log view, target int64) (offset, timestamp int64, _ kerror.Code) {
	switch spec := kenum.OffsetSpec(target); {
	case spec == kenum.OffsetSpecEarliest:
		return log.start, -1, kerror.None
	case spec == kenum.OffsetSpecLatest:
		return log.end(), -1, kerror.None
	case target < 0:
		return -1, -1, kerror.UnsupportedVersion
	}

	offset, timestamp, err := log.search(target)
	if err != nil {
		return -1, -1, readFailure(err)
	}
	return offset, timestamp, kerror.None
}

// readFailure logs err, and returns a code that consumers retry.
func readFailure(err error) kerror.Code {
	slog.Error("cannot read records", "err", err)
	return kerror.NotLeaderOrFollower
}
