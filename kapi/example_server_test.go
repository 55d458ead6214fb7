package kapi_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"log"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

func ExampleServerSASL() {
	users := map[string]kapi.Credential{"alice": kapi.NewCredential("pear")} // store these, not the passwords
	decoy := kapi.NewCredential(rand.Text())                                 // store this with them
	server := &kapi.Server{SASL: &kapi.ServerSASL{
		Lookup: func(_ context.Context, user string) (kapi.Credential, error) { return users[user], nil },
		Decoy:  decoy,
	}}
	kapi.HandleContext(server,
		func(ctx context.Context, _ *kapi.RequestHeader, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
			fmt.Println("heartbeat from", kapi.Principal(ctx))
			return nil
		})
	if err := server.Start("127.0.0.1:0"); err != nil {
		log.Fatal(err)
	}
	defer server.Close()

	ctx := context.Background()
	config := kapi.Config{SASL: kapi.SASL{Mechanism: "SCRAM-SHA-512", User: "alice", Password: "pear"}}
	conn, err := config.Open(ctx, server.Addr().String())
	if err != nil {
		log.Fatal(err)
	}
	defer conn.Close()
	if _, err := kapi.DoContext(ctx, conn, kafka.NewHeartbeatRequest()); err != nil {
		log.Fatal(err)
	}
	// Output: heartbeat from alice
}

func ExampleServer_limits() {
	server := &kapi.Server{Limits: kapi.Versions{
		kafka.KeyMetadata: {Lowest: 0, Highest: 9},
		kafka.KeyProduce:  {Lowest: 0, Highest: 12},
	}}
	kapi.Handle(server, func(*kapi.RequestHeader, *kafka.MetadataRequest, *kafka.MetadataResponse) error { return nil })
	if err := server.Start("127.0.0.1:0"); err != nil {
		log.Fatal(err)
	}
	defer server.Close()

	conn, err := kapi.Dial(context.Background(), server.Addr().String(), "my-client")
	if err != nil {
		log.Fatal(err)
	}
	defer conn.Close()
	fmt.Println(conn.Versions()[kafka.KeyMetadata])
	// Output: 0-9
}
