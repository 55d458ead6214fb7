// This program routes one request with package kapi, without TLS or SASL.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

func main() {
	cluster, err := kapi.Connect(context.Background(), os.Args[1], "test")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(kapi.Ask(context.Background(), cluster, kafka.NewMetadataRequest()))
}
