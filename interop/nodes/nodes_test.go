package nodes_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kgen-go/kgen/kerror"
)

func (c *cluster) producer(t *testing.T, options ...kgo.Opt) *kgo.Client {
	t.Helper()
	client, err := kgo.NewClient(append(options,
		kgo.SeedBrokers(c.nodes[0].Addr().String()),
		kgo.DefaultProduceTopic(topicName),
		kgo.ProducerBatchMaxBytes(512), // so that several batches are in flight
		kgo.MetadataMinAge(10*time.Millisecond),
		kgo.RetryBackoffFn(func(int) time.Duration { return 10 * time.Millisecond }),
	)...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return client
}

func patiently(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	return ctx
}

// send writes n records, and returns their values.
func send(ctx context.Context, client *kgo.Client, name string, n int) (values []string, err error) {
	var all []*kgo.Record
	for i := range n {
		values = append(values, fmt.Sprint(name, ".", i))
		all = append(all, &kgo.Record{Key: make([]byte, 100), Value: []byte(values[i])})
	}
	return values, client.ProduceSync(ctx, all...).FirstErr()
}

// transact writes a transaction of several batches, and returns the values that it has committed.
func transact(t *testing.T, client *kgo.Client, name string, end kgo.TransactionEndTry) []string {
	t.Helper()
	ctx := patiently(t)
	if err := client.BeginTransaction(); err != nil {
		t.Fatalf("beginning %s: %v", name, err)
	}
	values, err := send(ctx, client, name, 12)
	if err != nil && end == kgo.TryCommit {
		t.Fatalf("writing %s: %v", name, err)
	}
	if err := client.EndTransaction(ctx, end); err != nil {
		t.Fatalf("ending %s: %v", name, err)
	}

	if end == kgo.TryAbort {
		return nil
	}
	return values
}

func (c *cluster) want(t *testing.T, values []string) {
	t.Helper()
	c.mu.Lock()
	defer c.mu.Unlock()
	if !slices.Equal(c.visible, values) {
		t.Errorf("a consumer gets %d records, want %d:\n%q", len(c.visible), len(values), c.visible)
	}
}

func TestIdempotentProducerFollowsTheLeader(t *testing.T) {
	t.Parallel()
	c := startCluster(t, false)

	values, err := send(patiently(t), c.producer(t), "plain", 150)

	if err != nil {
		t.Fatal(err)
	}
	c.want(t, values)
}

func forBothProtocols(t *testing.T, test func(*testing.T, *cluster)) {
	t.Parallel()
	for name, bumpsEpochs := range map[string]bool{"one_epoch": false, "epoch_for_each_transaction": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, startCluster(t, bumpsEpochs))
		})
	}
}

func TestTransactionsFollowTheLeader(t *testing.T) {
	forBothProtocols(t, func(t *testing.T, c *cluster) {
		client := c.producer(t, kgo.TransactionalID("copier"))

		var committed []string
		for i := range 9 {
			committed = append(committed, transact(t, client, fmt.Sprint(i), i%3 != 1)...)
		}

		c.want(t, committed)
		c.mu.Lock()
		defer c.mu.Unlock()
		if hasBumped := c.coordinator.epoch > 0; hasBumped != c.coordinator.bumpsEpochs {
			t.Errorf("the producer ends in epoch %d, and so has used the other protocol", c.coordinator.epoch)
		}
	})
}

// The producer asks twice for its next epoch. That must not look like two producers with one ID.
func TestTransactionsAfterALostEpoch(t *testing.T) {
	t.Parallel()
	c := startCluster(t, false)
	client := c.producer(t, kgo.TransactionalID("copier"))
	c.mu.Lock()
	c.injected = kerror.UnknownProducerId
	c.mu.Unlock()
	transact(t, client, "failed", kgo.TryAbort)

	var committed []string
	for i := range 6 {
		committed = append(committed, transact(t, client, fmt.Sprint(i), kgo.TryCommit)...)
	}

	c.want(t, committed)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.coordinator.repeats == 0 {
		t.Error("the producer has not repeated InitProducerId")
	}
}

// The server may close the connection of an old epoch, but the producer must still learn that it is fenced.
func TestReplacedProducerIsFencedByTheHandler(t *testing.T) {
	forBothProtocols(t, func(t *testing.T, c *cluster) {
		old, current := c.producer(t, kgo.TransactionalID("copier")), c.producer(t, kgo.TransactionalID("copier"))
		committed := transact(t, old, "before", kgo.TryCommit)
		committed = append(committed, transact(t, current, "after", kgo.TryCommit)...)

		if err := old.BeginTransaction(); err != nil {
			t.Fatal(err)
		}
		_, err := send(patiently(t), old, "fenced", 12)
		committed = append(committed, transact(t, current, "last", kgo.TryCommit)...)

		if !errors.Is(err, kerr.InvalidProducerEpoch) {
			t.Errorf("the replaced producer got %v, want INVALID_PRODUCER_EPOCH", err)
		}
		c.want(t, committed)
	})
}
