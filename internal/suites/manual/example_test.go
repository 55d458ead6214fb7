package manual

import (
	"bytes"
	"errors"
	"fmt"
	"log"
	"net"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// The README and generated-code.md quote these examples.

func Example_readme() {
	req := kafka.HeartbeatRequest{GroupId: "g", GenerationId: 7, MemberId: "m"}
	v0, err := req.Encode(nil, 0) // 00 01 67 00 00 00 07 00 01 6d
	fmt.Printf("% x %v\n", v0, err)
	v4, err := req.Encode(nil, 4) // 02 67 00 00 00 07 02 6d 00 00
	fmt.Printf("% x %v\n", v4, err)

	var got kafka.HeartbeatRequest
	err = got.Decode(v4, 4) // got.GenerationId == 7
	fmt.Println(got.GenerationId, err)
	err = got.Decode(v4[:4], 4) // HeartbeatRequest v4: GenerationId at byte 2: need 4 bytes, have 2
	fmt.Println(err)
	// Output:
	// 00 01 67 00 00 00 07 00 01 6d <nil>
	// 02 67 00 00 00 07 02 6d 00 00 <nil>
	// 7 <nil>
	// HeartbeatRequest v4: GenerationId at byte 2: need 4 bytes, have 2
}

func Example_defaults() {
	req := kafka.NewFetchRequest()
	topic := kwire.Add(&req.Topics)
	topic.Topic = "orders"
	kwire.Add(&topic.Partitions).FetchOffset = 42
	fmt.Println(topic.Partitions[0].CurrentLeaderEpoch)
	// Output: -1
}

func Example_versions() {
	req := &kafka.HeartbeatRequest{GroupId: "g", GroupInstanceId: kwire.StringOf("a")}
	_, err := req.Encode(nil, 2)
	fmt.Println(errors.Is(err, kwire.ErrFieldNotInVersion))

	dropped := kreflect.Trim(req, 2)
	_, err = req.Encode(nil, 2)
	fmt.Println(dropped, err)
	// Output:
	// true
	// [GroupInstanceId needs version 3] <nil>
}

func Example_getters() {
	partition := kafka.NewFetchResponsePartitionData()
	fmt.Println(partition.CurrentLeader == nil, partition.GetCurrentLeader().LeaderId)
	// Output: true -1
}

func Example_errors() {
	var req kafka.DeleteGroupsRequest
	err := req.Decode([]byte{0, 0, 0, 1, 0, 5, 'a'}, 0)

	var wireErr *kwire.Error
	if errors.As(err, &wireErr) {
		fmt.Println(wireErr.Path, errors.Is(err, kwire.ErrShortBuffer))
	}
	// Output: GroupsNames[0] true
}

func Example_buffers() {
	req := &kafka.SaslAuthenticateRequest{AuthBytes: make([]byte, 512)}
	conn := new(bytes.Buffer)
	const correlationID, version = 1, 2

	var vector kwire.Vector // reuse it for later requests
	parts, err := kafka.RequestBuffers(&vector, correlationID, "my-client", req, version)
	if err != nil {
		log.Fatal(err)
	}
	buffers := net.Buffers(parts)
	_, err = buffers.WriteTo(conn)
	fmt.Println(vector.Len(), "bytes not copied", err)
	// Output: 512 bytes not copied <nil>
}

func Example_find() {
	resp := kafka.NewMetadataResponse()
	resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 1, Host: "a", Port: 9092}, {NodeId: 2, Host: "b", Port: 9092}}
	resp.ControllerId = 2
	if broker := resp.FindBroker(resp.ControllerId); broker != nil {
		fmt.Println(broker.Host, broker.Port)
	}
	// Output: b 9092
}

func Example_enums() {
	req := kafka.NewFetchRequest()
	req.IsolationLevel = int8(kenum.IsolationLevelReadCommitted)
	fmt.Println(kenum.IsolationLevel(req.IsolationLevel))
	// Output: READ_COMMITTED
}
