// This program sends one request with package kapi, like a minimal client.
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
	conn, err := kapi.Dial(context.Background(), os.Args[1], "test")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(kapi.Do(conn, kafka.NewMetadataRequest()))
}
