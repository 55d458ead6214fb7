package fork

import (
	"flag"
	"testing"
	"time"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/scratch/wire"
)

var broker = flag.String("broker", "", "address of a Kafka broker")

// An unmodified broker ignores the fork's fields and the unknown tags around them.
func TestBroker(t *testing.T) {
	conn, err := kapi.Dial(t.Context(), *broker, "fork")
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()

	create := wire.NewCreateTopicsRequest()
	create.Topics = []wire.CreateTopicsRequestCreatableTopic{{Name: "t", NumPartitions: 1, ReplicationFactor: 1}}
	id := call(t, conn, create).Topics[0].TopicId
	all, _ := subset(1<<len(tags) - 1)

	t.Run("Metadata", func(t *testing.T) {
		topics := call(t, conn, metadataRequest(all, all).(*wire.MetadataRequest)).Topics

		if len(topics) != 1 || topics[0].TopicId != id || len(topics[0].Partitions) != 1 {
			t.Errorf("got topics %+v, want %v with one partition", topics, id)
		}
	})

	t.Run("Fetch", func(t *testing.T) {
		fetch := fetchRequest(all, all).(*wire.FetchRequest)
		fetch.Topics[0].TopicId = id
		fetch.Topics[0].Partitions = []wire.FetchRequestPartition{*wire.NewFetchRequestPartition()}

		topics := call(t, conn, fetch).Responses

		if len(topics) != 1 || topics[0].TopicId != id || len(topics[0].Partitions) != 1 {
			t.Errorf("got topics %+v, want %v with one partition", topics, id)
		}
	})
}

// call sends req until the response has no error code, because a new topic is not ready at once.
func call[R kwire.Message](t *testing.T, conn *kapi.Conn, req kapi.Request[R]) R {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
		resp, err := kapi.Do(conn, req)
		if err != nil {
			t.Fatal(err)
		}
		if kapi.Err(resp) == nil {
			return resp
		}
		if time.Now().After(deadline) {
			t.Fatal(kapi.Err(resp))
		}
	}
}
