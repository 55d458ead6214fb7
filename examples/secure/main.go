// Command secure connects to a cluster with TLS and SASL, and counts its topics.
// Copy it, and fill in your own addresses and user.
package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"log"
	"os"

	"github.com/kgen-go/kgen/kapi"
)

func main() {
	ctx := context.Background()
	config := kapi.Config{
		Addrs:    []string{"kafka-1.example.com:9093", "kafka-2.example.com:9093"},
		ClientID: "my-client",
		TLS:      &tls.Config{},
		SASL:     kapi.SASL{Mechanism: "SCRAM-SHA-512", User: "alice", Password: os.Getenv("KAFKA_PASSWORD")},
	}
	cluster, err := config.Connect(ctx)
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close()

	metadata, err := cluster.Metadata(ctx)
	if err != nil {
		log.Fatal(err)
	}
	if err := kapi.Err(metadata); err != nil {
		log.Fatal(err)
	}
	fmt.Println(len(metadata.Topics), "topics")
}
