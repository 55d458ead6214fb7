package main

import (
	"errors"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/examples/fixedports"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestTopicsCannotBeDeleted(t *testing.T) {
	broker, err := fakebroker.New()
	check(t, err)
	defer broker.Close()
	broker.AddTopic("orders", 1)
	server, err := start(&fixedports.Ports{Addr: "127.0.0.1:0"}, []string{broker.Addr().String()})
	check(t, err)
	defer server.Close()
	cluster, err := kapi.Connect(t.Context(), server.Addr().String(), "test")
	check(t, err)
	defer cluster.Close()

	req := kafka.NewDeleteTopicsRequest()
	kwire.Add(&req.Topics).Name = kwire.StringOf("orders")
	_, err = kapi.Ask(t.Context(), cluster, req)

	if !errors.Is(err, kerror.TopicDeletionDisabled.Err()) {
		t.Errorf("DeleteTopics returned %v, want TOPIC_DELETION_DISABLED", err)
	}
	metadata, err := cluster.Metadata(t.Context())
	check(t, err)
	if len(metadata.Topics) != 1 {
		t.Errorf("got %v, want the topic orders", kapi.Log(metadata))
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
