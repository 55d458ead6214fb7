package limits

// This file has the requests and the handlers of the trials in flood_test.go.

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// distinctName returns a name of the given length. A server may drop those that repeat.
func distinctName(i, length int) string { return fmt.Sprintf("%0*d", length, i) }

// fullGroupIDs fills the limits on elements and on text.
func fullGroupIDs(s scale) []byte {
	req := kafka.NewStreamsGroupDescribeRequest()
	for i := range s.elements {
		req.GroupIds = append(req.GroupIds, distinctName(i, s.text/s.elements-2))
	}
	return frameOf(req, 0)
}

func fullTopicNames(s scale) []byte {
	req := kafka.NewCreateTopicsRequest()
	for i := range s.elements {
		kwire.Add(&req.Topics).Name = distinctName(i, s.text/s.elements-11)
	}
	return frameOf(req, 7)
}

func manyPartitions(s scale) []byte {
	req := kafka.NewFetchRequest()
	topic := kwire.Add(&req.Topics)
	for i := range s.elements - 1 {
		kwire.Add(&topic.Partitions).Partition = int32(i)
	}
	return frameOf(req, 18)
}

// fullProduce fills the limits on elements, on text and on the frame. Each topic has a valid batch of an
// idempotent producer, which the server must remember, and the first batch is also costly to decompress.
func fullProduce(s scale) []byte {
	const topicOverhead, batchOverhead = 12, 72
	topics, first := s.elements/2, gzipBatch(1, s.decompressed, 0)
	options := &records.BuilderOptions{Producer: &records.Producer{ID: 1}}
	nameSize := s.text/topics - topicOverhead
	valueSize := (s.frame-len(first))/topics - nameSize - topicOverhead - batchOverhead
	batch := must(records.Build(options, records.Record{Value: make([]byte, valueSize)}))

	req := &kafka.ProduceRequest{Acks: -1}
	for i := range topics {
		topic := kwire.Add(&req.TopicData)
		topic.Name = distinctName(i, nameSize)
		kwire.Add(&topic.PartitionData).Records = batch
	}
	req.TopicData[0].PartitionData[0].Records = first
	return frameOf(req, 9)
}

func compressedZeros(s scale) []byte { return produceFrame(gzipBatch(1, s.decompressed, 0)) }

// compressedHeaders has a million empty headers in each record.
func compressedHeaders(s scale) []byte {
	return produceFrame(gzipBatch(s.decompressed/(2*megabyte), 0, 1_000_000))
}

func produceFrame(batch []byte) []byte {
	req := &kafka.ProduceRequest{Acks: -1}
	topic := kwire.Add(&req.TopicData)
	topic.Name = "orders"
	kwire.Add(&topic.PartitionData).Records = batch
	return frameOf(req, 9)
}

// gzipBatch returns a valid batch in which each record has a value of zeros, and empty headers.
func gzipBatch(count, valueSize, headers int) []byte {
	var payload bytes.Buffer
	w := gzip.NewWriter(&payload)
	for i := range count {
		rec := binary.AppendVarint([]byte{0, 0}, int64(i)) // attributes and deltas
		rec = binary.AppendVarint(append(rec, 1), int64(valueSize))
		rec = binary.AppendVarint(append(rec, make([]byte, valueSize)...), int64(headers))
		rec = append(rec, make([]byte, 2*headers)...)
		w.Write(binary.AppendVarint(nil, int64(len(rec))))
		w.Write(rec)
	}
	check(w.Close())

	plain := must(records.Build(&records.BuilderOptions{Codec: records.Gzip}, make([]records.Record, count)...))
	batch, _, err := records.ReadBatch(plain, nil)
	check(err)
	batch.Payload = payload.Bytes()
	return must(batch.AppendTo(nil))
}

func backlogFetch(s scale) []byte {
	req := kafka.NewFetchRequest()
	req.MaxBytes = int32(s.fetch)
	topic := kwire.Add(&req.Topics)
	topic.Topic = "orders"
	kwire.Add(&topic.Partitions).PartitionMaxBytes = req.MaxBytes
	return frameOf(req, 12)
}

// backlogShareFetch asks for a response that the server cannot cut.
func backlogShareFetch(s scale) []byte {
	req := kafka.NewShareFetchRequest()
	req.MaxBytes = int32(s.fetch)
	return frameOf(req, 1)
}

func refuse[Req, Resp any](*kapi.RequestHeader, Req, Resp) error { return kerror.NotController.Err() }

func refuseAll(s *kapi.Server, _ scale) {
	kapi.Handle(s, refuse[*kafka.StreamsGroupDescribeRequest, *kafka.StreamsGroupDescribeResponse])
	kapi.Handle(s, refuse[*kafka.FindCoordinatorRequest, *kafka.FindCoordinatorResponse])
	kapi.Handle(s, refuse[*kafka.FetchRequest, *kafka.FetchResponse])
	kapi.Handle(s, refuse[*kafka.CreateTopicsRequest, *kafka.CreateTopicsResponse])
}

const storedBatchSize = 500_000

// serveAll checks batches as the manual does, and serves all consumers from one log, without a copy.
func serveAll(s *kapi.Server, size scale) {
	kapi.Handle(s, describeStreamsGroups)
	kapi.Handle(s, func(_ *kapi.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		for i, topic := range req.TopicData {
			for j, partition := range topic.PartitionData {
				if _, err := records.CheckProduce(partition.Records); err != nil {
					return err // which fails the trial, because it would not be the costliest
				}
				resp.Responses[i].PartitionResponses[j].BaseOffset = 0
			}
		}
		return nil
	})

	stored := sync.OnceValue(func() []byte {
		batch := must(records.Build(nil, records.Record{Value: make([]byte, storedBatchSize)}))
		return bytes.Repeat(batch, size.fetch/len(batch))
	})
	read := func(maxBytes int32) []byte { return stored()[:min(len(stored()), int(maxBytes))] }
	kapi.Handle(s, func(_ *kapi.RequestHeader, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		resp.Responses[0].Partitions[0].Records = read(req.MaxBytes)
		return nil
	})
	kapi.Handle(s, func(_ *kapi.RequestHeader, req *kafka.ShareFetchRequest, resp *kafka.ShareFetchResponse) error {
		kwire.Add(&kwire.Add(&resp.Responses).Partitions).Records = read(req.MaxBytes)
		return nil
	})
}

func serveWithLock(s *kapi.Server, size scale) {
	s.Lock = new(sync.Mutex)
	serveAll(s, size)
}

// Doubling a buffer up to the limit would take four times as much.
func TestCheckProduceTakesLittleMoreThanTheBatch(t *testing.T) {
	if testing.Short() || alloc.Race {
		t.Skip("it compresses 128 MiB")
	}
	batch := gzipBatch(1, full.decompressed, 0)

	var err error
	got := alloc.Bytes(func() { _, err = records.CheckProduce(batch) })

	if err != nil || got > 256*megabyte {
		t.Errorf("CheckProduce has allocated %d MiB, with the result %v", got/megabyte, err)
	}
}
