package main

import (
	"context"
	"errors"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// The ways to end a transaction.
const commit, abort = true, false

type partition struct {
	topic string
	index int32
}

// A producer runs one transaction at a time. After an error, replace it with a new one.
type producer struct {
	cluster         *kapi.Cluster
	transactionalID string
	id              int64
	epoch           int16
	sequences       map[partition]int32 // of the next record
}

// newProducer fences any earlier producer with this ID, and aborts its open transaction.
func newProducer(ctx context.Context, cluster *kapi.Cluster, transactionalID string) (*producer, error) {
	req := kafka.NewInitProducerIdRequest()
	req.TransactionalId = kwire.StringOf(transactionalID)
	req.TransactionTimeoutMs = 60_000 // Kafka rejects the default, 0
	resp, err := kapi.Ask(ctx, cluster, req)
	if err != nil {
		return nil, err
	}

	return &producer{
		cluster:         cluster,
		transactionalID: transactionalID,
		id:              resp.ProducerId,
		epoch:           resp.ProducerEpoch,
		sequences:       map[partition]int32{},
	}, nil
}

// produce writes values as one batch. It starts a transaction unless one is open.
func (p *producer) produce(ctx context.Context, to partition, values ...string) error {
	var recs []records.Record
	for _, value := range values {
		recs = append(recs, records.Record{Timestamp: time.Now().UnixMilli(), Value: []byte(value)})
	}
	batch, err := records.Build(&records.BuilderOptions{
		Producer:      &records.Producer{ID: p.id, Epoch: p.epoch, BaseSequence: p.sequences[to]},
		Transactional: true,
	}, recs...)
	if err != nil {
		return err
	}

	req := kafka.NewProduceRequest()
	req.TransactionalId = kwire.StringOf(p.transactionalID)
	req.Acks, req.TimeoutMs = -1, 20_000
	topic := kwire.Add(&req.TopicData)
	topic.Name = to.topic
	data := kwire.Add(&topic.PartitionData)
	data.Index, data.Records = to.index, batch
	if err := sendToLeader(ctx, p.cluster, to, req); err != nil {
		return err
	}

	p.sequences[to] += int32(len(recs))
	return nil
}

// end commits or aborts the open transaction. Kafka rejects a commit with
// INVALID_TXN_STATE if nothing was produced.
func (p *producer) end(ctx context.Context, committed bool) error {
	req := kafka.NewEndTxnRequest()
	req.TransactionalId, req.Committed = p.transactionalID, committed
	req.ProducerId, req.ProducerEpoch = p.id, p.epoch
	resp, err := kapi.Ask(ctx, p.cluster, req)
	if err != nil {
		return err
	}

	p.id, p.epoch = resp.ProducerId, resp.ProducerEpoch
	clear(p.sequences) // they restart at 0 with each epoch
	return nil
}

// requireTransactionsV2 returns an error if the cluster has the older protocol, in which
// a producer must send AddPartitionsToTxn, and EndTxn returns no epoch.
func requireTransactionsV2(ctx context.Context, cluster *kapi.Cluster) error {
	conn, err := cluster.Any(ctx)
	if err != nil {
		return err
	}

	// Version considers the cluster's transaction.version as well as the broker's versions.
	if version, err := conn.Version(kafka.NewEndTxnRequest()); err != nil || version < 5 {
		return errors.New("this producer needs Kafka 4.0 or later, with transaction.version 2")
	}
	return nil
}
