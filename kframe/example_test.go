package kframe_test

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"log"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// produceRequest returns the content of a frame with records for two topics.
func produceRequest() []byte {
	req := kafka.NewProduceRequest()
	req.Acks = -1
	for _, name := range []string{"orders", "payments"} {
		records := kafka.ProduceRequestPartitionProduceData{Records: make([]byte, 100)}
		req.TopicData = append(req.TopicData, kafka.ProduceRequestTopicProduceData{
			Name: name, PartitionData: []kafka.ProduceRequestPartitionProduceData{records},
		})
	}

	b, err := kafka.AppendRequest(nil, 1, "client", req, 9)
	if err != nil {
		log.Fatal(err)
	}
	return b[4:]
}

// Read one field before decoding the message.
func ExampleSelection_First() {
	acks := kframe.Must(kframe.Fields[int16](&kafka.ProduceRequest{}, "Acks"))

	frame, err := kapi.RequestFrame(produceRequest())
	if err != nil {
		log.Fatal(err)
	}
	n, isProduce, err := acks.First(frame)
	fmt.Println(n, isProduce, err)
	// Output: -1 true <nil>
}

// The fields of T can come from several structs, here from a topic and its
// partitions.
func ExampleFields() {
	type partition struct {
		Name  string // of the topic
		Index int32
		Topic int `kafka:"#TopicData"` // the index of the topic
	}
	partitions := kframe.Must(kframe.Fields[partition](&kafka.ProduceRequest{}, "TopicData.PartitionData"))

	frame := kframe.Frame{Message: &kafka.ProduceRequest{}, Version: 9, Content: produceRequest()}
	for p, err := range partitions.All(frame) {
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(p.Topic, p.Name, p.Index)
	}
	// Output:
	// 0 orders 0
	// 1 payments 0
}

// Replace the addresses of brokers.
func ExampleSelection_Replace() {
	type broker struct {
		NodeId int32
		Host   string
		Port   int32
	}
	brokers := kframe.Must(kframe.Fields[broker](&kafka.MetadataResponse{}, "Brokers"))

	frame := kframe.Frame{Message: &kafka.MetadataResponse{}, Version: 12, Content: metadataResponse()}
	front, rest, err := brokers.Replace(nil, frame, func(b *broker) { b.Host, b.Port = "proxy", 9000+b.NodeId })
	if err != nil {
		log.Fatal(err)
	}

	frame.Content = append(front, rest...)
	for b := range brokers.All(frame) {
		fmt.Println(b.Host, b.Port)
	}
	// Output:
	// proxy 9000
	// proxy 9001
}

// Remove the brokers that clients must not use.
func ExampleSelection_Filter() {
	ids := kframe.Must(kframe.Fields[int32](&kafka.MetadataResponse{}, "Brokers.NodeId"))

	frame := kframe.Frame{Message: &kafka.MetadataResponse{}, Version: 12, Content: metadataResponse()}
	front, rest, err := ids.Filter(nil, frame, func(id *int32) bool { return *id != 0 })
	if err != nil {
		log.Fatal(err)
	}

	resp := kafka.NewMetadataResponse()
	if _, err := kafka.DecodeResponse(append(front, rest...), resp, 12); err != nil {
		log.Fatal(err)
	}
	fmt.Println(len(resp.Brokers), "broker, with ID", resp.Brokers[0].NodeId)
	// Output: 1 broker, with ID 1
}

// metadataResponse returns the content of a frame with two brokers.
func metadataResponse() []byte {
	resp := kafka.NewMetadataResponse()
	for id := range int32(2) {
		resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: id, Host: "broker", Port: 9092})
	}
	b, err := kafka.AppendResponse(nil, 1, resp, 12)
	if err != nil {
		log.Fatal(err)
	}
	return b[4:]
}

