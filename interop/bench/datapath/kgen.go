package datapath

import (
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire/records"
)

var (
	// Kgen does the work of franz-go with default settings. It collects the records that
	// it reads in new memory, and produces one contiguous frame in reused memory.
	Kgen = Client{Name: "kgen", Consume: kgenCollect, Produce: kgenProduce}
	// KgenNew does the work of sarama's producer, which has all records in advance and allocates
	// its buffers for each request.
	KgenNew = Client{Name: "kgen-new", Produce: kgenProduceNew}
)

// kgenCollect collects the records of each partition in new memory before it visits them.
func kgenCollect(w Workload) func() (int, error) {
	frame := w.FetchFrame(FetchVersion)

	return func() (size int, err error) {
		resp := kafka.NewFetchResponse()
		if _, err := kafka.DecodeResponse(frame, resp, FetchVersion); err != nil {
			return 0, err
		}

		for _, p := range resp.Responses[0].Partitions {
			recs, err := collectLikeFranzGo(p.Records)
			if err != nil {
				return 0, err
			}
			for _, rec := range recs {
				size += recordSize(rec)
			}
		}
		return size, nil
	}
}

// collectLikeFranzGo allocates a slice of records for each batch, and returns pointers into those slices.
func collectLikeFranzGo(src []byte) (all []*records.Record, _ error) {
	for batch, err := range records.NewReader(src, nil).Batches() {
		if err != nil {
			return nil, err
		}

		recs := make([]records.Record, 0, batch.Count)
		all = slices.Grow(all, cap(recs))
		for rec, err := range batch.Records() {
			if err != nil {
				return nil, err
			}
			recs = append(recs, rec)
			all = append(all, &recs[len(recs)-1])
		}
	}
	return all, nil
}

func recordSize(rec *records.Record) int {
	size := len(rec.Key) + len(rec.Value)
	for _, h := range rec.Headers {
		size += len(h.Key) + len(h.Value)
	}
	return size
}

// kgenProduce reuses one Builder, and the memory of the previous batches and frame.
func kgenProduce(w Workload) func() ([][]byte, error) {
	recs := recordsByPartition(w)
	builder := must(records.NewBuilder(nil, &records.BuilderOptions{ForProduce: true, Codec: w.Codec}))
	req, frame := newProduceRequest(), make([][]byte, 1)

	return func() (_ [][]byte, err error) {
		for i := range recs {
			p := &req.TopicData[0].PartitionData[i]
			builder.Reset(p.Records[:0])
			for j := range recs[i] {
				if err := builder.Append(recs[i][j]); err != nil {
					return nil, err
				}
			}
			if p.Records, err = builder.Finish(); err != nil {
				return nil, err
			}
		}

		frame[0], err = kafka.AppendRequest(frame[0][:0], 1, ClientID, req, ProduceVersion)
		return frame, err
	}
}

// kgenProduceNew allocates the request, its batches and the frame each time.
func kgenProduceNew(w Workload) func() ([][]byte, error) {
	recs := recordsByPartition(w)
	options := &records.BuilderOptions{ForProduce: true, Codec: w.Codec}

	return func() (_ [][]byte, err error) {
		req := newProduceRequest()
		for i := range recs {
			p := &req.TopicData[0].PartitionData[i]
			if p.Records, err = records.Build(options, recs[i]...); err != nil {
				return nil, err
			}
		}

		frame, err := kafka.AppendRequest(nil, 1, ClientID, req, ProduceVersion)
		return [][]byte{frame}, err
	}
}

func recordsByPartition(w Workload) [][]records.Record {
	recs := make([][]records.Record, Partitions)
	for i := range recs {
		recs[i] = w.Records(i)
	}
	return recs
}
