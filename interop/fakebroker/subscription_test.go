package fakebroker_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	kafkago "github.com/segmentio/kafka-go"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// subscribedTopics returns the topics in the Metadata of a protocol in JoinGroup.
func subscribedTopics(metadata []byte) ([]string, error) {
	if len(metadata) < 2 {
		return nil, errors.New("the subscription has no version")
	}
	subscription := kafka.NewConsumerProtocolSubscription()
	err := subscription.DecodeWith(metadata[2:], 0, kwire.Lenient)
	return subscription.Topics, err
}

// docs/reference/server-rules.md quotes subscribedTopics, because DecodeVersioned rejects what kafka-go sends.
func TestKafkaGoJoinsBrokerThatReadsSubscriptions(t *testing.T) {
	b := fakebroker.NewUnstarted()
	b.AddTopic("orders", 1)
	b.Before = func(_ *kafka.RequestHeader, req kwire.Message) error {
		join, isJoin := req.(*kafka.JoinGroupRequest)
		if !isJoin {
			return nil
		}

		metadata := join.Protocols[0].Metadata
		if _, err := kwire.DecodeVersioned(metadata, kafka.NewConsumerProtocolSubscription()); err == nil {
			t.Errorf("DecodeVersioned accepted %q", metadata)
		}
		topics, err := subscribedTopics(metadata)
		if err != nil || !slices.Equal(topics, []string{"orders"}) {
			t.Errorf("subscribedTopics(%q) = %q, %v, want orders", metadata, topics, err)
		}
		return err
	}
	if err := b.Start("127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	defer b.Close()

	group, err := kafkago.NewConsumerGroup(kafkago.ConsumerGroupConfig{
		ID:      "g",
		Brokers: []string{b.Addr().String()},
		Topics:  []string{"orders"},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer group.Close()

	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	generation, err := group.Next(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if got := generation.Assignments; len(got["orders"]) != 1 {
		t.Errorf("got assignments %v, want the partition of orders", got)
	}
}

func TestSubscribedTopicsIgnoresLaterFields(t *testing.T) {
	// Version 2, one topic, null user data, no owned partitions, and generation 7.
	const subscription = "\x00\x02" +
		"\x00\x00\x00\x01\x00\x01a" +
		"\xff\xff\xff\xff" +
		"\x00\x00\x00\x00" +
		"\x00\x00\x00\x07"
	if topics, err := subscribedTopics([]byte(subscription)); err != nil || !slices.Equal(topics, []string{"a"}) {
		t.Errorf("subscribedTopics = %q, %v, want a", topics, err)
	}
}
