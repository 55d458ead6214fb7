// Package saramapeer adds sarama to the benchmarks. It uses a copy of sarama
// that exports the codec, so only the benchmark command can build it.
package saramapeer

import (
	"time"

	"github.com/kgen-go/kgen/interop/bench/datapath"
	"github.com/kgen-go/kgen/interop/bench/thirdparty/sarama"
)

// sarama has no topic IDs, so it gets versions with names.
const (
	fetchVersion   = 12
	produceVersion = 10
)

// Client adds sarama to the benchmarks of the data path.
var Client = datapath.Client{Name: "sarama", Consume: consume, Produce: produce}

func consume(w datapath.Workload) func() (int, error) {
	frame := w.FetchFrame(fetchVersion)
	return func() (size int, err error) {
		var resp sarama.FetchResponse
		if err := sarama.BenchDecode(frame[datapath.ResponseHeaderSize:], &resp, fetchVersion); err != nil {
			return 0, err
		}

		for _, p := range resp.Blocks[datapath.Topic] {
			for _, rec := range p.RecordsSet[0].RecordBatch.Records {
				size += len(rec.Key) + len(rec.Value)
				for _, h := range rec.Headers {
					size += len(h.Key) + len(h.Value)
				}
			}
		}
		return size, nil
	}
}

func produce(w datapath.Workload) func() ([][]byte, error) {
	var batches [datapath.Partitions]sarama.RecordBatch
	for i := range batches {
		recs := w.Records(i)
		batch := sarama.RecordBatch{
			Version:          2,
			Codec:            sarama.CompressionCodec(w.Codec),
			CompressionLevel: sarama.CompressionLevelDefault,
			LastOffsetDelta:  int32(len(recs) - 1),
			FirstTimestamp:   time.UnixMilli(recs[0].Timestamp),
			MaxTimestamp:     time.UnixMilli(recs[len(recs)-1].Timestamp),
			ProducerID:       -1,
			ProducerEpoch:    -1,
			FirstSequence:    -1,
		}

		for _, rec := range recs {
			delta := time.UnixMilli(rec.Timestamp).Sub(batch.FirstTimestamp)
			r := &sarama.Record{TimestampDelta: delta, OffsetDelta: rec.Offset, Key: rec.Key, Value: rec.Value}
			for _, h := range rec.Headers {
				r.Headers = append(r.Headers, &sarama.RecordHeader{Key: []byte(h.Key), Value: h.Value})
			}
			batch.Records = append(batch.Records, r)
		}
		batches[i] = batch
	}

	return func() ([][]byte, error) {
		req := &sarama.ProduceRequest{Version: produceVersion, RequiredAcks: sarama.WaitForAll, Timeout: 30_000}
		for i, batch := range batches { // a copy, because sarama caches the compressed records in it
			req.AddBatch(datapath.Topic, int32(i), &batch)
		}
		frame, err := sarama.BenchProduceFrame(datapath.ClientID, req)
		return [][]byte{frame}, err
	}
}
