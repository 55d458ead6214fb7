package position

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// batchOf returns the header of a batch that has the offsets from first up to end.
func batchOf(first, end int64, epoch int32) []byte {
	b := make([]byte, 61)
	binary.BigEndian.PutUint64(b, uint64(first))
	binary.BigEndian.PutUint32(b[8:], uint32(len(b)-12))
	binary.BigEndian.PutUint32(b[12:], uint32(epoch))
	b[16] = 2
	binary.BigEndian.PutUint32(b[23:], uint32(end-first-1))
	return b
}

// An exchange is a request that the tracker must send, and its result.
type exchange struct {
	request   string
	records   []byte
	watermark int64 // also the result of "end"
	diverges  int64 // if not 0, where the leader's next epoch starts
	emptied   bool  // that epoch starts at 0
	err       error
}

// A script is a leader that expects certain requests.
type script struct {
	t    *testing.T
	left []exchange
}

func (s *script) next(request string) exchange {
	s.t.Helper()
	if len(s.left) == 0 || s.left[0].request != request {
		s.t.Fatalf("got the request %q, want %+v", request, s.left)
	}
	e := s.left[0]
	s.left = s.left[1:]
	return e
}

func (s *script) Fetch(_ context.Context, _ routes.Route, offset int64, lastEpoch int32) (*kafka.FetchResponsePartitionData, error) {
	request := fmt.Sprint(offset)
	if lastEpoch != routes.NoEpoch {
		request += fmt.Sprint(" after epoch ", lastEpoch)
	}
	e := s.next(request)
	if e.err != nil {
		return nil, e.err
	}

	result := new(kafka.FetchResponsePartitionData)
	result.SetDefaults()
	result.Records, result.HighWatermark = e.records, e.watermark
	if e.diverges != 0 || e.emptied {
		result.DivergingEpoch = &kafka.FetchResponseEpochEndOffset{EndOffset: e.diverges}
	}
	return result, nil
}

func (s *script) End(context.Context, routes.Route) (int64, error) {
	e := s.next("end")
	return e.watermark, e.err
}

func (*script) Label() string { return "t-0" }

// A step is one call of Read.
type step struct {
	topic     byte // the ID, or 0
	epoch     int32
	offset    int64
	exchanges []exchange
	want      error
}

