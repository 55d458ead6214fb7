package clients

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// Each broker leads one partition of each of these topics. When a broker stops, its
// partition of "replicated" moves and that of "single" goes offline.
var spreadTopics = []string{"replicated", "single"}

const spreadPartitions = 3

// createSpreadTopics creates the topics. Producer 100+p writes 10+p records to partition p.
func createSpreadTopics(t *testing.T, c *kapi.Cluster) {
	create := kafka.NewCreateTopicsRequest()
	create.Topics = []kafka.CreateTopicsRequestCreatableTopic{
		{Name: "replicated", NumPartitions: spreadPartitions, ReplicationFactor: 3},
		{Name: "single", NumPartitions: spreadPartitions, ReplicationFactor: 1},
	}
	if _, err := kapi.Ask(t.Context(), c, create); err != nil {
		t.Fatal(err)
	}

	for _, topic := range spreadTopics {
		for p := range spreadPartitions {
			options := &records.BuilderOptions{ForProduce: true, Producer: &records.Producer{ID: int64(100 + p)}}
			batch, err := records.Build(options,
				slices.Repeat([]records.Record{{Timestamp: time.Now().UnixMilli()}}, 10+p)...)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := c.Produce(t.Context(), topic, int32(p), batch); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// partitionResults collects results in the format of ClientTool.
type partitionResults []string

func (r *partitionResults) add(topic string, partition int32, code kerror.Code, value any) {
	switch code {
	case kerror.None:
	case kerror.LeaderNotAvailable:
		value = "offline"
	default:
		value = code
	}
	*r = append(*r, fmt.Sprintf("%s-%d=%v", topic, partition, value))
}

// testSplitByLeader compares the APIs that Ask splits by leader with Kafka's admin client,
// while the given number of partitions is offline.
func testSplitByLeader(t *testing.T, c *kapi.Cluster, java func(string) string, offline int) {
	// Both clients wait for an offline partition until they give up, so use short limits
	// and try again if a slow machine exceeds them.
	c.Patience = 500 * time.Millisecond
	defer func() { c.Patience = 0 }()

	deleteBefore := int64(2 + offline)
	for _, test := range []struct {
		api, command string
		ask          func(context.Context, *kapi.Cluster) (partitionResults, error)
	}{
		{"ListOffsets", "offsets", latestOffsets},
		// The admin client lacks this API, but epoch 0 has all records, so it ends at the latest offset.
		{"OffsetForLeaderEpoch", "offsets", epochEndOffsets},
		{"DescribeProducers", "producers", activeProducers},
		{"DeleteRecords", fmt.Sprint("truncate ", deleteBefore), func(ctx context.Context, c *kapi.Cluster) (partitionResults, error) {
			return deleteRecords(ctx, c, deleteBefore)
		}},
	} {
		command := "request.timeout.ms=2000 default.api.timeout.ms=2000 " + test.command + " " + strings.Join(spreadTopics, " ")
		err := cluster.Within(func() error {
			results, err := test.ask(t.Context(), c)
			got, want := strings.Join(results, " "), strings.ReplaceAll(java(command), "TimeoutException", "offline")
			if got != want || strings.Count(got, "offline") != offline || (err != nil) != (offline > 0) {
				return fmt.Errorf("kapi returns %s, error %v; Kafka's client returns %s", got, err, want)
			}
			t.Logf("%s: %s", test.api, got)
			return nil
		})
		if err != nil {
			t.Fatalf("%s: %v", test.api, err)
		}
	}
}

func latestOffsets(ctx context.Context, c *kapi.Cluster) (results partitionResults, err error) {
	req := &kafka.ListOffsetsRequest{ReplicaId: -1}
	for _, name := range spreadTopics {
		topic := kafka.ListOffsetsRequestTopic{Name: name}
		for p := range int32(spreadPartitions) {
			topic.Partitions = append(topic.Partitions,
				kafka.ListOffsetsRequestPartition{PartitionIndex: p, CurrentLeaderEpoch: -1, Timestamp: -1})
		}
		req.Topics = append(req.Topics, topic)
	}

	resp, err := kapi.Ask(ctx, c, req)
	if resp == nil {
		return nil, err
	}
	for _, t := range resp.Topics {
		for _, p := range t.Partitions {
			results.add(t.Name, p.PartitionIndex, p.ErrorCode, p.Offset)
		}
	}
	return results, err
}

func epochEndOffsets(ctx context.Context, c *kapi.Cluster) (results partitionResults, err error) {
	req := kafka.NewOffsetForLeaderEpochRequest()
	for _, name := range spreadTopics {
		topic := kafka.OffsetForLeaderEpochRequestOffsetForLeaderTopic{Topic: name}
		for p := range int32(spreadPartitions) {
			topic.Partitions = append(topic.Partitions,
				kafka.OffsetForLeaderEpochRequestOffsetForLeaderPartition{Partition: p, CurrentLeaderEpoch: -1})
		}
		req.Topics = append(req.Topics, topic)
	}

	resp, err := kapi.Ask(ctx, c, req)
	if resp == nil {
		return nil, err
	}
	for _, t := range resp.Topics {
		for _, p := range t.Partitions {
			results.add(t.Topic, p.Partition, p.ErrorCode, p.EndOffset)
		}
	}
	return results, err
}

func activeProducers(ctx context.Context, c *kapi.Cluster) (results partitionResults, err error) {
	req := kafka.NewDescribeProducersRequest()
	for _, name := range spreadTopics {
		req.Topics = append(req.Topics,
			kafka.DescribeProducersRequestTopicRequest{Name: name, PartitionIndexes: []int32{0, 1, 2}})
	}

	resp, err := kapi.Ask(ctx, c, req)
	if resp == nil {
		return nil, err
	}
	for _, t := range resp.Topics {
		for _, p := range t.Partitions {
			var ids []int64
			for _, producer := range p.ActiveProducers {
				ids = append(ids, producer.ProducerId)
			}
			results.add(t.Name, p.PartitionIndex, p.ErrorCode, ids)
		}
	}
	return results, err
}

func deleteRecords(ctx context.Context, c *kapi.Cluster, before int64) (results partitionResults, err error) {
	req := &kafka.DeleteRecordsRequest{TimeoutMs: 10_000}
	for _, name := range spreadTopics {
		topic := kafka.DeleteRecordsRequestTopic{Name: name}
		for p := range int32(spreadPartitions) {
			topic.Partitions = append(topic.Partitions,
				kafka.DeleteRecordsRequestPartition{PartitionIndex: p, Offset: before})
		}
		req.Topics = append(req.Topics, topic)
	}

	resp, err := kapi.Ask(ctx, c, req)
	if resp == nil {
		return nil, err
	}
	for _, t := range resp.Topics {
		for _, p := range t.Partitions {
			results.add(t.Name, p.PartitionIndex, p.ErrorCode, p.LowWatermark)
		}
	}
	return results, err
}

// The brokers return two partitions per page.
func testPages(t *testing.T, c *kapi.Cluster, java func(string) string) {
	req := kafka.NewDescribeTopicPartitionsRequest()
	for _, name := range spreadTopics {
		req.Topics = append(req.Topics, kafka.DescribeTopicPartitionsRequestTopicRequest{Name: name})
	}

	resp, err := kapi.Ask(t.Context(), c, req)
	if err != nil {
		t.Fatal(err)
	}

	var counts []string
	for _, topic := range resp.Topics {
		counts = append(counts, fmt.Sprint(topic.Name.Value, "=", len(topic.Partitions)))
	}
	same(t, java, "partitions "+strings.Join(spreadTopics, " "), strings.Join(counts, " "), nil)
}
