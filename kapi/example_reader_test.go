package kapi_test

import (
	"context"
	"fmt"
	"log"
	"time"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/tests/records" // in a program, kwire/records
)

// follow visits each record from the offset next, including future ones, until an error occurs.
func follow(ctx context.Context, cluster *kapi.Cluster, next int64, visit func(records.Record)) error {
	reader := cluster.Reader("orders", 0) // outside the loop, because it remembers which log it has read
	fetch := func(offset int64) ([]byte, error) {
		next = offset // moves past transaction markers too
		return reader.Fetch(ctx, offset)
	}
	for ; ; time.Sleep(time.Second) {
		for record, err := range records.Scan(next, fetch) {
			if err != nil {
				return err
			}
			visit(record)
			next = record.Offset + 1
		}
	}
}

// This program follows a partition with one Reader, until its context is canceled.
func ExampleReader() {
	cluster, stop := connectToBroker() // see Connect
	defer stop()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	batch, err := records.Build(nil, records.Record{Value: []byte("a pear")})
	if err != nil {
		log.Fatal(err)
	}
	first, err := cluster.Produce(ctx, "orders", 0, batch)
	if err != nil {
		log.Fatal(err)
	}

	err = follow(ctx, cluster, first, func(record records.Record) {
		fmt.Printf("%d: %s\n", record.Offset, record.Value)
		cancel()
	})
	fmt.Println(err)
	// Output:
	// 0: a pear
	// context canceled
}
