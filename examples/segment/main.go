// Command segment fetches the first records of the topic orders, prints them, and saves
// them as a log segment in the working directory.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire/records"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: segment BROKER")
	}

	ctx := context.Background()
	cluster, err := kapi.Connect(ctx, os.Args[1], "my-client")
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close()

	segment, err := cluster.Fetch(ctx, "orders", 0, 0)
	if err != nil {
		log.Fatal(err)
	}

	reader := records.NewReader(segment, nil)
	for record, err := range reader.Records() {
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%d %s %s\n", record.Offset, record.Key, record.Value)
	}

	// A Fetch response can end in a truncated batch, which would make the file look corrupt.
	wholeBatches := segment[:len(segment)-reader.Partial().Bytes]
	if err := os.WriteFile("00000000000000000000.log", wholeBatches, 0o644); err != nil {
		log.Fatal(err)
	}
}
