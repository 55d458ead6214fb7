package kafka_test

import (
	"fmt"
	"log"
	"net"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// maxFrame is the maximum size of a frame that client and server accept.
const maxFrame = 1 << 20

// A client asks a broker which versions it supports. In this example, they use
// an in-memory connection.
func Example() {
	client, broker := net.Pipe()
	defer client.Close()
	go answerOne(broker)

	const version, correlationID = 3, 7
	req := kafka.NewApiVersionsRequest()
	req.ClientSoftwareName = "example"
	req.ClientSoftwareVersion = "1.0"
	frame, err := kafka.AppendRequest(nil, correlationID, "my-client", req, version)
	if err != nil {
		log.Fatal(err)
	}
	if _, err := client.Write(frame); err != nil {
		log.Fatal(err)
	}

	// The response does not contain its type and version. The client knows both
	// from the request with the same correlation id.
	content, err := kwire.ReadFrame(client, nil, maxFrame)
	if err != nil {
		log.Fatal(err)
	}
	resp := kafka.NewApiVersionsResponse()
	header, err := kafka.DecodeResponse(content, resp, version)
	if err != nil {
		log.Fatal(err)
	}

	fmt.Println("answer to request", header.CorrelationId)
	if err := resp.ErrorCode.Err(); err != nil {
		log.Fatal(err)
	}
	for _, api := range resp.ApiKeys {
		fmt.Printf("%s: versions %d to %d\n", kafka.Key(api.ApiKey), api.MinVersion, api.MaxVersion)
	}
	// Output:
	// answer to request 7
	// Fetch: versions 4 to 18
	// ApiVersions: versions 0 to 5
}

// answerOne is a broker that responds to one request.
func answerOne(conn net.Conn) {
	defer conn.Close()
	content, err := kwire.ReadFrame(conn, nil, maxFrame)
	if err != nil {
		log.Fatal(err)
	}
	header, body, err := kafka.DecodeRequest(content)
	if err != nil {
		log.Fatal(err)
	}

	resp := kafka.NewApiVersionsResponse()
	switch body.(type) {
	case *kafka.ApiVersionsRequest:
		resp.ApiKeys = []kafka.ApiVersionsResponseApiVersion{
			{ApiKey: int16(kafka.KeyFetch), MinVersion: 4, MaxVersion: 18},
			{ApiKey: int16(kafka.KeyApiVersions), MinVersion: 0, MaxVersion: 5},
		}
	default:
		resp.ErrorCode = kerror.InvalidRequest
	}

	frame, err := kafka.AppendResponse(nil, header.CorrelationId, resp, header.RequestApiVersion)
	if err != nil {
		log.Fatal(err)
	}
	if _, err := conn.Write(frame); err != nil {
		log.Fatal(err)
	}
}

// A message can be encoded without a frame. If you reuse the buffer, encoding
// does not allocate memory.
func ExampleMetadataRequest_Encode() {
	req := kafka.NewMetadataRequest()
	kwire.Add(&req.Topics).Name = kwire.StringOf("orders")

	var buf []byte
	for _, version := range []int16{1, 4, 9} {
		var err error
		if buf, err = req.Encode(buf[:0], version); err != nil {
			log.Fatal(err)
		}
		fmt.Printf("version %d: %x\n", version, buf)
	}
	// Output:
	// version 1: 0000000100066f7264657273
	// version 4: 0000000100066f726465727301
	// version 9: 02076f72646572730001000000
}

// Info returns the name and versions of a message.
func ExampleNewRequest() {
	req, err := kafka.NewRequest(kafka.KeyFetch)
	if err != nil {
		log.Fatal(err)
	}
	info := req.Info()
	fmt.Println(info.Name, info.Lowest, info.Highest)
	fmt.Println("header version", info.HeaderVersion(info.Highest))
	// Output:
	// FetchRequest 4 18
	// header version 2
}

// A struct literal leaves fields at zero instead of their defaults. A version that lacks such a
// field cannot encode it.
func Example_structLiteral() {
	resp := kafka.NewMetadataResponse()
	resp.Topics = []kafka.MetadataResponseTopic{{Name: kwire.StringOf("orders")}} // wrong
	_, err := resp.Encode(nil, 7)
	fmt.Println(err)

	resp.Topics = nil
	kwire.Add(&resp.Topics).Name = kwire.StringOf("orders")
	_, err = resp.Encode(nil, 7)
	fmt.Println(err)
	// Output:
	// MetadataResponse v7: Topics[0].TopicAuthorizedOperations: field is not in this version, but is set to a non-default value: it must be -2147483648, which New functions and kwire.Add set
	// <nil>
}

// To get all offsets of a group, send null instead of a list of topics.
func ExampleOffsetFetchRequest() {
	req := kafka.NewOffsetFetchRequest()
	group := kwire.Add(&req.Groups)
	group.GroupId = "billing"
	group.Topics = nil // all topics; the default, an empty list, means none

	// After the group's ID comes the length of Topics: 00 for null, where an empty list has 01.
	body, err := req.Encode(nil, 8)
	fmt.Printf("% x %v\n", body, err)
	// Output: 02 08 62 69 6c 6c 69 6e 67 00 00 00 00 <nil>
}

// If the broker sent no leader, the field is nil, and its getter returns the defaults.
func ExampleFetchResponsePartitionData_GetCurrentLeader() {
	partition := kafka.NewFetchResponsePartitionData()
	fmt.Println(partition.CurrentLeader == nil, partition.GetCurrentLeader().LeaderId)
	// Output: true -1
}

func ExampleMetadataResponse_FindBroker() {
	resp := kafka.NewMetadataResponse()
	resp.Brokers = []kafka.MetadataResponseBroker{
		{NodeId: 1, Host: "a", Port: 9092},
		{NodeId: 2, Host: "b", Port: 9092},
	}
	resp.ControllerId = 2

	if broker := resp.FindBroker(resp.ControllerId); broker != nil {
		fmt.Println(broker.Host, broker.Port)
	}
	// Output: b 9092
}
