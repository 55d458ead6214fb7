package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"strconv"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

const (
	nodeID    = 1
	topicName = "events" // it has one partition
)

var topicID = kwire.UUID{1} // not zero, which means "no ID"

// A broker has the handlers.
type broker struct {
	storage *storage
	host    string
	port    int32
}

func newBroker(dir, addr string) (*broker, error) {
	host, portText, addrErr := net.SplitHostPort(addr)
	port, portErr := strconv.ParseUint(portText, 10, 16)
	if err := errors.Join(addrErr, portErr); err != nil {
		return nil, err
	}
	if host == "" || net.ParseIP(host).IsUnspecified() || port == 0 {
		return nil, fmt.Errorf("clients cannot connect to %s: set -advertise", addr)
	}

	s, err := openStorage(dir)
	return &broker{storage: s, host: host, port: int32(port)}, err
}

// findTopic returns kerror.None for our topic. A request has either its name or its ID.
func findTopic(name string, id kwire.UUID) kerror.Code {
	switch {
	case name == topicName || id == topicID:
		return kerror.None
	case id != kwire.UUID{}:
		return kerror.UnknownTopicId
	default:
		return kerror.UnknownTopicOrPartition
	}
}

func (b *broker) metadata(_ *kapi.RequestHeader, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
	node := kwire.Add(&resp.Brokers)
	node.NodeId, node.Host, node.Port = nodeID, b.host, b.port
	resp.ClusterId, resp.ControllerId = kwire.StringOf("production"), nodeID

	if req.Topics == nil { // null means all topics
		kwire.Add(&resp.Topics).Name = kwire.StringOf(topicName)
	}
	for i := range resp.Topics {
		topic := &resp.Topics[i]
		if topic.ErrorCode = findTopic(topic.Name.Value, topic.TopicId); topic.ErrorCode == kerror.None {
			topic.Name, topic.TopicId = kwire.StringOf(topicName), topicID
			p := kwire.Add(&topic.Partitions)
			p.LeaderId, p.ReplicaNodes, p.IsrNodes = nodeID, []int32{nodeID}, []int32{nodeID}
		}
	}
	return nil
}

func (*broker) initProducerID(_ *kapi.RequestHeader, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
	resp.ProducerId, resp.ProducerEpoch = rand.Int64(), 0 // a counter would repeat after a restart
	return nil
}

// produce starts the upload, and commits it later, so that a producer's next batches upload meanwhile.
func (b *broker) produce(ctx context.Context, _ *kapi.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
	batch, result := findBatch(req, resp)
	if result == nil {
		return nil // the failures are in the results
	}

	upload := b.storage.startUpload(batch)
	return kapi.Later(func(earlier error) error {
		defer upload.discard()
		if earlier != nil {
			return earlier // the producer will send the records again
		}

		offset, err := b.storage.commit(upload)
		if err != nil {
			slog.Error("cannot store a batch", "err", err)
			return kerror.NotLeaderOrFollower.Err() // which producers retry
		}
		result.BaseOffset = offset
		stored.Add(kapi.Principal(ctx), upload.records)
		return nil
	})
}

// findBatch returns the valid batch for our partition and its result, or nil. It fails all other results.
func findBatch(req *kafka.ProduceRequest, resp *kafka.ProduceResponse) (batch []byte, found *kafka.ProduceResponsePartitionProduceResponse) {
	for i, topic := range req.TopicData {
		for j, partition := range topic.PartitionData {
			code := findTopic(topic.Name, topic.TopicId)
			switch {
			case code != kerror.None:
			case partition.Index != 0:
				code = kerror.UnknownTopicOrPartition
			case found != nil: // the request repeats the partition
				code = kerror.InvalidRequest
			default:
				code, _ = records.CheckProduce(partition.Records)
			}

			result := &resp.Responses[i].PartitionResponses[j]
			if result.ErrorCode = code; code == kerror.None {
				batch, found = partition.Records, result
			}
		}
	}
	return batch, found
}
