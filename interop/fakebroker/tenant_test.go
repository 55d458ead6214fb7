package fakebroker_test

import (
	"context"
	"testing"

	"github.com/IBM/sarama"
	kafkago "github.com/segmentio/kafka-go"

	"github.com/kgen-go/kgen/kapi"
)

// startTenant returns the address of a tenant's gateway for a broker with the topic orders.
func startTenant(t *testing.T) string {
	t.Helper()
	server := &kapi.Server{Lenient: true, Log: func(err error) { t.Log(err) }}
	err := server.Forward(kapi.Gateway{
		Addrs:  []string{start(t, "red.orders").Addr().String()},
		Tenant: func(context.Context) string { return "red" },
	})
	if err != nil {
		t.Fatal(err)
	}

	if err := server.Start("127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	return server.Addr().String()
}

// A tenant's gateway rejects subscriptions that it cannot read, and each client writes its own.
func TestClientsJoinAsTenant(t *testing.T) {
	t.Run("franz-go", func(t *testing.T) { franz(t, startTenant(t), "orders") })
	t.Run("sarama", func(t *testing.T) { consume(t, startTenant(t), sarama.MaxVersion) })

	t.Run("kafka-go", func(t *testing.T) {
		group, err := kafkago.NewConsumerGroup(kafkago.ConsumerGroupConfig{
			ID:      "g",
			Brokers: []string{startTenant(t)},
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
		if got := generation.Assignments; len(got["orders"]) != 2 {
			t.Errorf("got assignments %v, want both partitions of orders", got)
		}
	})
}
