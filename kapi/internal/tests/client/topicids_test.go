package client_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/topicids"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestAskKeepsResultsOfPartitionAPIWithTopicIDs(t *testing.T) {
	// A deletion is a topic with one partition, in the request and in the response. The
	// brokers report the requested offset as the low watermark.
	type deletion struct {
		Name      string
		ID        kwire.UUID
		Partition int32
		Offset    int64
		Code      kerror.Code
	}
	a, b := kwire.UUID{1}, kwire.UUID{2}

	for name, test := range map[string]struct {
		limits        kapi.Versions
		request, want []deletion
	}{
		"one leader": {
			request: []deletion{{Name: "a", ID: a, Offset: 10}, {Name: "b", ID: b, Offset: 20}},
			want:    []deletion{{Name: "b", ID: b, Offset: 20}, {Name: "a", ID: a, Offset: 10}},
		},
		"two leaders": {
			request: []deletion{{Name: "a", ID: a, Offset: 10}, {Name: "b", ID: b, Partition: 1, Offset: 20}},
			want:    []deletion{{Name: "a", ID: a, Offset: 10}, {Name: "b", ID: b, Partition: 1, Offset: 20}},
		},
		"version with names": {
			limits:  kapi.Versions{kafka.KeyDeleteRecords: {Highest: 2}},
			request: []deletion{{Name: "a", ID: a, Offset: 10}, {Name: "b", ID: b, Offset: 20}},
			want:    []deletion{{Name: "b", Offset: 20}, {Name: "a", Offset: 10}},
		},
		"one failed lookup": {
			request: []deletion{{Name: "a", ID: a, Offset: 10}, {Name: "missing", ID: b}},
			want: []deletion{
				{Name: "a", ID: a, Offset: 10},
				{Name: "missing", ID: b, Offset: -1, Code: kerror.UnknownTopicOrPartition},
			},
		},
		"failed lookups with only names": {
			request: []deletion{{Name: "missing"}, {Name: "a", Partition: 99}},
			want: []deletion{
				{Name: "missing", Offset: -1, Code: kerror.UnknownTopicOrPartition},
				{Name: "a", Partition: 99, Offset: -1, Code: kerror.UnknownTopicOrPartition},
			},
		},
		"failed lookups with only IDs": {
			request: []deletion{{ID: a, Partition: 99}, {ID: b, Partition: 99}},
			want: []deletion{
				{ID: a, Partition: 99, Offset: -1, Code: kerror.UnknownTopicOrPartition},
				{ID: b, Partition: 99, Offset: -1, Code: kerror.UnknownTopicOrPartition},
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork()
			on(n, deleteAndReverse)
			c := n.connect(t, 0)
			c.Limits = test.limits

			req := topicids.NewDeleteRecordsRequest()
			for _, d := range test.request {
				topic := kwire.Add(&req.Topics)
				topic.Name, topic.TopicId = d.Name, d.ID
				p := kwire.Add(&topic.Partitions)
				p.PartitionIndex, p.Offset = d.Partition, d.Offset
			}

			resp, err := kapi.Ask(t.Context(), c, req)

			WantError(t, err, test.want[1].Code.Err())
			if resp == nil {
				t.Fatal("got no response")
			}
			var got []deletion
			for _, topic := range resp.Topics {
				for _, p := range topic.Partitions {
					got = append(got, deletion{topic.Name, topic.TopicId, p.PartitionIndex, p.LowWatermark, p.ErrorCode})
				}
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("results (-want +got):\n%s", diff)
			}
		})
	}
}

// deleteAndReverse reorders its results, so that a client cannot match them by position.
func deleteAndReverse(_ int32, req *topicids.DeleteRecordsRequest, resp *topicids.DeleteRecordsResponse) error {
	for i, topic := range req.Topics {
		resp.Topics[i].Partitions[0].LowWatermark = topic.Partitions[0].Offset
	}
	slices.Reverse(resp.Topics)
	return nil
}
