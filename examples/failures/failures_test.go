// Package failures shows how a test injects a failure with package fakebroker.
package failures

import (
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

func TestNewLeader(t *testing.T) {
	broker := fakebroker.NewUnstarted()
	broker.AddTopic("orders", 1)
	produced := 0
	broker.BeforePartition = func(api kafka.Key, topic string, partition int32) kerror.Code {
		if api == kafka.KeyProduce && topic == "orders" && partition == 0 {
			produced++
			if produced == 2 {
				return kerror.NotLeaderOrFollower
			}
		}
		return kerror.None // respond as usual
	}

	if err := broker.Start("localhost:0"); err != nil { // port 0 picks a free port
		t.Fatal(err)
	}
	defer broker.Close()

	cluster, err := kapi.Connect(t.Context(), broker.Addr().String(), "test")
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()

	batch, err := records.Build(nil, records.Record{Value: []byte("a pear")})
	if err != nil {
		t.Fatal(err)
	}
	for want := range int64(3) {
		if offset, err := cluster.Produce(t.Context(), "orders", 0, batch); err != nil || offset != want {
			t.Errorf("Produce() = %d, %v, want offset %d", offset, err, want)
		}
	}
}
