// Package clients makes the same calls with kapi and with franz-go, both with default settings.
package clients

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// The calls are for partition 0 of this topic, whose leader is the broker Node.
const (
	Topic = "orders"
	Node  = 1
)

// TopicID is the ID of Topic.
var TopicID = kwire.UUID{1}

// Names lists the clients.
var Names = []string{"kapi", "franz-go"}

// A Client is safe for concurrent use. Each call sends one request and waits for its response.
type Client struct {
	Produce, ListOffsets func(context.Context) error
	Close                func()
}

// A DialFunc opens a connection. Nil means TCP.
type DialFunc = func(ctx context.Context, addr string) (net.Conn, error)

// Connect returns the client with the given name, once it has produced a batch.
func Connect(ctx context.Context, name, addr string, dial DialFunc) (Client, error) {
	batch, err := records.Build(nil, records.Record{Timestamp: time.Now().UnixMilli(), Value: make([]byte, 32)})
	if err != nil {
		return Client{}, err
	}

	connect := connectKapi
	if name == "franz-go" {
		connect = connectFranzGo
	}
	c, err := connect(ctx, addr, dial, batch)
	if err != nil {
		return Client{}, err
	}
	if err := errors.Join(c.Produce(ctx), c.ListOffsets(ctx)); err != nil {
		c.Close()
		return Client{}, err
	}
	return c, nil
}

func connectKapi(ctx context.Context, addr string, dial DialFunc, batch []byte) (Client, error) {
	cluster, err := kapi.Config{Addrs: []string{addr}, Dial: dial}.Connect(ctx)
	return Client{
		Produce: func(ctx context.Context) error {
			_, err := cluster.Produce(ctx, Topic, 0, batch)
			return err
		},
		ListOffsets: func(ctx context.Context) error {
			_, err := kapi.Ask(ctx, cluster, &kafka.ListOffsetsRequest{
				ReplicaId: -1,
				Topics: []kafka.ListOffsetsRequestTopic{{
					Name:       Topic,
					Partitions: []kafka.ListOffsetsRequestPartition{{CurrentLeaderEpoch: -1, Timestamp: -1}},
				}},
			})
			return err
		},
		Close: func() { cluster.Close() },
	}, err
}

// connectFranzGo uses Broker.Request, because franz-go's producer would join the calls into batches.
func connectFranzGo(_ context.Context, addr string, dial DialFunc, batch []byte) (Client, error) {
	options := []kgo.Opt{kgo.SeedBrokers(addr)}
	if dial != nil {
		options = append(options, kgo.Dialer(func(ctx context.Context, _, addr string) (net.Conn, error) {
			return dial(ctx, addr)
		}))
	}
	client, err := kgo.NewClient(options...)
	return Client{
		Produce: func(ctx context.Context) error {
			_, err := client.Broker(Node).Request(ctx, &kmsg.ProduceRequest{
				Acks: -1,
				Topics: []kmsg.ProduceRequestTopic{{
					Topic:      Topic,
					TopicID:    TopicID,
					Partitions: []kmsg.ProduceRequestTopicPartition{{Records: batch}},
				}},
			})
			return err
		},
		ListOffsets: func(ctx context.Context) error {
			_, err := client.Broker(Node).Request(ctx, &kmsg.ListOffsetsRequest{
				ReplicaID: -1,
				Topics: []kmsg.ListOffsetsRequestTopic{{
					Topic:      Topic,
					Partitions: []kmsg.ListOffsetsRequestTopicPartition{{CurrentLeaderEpoch: -1, Timestamp: -1}},
				}},
			})
			return err
		},
		Close: client.Close,
	}, err
}
