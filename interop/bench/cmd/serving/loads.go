//go:build linux

package main

import (
	"bytes"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// version is flexible in both Produce and Fetch, and identifies topics by name.
const version = 12

// stored stands in for record batches, which no subject looks into.
var stored = bytes.Repeat([]byte("records "), 1<<20/8)

// A load repeats a request for one partition. Its correlation ID is its index in loads.
type load struct {
	name              string
	count, inFlight   int
	request, response []byte
}

var loads = []load{
	newLoad(0, "Produce 100 B", 4000, 1, produce(100)),
	newLoad(1, "Produce 100 B, 5 in flight", 4000, 5, produce(100)),
	newLoad(2, "Produce 16 KiB", 4000, 1, produce(16<<10)),
	newLoad(3, "Produce 1,000,000 B", 128, 1, produce(1_000_000)), // ReadFrame takes a further step above 1 MiB
	newLoad(4, "Produce 1 MiB", 128, 1, produce(1<<20)),
	newLoad(5, "Fetch 16 KiB", 4000, 1, fetch(16<<10)),
	newLoad(6, "Fetch 1 MiB", 128, 1, fetch(1<<20)),
}

func newLoad(id int32, name string, count, inFlight int, req kwire.Message) load {
	request := must(kafka.AppendRequest(nil, id, "bench", req, version))
	_, resp := handle(request[4:])
	return load{name, count, inFlight, request, must(kafka.AppendResponse(nil, id, resp, version))}
}

func produce(size int) kwire.Message {
	req := kafka.NewProduceRequest()
	req.Acks, req.TimeoutMs = -1, 30_000
	topic := kwire.Add(&req.TopicData)
	topic.Name = "orders"
	kwire.Add(&topic.PartitionData).Records = stored[:size]
	return req
}

func fetch(size int32) kwire.Message {
	req := kafka.NewFetchRequest()
	req.MaxBytes = size
	topic := kwire.Add(&req.Topics)
	topic.Topic = "orders"
	kwire.Add(&topic.Partitions).PartitionMaxBytes = size
	return req
}
