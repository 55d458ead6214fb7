package fakebroker_test

import (
	"context"
	"fmt"
	"log"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire/records"
)

// A test starts a broker, fills a topic, and gives the address to the code under test.
func Example() {
	broker, err := fakebroker.New()
	if err != nil {
		log.Fatal(err)
	}
	defer broker.Close()

	broker.AddTopic("orders", 1)
	err = broker.AddRecords("orders", 0,
		records.Record{Timestamp: 1000, Value: []byte("two pears")},
		records.Record{Timestamp: 2000, Value: []byte("a plum")})
	if err != nil {
		log.Fatal(err)
	}

	// Any Kafka client can connect to the broker.
	ctx := context.Background()
	cluster, err := kapi.Connect(ctx, broker.Addr().String(), "test")
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close()

	data, err := cluster.Fetch(ctx, "orders", 0, 0)
	if err != nil {
		log.Fatal(err)
	}
	for rec, err := range records.Iterate(data, nil) {
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(rec.Offset, string(rec.Value))
	}
	// Output:
	// 0 two pears
	// 1 a plum
}
