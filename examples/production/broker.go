package main

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

const (
	nodeID    = 1
	topicName = "events" // it has one partition
)

var topicID = kwire.UUID{1} // not zero, which means "no ID"

// A broker has the handlers.
type broker struct {
	server   *kapi.Server
	storage  *storage
	host     string
	port     int32
	stopping chan struct{} // closed when the shutdown starts
}

// newBroker opens the records in dir, and registers the handlers with server. Clients reach it at addr.
func newBroker(server *kapi.Server, addr, dir string, linger time.Duration) (*broker, error) {
	host, portText, addrErr := net.SplitHostPort(addr)
	port, portErr := strconv.ParseUint(portText, 10, 16)
	if err := errors.Join(addrErr, portErr); err != nil {
		return nil, err
	}
	if host == "" || net.ParseIP(host).IsUnspecified() || port == 0 {
		return nil, fmt.Errorf("clients cannot connect to %s: set -advertise", addr)
	}

	// A producer resends the batches whose responses it has missed, also after our restart.
	s, err := openStorage(dir, linger, func(offset int64, batch []byte) {
		server.Restore(topicName, topicID, 0, offset, batch)
	})
	if err != nil {
		return nil, err
	}

	b := &broker{server: server, storage: s, host: host, port: int32(port), stopping: make(chan struct{})}
	kapi.Handle(server, b.metadata)
	kapi.Handle(server, b.initProducerID)
	kapi.HandleContext(server, b.produce)
	kapi.HandleContext(server, b.fetch)
	kapi.Handle(server, b.listOffsets)
	server.Limits = kapi.Versions{kafka.KeyListOffsets: {Lowest: 0, Highest: 6}} // later versions add kinds of search

	server.TopicIDs = true // because findPartition takes either
	return b, nil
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
		if topic.ErrorCode = findPartition(topic.Name.Value, topic.TopicId, 0); topic.ErrorCode == kerror.None {
			topic.Name, topic.TopicId = kwire.StringOf(topicName), topicID
			p := kwire.Add(&topic.Partitions)
			p.LeaderId, p.ReplicaNodes, p.IsrNodes = nodeID, []int32{nodeID}, []int32{nodeID}
		}
	}
	return nil
}

// findPartition returns kerror.None for our partition. A request has either the topic's name or its ID.
func findPartition(name string, id kwire.UUID, partition int32) kerror.Code {
	switch {
	case (name == topicName || id == topicID) && partition == 0:
		return kerror.None
	case id != topicID && id != kwire.UUID{}:
		return kerror.UnknownTopicId
	default:
		return kerror.UnknownTopicOrPartition
	}
}

// errRepeated fails a request that lists our partition twice. A small request could otherwise
// make us read the same records thousands of times.
var errRepeated = kerror.InvalidRequest.Err()
