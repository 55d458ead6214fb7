package main

import (
	"context"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/examples/fixedports"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire/records"
)

func TestEachUserHasItsOwnTopics(t *testing.T) {
	broker, credential := fakebroker.NewUnstarted(), kapi.NewCredential("secret")
	broker.SASL = &kapi.ServerSASL{Lookup: func(context.Context, string) (kapi.Credential, error) { return credential, nil }}
	broker.AddTopic("red.orders", 1)
	broker.AddTopic("blue.orders", 1)
	check(t, broker.Start("127.0.0.1:0"))
	defer broker.Close()
	server, err := start(&fixedports.Ports{Addr: "127.0.0.1:0", Nodes: []int32{1}}, []string{broker.Addr().String()})
	check(t, err)
	defer server.Close()

	for _, user := range []string{"red", "blue"} {
		login := kapi.SASL{Mechanism: "PLAIN", User: user, Password: "secret"}
		cluster, err := kapi.Config{Addrs: []string{server.Addr().String()}, SASL: login}.Connect(t.Context())
		check(t, err)
		defer cluster.Close()
		batch, err := records.Build(nil, records.Record{Value: []byte(user)})
		check(t, err)

		offset, err := cluster.Produce(t.Context(), "orders", 0, batch)
		check(t, err)
		metadata, err := cluster.Metadata(t.Context())
		check(t, err)

		if offset != 0 {
			t.Errorf("the first record of %s has the offset %d", user, offset)
		}
		if len(metadata.Topics) != 1 || metadata.Topics[0].Name.Value != "orders" {
			t.Errorf("%s sees %v, want only the topic orders", user, kapi.Log(metadata))
		}
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
