package main

import (
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestDeniedTopicIsAnError(t *testing.T) {
	broker := fakebroker.NewUnstarted()
	broker.AddTopic("orders", 1)
	kapi.Handle(&broker.Server, func(_ *kapi.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		node := kwire.Add(&resp.Brokers)
		node.NodeId, node.Host, node.Port = 1, "127.0.0.1", int32(broker.Addr().Port)
		for i := range resp.Topics {
			if topic := &resp.Topics[i]; topic.Name.Value == offsetsTopic {
				topic.ErrorCode = kerror.TopicAuthorizationFailed
			}
		}
		return nil
	})

	err := run(t.Context(), io.Discard, start(t, broker), false)

	if !errors.Is(err, kerror.TopicAuthorizationFailed.Err()) {
		t.Errorf("run() = %v, want TOPIC_AUTHORIZATION_FAILED", err)
	}
}

func TestOnlyReads(t *testing.T) {
	broker := fakebroker.NewUnstarted()
	broker.AddTopic("orders", 1)
	broker.AddTopic(offsetsTopic, 2)
	check(t, broker.AddRecords(offsetsTopic, 1, commitOf(t, "billing", 2)))
	broker.Before = func(_ *kafka.RequestHeader, req kwire.Message) error {
		switch req.(type) {
		case *kafka.MetadataRequest, *kafka.ListOffsetsRequest, *kafka.FetchRequest:
		default:
			t.Errorf("the program sent a %s", req.Info().Name)
		}
		return nil
	}

	var out strings.Builder
	err := run(t.Context(), &out, start(t, broker), false)

	if want := "billing t 0 2\n"; err != nil || out.String() != want {
		t.Errorf("run() = %v with the output %q, want %q", err, &out, want)
	}
}

func TestVerbosePrintsEachRecord(t *testing.T) {
	broker := fakebroker.NewUnstarted()
	broker.AddTopic(offsetsTopic, 1)
	check(t, broker.AddRecords(offsetsTopic, 0, commitOf(t, "billing", 2), recordOf(t, keyOf("billing"), nil, 0)))

	var out strings.Builder
	check(t, run(t.Context(), &out, start(t, broker), true))

	const want = `0 OffsetCommitKey{Group: "billing", Topic: "t"} OffsetCommitValue{Offset: 2}
1 OffsetCommitKey{Group: "billing", Topic: "t"} deleted
`
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Errorf("output (-want +got):\n%s", diff)
	}
}

// start runs a broker until the test ends, and returns its address.
func start(t *testing.T, broker *fakebroker.Broker) string {
	t.Helper()
	check(t, broker.Start("127.0.0.1:0"))
	t.Cleanup(func() { broker.Close() })
	return broker.Addr().String()
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
