// Command gateway forwards Kafka clients to a cluster, but does not let them delete topics.
//
//	go run ./examples/gateway -listen localhost:19092 localhost:9092
//
// In a container, add -advertise, and publish the ports that package fixedports describes.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/kgen-go/kgen/examples/fixedports"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
)

func main() {
	ports := fixedports.Flags(flag.CommandLine)
	flag.Parse()
	signaled, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	server, err := start(ports, flag.Args())
	if err != nil {
		log.Fatal(err)
	}
	defer server.Close() // ends the requests that outlast Shutdown
	fmt.Println("listening on", server.Addr())
	<-signaled.Done()

	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	if err := server.Shutdown(ctx); err != nil {
		log.Print(err)
	}
}

func start(ports *fixedports.Ports, brokers []string) (*kapi.Server, error) {
	server := &kapi.Server{Lenient: true}
	if err := server.Forward(kapi.Gateway{Addrs: brokers, Nodes: ports.Nodes, Listen: ports.Listen}); err != nil {
		return nil, err
	}
	kapi.Handle(server, func(*kapi.RequestHeader, *kafka.DeleteTopicsRequest, *kafka.DeleteTopicsResponse) error {
		return kerror.TopicDeletionDisabled.Err()
	})
	return server, server.Start(ports.Addr)
}
