package slowstorage_test

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

const (
	nodeID    = 1
	topicName = "orders"
)

// A broker has one topic and naive handlers: they know nothing of sequence numbers.
type broker struct {
	server    kapi.Server
	storage   *storage
	handler   handler
	failure   failure
	producers atomic.Int64
}

// A handler is a way to serve a Produce request.
type handler func(w *write) error

func blocking(w *write) error {
	w.upload()
	return w.commit()
}

func laterWithEarlier(w *write) error {
	w.upload()
	return kapi.Later(func(earlier error) error {
		if earlier != nil {
			return earlier
		}
		return w.commit()
	})
}

func laterIgnoringEarlier(w *write) error {
	w.upload()
	return kapi.Later(func(error) error { return w.commit() })
}

// blockingInLater gains nothing, but relies on the order in which the server calls the functions.
func blockingInLater(w *write) error {
	return kapi.Later(func(earlier error) error {
		if earlier != nil {
			return earlier
		}
		return blocking(w)
	})
}

// A failure is how a handler reports a failed batch. Only one field is set.
type failure struct {
	code kerror.Code // for its partition; the request's other batches are stored
	err  error       // for the whole request
}

var (
	partitionCode = failure{code: kerror.KafkaStorageError}
	returnedCode  = failure{err: fmt.Errorf("uploading: %w", kerror.NotLeaderOrFollower.Err())}
	plainError    = failure{err: errors.New("the storage is unavailable")}
)

func startBroker(tb testing.TB, s *storage, h handler, f failure) *broker {
	b := &broker{storage: s, handler: h, failure: f}
	b.server.Log = func(err error) {
		if !errors.Is(err, plainError.err) {
			tb.Log(err)
		}
	}
	kapi.Handle(&b.server, b.metadata)
	kapi.Handle(&b.server, b.initProducerID)
	kapi.Handle(&b.server, b.produce)

	if err := b.server.Start("127.0.0.1:0"); err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { b.server.Close() })
	return b
}

func (b *broker) addr() string { return b.server.Addr().String() }

func (b *broker) metadata(_ *kapi.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
	addr := b.server.Addr()
	node := kwire.Add(&resp.Brokers)
	node.NodeId, node.Host, node.Port = nodeID, addr.IP.String(), int32(addr.Port)
	resp.ClusterId, resp.ControllerId = kwire.StringOf("slow"), nodeID

	logs, _ := b.storage.contents()
	for i := range resp.Topics {
		topic := &resp.Topics[i]
		topic.Name, topic.TopicId = kwire.StringOf(topicName), kwire.UUID{1}
		for index := range logs {
			p := kwire.Add(&topic.Partitions)
			p.PartitionIndex, p.LeaderId = int32(index), nodeID
			p.ReplicaNodes, p.IsrNodes = []int32{nodeID}, []int32{nodeID}
		}
	}
	return nil
}

func (b *broker) initProducerID(_ *kapi.RequestHeader, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
	resp.ProducerId, resp.ProducerEpoch = b.producers.Add(1), 0
	return nil
}

func (b *broker) produce(_ *kapi.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
	w := &write{broker: b}
	for i, topic := range req.TopicData {
		for j, partition := range topic.PartitionData {
			keys, err := keysOf(partition.Records)
			if err != nil {
				return err
			}
			w.batches = append(w.batches, &batch{partition: partition.Index, keys: keys})
			w.results = append(w.results, &resp.Responses[i].PartitionResponses[j])
		}
	}
	return b.handler(w)
}

func keysOf(data []byte) (keys []int, _ error) {
	for record, err := range records.Iterate(data, nil) {
		if err != nil {
			return nil, err
		}
		key, err := strconv.Atoi(string(record.Key))
		if err != nil {
			return nil, err
		}
		keys = append(keys, key)
	}
	return keys, nil
}

// A write stores the batches of one request.
type write struct {
	broker  *broker
	batches []*batch
	results []*kafka.ProduceResponsePartitionProduceResponse // one for each batch
	flushed <-chan struct{}
}

func (w *write) upload() { w.flushed = w.broker.storage.start(w.batches) }

// commit waits for the upload, stores the batches and fills in their results.
func (w *write) commit() error {
	<-w.flushed
	failure := w.broker.failure
	if failure.err != nil && slices.ContainsFunc(w.batches, func(b *batch) bool { return b.failed }) {
		return failure.err
	}

	for i, b := range w.batches {
		if b.failed {
			w.results[i].ErrorCode = failure.code
		} else {
			w.results[i].BaseOffset = w.broker.storage.commit(b)
		}
	}
	return nil
}
