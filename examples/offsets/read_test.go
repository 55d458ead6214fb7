package main

import (
	"errors"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/examples/batches"
	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// The partition has the offsets 10 to 20.
func TestReadCommittedMakesProgressOrFails(t *testing.T) {
	compacted := func(first, last int64, kept ...records.Record) []byte {
		data, err := batches.Build(kept, first, last, records.None)
		check(t, err)
		return data
	}
	last := compacted(20, 20, records.Record{Offset: 20})

	for name, test := range map[string]struct {
		data    []byte // of the first fetch; later ones get the last batch
		code    kerror.Code
		repeats bool // later fetches get the same data as the first
		shrinks bool // the partition is empty after the first fetch
		want    []int64
		wantErr bool
	}{
		"empty batch":               {data: compacted(10, 14), want: []int64{20}},
		"gap at the end of a batch": {data: compacted(9, 14, records.Record{Offset: 9}), want: []int64{20}},
		"gap between batches":       {data: last, want: []int64{20}},
		"new leader epoch":          {code: kerror.FencedLeaderEpoch, want: []int64{20}},
		"start has moved":           {code: kerror.OffsetOutOfRange, wantErr: true},
		"only a truncated batch":    {data: last[:30], wantErr: true},
		"new leader is not ready":   {want: []int64{20}},
		"always empty":              {repeats: true, wantErr: true},
		"partition has shrunk":      {repeats: true, shrinks: true},
	} {
		t.Run(name, func(t *testing.T) {
			broker := fakebroker.NewUnstarted()
			broker.AddTopic("orders", 1)
			var fetches atomic.Int32
			kapi.Handle(&broker.Server, func(_ *kapi.RequestHeader, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
				const earliest, latest = -2, -1
				offsets := map[int64]int64{earliest: 10, latest: 21}
				if test.shrinks && fetches.Load() > 0 {
					offsets[latest] = 10
				}
				resp.Topics[0].Partitions[0].Offset = offsets[req.Topics[0].Partitions[0].Timestamp]
				return nil
			})
			kapi.Handle(&broker.Server, func(_ *kapi.RequestHeader, _ *kafka.FetchRequest, resp *kafka.FetchResponse) error {
				result := &resp.Responses[0].Partitions[0]
				result.Records, result.HighWatermark = last, 21
				if test.shrinks {
					result.HighWatermark = 10
				}
				if fetches.Add(1) == 1 || test.repeats {
					result.Records, result.ErrorCode = test.data, test.code
				}
				return nil
			})
			cluster, err := kapi.Connect(t.Context(), start(t, broker), "test")
			check(t, err)
			defer cluster.Close()
			if test.repeats {
				cluster.Patience = -1
			}

			var got []int64
			err = readCommitted(t.Context(), cluster, "orders", 0, func(record records.Record) error {
				got = append(got, record.Offset)
				return nil
			})

			if !slices.Equal(got, test.want) || (err != nil) != test.wantErr {
				t.Errorf("readCommitted() = %v after the offsets %v, want %v and an error: %t", err, got, test.want, test.wantErr)
			}
			if n := fetches.Load(); n > 20 {
				t.Errorf("readCommitted fetched %d times, want at most 20", n)
			}
		})
	}
}

// A new record arrives between any two fetches.
func TestReadCommittedEndsOnBusyPartition(t *testing.T) {
	broker := fakebroker.NewUnstarted()
	broker.AddTopic("orders", 1)
	check(t, broker.AddRecords("orders", 0, make([]records.Record, 2)...))
	cluster, err := kapi.Connect(t.Context(), start(t, broker), "test")
	check(t, err)
	defer cluster.Close()

	var got []int64
	err = readCommitted(t.Context(), cluster, "orders", 0, func(record records.Record) error {
		if record.Offset > 10 {
			return errors.New("readCommitted keeps following the partition")
		}
		got = append(got, record.Offset)
		return broker.AddRecords("orders", 0, records.Record{})
	})

	if want := []int64{0, 1}; err != nil || !slices.Equal(got, want) {
		t.Errorf("readCommitted() = %v after the offsets %v, want nil after %v", err, got, want)
	}
}
