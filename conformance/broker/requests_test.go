package broker_test

import (
	"math"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// This file builds the requests of requestTable. A topic has either a name or an ID.

// with returns req after an edit.
func with[Req kwire.Message](req Req, edit func(Req)) Req {
	edit(req)
	return req
}

// batchOf returns a batch with one record for each timestamp, and a value of the given size in each.
// It has the leader epoch that Kafka will give it.
func batchOf(t *testing.T, options *records.BuilderOptions, size int, timestamps ...int64) []byte {
	t.Helper()
	var recs []records.Record
	for _, at := range timestamps {
		recs = append(recs, records.Record{Timestamp: at, Value: make([]byte, size)})
	}

	data, err := records.Build(options, recs...)
	must(t, "Build", err)
	batch, _, err := records.ReadBatch(data, nil)
	must(t, "ReadBatch", err)
	batch.LeaderEpoch = 0
	return encode(t, batch)
}

func metadataOf(topic string, id kwire.UUID) *kafka.MetadataRequest {
	return &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{{
		Name:    kwire.NullString{Value: topic, Valid: id == noID},
		TopicId: id,
	}}}
}

func autoCreate(topic string) *kafka.MetadataRequest {
	req := metadataOf(topic, noID)
	req.AllowAutoTopicCreation = true
	return req
}

func produceTo(topic string, id kwire.UUID, partition int32, batch []byte) *kafka.ProduceRequest {
	req := kafka.NewProduceRequest()
	req.Acks, req.TimeoutMs = -1, 60_000
	req.TopicData = []kafka.ProduceRequestTopicProduceData{{
		Name:          topic,
		TopicId:       id,
		PartitionData: []kafka.ProduceRequestPartitionProduceData{{Index: partition, Records: batch}},
	}}
	return req
}

func fetchByID(id kwire.UUID, partition int32) *kafka.FetchRequest {
	req := fetchRequest("", partition, 0)
	req.Topics[0].TopicId = id
	return req
}

func fetchUpTo(topic string, maxBytes, partitionMaxBytes int32) *kafka.FetchRequest {
	req := fetchRequest(topic, 0, 0)
	req.MaxBytes, req.Topics[0].Partitions[0].PartitionMaxBytes = maxBytes, partitionMaxBytes
	return req
}

func fetchAll(topic string) *kafka.FetchRequest {
	return fetchUpTo(topic, math.MaxInt32, math.MaxInt32)
}

func listTwice(topic string) *kafka.ListOffsetsRequest {
	req := listOffsetsRequest(topic, 0, int64(kenum.OffsetSpecLatest))
	req.Topics[0].Partitions = slices.Repeat(req.Topics[0].Partitions, 2)
	return req
}

func initProducerID(transactionalID kwire.NullString) *kafka.InitProducerIdRequest {
	req := kafka.NewInitProducerIdRequest()
	req.TransactionalId, req.TransactionTimeoutMs = transactionalID, 60_000
	return req
}

// createTopic returns a request for a topic with one configuration, retention.ms.
func createTopic(name string, partitions int32, replicas int16) *kafka.CreateTopicsRequest {
	req := kafka.NewCreateTopicsRequest()
	topic := kwire.Add(&req.Topics)
	topic.Name, topic.NumPartitions, topic.ReplicationFactor = name, partitions, replicas
	topic.Configs = []kafka.CreateTopicsRequestCreatableTopicConfig{
		{Name: "retention.ms", Value: kwire.StringOf("5000")},
	}
	return req
}

func validateTopic(name string, partitions int32, replicas int16) *kafka.CreateTopicsRequest {
	req := createTopic(name, partitions, replicas)
	req.ValidateOnly = true
	return req
}

func deleteTopic(name string, id kwire.UUID) *kafka.DeleteTopicsRequest {
	req := kafka.NewDeleteTopicsRequest()
	req.TimeoutMs = 60_000
	req.Topics = []kafka.DeleteTopicsRequestDeleteTopicState{{
		Name:    kwire.NullString{Value: name, Valid: id == noID},
		TopicId: id,
	}}
	return req
}

func describeTopic(name string, keys []string) *kafka.DescribeConfigsRequest {
	req := kafka.NewDescribeConfigsRequest()
	resource := kwire.Add(&req.Resources)
	resource.ResourceType, resource.ResourceName, resource.ConfigurationKeys = int8(kenum.ConfigResourceTypeTopic), name, keys
	return req
}

func commitOffset(topic string, id kwire.UUID, partition int32, metadata string) *kafka.OffsetCommitRequest {
	req := kafka.NewOffsetCommitRequest()
	req.GroupId, req.Topics = tableGroup, []kafka.OffsetCommitRequestTopic{{Name: topic, TopicId: id}}
	p := kwire.Add(&req.Topics[0].Partitions)
	p.PartitionIndex, p.CommittedOffset, p.CommittedMetadata = partition, 2, kwire.StringOf(metadata)
	return req
}

func joinGroup(group string, sessionTimeoutMs int32) *kafka.JoinGroupRequest {
	req := kafka.NewJoinGroupRequest()
	req.GroupId, req.SessionTimeoutMs, req.RebalanceTimeoutMs = group, sessionTimeoutMs, 60_000
	req.ProtocolType, req.Protocols = "consumer", []kafka.JoinGroupRequestProtocol{{Name: "range"}}
	return req
}
