// Package datapath has the workloads for benchmarks of consumers and producers,
// and implements them with kgen and franz-go.
package datapath

import (
	"fmt"
	"math/rand/v2"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// Every request and response has one batch for each partition of one topic.
const (
	Topic      = "orders"
	Partitions = 4
	// valueBytes is the total size of the values in a batch.
	valueBytes = 64 << 10
)

// TopicID identifies Topic in current versions.
var TopicID = kwire.UUID{15: 2}

// The versions that the benchmarks use, unless a client does not support them.
const (
	FetchVersion   = 18
	ProduceVersion = 13
)

// Codecs lists the compression codecs.
var Codecs = []records.Codec{records.None, records.Gzip, records.Snappy, records.LZ4, records.Zstd}

// A Workload describes the batches in a request or response.
type Workload struct {
	Codec     records.Codec
	ValueSize int
	Headers   bool // whether each record has two headers
}

// Workloads returns the workloads with the given codecs.
func Workloads(codecs ...records.Codec) []Workload {
	var all []Workload
	for _, codec := range codecs {
		for _, size := range []int{100, 1 << 10} {
			all = append(all, Workload{codec, size, false}, Workload{codec, size, true})
		}
	}
	return all
}

// String returns a name such as "snappy-100" or "zstd-1024-headers".
func (w Workload) String() string {
	name := fmt.Sprintf("%v-%d", w.Codec, w.ValueSize)
	if w.Headers {
		name += "-headers"
	}
	return name
}

// BatchLen returns the number of records in a batch.
func (w Workload) BatchLen() int { return valueBytes / w.ValueSize }

// Records returns the records of a partition. Half of each value is repetitive text,
// and half is random letters.
func (w Workload) Records(partition int) []records.Record {
	random := rand.New(rand.NewPCG(1, uint64(partition)))
	recs := make([]records.Record, w.BatchLen())
	for i := range recs {
		text := fmt.Appendf(nil, "record %d of a batch with text that repeats itself; ", i)
		value := make([]byte, w.ValueSize)
		for j := range value {
			if j < len(value)/2 {
				value[j] = text[j%len(text)]
			} else {
				value[j] = 'a' + byte(random.IntN(26))
			}
		}

		recs[i] = records.Record{
			Offset:    int64(i),
			Timestamp: 1_700_000_000_000 + int64(i),
			Key:       fmt.Appendf(nil, "key-%d", random.IntN(1000)),
			Value:     value,
		}
		if w.Headers {
			recs[i].Headers = []records.Header{
				{Key: "content-type", Value: []byte("text/plain")},
				{Key: "trace-id", Value: fmt.Appendf(nil, "%016x", random.Uint64())},
			}
		}
	}
	return recs
}

// plainBatch returns the uncompressed batch of a partition.
func (w Workload) plainBatch(partition int) records.Batch {
	data := must(records.Build(nil, w.Records(partition)...))
	batch, _, err := records.ReadBatch(data, nil)
	return must(batch, err)
}

// javaBatch returns the batch of a partition in the layout of Kafka's Java producer.
func (w Workload) javaBatch(partition int) []byte {
	batch := w.plainBatch(partition)
	batch.Attributes = batch.Attributes.WithCodec(w.Codec)
	batch.Payload = compressAsJava(w.Codec, batch.Payload)
	return must(batch.AppendTo(nil))
}

// sizePrefix is the length of the size at the start of a frame.
const sizePrefix = 4

// FetchFrame returns a Fetch response frame without its size.
func (w Workload) FetchFrame(version int16) []byte {
	topic := kafka.FetchResponseFetchableTopicResponse{Topic: Topic, TopicId: TopicID}
	for i := range Partitions {
		p := kwire.Add(&topic.Partitions)
		p.PartitionIndex, p.Records = int32(i), w.javaBatch(i)
	}

	resp := kafka.NewFetchResponse()
	resp.Responses = append(resp.Responses, topic)
	return must(kafka.AppendResponse(nil, 1, resp, version))[sizePrefix:]
}

// ClientID is in the header of every request.
const ClientID = "bench"

// newProduceRequest returns a request with all partitions but no records.
func newProduceRequest() *kafka.ProduceRequest {
	req := kafka.NewProduceRequest()
	req.Acks, req.TimeoutMs = -1, 30_000
	topic := kwire.Add(&req.TopicData)
	topic.Name, topic.TopicId = Topic, TopicID
	for i := range Partitions {
		kwire.Add(&topic.PartitionData).Index = int32(i)
	}
	return req
}

// must panics if there is an error. The workloads are fixed, and tested.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
