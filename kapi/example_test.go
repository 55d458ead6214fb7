package kapi_test

import (
	"context"
	"fmt"
	"log"
	"net"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// This program has a server for one API and a client that calls it.
func Example() {
	var server kapi.Server
	kapi.Handle(&server, func(_ *kapi.RequestHeader, _ *kafka.CreateTopicsRequest, resp *kafka.CreateTopicsResponse) error {
		for i := range resp.Topics {
			resp.Topics[i].ErrorCode = kerror.PolicyViolation
			resp.Topics[i].ErrorMessage = kwire.StringOf("this cluster is read-only")
		}
		return nil
	})
	ours, theirs := net.Pipe()
	defer ours.Close()
	go server.ServeConn(theirs)

	conn, err := kapi.NewConn(ours, "example")
	if err != nil {
		log.Fatal(err)
	}
	req := kafka.NewCreateTopicsRequest()
	kwire.Add(&req.Topics).Name = "orders"
	resp, err := kapi.DoContext(context.Background(), conn, req) // a *kafka.CreateTopicsResponse
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(kapi.Err(resp))
	// Output:
	// CreateTopicsResponse: Topics[0].ErrorCode: Kafka error 44, POLICY_VIOLATION: this cluster is read-only
}

func ExampleRoute() {
	fmt.Println(kapi.Route(kafka.KeyCreateTopics), "-", kapi.Route(kafka.KeyFetch), "-", kapi.Route(kafka.KeyMetadata))
	// Output: controller - partition leader - any broker
}

func ExampleReleaseVersions() {
	versions, found := kapi.ReleaseVersions("3.6")
	fmt.Println(versions[kafka.KeyFetch].Highest, found)
	// Output: 15 true
}

// Ask finds the leader of each partition and merges the responses.
func ExampleAsk() {
	broker, err := fakebroker.New() // stands in for Kafka
	if err != nil {
		log.Fatal(err)
	}
	defer broker.Close()
	broker.AddTopic("orders", 2)

	ctx := context.Background()
	cluster, err := kapi.Connect(ctx, broker.Addr().String(), "example")
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close()

	req := kafka.NewListOffsetsRequest()
	req.ReplicaId = -1 // a client; the schema's default is broker 0
	topic := kwire.Add(&req.Topics)
	topic.Name = "orders"
	for index := range int32(3) {
		p := kwire.Add(&topic.Partitions)
		p.PartitionIndex, p.Timestamp = index, int64(kenum.OffsetSpecLatest)
	}
	resp, err := kapi.Ask(ctx, cluster, req)
	if resp == nil {
		log.Fatal(err)
	}
	for _, p := range resp.Topics[0].Partitions {
		fmt.Println(p.PartitionIndex, p.Offset, p.ErrorCode)
	}
	// Output:
	// 0 0 NONE
	// 1 0 NONE
	// 2 -1 UNKNOWN_TOPIC_OR_PARTITION
}

// ConnContext gives handlers the peer's address and per-connection state.
func ExampleHandleContext() {
	type sessionKey struct{}
	type session struct {
		peer       net.Addr
		heartbeats int
	}
	server := &kapi.Server{ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
		return context.WithValue(ctx, sessionKey{}, &session{peer: conn.RemoteAddr()})
	}}
	kapi.HandleContext(server,
		func(ctx context.Context, _ *kapi.RequestHeader, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
			s := ctx.Value(sessionKey{}).(*session)
			s.heartbeats++
			fmt.Println("heartbeat", s.heartbeats, "from", s.peer)
			return nil
		})
	ours, theirs := net.Pipe()
	defer ours.Close()
	go server.ServeConn(theirs)

	conn, err := kapi.NewConn(ours, "example")
	if err != nil {
		log.Fatal(err)
	}
	for range 2 {
		if _, err := kapi.DoContext(context.Background(), conn, kafka.NewHeartbeatRequest()); err != nil {
			log.Fatal(err)
		}
	}
	// Output:
	// heartbeat 1 from pipe
	// heartbeat 2 from pipe
}
