// Package kgopeer adds franz-go's producer to the benchmarks. It uses a copy of kgo
// that exports the encoder, so only the benchmark command can build it.
package kgopeer

import (
	"time"

	"github.com/kgen-go/kgen/interop/bench/datapath"
	"github.com/kgen-go/kgen/interop/bench/thirdparty/kgo"
	"github.com/kgen-go/kgen/kwire/records"
)

var codecs = map[records.Codec]kgo.CompressionCodec{
	records.None:   kgo.NoCompression(),
	records.Gzip:   kgo.GzipCompression(),
	records.Snappy: kgo.SnappyCompression(),
	records.LZ4:    kgo.Lz4Compression(),
	records.Zstd:   kgo.ZstdCompression(),
}

// Produce implements [datapath.Client.Produce].
func Produce(w datapath.Workload) func() ([][]byte, error) {
	partitions := make([][]*kgo.Record, datapath.Partitions)
	for i := range partitions {
		for _, rec := range w.Records(i) {
			r := &kgo.Record{Key: rec.Key, Value: rec.Value, Timestamp: time.UnixMilli(rec.Timestamp)}
			for _, h := range rec.Headers {
				r.Headers = append(r.Headers, kgo.RecordHeader(h))
			}
			partitions[i] = append(partitions[i], r)
		}
	}

	compressor, err := kgo.DefaultCompressor(codecs[w.Codec])
	encode := kgo.BenchProducer(datapath.ClientID, datapath.Topic, datapath.TopicID, datapath.ProduceVersion, partitions, compressor)
	frame := make([][]byte, 1)

	return func() ([][]byte, error) {
		frame[0] = encode()
		return frame, err
	}
}
