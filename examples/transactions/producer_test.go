package main

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
)

var orders = partition{"orders", 0}

// connect starts a broker, and returns a cluster for it.
func connect(t *testing.T, b *fakebroker.Broker) *kapi.Cluster {
	t.Helper()
	cluster, err := kapi.Connect(t.Context(), start(t, b), "test")
	must(t, err)
	t.Cleanup(func() { cluster.Close() })
	return cluster
}

// startProducer starts a broker, and returns a producer for it.
func startProducer(t *testing.T, b *fakebroker.Broker) *producer {
	t.Helper()
	p, err := newProducer(t.Context(), connect(t, b), "test")
	must(t, err)
	return p
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantRequests(t *testing.T, got *[]string, want ...string) {
	t.Helper()
	if d := cmp.Diff(want, *got); d != "" {
		t.Errorf("requests (-want +got):\n%s", d)
	}
}

func TestSequenceCountsAllEarlierRecords(t *testing.T) {
	b, requests := scripted(kerror.None)
	p := startProducer(t, b)

	for range 3 {
		must(t, p.produce(t.Context(), orders, "a", "b"))
	}

	wantRequests(t, requests, "7/32766 sequence 0", "7/32766 sequence 2", "7/32766 sequence 4")
}

func TestProduceSplitsValuesThatExceedOneBatch(t *testing.T) {
	b, requests := scripted(kerror.None)
	p := startProducer(t, b)
	large := strings.Repeat("x", 400_000)

	must(t, p.produce(t.Context(), orders, large, large, large))
	must(t, p.produce(t.Context(), orders, "small"))

	wantRequests(t, requests, "7/32766 sequence 0", "7/32766 sequence 1", "7/32766 sequence 3")
}

func TestIdleRoundsSendNothing(t *testing.T) {
	b, requests := scripted(kerror.None)
	p := startProducer(t, b)

	for _, values := range [][]string{nil, {"a"}, nil} {
		must(t, p.produce(t.Context(), orders, values...))
		must(t, p.end(t.Context(), commit))
	}

	wantRequests(t, requests, "7/32766 sequence 0", "7/32766 committed true")
}

func TestAbortAfterFailedProduce(t *testing.T) {
	b, requests := scripted(kerror.TransactionAbortable)
	p := startProducer(t, b)
	if err := p.produce(t.Context(), orders, "a"); err == nil {
		t.Fatal("produce() succeeded, want the broker's error")
	}

	must(t, p.end(t.Context(), abort))

	wantRequests(t, requests, "7/32766 sequence 0", "7/32766 committed false")
}

func TestEndAgainAfterLostResponse(t *testing.T) {
	b, _ := scripted(kerror.None)
	epochs := make(chan int16, 2)
	kapi.Handle(&b.Server, func(_ *kafka.RequestHeader, req *kafka.EndTxnRequest, _ *kafka.EndTxnResponse) error {
		epochs <- req.ProducerEpoch
		if len(epochs) == 1 {
			return errors.New("hang up")
		}
		return nil
	})
	p := startProducer(t, b)
	must(t, p.produce(t.Context(), orders, "a"))

	first := p.end(t.Context(), commit)
	second := p.end(t.Context(), commit)

	if first == nil || second != nil || len(epochs) != 2 {
		t.Fatalf("end() = %v and then %v, with %d requests; want an error and then nil, with 2", first, second, len(epochs))
	}
	if sent, resent := <-epochs, <-epochs; sent != resent {
		t.Errorf("the second request has epoch %d, want %d", resent, sent)
	}
}
