package franzgo_test

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// BenchmarkAskLarge is BenchmarkAsk for 1,200 partitions, as a monitor of lag or a large consumer sends them.
func BenchmarkAskLarge(b *testing.B) {
	offsets, commit := kafka.NewListOffsetsRequest(), kafka.NewOffsetCommitRequest()
	offsets.ReplicaId, commit.GroupId = -1, "g"

	var topics []string
	for i := range 1200 / benchPartitions {
		name := fmt.Sprint("orders-", i)
		topics = append(topics, name)

		listed, committed := kwire.Add(&offsets.Topics), kwire.Add(&commit.Topics)
		listed.Name, committed.Name = name, name
		for index := range int32(benchPartitions) {
			p := kwire.Add(&listed.Partitions)
			p.PartitionIndex, p.Timestamp = index, -1
			kwire.Add(&committed.Partitions).PartitionIndex = index
		}
	}

	cluster, client := connectBoth(b, startReplayServer(b, topics...))
	compare(b, cluster, client, offsets)
	compare(b, cluster, client, commit)
}