// Read a frame that arrives in pieces.
func ExampleStream() {
	topics := kframe.Must(kframe.Fields[string](&kafka.ProduceRequest{}, "TopicData.Name"))
	stream, err := topics.Stream(&kafka.ProduceRequest{}, 9)
	if err != nil {
		log.Fatal(err)
	}

	for piece := range slices.Chunk(produceRequest(), 32) {
		for name, err := range stream.Next(piece) {
			if err != nil {
				log.Fatal(err)
			}
			fmt.Println(name)
		}
		if stream.Done() {
			break
		}
	}
	// Output:
	// orders
	// payments
}

// Read topic names from the first bytes of a frame.
func ExampleEntity() {
	topics := kframe.Must(kframe.Entity[string](kreflect.TopicName))

	frame, err := kapi.RequestFrame(produceRequest()[:40])
	if err != nil {
		log.Fatal(err)
	}
	for name, err := range topics.All(frame) {
		if errors.Is(err, kwire.ErrShortBuffer) {
			fmt.Println("and maybe more")
			break
		}
		fmt.Println(name)
	}
	// Output:
	// orders
	// and maybe more
}

// Rewrite a field while forwarding a frame that is larger than the buffer.
func ExampleSelection_Copy() {
	acks := kframe.Must(kframe.Fields[int16](&kafka.ProduceRequest{}, "Acks"))

	var client, broker bytes.Buffer // stand-ins for two connections
	if err := kwire.WriteFrame(&client, produceRequest()); err != nil {
		log.Fatal(err)
	}
	r := bufio.NewReaderSize(&client, 64)
	if err := acks.Copy(&broker, r, &kafka.ProduceRequest{}, 9, func(n *int16) { *n = 1 }); err != nil {
		log.Fatal(err)
	}

	_, req, err := kafka.DecodeRequest(broker.Bytes()[4:])
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(req.(*kafka.ProduceRequest).Acks)
	// Output: 1
}

// Rename the topics that a consumer subscribes to. The subscription is a message of
// its own, embedded in the Metadata field of each protocol in a JoinGroup request.
func ExampleInside() {
	type protocol struct {
		ProtocolType string // of the request
		Metadata     []byte
	}
	subscription := &kafka.ConsumerProtocolSubscription{}

	protocols := kframe.Must(kframe.Fields[protocol](&kafka.JoinGroupRequest{}, "Protocols"))
	topics := kframe.Must(kframe.Fields[string](subscription, "Topics"))
	subscribed := kframe.Inside(topics, protocols, func(p *protocol) (*[]byte, kframe.Frame) {
		if p.ProtocolType != "consumer" || len(p.Metadata) < 2 {
			return nil, kframe.Frame{} // not a subscription
		}

		// Two bytes with the version precede the message. Newer versions only append fields.
		version := min(int16(binary.BigEndian.Uint16(p.Metadata)), subscription.Info().Highest)
		return &p.Metadata, kframe.Frame{Message: subscription, Version: version, Content: p.Metadata[2:]}
	})

	frame := kframe.Frame{Message: &kafka.JoinGroupRequest{}, Version: 9, Content: joinGroupRequest()}
	front, rest, err := subscribed.Replace(nil, frame, func(topic *string) { *topic = "test-" + *topic })
	if err != nil {
		log.Fatal(err)
	}

	frame.Content = append(front, rest...)
	for topic, err := range subscribed.All(frame) {
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(topic)
	}
	// Output:
	// test-orders
	// test-payments
}

// joinGroupRequest returns the content of a frame in which a consumer subscribes to two topics.
func joinGroupRequest() []byte {
	subscription := kafka.NewConsumerProtocolSubscription()
	subscription.Topics = []string{"orders", "payments"}
	metadata, err := kwire.AppendVersioned(nil, subscription, 1)
	if err != nil {
		log.Fatal(err)
	}

	req := kafka.NewJoinGroupRequest()
	req.ProtocolType = "consumer"
	req.Protocols = []kafka.JoinGroupRequestProtocol{{Name: "range", Metadata: metadata}}
	b, err := kafka.AppendRequest(nil, 1, "client", req, 9)
	if err != nil {
		log.Fatal(err)
	}
	return b[4:]
}
