package traffic

import (
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

func createTopics(t *testing.T, admin *kapi.Cluster) {
	req := kafka.NewCreateTopicsRequest()
	for i, name := range topicNames() {
		topic := kwire.Add(&req.Topics)
		topic.Name, topic.NumPartitions, topic.ReplicationFactor = name, partitionCounts[i], 1
	}
	_, err := kapi.Ask(t.Context(), admin, req)
	check(t, err)
}

// createGroup commits the end of every partition. A consumer then gets exactly the records
// that follow, whenever it joins and wherever it would start by default.
func createGroup(t *testing.T, admin *kapi.Cluster, group string) {
	req := kafka.NewOffsetCommitRequest()
	req.GroupId = group
	for _, ends := range endOffsets(t, admin).Topics {
		topic := kwire.Add(&req.Topics)
		topic.Name = ends.Name
		for _, end := range ends.Partitions {
			p := kwire.Add(&topic.Partitions)
			p.PartitionIndex, p.CommittedOffset = end.PartitionIndex, end.Offset
		}
	}
	askPatiently(t, admin, req)
}

func endOffsets(t *testing.T, admin *kapi.Cluster) *kafka.ListOffsetsResponse {
	const consumer, latest = -1, -1
	req := kafka.NewListOffsetsRequest()
	req.ReplicaId = consumer
	for i, name := range topicNames() {
		topic := kwire.Add(&req.Topics)
		topic.Name = name
		for index := range partitionCounts[i] {
			p := kwire.Add(&topic.Partitions)
			p.PartitionIndex, p.Timestamp = index, latest
		}
	}
	return askPatiently(t, admin, req)
}

// askPatiently repeats a request while the broker is still creating partitions.
func askPatiently[R kwire.Message](t *testing.T, admin *kapi.Cluster, req kapi.Request[R]) (resp R) {
	t.Helper()
	check(t, cluster.Within(func() (err error) {
		resp, err = kapi.Ask(t.Context(), admin, req)
		return err
	}))
	return resp
}
