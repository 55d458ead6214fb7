// This program uses the parts of package kapi that a minimal client must not link.
package main

import (
	"context"
	"crypto/tls"
	"log"
	"net"
	"os"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

func main() {
	config := kapi.Config{
		Addrs: os.Args[1:],
		TLS:   &tls.Config{},
		SASL:  kapi.SASL{Mechanism: "SCRAM-SHA-512", User: "alice", Password: os.Getenv("KAFKA_PASSWORD")},
	}
	cluster, err := config.Connect(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	cluster.SetRoute(kafka.NewHeartbeatRequest(), kapi.GroupCoordinator)

	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(new(kapi.Server).Serve(listener))
}
