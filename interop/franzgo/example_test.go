package franzgo_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/interop/franzgo"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

func Example() {
	broker, err := fakebroker.New() // instead of Kafka
	if err != nil {
		fmt.Println(err)
		return
	}
	defer broker.Close()

	client, err := kgo.NewClient(kgo.SeedBrokers(broker.Addr().String()))
	if err != nil {
		fmt.Println(err)
		return
	}
	defer client.Close()

	create := kafka.NewCreateTopicsRequest()
	create.Topics = []kafka.CreateTopicsRequestCreatableTopic{{Name: "orders", NumPartitions: 2, ReplicationFactor: 1}}
	created, err := franzgo.Do(context.Background(), client, create)
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(created.Topics[0].Name, created.Topics[0].ErrorCode)
	// Output: orders NONE
}

// Requests must work with franz-go's own fake cluster, in new and old versions.
func TestVersions(t *testing.T) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(2), kfake.SeedTopics(1, "t"))
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()

	for _, release := range []*kversion.Versions{kversion.V2_8_0(), kversion.Stable()} {
		client, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.MaxVersions(release))
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()

		all := kafka.NewMetadataRequest()
		all.Topics = nil
		metadata, err := franzgo.Do(t.Context(), client, all)
		if err != nil || metadata.FindTopic("t") == nil || len(metadata.Brokers) != 2 {
			t.Fatalf("Metadata: got %+v, %v", metadata, err)
		}

		found, err := franzgo.Do(t.Context(), client, &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"g"}})
		if err != nil || len(found.Coordinators) != 1 || found.Coordinators[0].Port == 0 {
			t.Errorf("FindCoordinator: got %+v, %v", found, err)
		}

		node := client.Broker(int(metadata.Brokers[0].NodeId))
		if groups, err := franzgo.Do(t.Context(), node, kafka.NewListGroupsRequest()); err != nil ||
			kapi.Err(groups) != nil {
			t.Errorf("ListGroups: got %+v, %v", groups, err)
		}
	}
}

// If a request cannot be encoded, the error must say why.
func TestInvalidRequest(t *testing.T) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1))
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	client, err := kgo.NewClient(
		kgo.SeedBrokers(cluster.ListenAddrs()...),
		kgo.MaxVersions(kversion.V2_8_0()),
		kgo.RequestRetries(0),
	)
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	two := &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"a", "b"}} // versions before 4 have one key
	if _, err := franzgo.Do(t.Context(), client, two); !errors.Is(err, kwire.ErrFieldNotInVersion) {
		t.Errorf("got error %v, want ErrFieldNotInVersion", err)
	}
}
