package datapath

import (
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// FranzGo reads as franz-go's consumer does by default, and FranzGoPools with pools for
// records and decompressed bytes. franz-go has no check for brokers, so reading every
// record stands in for one. It does not export its producer's encoder, which the
// benchmark command adds.
var (
	FranzGo = Client{
		Name:    "franz-go",
		Consume: func(w Workload) func() (int, error) { return franzConsume(w, newFranzReader()) },

		ConsumesIntoNewMemory: true,
	}
	FranzGoPools = Client{
		Name:    "franz-go-pools",
		Consume: func(w Workload) func() (int, error) { return franzConsume(w, newFranzReader(new(franzPool))) },
		Check:   franzCheck,
	}
)

// The sizes of the headers of flexible versions, without tagged fields.
const (
	ResponseHeaderSize = 5
	RequestHeaderSize  = 11 + len(ClientID)
)

func franzConsume(w Workload, r franzReader) func() (int, error) {
	frame, resp := w.FetchFrame(FetchVersion), &kmsg.FetchResponse{Version: FetchVersion}

	return func() (size int, err error) {
		if len(r.options.Pools) == 0 {
			resp = &kmsg.FetchResponse{Version: FetchVersion}
		}
		if err := resp.ReadFrom(frame[ResponseHeaderSize:]); err != nil {
			return 0, err
		}

		for i := range resp.Topics[0].Partitions {
			n, err := r.read(&resp.Topics[0].Partitions[i])
			if err != nil {
				return 0, err
			}
			size += n
		}
		return size, nil
	}
}

func franzCheck(w Workload) func() error {
	frame, r := w.ProduceFrame(ProduceVersion), newFranzReader(new(franzPool))

	return func() error {
		req := kmsg.ProduceRequest{Version: ProduceVersion}
		if err := req.ReadFrom(frame[RequestHeaderSize:]); err != nil {
			return err
		}

		for _, p := range req.Topics[0].Partitions {
			if _, err := r.read(&kmsg.FetchResponseTopicPartition{RecordBatches: p.Records}); err != nil {
				return err
			}
		}
		return nil
	}
}

type franzReader struct {
	options      kgo.ProcessFetchPartitionOpts
	decompressor kgo.Decompressor
}

func newFranzReader(pools ...kgo.Pool) franzReader {
	return franzReader{kgo.ProcessFetchPartitionOpts{Topic: Topic, Pools: pools}, kgo.DefaultDecompressor(pools...)}
}

// read visits the records of a partition and returns their size.
func (r franzReader) read(p *kmsg.FetchResponseTopicPartition) (size int, err error) {
	fetched, _ := kgo.ProcessFetchPartition(r.options, p, r.decompressor, nil)
	for _, rec := range fetched.Records {
		size += len(rec.Key) + len(rec.Value)
		for _, h := range rec.Headers {
			size += len(h.Key) + len(h.Value)
		}
		if len(r.options.Pools) > 0 {
			rec.Recycle()
		}
	}
	return size, fetched.Err
}

// A franzPool is the cheapest possible pool. It holds the memory of one batch and is
// not safe for concurrent use.
type franzPool struct {
	bytes   []byte
	records []kgo.Record
}

var (
	_ kgo.PoolDecompressBytes = (*franzPool)(nil)
	_ kgo.PoolRecords         = (*franzPool)(nil)
)

func (p *franzPool) GetDecompressBytes([]byte, kgo.CompressionCodecType) []byte { return p.bytes }
func (p *franzPool) PutDecompressBytes(b []byte)                                { p.bytes = b }
func (p *franzPool) GetRecords(int) []kgo.Record                                { return p.records }
func (p *franzPool) PutRecords(recs []kgo.Record)                               { p.records = recs }
