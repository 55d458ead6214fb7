package main

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestTransactionWithOnlyAnOffset(t *testing.T) {
	b, requests := scripted(kerror.None)
	kapi.Handle(&b.Server, func(_ *kafka.RequestHeader, req *kafka.TxnOffsetCommitRequest, _ *kafka.TxnOffsetCommitResponse) error {
		topic := req.Topics[0]
		*requests = append(*requests, fmt.Sprintf("%d/%d %s at %s-%d offset %d", req.ProducerId, req.ProducerEpoch,
			req.GroupId, topic.Name, topic.Partitions[0].PartitionIndex, topic.Partitions[0].CommittedOffset))
		return nil
	})
	p := startProducer(t, b)

	must(t, p.commitOffset(t.Context(), "billing", source{partition: partition{"orders", 3}}, 42))
	must(t, p.end(t.Context(), commit))

	wantRequests(t, requests, "7/32766 billing at orders-3 offset 42", "7/32766 committed true")
}

func TestResumeOffset(t *testing.T) {
	const first = 5 // earlier records have expired
	for name, test := range map[string]struct {
		committed int64
		pending   int64 // of a transaction that completes after the first request, or 0
		isStale   bool  // the commit is for a deleted topic of the same name
		metadata  string
		want      int64
	}{
		"committed":                 {committed: 10, want: 10},
		"committed zero":            {committed: 0, want: 0},
		"no commit":                 {committed: -1, want: first},
		"pending transaction":       {committed: 10, pending: 20, want: 20},
		"deleted topic":             {committed: 10, isStale: true, want: first},
		"commit after a recreation": {committed: 10, metadata: "topic ID AAAAAAAAAAAAAAAAAAAAAQ", want: first},
		"commit without an ID":      {committed: 10, metadata: "topic ID AAAAAAAAAAAAAAAAAAAAAA", want: 10},
		"another tool's metadata":   {committed: 10, metadata: "reset by hand", want: 10},
	} {
		t.Run(name, func(t *testing.T) {
			b := fakebroker.NewUnstarted()
			kapi.Handle(&b.Server, func(_ *kafka.RequestHeader, req *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
				result := &resp.Groups[0].Topics[0].Partitions[0]
				result.CommittedOffset, result.Metadata = test.committed, kwire.StringOf(test.metadata)
				if test.isStale && req.Groups[0].Topics[0].TopicId != (kwire.UUID{}) {
					result.CommittedOffset = -1
				}
				if test.pending > 0 && req.RequireStable {
					result.CommittedOffset, result.ErrorCode = -1, kerror.UnstableOffsetCommit
					test.committed, test.pending = test.pending, 0
				}
				return nil
			})
			kapi.Handle(&b.Server, func(_ *kafka.RequestHeader, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
				resp.Topics[0].Partitions[0].Offset = first + 100
				if isEarliest := req.Topics[0].Partitions[0].Timestamp == -2; isEarliest {
					resp.Topics[0].Partitions[0].Offset = first
				}
				return nil
			})
			cluster := connect(t, b)
			from, err := findSource(t.Context(), cluster, orders)
			must(t, err)

			got, err := resumeOffset(t.Context(), cluster, "billing", from)

			if err != nil || got != test.want {
				t.Errorf("resumeOffset() = %d, %v, want %d", got, err, test.want)
			}
		})
	}
}
