package client

import (
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
	"github.com/kgen-go/kgen/scratch/wire"
)

var broker = flag.String("broker", "", "address of a Kafka 3.9 broker")

// call sends req in exactly the given version. It retries while the topic is not ready.
func call[R kwire.Message](t *testing.T, req kapi.Request[R], version int16) R {
	t.Helper()
	conn, err := kapi.Dial(t.Context(), *broker, "history")
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	conn.Limits = kapi.Versions{kafka.Key(req.Info().APIKey): {Lowest: version, Highest: version}}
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

func TestOldestVersions(t *testing.T) {
	create := wire.NewCreateTopicsRequest()
	create.Topics = []wire.CreateTopicsRequestCreatableTopic{{Name: "t", NumPartitions: 1, ReplicationFactor: 1}}
	call(t, create, 0)

	for version := range int16(3) {
		set, err := records.AppendMessages(nil, 0, records.None, 0, []records.Record{{Value: fmt.Append(nil, "v", version)}})
		if err != nil {
			t.Fatal(err)
		}
		data := []wire.ProduceRequestPartitionProduceData{{Records: set}}
		produce := &wire.ProduceRequest{Acks: -1, TimeoutMs: 30000}
		produce.TopicData = []wire.ProduceRequestTopicProduceData{{Name: "t", PartitionData: data}}
		if got := call(t, produce, version).Responses[0].PartitionResponses[0].BaseOffset; got != int64(version) {
			t.Errorf("Produce v%d: offset %d, want %[1]d", version, got)
		}
	}

	partition := *wire.NewFetchRequestPartition()
	partition.PartitionMaxBytes = 1 << 20
	fetch := wire.NewFetchRequest()
	fetch.Topics = []wire.FetchRequestTopic{{Topic: "t", Partitions: []wire.FetchRequestPartition{partition}}}
	for version := range int16(4) {
		var got []string
		for record, err := range records.Iterate(call(t, fetch, version).Responses[0].Partitions[0].Records, nil) {
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, string(record.Value))
		}
		if want := []string{"v0", "v1", "v2"}; !slices.Equal(got, want) {
			t.Errorf("Fetch v%d: values %q, want %q", version, got, want)
		}
	}

	latest := []wire.ListOffsetsRequestPartition{{Timestamp: -1, MaxNumOffsets: 1}}
	list := &wire.ListOffsetsRequest{ReplicaId: -1, Topics: []wire.ListOffsetsRequestTopic{{Name: "t", Partitions: latest}}}
	if got := call(t, list, 0).Topics[0].Partitions[0].OldStyleOffsets; !slices.Equal(got, []int64{3}) {
		t.Errorf("ListOffsets v0: offsets %v, want [3]", got)
	}
}

// The note that kgen adds to UpdateFeaturesResponse.Results says this of Kafka 3.9.
func TestFailedFeatureUpdateIsOnlyInResults(t *testing.T) {
	conn, err := kapi.Dial(t.Context(), *broker, "history")
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	req := kafka.NewUpdateFeaturesRequest()
	update := kwire.Add(&req.FeatureUpdates)
	update.Feature, update.MaxVersionLevel = "unknown.version", 1

	resp, err := kapi.Do(conn, req)
	if err != nil {
		t.Fatal(err)
	}

	if resp.ErrorCode != kerror.None {
		t.Errorf("top-level ErrorCode = %v, want NONE", resp.ErrorCode)
	}
	if len(resp.Results) != 1 || resp.Results[0].ErrorCode != kerror.InvalidUpdateVersion {
		t.Errorf("Results = %+v, want one with INVALID_UPDATE_VERSION", resp.Results)
	}
}
