package main

import (
	"errors"
	"io"
	"testing"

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

	if err := broker.Start("127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	defer broker.Close()

	err := run(t.Context(), io.Discard, broker.Addr().String())
	if !errors.Is(err, kerror.TopicAuthorizationFailed.Err()) {
		t.Errorf("run() = %v, want TOPIC_AUTHORIZATION_FAILED", err)
	}
}
