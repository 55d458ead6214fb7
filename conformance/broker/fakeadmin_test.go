package broker_test

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
)

// The APIs of ServeAdmin respond as Kafka's do, and leave the same state.
func TestFakeAdmin(t *testing.T) {
	w := startTwins(t)
	t.Run("records", w.testRecords)
	t.Run("offsets", w.testOffsets)
	t.Run("members", w.testMembers)
	t.Run("partitions", w.testPartitions)
	t.Run("configs", w.testConfigs)
	t.Logf("compared %d responses", w.compared)
}

func (w *twins) testRecords(t *testing.T) {
	const topic = "trimmed"
	w.addTopic(t, topic, 2)
	w.compare(t, 7, produceTo(topic, noID, 0, batchOf(t, nil, 1, 1000, 9000, 2000, 3000)))
	w.compare(t, 7, produceTo(topic, noID, 0, batchOf(t, nil, 1, 4000, 5000)))

	for i, step := range []struct {
		name   string
		offset int64
	}{
		{"nothing", 0}, {"negative", -2}, {"past_the_end", 9}, {"inside_a_batch", 2},
		{"backward", 1}, {"between_batches", 4}, {"the_end", 12}, {"all", -1},
	} {
		t.Run(step.name, func(t *testing.T) {
			// Partition 1 is empty, and 2 does not exist.
			w.compare(t, int16(i%3), deleteRecords(topic, step.offset, 0, 1, 2))

			for offset := range int64(15) {
				w.compare(t, 12, fetchRequest(topic, 0, offset))
			}
			for _, timestamp := range []int64{-4, -3, -2, -1, 0, 2500, 8000} {
				w.compare(t, 9, listOffsetsRequest(topic, 0, timestamp))
			}
			w.compare(t, 7, produceTo(topic, noID, 0, batchOf(t, nil, 1, 1<<60))) // rejected
			w.compare(t, 7, produceTo(topic, noID, 0, batchOf(t, nil, 1, 6000)))
		})
	}

	w.compare(t, 9, commitOffset(topic, noID, 0, "")) // creates the fake broker's topic of offsets
	for _, name := range []string{"missing", "", "__consumer_offsets"} {
		w.compare(t, 2, deleteRecords(name, 0, 0, -1))
	}
}

func (w *twins) testOffsets(t *testing.T) {
	const group, topic = "memberless", "consumed"
	w.addTopic(t, topic, 2)
	for _, unknown := range []string{group, ""} {
		w.compare(t, 0, deleteOffsets(unknown, topic, 0))
		w.compare(t, 0, deleteOffsets(unknown, "missing", 0))
		w.compareGroup(t, unknown, topic)
	}

	w.compare(t, 9, commitIn(group, topic))
	for _, req := range []*kafka.OffsetDeleteRequest{
		deleteOffsets(group, "missing", 0),
		deleteOffsets(group, "", 0),
		deleteOffsets(group, topic, 1),        // without a commit
		deleteOffsets(group, topic, 0, 2, -1), // the only commit, and unknown partitions
		deleteOffsets(group, topic, 0),
	} {
		w.compare(t, 0, req)
		w.compareGroup(t, group, topic)
	}
}

func (w *twins) testMembers(t *testing.T) {
	w.addTopic(t, "subscribed", 1)
	w.addTopic(t, "retired", 1)
	subscription := kafka.NewConsumerProtocolSubscription()
	subscription.Topics = []string{"subscribed"}
	metadata, err := kwire.AppendVersioned(nil, subscription, 3)
	must(t, "AppendVersioned", err)

	for _, c := range []struct {
		group, protocolType string
		metadata            []byte
	}{
		{"consumer", "consumer", metadata},
		{"readable_as_version_0", "consumer", metadata[:len(metadata)-1]},
		{"unreadable", "consumer", metadata[:4]},
		{"connect", "connect", metadata},
	} {
		t.Run(c.group, func(t *testing.T) {
			w.compare(t, 9, commitIn(c.group, "subscribed"))
			w.compare(t, 9, commitIn(c.group, "retired"))
			deleteBoth := func() {
				for _, topic := range []string{"subscribed", "retired"} {
					w.compare(t, 0, deleteOffsets(c.group, topic, 0, 1))
					w.compareGroup(t, c.group, topic)
				}
			}

			sync, leave := w.join(t, c.group, c.protocolType, c.metadata)
			deleteBoth()
			sync()
			deleteBoth()
			leave()
			deleteBoth()
		})
	}
}

func (w *twins) compareGroup(t *testing.T, group, topic string) {
	t.Helper()
	for _, version := range []int16{0, 5, 6} {
		w.compare(t, version, &kafka.DescribeGroupsRequest{Groups: []string{group}})
	}
	w.compare(t, 9, offsetFetchRequest(group, topic, noID))
	w.compare(t, 5, kafka.NewListGroupsRequest())
}

