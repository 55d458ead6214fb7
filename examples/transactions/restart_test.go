package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// errHangUp has no error code, so a handler that returns it closes the connection.
var errHangUp = errors.New("the broker shuts down")

func TestShouldRestart(t *testing.T) {
	for name, test := range map[string]struct {
		err  error
		want bool
	}{
		"closed between responses": {io.EOF, true},
		"closed inside a response": {io.ErrUnexpectedEOF, true},
		"failed earlier":           {net.ErrClosed, true},
		"dead broker":              {&net.OpError{Op: "dial", Err: errors.New("refused")}, true},
		"silent broker":            {os.ErrDeadlineExceeded, true},
		"slow dial":                {context.DeadlineExceeded, true},
		"moved leader":             {kerror.NotLeaderOrFollower.Err(), true},
		"recreated input":          {errRecreated, true},
		"fenced":                   {kerror.ProducerFenced.Err(), false},
		"old epoch":                {kerror.InvalidProducerEpoch.Err(), false},
		"late commit":              {kerror.InvalidTxnState.Err(), false},
		"expired ID":               {kerror.InvalidProducerIdMapping.Err(), false},
		"deleted records":          {kerror.OffsetOutOfRange.Err(), false},
		"large batch":              {kerror.MessageTooLarge.Err(), false},
		"malformed response":       {kwire.ErrShortBuffer, false},
		"canceled":                 {context.Canceled, false},
	} {
		t.Run(name, func(t *testing.T) {
			err := fmt.Errorf("a request: %w", test.err)

			if got := shouldRestart(err); got != test.want {
				t.Errorf("shouldRestart(%v) = %t, want %t", err, got, test.want)
			}
		})
	}
}

// A decompressor reports truncated data with the same error as a closed connection.
func TestCorruptBatchDoesNotRestart(t *testing.T) {
	batch, _, err := records.ReadBatch(transactionalBatch(t, 1, records.BuilderOptions{Codec: records.Gzip}, records.Record{}), nil)
	must(t, err)
	batch.Payload = batch.Payload[:5]
	data, err := batch.AppendTo(nil)
	must(t, err)

	_, _, err = committedRecords(&kafka.FetchResponsePartitionData{Records: data}, 0)

	if err == nil || shouldRestart(err) {
		t.Errorf("committedRecords() = %v, want an error that stops the copier", err)
	}
}

// The broker closes the connection at one request of the first run, and fences the second run.
func TestCopierRestartsAfterClosedConnection(t *testing.T) {
	for name, hangUp := range map[string]func(*kapi.Server){
		"Fetch":           hangUpAt[*kafka.FetchRequest],
		"Produce":         hangUpAt[*kafka.ProduceRequest],
		"TxnOffsetCommit": hangUpAt[*kafka.TxnOffsetCommitRequest],
		"EndTxn":          hangUpAt[*kafka.EndTxnRequest],
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, _ := scripted(kerror.None)
			var runs atomic.Int32
			kapi.Handle(&b.Server, func(_ *kafka.RequestHeader, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
				if runs.Add(1) > 1 {
					return kerror.ProducerFenced.Err()
				}
				resp.ProducerId = 7
				return nil
			})
			kapi.Handle(&b.Server, func(*kafka.RequestHeader, *kafka.TxnOffsetCommitRequest, *kafka.TxnOffsetCommitResponse) error {
				return nil
			})
			hangUp(&b.Server)

			b.AddTopic("copies", 1)
			config := kapi.Config{Addrs: []string{start(t, b)}}
			must(t, b.AddRecords("orders", 0, records.Record{Timestamp: 1}))

			err := keepCopying(t.Context(), config, "copier", orders, partition{"copies", 0})

			if !errors.Is(err, kerror.ProducerFenced.Err()) || runs.Load() != 2 {
				t.Errorf("keepCopying() = %v after %d runs, want PRODUCER_FENCED after 2", err, runs.Load())
			}
		})
	}
}

// hangUpAt makes a server close the connection at each request of one API.
func hangUpAt[Req kapi.Request[Resp], Resp kwire.Message](s *kapi.Server) {
	kapi.Handle(s, func(*kafka.RequestHeader, Req, Resp) error { return errHangUp })
}

func TestCopierStopsAtCallersDeadline(t *testing.T) {
	b, _ := scripted(kerror.None)
	ctx, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()

	err := keepCopying(ctx, kapi.Config{Addrs: []string{start(t, b)}}, "copier", orders, partition{"copies", 0})

	if !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("keepCopying() = %v, want %v", err, context.DeadlineExceeded)
	}
}
