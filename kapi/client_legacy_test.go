package kapi_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
)

func TestFailureOfLegacyRequestIsListedOnce(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
		resp.Groups[0].Topics[0].Partitions[0].ErrorCode = kerror.TopicAuthorizationFailed
		return nil
	})
	fetch := &kafka.OffsetFetchRequest{
		GroupId: "g1",
		Topics:  []kafka.OffsetFetchRequestTopic{{Name: "t", PartitionIndexes: []int32{0}}},
	}
	conn := must(n.connect(t, 0).Broker(t.Context(), 1))

	offsets := must(kapi.DoContext(t.Context(), conn, fetch))

	wantError(t, offsets.Topics[0].Partitions[0].ErrorCode.Err(), kerror.TopicAuthorizationFailed.Err())
	wantError(t, offsets.Groups[0].Topics[0].Partitions[0].ErrorCode.Err(), kerror.TopicAuthorizationFailed.Err())
	if failures := slices.Collect(kreflect.Errors(offsets)); len(failures) != 1 {
		t.Errorf("kreflect.Errors yields %v, want one failure", failures)
	}
	if err := kapi.Err(offsets); err == nil || strings.Contains(err.Error(), "also") {
		t.Errorf("Err returns %v, want one failure", err)
	}
}
