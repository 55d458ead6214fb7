package client_test

import (
	"bytes"
	"context"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// This file tests the calls that are pipelined behind a response that exceeds MaxFrame.

const smallMaxFrame = 4 << 10

// An oversizer makes responses exceed smallMaxFrame. The mutex of the simulation guards it.
type oversizer struct {
	left    int      // how many more responses are too large
	batches [][]byte // that the broker has received
}

// padding returns the text for a string field of the next response.
func (o *oversizer) padding() kwire.NullString {
	if o.left == 0 {
		return kwire.NullString{}
	}
	o.left--
	return kwire.StringOf(strings.Repeat("x", smallMaxFrame))
}

// connectOversized returns a cluster that pipelines the calls of each API on one connection.
func (sim *simulation) connectOversized() (*kapi.Cluster, *oversizer) {
	o := new(oversizer)
	handleSimulated(sim, 0, func(r *simulatedRequest, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		err := sim.serveMetadata(r, req, resp)
		resp.Brokers[0].Rack = o.padding()
		return err
	})
	handleSimulated(sim, 0, func(_ *simulatedRequest, _ *kafka.DeleteTopicsRequest, resp *kafka.DeleteTopicsResponse) error {
		resp.Responses[0].ErrorMessage = o.padding()
		return nil
	})
	handleSimulated(sim, 0, func(r *simulatedRequest, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		o.batches = append(o.batches, bytes.Clone(req.TopicData[0].PartitionData[0].Records))
		resp.Responses[0].PartitionResponses[0].ErrorMessage = o.padding()
		return sim.serveProduce(r, req, resp)
	})

	c := sim.connectDistant(1)
	c.MaxFrame = smallMaxFrame
	return c, o
}

// behindOversized makes a call twice, and returns the error of the second, which is pipelined behind
// the first. The response to the first is too large.
func (sim *simulation) behindOversized(c *kapi.Cluster, o *oversizer, call clusterCall) error {
	mustCall(sim.t, c, call)
	wantAtMost(sim.t, "failed calls", burst(2, time.Minute, c, call), 0) // obtains a producer ID for each
	sim.update(func() { o.left, o.batches = 1, nil })

	ahead := make(chan error)
	go func() { ahead <- within(time.Minute, c, call) }()
	synctest.Wait()
	behind := within(time.Minute, c, call)

	WantError(sim.t, <-ahead, kwire.ErrBadLength)
	return behind
}

func callProduceRecord(ctx context.Context, c *kapi.Cluster) error {
	return ErrOf(c.Produce(ctx, "t", 0, Must(records.Build(nil, records.Record{}))))
}

func TestReadBehindOversizedResponseIsResent(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c, o := sim.connectOversized()
		WantError(t, sim.behindOversized(c, o, callMetadata), nil)
	})
}

// The simulation lacks InitProducerId, so it could not recognize a repeated batch. A resend would succeed.
func TestChangeBehindOversizedResponseIsNotResent(t *testing.T) {
	for name, call := range map[string]clusterCall{"DeleteTopics": callDeleteTopic, "Produce": callProduceRecord} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c, o := sim.connectOversized()

				err := sim.behindOversized(c, o, call)

				WantError(t, err, io.ErrUnexpectedEOF)
				WantErrorText(t, err, "an earlier response exceeded MaxFrame")
			})
		})
	}
}

func TestBatchBehindOversizedResponseKeepsItsNumbers(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		var lastID int64
		handleSimulated(sim, 0, func(_ *simulatedRequest, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
			lastID++
			resp.ProducerId, resp.ProducerEpoch = lastID, 0
			return nil
		})
		c, o := sim.connectOversized()

		WantError(t, sim.behindOversized(c, o, callProduceRecord), nil)

		sim.update(func() {
			if len(o.batches) != 2 { // the server drops only an exact copy
				t.Errorf("the broker stored the batches %x, want two", o.batches)
			}
		})
	})
}

func TestResendsEndIfEveryResponseIsOversized(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		const calls, attempts = 20, 4
		c, o := sim.connectOversized()
		sim.update(func() { o.left = 1000 })
		before := sim.count(kafka.KeyMetadata)

		if failed := burst(calls, time.Hour, c, callMetadata); failed != calls {
			t.Errorf("%d calls failed, want %d", failed, calls)
		}
		wantAtMost(t, "requests", sim.count(kafka.KeyMetadata)-before, calls*attempts)
	})
}