func TestTracker(t *testing.T) {
	lost, notLeader := kerror.OffsetOutOfRange.Err(), kerror.NotLeaderOrFollower.Err()
	const check = "10 after epoch 3"
	// After these steps, the reader is at offset 10, and knows the epoch or only a bound of it.
	hasRead := step{1, 3, 5, []exchange{{request: "5", records: batchOf(5, 10, 3)}}, nil}
	hasWaited := step{1, 3, 10, []exchange{{request: "10"}, {request: "end", watermark: 10}}, nil}
	next := exchange{request: "10", records: batchOf(10, 11, 4)}
	older := exchange{request: "10", records: batchOf(10, 11, 2)}

	for name, steps := range map[string][]step{
		"the first leader cannot lag":     {{1, 0, 0, []exchange{{request: "0"}}, nil}},
		"a leader without an epoch":       {{1, routes.NoEpoch, 0, []exchange{{request: "0"}}, nil}},
		"the second leader can lag":       {{1, 1, 0, []exchange{{request: "0"}, {request: "end"}}, nil}},
		"the end is confirmed once":       {hasWaited, {1, 3, 10, []exchange{{request: "10"}}, nil}},
		"its own batch settles a leader":  {hasRead, {1, 3, 10, []exchange{{request: "10"}}, nil}},
		"withheld records":                {{1, 0, 4, []exchange{{request: "4", watermark: 5}}, fault.ErrTryAgain}},
		"a new leader is not settled":     {hasRead, {1, 4, 10, []exchange{{request: check}, {request: "end", watermark: 10}}, nil}},
		"a leader without ListOffsets":    {{1, 3, 0, []exchange{{request: "0"}, {request: "end", err: kwire.ErrUnsupportedVersion}}, nil}},
		"hidden records are read at once": {{1, 4, 10, []exchange{{request: "10"}, {request: "end", watermark: 11}, next}, nil}},
		"an older batch settles nothing": {
			{1, 3, 5, []exchange{{request: "5", records: batchOf(5, 10, 2)}}, nil},
			{1, 3, 10, []exchange{{request: "10 after epoch 2"}, {request: "end", watermark: 10}}, nil},
		},
		"a bound settles nothing": {
			{1, 3, 5, []exchange{{request: "5", records: batchOf(0, 5, 3)}}, nil},
			{1, 3, 5, []exchange{{request: "5"}, {request: "end", watermark: 5}}, nil},
		},
		"a batch of the leader's epoch keeps the bound before it": {
			hasRead,
			{1, 4, 5, []exchange{{request: "5 after epoch 3", diverges: 5}, {request: "5", records: batchOf(5, 6, 4)}}, nil},
		},
		"a refusal settles nothing": {
			{1, 3, 10, []exchange{{request: "10"}, {request: "end", err: notLeader}}, notLeader},
			hasWaited,
		},
		"the leader of a recreated topic is not settled": {
			hasRead,
			{2, 3, 0, []exchange{{request: "0"}, {request: "end", watermark: 1}, {request: "0", records: batchOf(0, 1, 2)}}, nil},
		},

		"a recreated topic":              {hasRead, {2, 3, 10, []exchange{next}, lost}},
		"a recreated, shorter topic":     {hasRead, {2, 3, 10, []exchange{{request: "10", err: lost}}, lost}},
		"an outdated route to a topic":   {hasRead, {2, 3, 10, []exchange{{request: "10", err: notLeader}}, notLeader}},
		"a jump starts afresh":           {hasRead, {2, 4, 11, []exchange{{request: "11", records: batchOf(11, 12, 4)}}, nil}},
		"a jump back starts afresh":      {hasRead, {2, 4, 4, []exchange{{request: "4", records: batchOf(4, 5, 4)}}, nil}},
		"a lost position stays lost":     {hasRead, {2, 3, 10, []exchange{next}, lost}, {2, 3, 10, []exchange{next}, lost}},
		"a route without an ID keeps it": {hasRead, {0, 3, 10, []exchange{next}, nil}, {2, 3, 10, []exchange{next}, lost}},

		"the log continues":            {hasRead, {1, 4, 10, []exchange{{request: check, records: next.records}}, nil}},
		"the log was truncated":        {hasRead, {1, 4, 10, []exchange{{request: check, diverges: 9}}, lost}},
		"the log was truncated to 0":   {hasRead, {1, 4, 10, []exchange{{request: check, emptied: true}}, lost}},
		"the offset is out of range":   {hasRead, {1, 4, 10, []exchange{{request: check, err: lost}}, lost}},
		"a bound in a truncated log":   {hasWaited, {1, 4, 10, []exchange{{request: check, diverges: 9}}, lost}},
		"a bound at a former leader":   {hasWaited, {1, 4, 10, []exchange{{request: check, err: notLeader}}, notLeader}},
		"a bound that the log lacks":   {hasWaited, {1, 4, 10, []exchange{{request: check, diverges: 10}, next}, nil}},
		"a bound in a log of messages": {hasWaited, {1, 4, 10, []exchange{{request: check, err: lost}, next}, nil}},
		"a compacted log": {
			hasRead,
			{1, 4, 10, []exchange{{request: check, diverges: 10}, {request: "9", records: next.records}, next}, nil},
		},
		"a log with the same epoch before the offset": {
			hasRead,
			{1, 4, 10, []exchange{{request: check, diverges: 10}, {request: "9", records: batchOf(9, 10, 3)}, next}, nil},
		},
		"a log that fails to return the proof": {
			hasRead,
			{1, 4, 10, []exchange{{request: check, diverges: 10}, {request: "9", err: notLeader}}, notLeader},
		},
		"a log that ends after the proof": {
			hasRead,
			{1, 4, 10, []exchange{{request: check, diverges: 10}, {request: "9", err: lost}, {request: "10"}, {request: "end", watermark: 10}}, nil},
		},
		"a log that fails after the proof": {
			hasRead,
			{1, 4, 10, []exchange{{request: check, diverges: 10}, {request: "9", err: lost}, {request: "10", err: notLeader}}, notLeader},
		},
		"a restored log": {
			hasRead,
			{1, 4, 10, []exchange{{request: check, diverges: 10}, {request: "9", records: batchOf(9, 10, 2)}}, lost},
		},
		"a restored log after retention": {
			hasRead,
			{1, 4, 10, []exchange{{request: check, diverges: 12}, {request: "9", err: lost}, {request: "10", records: batchOf(10, 12, 2)}}, lost},
		},
		"a log that withholds the proof": {
			hasRead,
			{1, 4, 10, []exchange{{request: check, diverges: 10}, {request: "9"}}, fault.ErrTryAgain},
		},

		"a restored cluster":                {hasRead, {1, 2, 10, []exchange{older}, lost}},
		"a restored cluster that caught up": {hasRead, {1, 3, 10, []exchange{older}, lost}},
		"a restored cluster in epoch 1":     {hasRead, {1, 1, 10, []exchange{{request: "10", records: batchOf(10, 11, 1)}}, lost}},
		"a restored cluster that ends at the offset": {
			hasRead,
			{1, 2, 10, []exchange{{request: "10"}, {request: "end", watermark: 10}}, nil},
			{1, 2, 10, []exchange{older}, lost},
		},
		"an older batch behind the last one": {
			hasRead,
			{1, 3, 10, []exchange{{request: "10", records: slices.Concat(batchOf(5, 10, 3), batchOf(10, 11, 2))}}, lost},
		},
		"an outdated epoch in the route":  {hasRead, {1, 2, 10, []exchange{{request: "10", records: batchOf(10, 11, 3)}}, nil}},
		"a bound above a former leader's": {hasWaited, {1, 2, 10, []exchange{older}, nil}},
		"a batch with a producer's epoch": {hasRead, {1, 3, 10, []exchange{{request: "10", records: batchOf(10, 11, 0)}}, nil}},
		"older batches before the offset": {
			hasRead,
			{1, 3, 10, []exchange{{request: "10", records: slices.Concat(batchOf(0, 5, 2), batchOf(5, 10, 3), batchOf(10, 11, 3))}}, nil},
		},
		"copies with the epochs of another cluster": {
			{1, 2, 5, []exchange{{request: "5", records: batchOf(5, 10, 3)}}, nil},
			{1, 2, 10, []exchange{older}, nil},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var tracker Tracker
			for i, s := range steps {
				leader := &script{t, s.exchanges}

				got, err := tracker.Read(t.Context(), leader, routes.Route{TopicID: kwire.UUID{s.topic}, Epoch: s.epoch}, s.offset)

				if !errors.Is(err, s.want) || len(leader.left) > 0 {
					t.Fatalf("step %d: got %v before the requests %+v, want %v", i, err, leader.left, s.want)
				}
				if want := s.exchanges[len(s.exchanges)-1].records; err == nil && !bytes.Equal(got, want) {
					t.Fatalf("step %d: got the records %x, want %x", i, got, want)
				}
			}
		})
	}
}
