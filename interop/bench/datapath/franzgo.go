package datapath

import (
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// FranzGo reads as franz-go's consumer does by default. franz-go does not export its
// producer's encoder, which the benchmark command adds.
var FranzGo = Client{Name: "franz-go", Consume: franzConsume}

// ResponseHeaderSize is the size of the header in flexible versions, without tagged fields.
const ResponseHeaderSize = 5

func franzConsume(w Workload) func() (int, error) {
	frame, decompressor := w.FetchFrame(FetchVersion), kgo.DefaultDecompressor()
	options := kgo.ProcessFetchPartitionOpts{Topic: Topic}

	return func() (size int, err error) {
		resp := &kmsg.FetchResponse{Version: FetchVersion}
		if err := resp.ReadFrom(frame[ResponseHeaderSize:]); err != nil {
			return 0, err
		}

		for i := range resp.Topics[0].Partitions {
			fetched, _ := kgo.ProcessFetchPartition(options, &resp.Topics[0].Partitions[i], decompressor, nil)
			if fetched.Err != nil {
				return 0, fetched.Err
			}
			for _, rec := range fetched.Records {
				size += len(rec.Key) + len(rec.Value)
				for _, h := range rec.Headers {
					size += len(h.Key) + len(h.Value)
				}
			}
		}
		return size, nil
	}
}
