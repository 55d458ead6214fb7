package main

import (
	"errors"
	"maps"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// commits has the offsets of each group in the partitions 0 and 1, which end at 100.
var commits = map[string][]int64{
	"billing":    {90, 20},
	"shipping":   {10, 80},
	"starting":   {50, -1},
	"new":        {-1, -1},
	"incomplete": {50},
	"denied":     {50, 50},
	"done":       {100, 100},
	"ahead":      {10, 101},
	"earlier":    {60, 60}, // in a deleted topic of the same name
}

// fetchCommits responds only for the partitions that the request names.
func fetchCommits(_ *kapi.RequestHeader, req *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
	for i := range resp.Groups {
		group, requested := &resp.Groups[i], req.Groups[i].Topics[0]
		offsets := commits[group.GroupId]
		if group.GroupId == "earlier" && requested.TopicId != (kwire.UUID{}) {
			offsets = commits["new"]
		}

		topic := &group.Topics[0]
		topic.Partitions = nil
		for index, offset := range offsets {
			if slices.Contains(requested.PartitionIndexes, int32(index)) {
				p := kwire.Add(&topic.Partitions)
				p.PartitionIndex, p.CommittedOffset = int32(index), offset
			}
		}

		switch group.GroupId {
		case "hidden":
			group.ErrorCode = kerror.GroupAuthorizationFailed
		case "denied":
			topic.Partitions[1].ErrorCode = kerror.TopicAuthorizationFailed
		}
	}
	return nil
}

func startWithCommits(t *testing.T) *kapi.Cluster {
	broker := fakebroker.NewUnstarted()
	kapi.Handle(&broker.Server, fetchCommits)
	cluster := start(t, broker)
	fill(t, broker, 100)
	return cluster
}

func TestConsumedByAll(t *testing.T) {
	cluster := startWithCommits(t)

	for name, test := range map[string]struct {
		second   string // the group besides billing
		want     map[int32]int64
		wantCode kerror.Code
	}{
		"lowest commit in each partition": {second: "shipping", want: map[int32]int64{0: 10, 1: 20}},
		"group named twice":               {second: "billing", want: map[int32]int64{0: 90, 1: 20}},
		"no commit in one partition":      {second: "starting", want: map[int32]int64{0: 50}},
		"commit at the end":               {second: "done", want: map[int32]int64{0: 90, 1: 20}},
		"commit for a deleted topic":      {second: "earlier"},
		"no commit at all":                {second: "new"},
		"response lacks a partition":      {second: "incomplete", want: map[int32]int64{0: 50}},
		"one group fails":                 {second: "hidden", wantCode: kerror.GroupAuthorizationFailed},
		"one partition fails":             {second: "denied", wantCode: kerror.TopicAuthorizationFailed},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := consumedByAll(t.Context(), cluster, []string{"billing", test.second}, "orders", []int32{0, 1})

			if wantErr := test.wantCode.Err(); !maps.Equal(got, test.want) || !errors.Is(err, wantErr) {
				t.Errorf("consumedByAll() = %v, %v, want %v, %v", got, err, test.want, wantErr)
			}
		})
	}
}

func TestConsumedByAllRejectsCommitBeyondEnd(t *testing.T) {
	cluster := startWithCommits(t)

	for name, other := range map[string]string{"beside a valid commit": "billing", "beside no commit": "new"} {
		t.Run(name, func(t *testing.T) {
			got, err := consumedByAll(t.Context(), cluster, []string{other, "ahead"}, "orders", []int32{0, 1})

			const want = "group ahead has committed offset 101, but orders-1 ends at 100; " +
				"reset the group to the start of the topic before you delete records"
			if got != nil || err == nil || err.Error() != want {
				t.Errorf("consumedByAll() = %v, %v, want only the error %q", got, err, want)
			}
		})
	}
}

// A running group reads and commits new records just before OffsetFetch responds.
// That commit is beyond any end that was read earlier.
func TestConsumedByAllReadsCommitsBeforeEnds(t *testing.T) {
	end := int64(100) // guarded by the broker's lock
	broker := fakebroker.NewUnstarted()
	kapi.Handle(&broker.Server, func(_ *kapi.RequestHeader, _ *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
		end += 5
		resp.Groups[0].Topics[0].Partitions = []kafka.OffsetFetchResponsePartitions{{CommittedOffset: end}}
		return nil
	})
	kapi.Handle(&broker.Server, func(_ *kapi.RequestHeader, _ *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
		resp.Topics[0].Partitions[0].Offset = end
		return nil
	})
	cluster := start(t, broker)

	got, err := consumedByAll(t.Context(), cluster, []string{"billing"}, "orders", []int32{0})

	if want := map[int32]int64{0: 105}; !maps.Equal(got, want) || err != nil {
		t.Errorf("consumedByAll() = %v, %v, want %v, nil", got, err, want)
	}
}

func TestConsumedByAllNeedsEveryEnd(t *testing.T) {
	cluster := startWithCommits(t)

	for name, test := range map[string]struct {
		topic      string
		partitions []int32
	}{
		"unknown topic":     {"ordres", []int32{0}},
		"unknown partition": {"orders", []int32{0, 2}},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := consumedByAll(t.Context(), cluster, []string{"billing"}, test.topic, test.partitions)

			if want := kerror.UnknownTopicOrPartition.Err(); got != nil || !errors.Is(err, want) {
				t.Errorf("consumedByAll() = %v, %v, want only the error %v", got, err, want)
			}
		})
	}
}

func TestConsumedByAllNeedsAGroup(t *testing.T) {
	cluster := start(t, fakebroker.NewUnstarted())

	got, err := consumedByAll(t.Context(), cluster, nil, "orders", []int32{0, 1})

	if got != nil || err == nil {
		t.Errorf("consumedByAll() = %v, %v, want only an error", got, err)
	}
}
