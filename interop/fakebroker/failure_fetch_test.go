package fakebroker_test

// This file tests the advice under "Report an error" in docs/server.md for Fetch.

import (
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

func TestFranzReportsDenialInEachFetchPartition(t *testing.T) {
	t.Parallel()
	want := map[int32]error{
		0: kerr.TopicAuthorizationFailed,
		1: kerr.TopicAuthorizationFailed,
	}
	b := fakebroker.NewUnstarted()
	b.AddTopic("orders", len(want))
	kapi.Handle(&b.Server, denyPartitions)
	ctx, addr := serve(t, b)
	client := consumeOrders(t, addr)

	got := map[int32]error{}
	for len(got) < len(want) && ctx.Err() == nil {
		client.PollFetches(ctx).EachError(func(_ string, partition int32, err error) { got[partition] = err })
	}

	if diff := cmp.Diff(want, got, cmpopts.EquateErrors()); diff != "" {
		t.Errorf("errors by partition (-want +got):\n%s", diff)
	}
}

// denyPartitions is the same handler as refuseFetch in the manual.
func denyPartitions(_ *kapi.RequestHeader, _ *kafka.FetchRequest, resp *kafka.FetchResponse) error {
	for i := range resp.Responses {
		for j := range resp.Responses[i].Partitions {
			result := &resp.Responses[i].Partitions[j]
			result.HighWatermark, result.ErrorCode = -1, kerror.TopicAuthorizationFailed
		}
	}
	return nil
}

// This is the reason to fail the partitions. The broker serves its record only after it has
// denied several requests, so a consumer that reported a denial would do so before the record.
func TestFranzMissesDenialThatFetchHandlerReturns(t *testing.T) {
	t.Parallel()
	b := fakebroker.NewUnstarted()
	b.AddTopic("orders", 1)
	if err := b.AddRecords("orders", 0, records.Record{}); err != nil {
		t.Fatal(err)
	}

	var denials atomic.Int32
	b.Before = func(_ *kapi.RequestHeader, req kwire.Message) error {
		if _, isFetch := req.(*kafka.FetchRequest); isFetch && denials.Load() < 2 {
			denials.Add(1)
			return kerror.TopicAuthorizationFailed.Err()
		}
		return nil
	}
	ctx, addr := serve(t, b)

	fetches := consumeOrders(t, addr).PollFetches(ctx)

	if denials.Load() == 0 {
		t.Error("the broker denied no request")
	}
	if err := fetches.Err(); err != nil || fetches.NumRecords() != 1 {
		t.Errorf("the first poll returns %d records and error %v, want the record and no error", fetches.NumRecords(), err)
	}
}

// consumeOrders returns a client that reads all partitions of the topic "orders" from the start, without a group.
func consumeOrders(t *testing.T, addr string) *kgo.Client {
	t.Helper()
	client, err := kgo.NewClient(
		kgo.SeedBrokers(addr),
		kgo.ConsumeTopics("orders"),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
	)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return client
}
