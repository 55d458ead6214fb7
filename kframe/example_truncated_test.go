package kframe_test

import (
	"bytes"
	"errors"
	"fmt"
	"log"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// A selection reads a truncated request as far as it goes, which suits an agent that captures only
// the first bytes of each. If the request arrives in pieces, use a Stream instead of All.
func Example_truncatedRequest() {
	req := kafka.NewProduceRequest()
	for _, name := range []string{"orders", "payments"} {
		topic := kwire.Add(&req.TopicData)
		topic.Name = name
		kwire.Add(&topic.PartitionData).Records = make([]byte, 10_000)
	}
	frame, err := kafka.AppendRequest(nil, 1, "shop", req, 12)
	if err != nil {
		log.Fatal(err)
	}
	start := frame[4:256] // without the size prefix

	request, err := kapi.RequestFrame(start)
	if err != nil {
		log.Fatal(err)
	}
	for topic, err := range kapi.TopicNames().All(request) {
		if errors.Is(err, kwire.ErrShortBuffer) {
			break // there may be more topics
		} else if err != nil {
			log.Fatal(err)
		}
		fmt.Println(topic)
	}

	header, _, err := kafka.DecodeRequestHeader(start)
	fmt.Println(header.ClientId.Value, kafka.Key(header.RequestApiKey), err)
	// Output:
	// orders
	// shop Produce <nil>
}

// A selection yields only complete values. One struct with a topic's name and a partition's index would
// miss a topic that is cut off between the two. So select topics and partitions separately, and match
// them by the tag "#TopicData", whose field receives the topic's index in that array.
func Example_truncatedPartitions() {
	req := kafka.NewProduceRequest()
	for _, name := range []string{"orders", "payments"} {
		topic := kwire.Add(&req.TopicData)
		topic.Name = name
		kwire.Add(&topic.PartitionData).Index = 7
	}
	frame, err := kafka.AppendRequest(nil, 1, "shop", req, 12)
	if err != nil {
		log.Fatal(err)
	}
	request, err := kapi.RequestFrame(through(frame[4:], "payments"))
	if err != nil {
		log.Fatal(err)
	}

	type topic struct {
		Topic int `kafka:"#TopicData"`
		Name  string
	}
	type partition struct {
		Topic int `kafka:"#TopicData"`
		Index int32
	}
	printAll(kframe.Must(kframe.Fields[topic](req, "TopicData")), request)
	printAll(kframe.Must(kframe.Fields[partition](req, "TopicData.PartitionData")), request)
	// Output:
	// {0 orders}
	// {1 payments}
	// {0 7}
	// truncated
}

// If a subscription in JoinGroup or an assignment in SyncGroup is cut off, a selection finds none of
// its topics, not even those before the cut.
func Example_truncatedSubscription() {
	subscription := kafka.NewConsumerProtocolSubscription()
	subscription.Topics = []string{"orders", "payments"}
	metadata, err := kwire.AppendVersioned(nil, subscription, 0)
	if err != nil {
		log.Fatal(err)
	}

	req := kafka.NewJoinGroupRequest()
	req.ProtocolType = "consumer"
	kwire.Add(&req.Protocols).Metadata = metadata
	frame, err := kafka.AppendRequest(nil, 1, "shop", req, 5)
	if err != nil {
		log.Fatal(err)
	}

	for _, content := range [][]byte{frame[4:], through(frame[4:], "orders")} {
		request, err := kapi.RequestFrame(content)
		if err != nil {
			log.Fatal(err)
		}
		printAll(kapi.TopicNames(), request)
	}
	// Output:
	// orders
	// payments
	// truncated
}

// through returns the start of content, up to and including name.
func through(content []byte, name string) []byte {
	return content[:bytes.Index(content, []byte(name))+len(name)]
}

func printAll[T any](selection *kframe.Selection[T], frame kframe.Frame) {
	for value, err := range selection.All(frame) {
		switch {
		case errors.Is(err, kwire.ErrShortBuffer):
			fmt.Println("truncated")
		case err != nil:
			log.Fatal(err)
		default:
			fmt.Println(value)
		}
	}
}
