package nodes_test

import (
	"context"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// transactionalProducer is the producer ID of the only transactional ID.
const transactionalProducer = 1000

// A coordinator is the state of that ID.
type coordinator struct {
	bumpsEpochs bool
	epoch       int16
	pending     []string // the values of the open transaction
	others      int64    // counts the producers without transactions
	repeats     int      // counts the requests for an epoch that the producer already had got
}

// initProducerID loses the response with which a running producer first gets a new epoch.
func (c *cluster) initProducerID(ctx context.Context, _ *kapi.RequestHeader, req *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
	co := &c.coordinator
	if !req.TransactionalId.Valid {
		co.others++
		resp.ProducerId, resp.ProducerEpoch = co.others, 0
		return nil
	}

	isRunning := req.ProducerId == transactionalProducer
	if isRunning && req.ProducerEpoch == co.epoch-1 {
		co.repeats++
	} else {
		co.epoch, co.pending = co.epoch+1, nil
		if isRunning {
			loseResponse(ctx)
		}
	}
	resp.ProducerId, resp.ProducerEpoch = transactionalProducer, co.epoch
	return nil
}

func (c *cluster) endTxn(h *kapi.RequestHeader, req *kafka.EndTxnRequest, resp *kafka.EndTxnResponse) error {
	co := &c.coordinator
	if req.ProducerEpoch != co.epoch {
		return kerror.ProducerFenced.Err()
	}

	if req.Committed {
		c.visible = append(c.visible, co.pending...)
	}
	co.pending = nil
	if co.bumpsEpochs && h.RequestApiVersion >= 5 {
		co.epoch++
		resp.ProducerId, resp.ProducerEpoch = transactionalProducer, co.epoch
	}
	return c.appendMarker()
}

// appendMarker appends a batch with the header of a transaction's marker. Nothing reads its record.
func (c *cluster) appendMarker() error {
	data, err := records.Build(nil, records.Record{})
	if err != nil {
		return err
	}
	marker, _, err := records.ReadBatch(data, nil)
	if err != nil {
		return err
	}

	marker.Attributes |= records.Transactional | records.Control
	marker.ProducerID, marker.ProducerEpoch = transactionalProducer, c.coordinator.epoch
	if data, err = marker.AppendTo(nil); err != nil {
		return err
	}
	_, err = c.log.Append(data)
	return err
}
