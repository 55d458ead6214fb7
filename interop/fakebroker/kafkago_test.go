package fakebroker_test

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"

	kafkago "github.com/segmentio/kafka-go"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// kafka-go's subscriptions claim version 1 but end after the user data. A proxy that uses
// kapi.TopicNames must rename their topics in both directions: the broker must see the new
// name, and the group's leader the old one, or it would assign no partitions.
func TestKafkaGoSubscriptionIsRenamed(t *testing.T) {
	b := fakebroker.NewUnstarted()
	b.AddTopic("tenant-orders", 2)
	subscriptions := make(chan []byte, 1)
	b.Before = func(_ *kafka.RequestHeader, req kwire.Message) error {
		if join, isJoin := req.(*kafka.JoinGroupRequest); isJoin && len(subscriptions) == 0 {
			subscriptions <- slices.Clone(join.Protocols[0].Metadata)
		}
		return nil
	}
	if err := b.Start("127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	defer b.Close()

	var proxies sync.WaitGroup
	defer proxies.Wait()
	group, err := kafkago.NewConsumerGroup(kafkago.ConsumerGroupConfig{
		ID:      "g",
		Brokers: []string{b.Addr().String()},
		Topics:  []string{"orders"},
		Dialer: &kafkago.Dialer{DialFunc: func(context.Context, string, string) (net.Conn, error) {
			client, proxy := net.Pipe()
			proxies.Go(func() {
				defer proxy.Close()
				if err := renameTopics(proxy, b); !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrClosedPipe) {
					t.Error(err)
				}
			})
			return client, nil
		}},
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

	if got := generation.Assignments; len(got["orders"]) != 2 {
		t.Errorf("got assignments %v, want both partitions of orders", got)
	}
	const want = "\x00\x01" + "\x00\x00\x00\x01" + "\x00\x0dtenant-orders" + "\xff\xff\xff\xff"
	if got := <-subscriptions; string(got) != want {
		t.Errorf("the broker got the subscription %q, want %q", got, want)
	}
}

// renameTopics answers the requests on conn from b, whose topics have the prefix "tenant-".
func renameTopics(conn net.Conn, b *fakebroker.Broker) error {
	const prefix = "tenant-"
	for {
		content, err := kwire.ReadFrame(conn, nil, 1<<20)
		if err != nil {
			return err
		}
		request, err := kapi.RequestFrame(content)
		if err != nil {
			return err
		}

		front, rest, err := kapi.TopicNames().Replace(nil, request, func(name *string) { *name = prefix + *name })
		if err != nil {
			return err
		}
		answer, err := b.Answer(append(front, rest...))
		if err != nil {
			return err
		}

		response, err := kapi.ResponseFrame(answer[4:], kafka.Key(request.Message.Info().APIKey), request.Version)
		if err != nil {
			return err
		}
		front, rest, err = kapi.TopicNames().Replace(nil, response, func(name *string) {
			*name = strings.TrimPrefix(*name, prefix)
		})
		if err != nil {
			return err
		}
		if err := kwire.WriteFrame(conn, front, rest); err != nil {
			return err
		}
	}
}
