package fakebroker

import (
	"context"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// A lossyConn ends in place of the next response once loses is set.
type lossyConn struct {
	net.Conn
	loses *atomic.Bool
}

func (c lossyConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if n > 0 && c.loses.Swap(false) {
		return 0, io.EOF
	}
	return n, err
}

// lossyCluster starts b, and connects to it through lossyConns.
func lossyCluster(t *testing.T, b *Broker, loses *atomic.Bool) *kapi.Cluster {
	t.Helper()
	addr := dial(t, b).RemoteAddr().String()
	cluster, err := kapi.Config{Addrs: []string{addr}, Dial: func(context.Context, string) (net.Conn, error) {
		conn, err := net.Dial("tcp", addr)
		return lossyConn{conn, loses}, err
	}}.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cluster.Close() })
	return cluster
}

func produceOne(t *testing.T, cluster *kapi.Cluster, from *records.Producer) error {
	t.Helper()
	batch, err := records.Build(&records.BuilderOptions{Producer: from}, records.Record{Timestamp: 1})
	if err != nil {
		t.Fatal(err)
	}
	_, err = cluster.Produce(t.Context(), "orders", 0, batch)
	return err
}

func TestBatchIsStoredOnceAfterALostResponse(t *testing.T) {
	b := NewUnstarted()
	b.AddTopic("orders", 1)
	var loses atomic.Bool
	attempts := 0
	b.BeforePartition = func(api kafka.Key, _ string, _ int32) kerror.Code {
		if api == kafka.KeyProduce {
			attempts++
			loses.Store(attempts == 1)
		}
		return kerror.None
	}
	cluster := lossyCluster(t, b, &loses)

	err := produceOne(t, cluster, nil)

	if _, end, _ := cluster.Offsets(t.Context(), "orders", 0); err != nil || end != 1 {
		t.Errorf("Produce returned %v, and the partition has %d records; want 1", err, end)
	}
}

// Cluster.Produce retries the server's own refusal of a gap.
func TestGapIsRefusedForGood(t *testing.T) {
	const ok, gap = kerror.None, kerror.OutOfOrderSequenceNumber
	b := NewUnstarted()
	b.AddTopic("orders", 1)
	var injected atomic.Int32
	b.BeforePartition = func(kafka.Key, string, int32) kerror.Code { return kerror.Code(injected.Load()) }
	cluster := lossyCluster(t, b, new(atomic.Bool))

	for i, step := range []struct {
		epoch        int16
		sequence     int32
		inject, want kerror.Code
	}{
		{0, 3, ok, ok}, // an unknown producer starts anywhere
		{0, 4, kerror.UnknownProducerId, kerror.UnknownProducerId},
		{0, 5, ok, gap},
		{0, 4, ok, ok},
		{0, 5, ok, ok},
		{1, 6, ok, gap},
		{1, 0, ok, ok},
	} {
		injected.Store(int32(step.inject))
		err := produceOne(t, cluster, &records.Producer{ID: 7, Epoch: step.epoch, BaseSequence: step.sequence})
		if !errors.Is(err, step.want.Err()) {
			t.Errorf("step %d: got %v, want %v", i, err, step.want)
		}
	}
}
