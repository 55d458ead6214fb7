// Command onetopic is the smallest useful kapi.Server. It responds to Metadata with one
// broker and one topic, and prints what a client learns from it.
package main

import (
	"context"
	"fmt"
	"log"
	"net"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

const nodeID = 1

func main() {
	var server kapi.Server
	kapi.Handle(&server, func(_ *kapi.RequestHeader, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		describe(server.Addr(), req, resp)
		return nil
	})
	if err := server.Start("localhost:0"); err != nil { // port 0 picks a free port
		log.Fatal(err)
	}
	defer server.Close()

	// Try it with a client.
	ctx := context.Background()
	cluster, err := kapi.Connect(ctx, server.Addr().String(), "my-client")
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close()

	metadata, err := cluster.Metadata(ctx, "orders", "payments")
	if err != nil {
		log.Fatal(err)
	}
	for _, topic := range metadata.Topics {
		fmt.Println(topic.Name.Value, len(topic.Partitions), topic.ErrorCode)
	}
}

// describe reports one broker, which clients must be able to reach at addr, and one topic.
func describe(addr *net.TCPAddr, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) {
	broker := kwire.Add(&resp.Brokers)
	broker.NodeId, broker.Host, broker.Port = nodeID, addr.IP.String(), int32(addr.Port)
	resp.ClusterId, resp.ControllerId = kwire.StringOf("my-cluster"), nodeID

	if req.Topics == nil { // null means all topics
		kwire.Add(&resp.Topics).Name = kwire.StringOf("orders")
	}
	for i := range resp.Topics { // prefilled from the request
		switch topic := &resp.Topics[i]; topic.Name.Value {
		case "orders":
			topic.TopicId = kwire.UUID{1} // give each topic its own permanent ID
			partition := kwire.Add(&topic.Partitions)
			partition.LeaderId, partition.ReplicaNodes, partition.IsrNodes = nodeID, []int32{nodeID}, []int32{nodeID}
		default:
			topic.ErrorCode = kerror.UnknownTopicOrPartition
		}
	}
}
