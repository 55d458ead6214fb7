package manual

import (
	"context"
	"encoding/binary"
	"fmt"
	"log"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
)

// troubleshooting.md quotes these examples and their errors.

func Example_apiVersionsFallback() {
	body := []byte{
		0, 35, // UNSUPPORTED_VERSION
		0, 0, 0, 1, // one API
		0, 18, 0, 0, 0, 1, // ApiVersions, versions 0 to 1
	}
	version := int16(4)
	fmt.Println(new(kafka.ApiVersionsResponse).Decode(body, version))
	fmt.Println(new(kafka.ApiVersionsResponse).Decode(body, 2))

	if len(body) >= 2 && kerror.Code(binary.BigEndian.Uint16(body)) == kerror.UnsupportedVersion {
		version = 0
	}
	var resp kafka.ApiVersionsResponse
	err := resp.Decode(body, version)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("retry in version", resp.ApiKeys[0].MaxVersion)
	// Output:
	// ApiVersionsResponse v4: ApiKeys at byte 2: null, but the field cannot be null in this version
	// ApiVersionsResponse v2: ThrottleTimeMs at byte 12: need 4 bytes, have 0
	// retry in version 1
}

func Example_offsetOutOfRange() {
	broker, err := fakebroker.New()
	if err != nil {
		log.Fatal(err)
	}
	defer broker.Close()
	broker.AddTopic("orders", 4)

	ctx := context.Background()
	cluster, err := kapi.Connect(ctx, broker.Addr().String(), "example")
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close()

	_, err = cluster.Fetch(ctx, "orders", 3, 100)
	fmt.Println(err)

	start, end, err := cluster.Offsets(ctx, "orders", 3)
	if err != nil {
		log.Fatal(err)
	}

	_, err = cluster.Fetch(ctx, "orders", 3, start)
	fmt.Println(start, end, err)
	// Output:
	// orders-3: Kafka error 1, OFFSET_OUT_OF_RANGE
	// 0 0 <nil>
}
