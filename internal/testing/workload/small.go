package workload

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// This file has the steady traffic of a producer and a consumer of one partition.

const groupID = "benchmark-group-0001"

func produceRequest() *kafka.ProduceRequest {
	m := kafka.NewProduceRequest()
	m.Acks, m.TimeoutMs = -1, 30000
	m.TopicData = []kafka.ProduceRequestTopicProduceData{{
		Name:          topicName(1),
		PartitionData: []kafka.ProduceRequestPartitionProduceData{{Index: 3, Records: batch(1 << 10)}},
	}}
	return m
}

func produceResponse() *kafka.ProduceResponse {
	m := kafka.NewProduceResponse()
	m.Responses = []kafka.ProduceResponseTopicProduceResponse{{
		Name: topicName(1),
		PartitionResponses: []kafka.ProduceResponsePartitionProduceResponse{{
			Index:           3,
			BaseOffset:      123456,
			LogAppendTimeMs: -1,
			LogStartOffset:  10,
			RecordErrors:    []kafka.ProduceResponseBatchIndexAndErrorMessage{},
		}},
	}}
	return m
}

func fetchRequest() *kafka.FetchRequest {
	m := kafka.NewFetchRequest()
	m.MaxWaitMs, m.MinBytes, m.MaxBytes = 500, 1, 50<<20
	m.SessionId, m.SessionEpoch = 77, 12
	m.Topics = []kafka.FetchRequestTopic{{
		Topic: topicName(1),
		Partitions: []kafka.FetchRequestPartition{{
			Partition:          3,
			CurrentLeaderEpoch: 5,
			FetchOffset:        123456,
			LastFetchedEpoch:   -1,
			LogStartOffset:     -1,
			PartitionMaxBytes:  1 << 20,
			HighWatermark:      kafka.NewFetchRequestPartition().HighWatermark,
		}},
	}}
	m.ForgottenTopicsData = []kafka.FetchRequestForgottenTopic{}
	return m
}

func fetchResponse() *kafka.FetchResponse {
	m := kafka.NewFetchResponse()
	m.SessionId = 77
	m.Responses = []kafka.FetchResponseFetchableTopicResponse{{
		Topic: topicName(1),
		Partitions: []kafka.FetchResponsePartitionData{{
			PartitionIndex:       3,
			HighWatermark:        123457,
			LastStableOffset:     123457,
			LogStartOffset:       10,
			AbortedTransactions:  []kafka.FetchResponseAbortedTransaction{},
			PreferredReadReplica: -1,
			Records:              batch(1 << 10),
		}},
	}}
	return m
}

func offsetCommitRequest() *kafka.OffsetCommitRequest {
	m := kafka.NewOffsetCommitRequest()
	m.GroupId, m.GenerationIdOrMemberEpoch, m.MemberId = groupID, 5, memberID(1)
	m.Topics = []kafka.OffsetCommitRequestTopic{{
		Name: topicName(1),
		Partitions: []kafka.OffsetCommitRequestPartition{{
			PartitionIndex:       3,
			CommittedOffset:      123457,
			CommittedLeaderEpoch: 5,
			CommittedMetadata:    kwire.StringOf(""),
		}},
	}}
	return m
}

func offsetCommitResponse() *kafka.OffsetCommitResponse {
	m := kafka.NewOffsetCommitResponse()
	m.Topics = []kafka.OffsetCommitResponseTopic{{
		Name:       topicName(1),
		Partitions: []kafka.OffsetCommitResponsePartition{{PartitionIndex: 3}},
	}}
	return m
}

func heartbeatRequest() *kafka.HeartbeatRequest {
	return &kafka.HeartbeatRequest{GroupId: groupID, GenerationId: 5, MemberId: memberID(1)}
}

func heartbeatResponse() *kafka.HeartbeatResponse { return kafka.NewHeartbeatResponse() }
