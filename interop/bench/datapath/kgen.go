package datapath

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// Kgen reads with a records.Buffer and reuses its response. KgenDefault reuses nothing.
var (
	Kgen = Client{
		Name: "kgen",
		Consume: func(w Workload) func() (int, error) {
			return kgenConsume(w, &records.Options{Buffer: new(records.Buffer)})
		},
		Produce: kgenProduce,
		Check:   kgenCheck,
	}
	KgenDefault = Client{
		Name:    "kgen-default",
		Consume: func(w Workload) func() (int, error) { return kgenConsume(w, nil) },
	}
)

func kgenConsume(w Workload, options *records.Options) func() (int, error) {
	frame, resp := w.FetchFrame(FetchVersion), kafka.NewFetchResponse()
	return func() (size int, err error) {
		if options == nil {
			resp = kafka.NewFetchResponse()
		}
		if _, err := kafka.DecodeResponse(frame, resp, FetchVersion); err != nil {
			return 0, err
		}
		for _, p := range resp.Responses[0].Partitions {
			for rec, err := range records.Iterate(p.Records, options) {
				if err != nil {
					return 0, err
				}
				size += len(rec.Key) + len(rec.Value)
				for _, h := range rec.Headers {
					size += len(h.Key) + len(h.Value)
				}
			}
		}
		return size, nil
	}
}

func kgenProduce(w Workload) func() ([][]byte, error) {
	var recs [Partitions][]records.Record
	for i := range recs {
		recs[i] = w.Records(i)
	}
	builder := must(records.NewBuilder(nil, &records.BuilderOptions{ForProduce: true, Codec: w.Codec}))
	req := newProduceRequest()
	var frame kwire.Vector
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
		return kafka.RequestBuffers(&frame, 1, ClientID, req, ProduceVersion)
	}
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
