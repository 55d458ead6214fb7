package kerror_test

import (
	"context"
	"errors"
	"fmt"
	"log"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
)

// A server rejects a request with a code of its own, and the client recognizes the code.
func ExampleRegister() {
	// In a real program, this is a variable of a package that both sides import.
	tenantSuspended := kerror.Register(10000, "TENANT_SUSPENDED")

	var server kapi.Server
	kapi.Handle(&server, func(*kapi.RequestHeader, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error {
		return tenantSuspended.Err() // the server sets the response's ErrorCode
	})
	if err := server.Start("127.0.0.1:0"); err != nil {
		log.Fatal(err)
	}
	defer server.Close()

	ctx := context.Background()
	conn, err := kapi.Dial(ctx, server.Addr().String(), "my-client")
	if err != nil {
		log.Fatal(err)
	}
	defer conn.Close()

	resp, err := kapi.DoContext(ctx, conn, kafka.NewHeartbeatRequest())
	if err != nil {
		log.Fatal(err)
	}

	err = resp.ErrorCode.Err()
	fmt.Println(err)
	fmt.Println(errors.Is(err, tenantSuspended.Err()))
	// Output:
	// Kafka error 10000, TENANT_SUSPENDED
	// true
}
