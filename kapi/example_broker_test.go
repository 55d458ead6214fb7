package kapi_test

import (
	"context"
	"log"
	"log/slog"
	"sync"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/tests/records"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func init() { slog.SetLogLoggerLevel(slog.LevelWarn) } // an example logs every request

// startBroker returns the address of a broker with one empty topic, "orders", and a function that stops it.
func startBroker(partitions int) (addr string, stop func() error) {
	b := &broker{server: &kapi.Server{Lock: new(sync.Mutex)}, orders: make([]records.Log, partitions)}
	kapi.Handle(b.server, b.metadata)
	kapi.Handle(b.server, b.produce)
	kapi.Handle(b.server, b.fetch)
	kapi.Handle(b.server, b.listOffsets)
	kapi.Handle(b.server, confirmTopics)
	if err := b.server.Start("127.0.0.1:0"); err != nil {
		log.Fatal(err)
	}
	return b.server.Addr().String(), b.server.Close
}

// connectToBroker returns a cluster with one empty topic, "orders", and a function that stops it.
func connectToBroker() (cluster *kapi.Cluster, stop func()) {
	addr, stopBroker := startBroker(1)
	cluster, err := kapi.Connect(context.Background(), addr, "example")
	if err != nil {
		log.Fatal(err)
	}
	return cluster, func() {
		cluster.Close()
		stopBroker()
	}
}

// A broker serves only what the examples send. A client asks it only about partitions that Metadata has listed.
type broker struct {
	server *kapi.Server
	orders []records.Log
}

func (b *broker) metadata(_ *kapi.RequestHeader, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
	resp.Brokers = []kafka.MetadataResponseBroker{{Host: "127.0.0.1", Port: int32(b.server.Addr().Port)}}
	if req.Topics == nil {
		kwire.Add(&resp.Topics).Name = kwire.StringOf("orders")
	}

	for i := range resp.Topics {
		topic := &resp.Topics[i]
		if topic.Name.Value != "orders" {
			topic.ErrorCode = kerror.UnknownTopicOrPartition
			continue
		}
		topic.TopicId = kwire.UUID{1} // give each topic its own permanent ID
		for index := range int32(len(b.orders)) {
			topic.Partitions = append(topic.Partitions, kafka.MetadataResponsePartition{PartitionIndex: index})
		}
	}
	return nil
}

func (b *broker) produce(_ *kapi.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) (err error) {
	p := req.TopicData[0].PartitionData[0]
	resp.Responses[0].PartitionResponses[0].BaseOffset, err = b.orders[p.Index].Append(p.Records)
	return err
}

func (b *broker) fetch(_ *kapi.RequestHeader, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
	p, result := req.Topics[0].Partitions[0], &resp.Responses[0].Partitions[0]
	stored := &b.orders[p.Partition]
	if p.FetchOffset > stored.End() {
		return kerror.OffsetOutOfRange.Err()
	}
	result.HighWatermark, result.Records = stored.End(), stored.From(p.FetchOffset, int(p.PartitionMaxBytes))
	return nil
}

func (b *broker) listOffsets(_ *kapi.RequestHeader, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
	for i, p := range req.Topics[0].Partitions {
		result := &resp.Topics[0].Partitions[i]
		result.Offset = 0
		if p.Timestamp == int64(kenum.OffsetSpecLatest) {
			result.Offset = b.orders[p.PartitionIndex].End()
		}
	}
	return nil
}

// confirmTopics reports success, and creates nothing.
func confirmTopics(_ *kapi.RequestHeader, req *kafka.CreateTopicsRequest, resp *kafka.CreateTopicsResponse) error {
	for i, topic := range req.Topics {
		resp.Topics[i].NumPartitions = topic.NumPartitions
	}
	return nil
}