func (w *twins) testPartitions(t *testing.T) {
	const topic = "grown"
	w.addTopic(t, topic, 2)
	w.compare(t, 7, produceTo(topic, noID, 0, batchOf(t, nil, 1, 1000)))

	withoutTimeout := &kafka.CreatePartitionsRequest{Topics: []kafka.CreatePartitionsRequestTopic{{Name: topic, Count: 9}}}
	w.compare(t, 3, withoutTimeout)

	one := []kafka.CreatePartitionsRequestAssignment{{BrokerIds: []int32{1}}}
	for i, asked := range []kafka.CreatePartitionsRequestTopic{
		{Name: "missing", Count: 3},
		{Name: topic, Count: -1},
		{Name: topic, Count: 2},
		{Name: topic, Count: 3, Assignments: one[:0]}, // the harmful default
		{Name: topic, Count: 4, Assignments: one},
		{Name: topic, Count: 3, Assignments: one},
		{Name: topic, Count: 5},
	} {
		for _, validateOnly := range []bool{true, false} {
			req := kafka.NewCreatePartitionsRequest()
			req.Topics, req.TimeoutMs, req.ValidateOnly = append(req.Topics, asked), 60_000, validateOnly
			w.compare(t, int16(i%4), req)
		}

		w.settle(t)
		w.compare(t, 12, metadataOf(topic, noID))
		w.compare(t, 12, fetchRequest(topic, 0, 0))
		w.compare(t, 7, produceTo(topic, noID, 4, batchOf(t, nil, 1, 1000)))
	}
}

func (w *twins) testConfigs(t *testing.T) {
	const topic, policy, retention = "configured", "cleanup.policy", "retention.ms"
	w.addTopic(t, topic, 1)
	set := change(kenum.ConfigOperationSet, retention, "5000")

	for i, req := range []*kafka.IncrementalAlterConfigsRequest{
		alterTopic("missing", set),
		with(alterTopic(topic, set), func(r *kafka.IncrementalAlterConfigsRequest) { r.ValidateOnly = true }),
		alterTopic(topic, set, change(kenum.ConfigOperationAppend, "segment.ms", "1")), // not a list
		alterTopic(topic, configChange{Name: retention}),                               // null
		alterTopic(topic, set),
		alterTopic(topic, change(kenum.ConfigOperationSet, retention, "6000")),
		alterTopic(topic, change(kenum.ConfigOperationAppend, policy, "compact")),
		alterTopic(topic, change(kenum.ConfigOperationAppend, policy, "compact,delete")),
		alterTopic(topic, change(kenum.ConfigOperationSubtract, policy, "delete")),
		alterTopic(topic, change(kenum.ConfigOperationSubtract, policy, "compact")),
		alterTopic(topic, change(kenum.ConfigOperationSet, policy, "compact")),
		alterTopic(topic, change(kenum.ConfigOperationDelete, policy, "")),
		alterTopic(topic, change(kenum.ConfigOperationAppend, "leader.replication.throttled.replicas", "0:1")),
		alterTopic(topic, change(9, retention, "1")),
		alterTopic(topic, set, set),
		alterTopic("missing", set, set),
	} {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			w.compare(t, int16(i%2), req)

			w.settle(t)
			w.compare(t, 2, describeTopic(topic, nil)) // later versions have types
			w.compare(t, 2, deleteRecords(topic, 0, 0))
			w.compare(t, 2, deleteRecords(topic, 1, 0))
		})
	}
}

func deleteRecords(name string, offset int64, partitions ...int32) *kafka.DeleteRecordsRequest {
	req := kafka.NewDeleteRecordsRequest()
	req.TimeoutMs = 60_000
	topic := kwire.Add(&req.Topics)
	topic.Name = name
	for _, index := range partitions {
		p := kwire.Add(&topic.Partitions)
		p.PartitionIndex, p.Offset = index, offset
	}
	return req
}

func commitIn(group, topic string) *kafka.OffsetCommitRequest {
	return with(commitOffset(topic, noID, 0, ""), func(r *kafka.OffsetCommitRequest) { r.GroupId = group })
}

func deleteOffsets(group, name string, partitions ...int32) *kafka.OffsetDeleteRequest {
	req := kafka.NewOffsetDeleteRequest()
	topic := kwire.Add(&req.Topics)
	req.GroupId, topic.Name = group, name
	for _, index := range partitions {
		kwire.Add(&topic.Partitions).PartitionIndex = index
	}
	return req
}

type configChange = kafka.IncrementalAlterConfigsRequestAlterableConfig

func change(operation kenum.ConfigOperation, name, value string) configChange {
	return configChange{Name: name, ConfigOperation: int8(operation), Value: kwire.StringOf(value)}
}

func alterTopic(name string, changes ...configChange) *kafka.IncrementalAlterConfigsRequest {
	req := kafka.NewIncrementalAlterConfigsRequest()
	r := kwire.Add(&req.Resources)
	r.ResourceType, r.ResourceName, r.Configs = int8(kenum.ConfigResourceTypeTopic), name, changes
	return req
}
