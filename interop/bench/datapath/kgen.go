package datapath

import (
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/interop/bench/reuse"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

var (
	// Kgen does the work of franz-go with default settings. It collects the records that
	// it reads in new memory, and produces one contiguous frame in reused memory.
	Kgen = Client{
		Name:    "kgen",
		Consume: kgenCollect,
		Produce: func(w Workload) func() ([][]byte, error) { return kgenProduce(w, reusedFrame) },
		Check:   kgenCheck,

		ConsumesIntoNewMemory: true,
	}
	// KgenBuffer does the work of [FranzGoPools]: it collects records in reused memory.
	KgenBuffer = Client{
		Name:    "kgen-buffer",
		Consume: kgenCollectReused,
	}
	// KgenNew does the work of sarama's producer, which has all records in advance and allocates
	// its buffers for each request.
	KgenNew = Client{
		Name:    "kgen-new",
		Produce: kgenProduceNew,
	}
	// KgenTuned omits work that the other clients cannot omit. It streams records, and
	// does not copy batches into the frame.
	KgenTuned = Client{
		Name:    "kgen-tuned",
		Consume: kgenStream,
		Produce: func(w Workload) func() ([][]byte, error) { return kgenProduce(w, vectoredFrame) },
	}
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

// kgenCollectReused is like kgenCollect, but reuses all memory. The Buffer holds only one
// batch, so this is correct only because each partition of a workload has one.
func kgenCollectReused(w Workload) func() (int, error) {
	frame, resp := w.FetchFrame(FetchVersion), kafka.NewFetchResponse()
	options := &records.Options{Buffer: new(records.Buffer)}
	var memory reuse.Memory
	var recs []records.Record

	return func() (size int, err error) {
		if _, err := memory.DecodeResponse(frame, resp, FetchVersion); err != nil {
			return 0, err
		}

		for _, p := range resp.Responses[0].Partitions {
			if recs, err = appendRecords(recs[:0], p.Records, options); err != nil {
				return 0, err
			}
			for i := range recs {
				size += recordSize(&recs[i])
			}
		}
		return size, nil
	}
}

// appendRecords takes the number of records from the header of each batch, as franz-go does.
func appendRecords(dst []records.Record, src []byte, options *records.Options) ([]records.Record, error) {
	for batch, err := range records.NewReader(src, options).Batches() {
		if err != nil {
			return nil, err
		}

		dst = slices.Grow(dst, int(batch.Count))
		for rec, err := range batch.Records() {
			if err != nil {
				return nil, err
			}
			dst = append(dst, rec)
		}
	}
	return dst, nil
}

func kgenStream(w Workload) func() (int, error) {
	frame, resp := w.FetchFrame(FetchVersion), kafka.NewFetchResponse()
	options := &records.Options{Buffer: new(records.Buffer)}
	var memory reuse.Memory

	return func() (size int, err error) {
		if _, err := memory.DecodeResponse(frame, resp, FetchVersion); err != nil {
			return 0, err
		}

		for _, p := range resp.Responses[0].Partitions {
			for rec, err := range records.Iterate(p.Records, options) {
				if err != nil {
					return 0, err
				}
				size += recordSize(&rec)
			}
		}
		return size, nil
	}
}

func recordSize(rec *records.Record) int {
	size := len(rec.Key) + len(rec.Value)
	for _, h := range rec.Headers {
		size += len(h.Key) + len(h.Value)
	}
	return size
}

// A frameKind is the memory in which kgenProduce returns a request.
type frameKind int

const (
	reusedFrame   frameKind = iota // one buffer
	vectoredFrame                  // several buffers, which alias the batches
)

// kgenProduce reuses one Builder, and the memory of the previous batches and frame.
func kgenProduce(w Workload, kind frameKind) func() ([][]byte, error) {
	recs := recordsByPartition(w)
	builder := must(records.NewBuilder(nil, &records.BuilderOptions{ForProduce: true, Codec: w.Codec}))
	req, frame := newProduceRequest(), make([][]byte, 1)
	var vector kwire.Vector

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

		if kind == vectoredFrame {
			return kafka.RequestBuffers(&vector, 1, ClientID, req, ProduceVersion)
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

func kgenCheck(w Workload) func() error {
	frame := w.ProduceFrame(ProduceVersion)

	return func() error {
		_, req, err := kafka.DecodeRequest(frame)
		if err != nil {
			return err
		}

		for _, p := range req.(*kafka.ProduceRequest).TopicData[0].PartitionData {
			if _, err := records.CheckProduce(p.Records); err != nil {
				return err
			}
		}
		return nil
	}
}
