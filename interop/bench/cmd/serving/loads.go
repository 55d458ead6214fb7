//go:build unix

package main

import (
	"bytes"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// version is flexible in both Produce and Fetch, and identifies topics by name.
const version = 12

// A load repeats a request for one topic. Its correlation ID is its index in loads.
type load struct {
	name              string
	count, inFlight   int // requests in a pass, and at a time
	request, response []byte

	// Only Fetch has these.
	recordsSize   int32    // in each partition
	aroundRecords [][]byte // the rest of the response
}

var loads = []load{
	newLoad(0, "Produce 100 B", 2000, 1, produce(100)),
	newLoad(1, "Produce 100 B, 5 in flight", 2000, 5, produce(100)),
	newLoad(2, "Produce 16 KiB", 2000, 1, produce(16<<10)),
	newLoad(3, "Produce 1,000,000 B", 64, 1, produce(1_000_000)),
	newLoad(4, "Fetch 16 KiB", 2000, 1, fetch(1, 16<<10)),
	newLoad(5, "Fetch 1 MiB", 64, 1, fetch(1, 1<<20)),
	newLoad(6, "Fetch 100 × 10 KiB", 64, 1, fetch(100, 10<<10)),
}

func newLoad(id int32, name string, count, inFlight int, req kwire.Message) load {
	request := must(kafka.AppendRequest(nil, id, "bench", req, version))
	_, resp := handle(request[4:], &store{data: filler})
	l := load{
		name:     name,
		count:    count,
		inFlight: inFlight,
		request:  request,
		response: must(kafka.AppendResponse(nil, id, resp, version)),
	}

	if req, isFetch := req.(*kafka.FetchRequest); isFetch {
		l.recordsSize = req.Topics[0].Partitions[0].PartitionMaxBytes
		l.aroundRecords = bytes.Split(l.response, filler[:l.recordsSize])
	}
	return l
}

func produce(size int) kwire.Message {
	req := kafka.NewProduceRequest()
	req.Acks, req.TimeoutMs = -1, 30_000
	topic := kwire.Add(&req.TopicData)
	topic.Name = "orders"
	kwire.Add(&topic.PartitionData).Records = filler[:size]
	return req
}

func fetch(partitions, size int32) kwire.Message {
	req := kafka.NewFetchRequest()
	topic := kwire.Add(&req.Topics)
	topic.Topic = "orders"
	for i := range partitions {
		p := kwire.Add(&topic.Partitions)
		p.Partition, p.PartitionMaxBytes = i, size
	}
	return req
}
