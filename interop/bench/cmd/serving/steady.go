//go:build unix

package main

// This file has the other requests that clients send in steady state, which -steady measures.

import (
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

const (
	groupID       = "billing"
	member        = "consumer-billing-1-6f1c2d7e-93b4-4a55-8c0e-2b7d9a41f3c8"
	transactional = "payments-1"
)

// steadyLoads returns a small and a large load for each API, or one if its requests have a fixed size.
func steadyLoads() (all []load) {
	add := func(name string, count int, version int16, req kwire.Message) {
		name = fmt.Sprintf("%v v%d%s", kafka.Key(req.Info().APIKey), version, name)
		all = append(all, newLoadIn(version, int32(len(loads)+len(all)), name, count, 1, req))
	}
	addSizes := func(items string, version int16, request func(topics int, partitions []int32) kwire.Message) {
		for _, size := range []struct{ topics, partitions, count int }{{1, 3, 2000}, {100, 12, 100}} {
			n := size.topics
			if items == "partitions" {
				n *= size.partitions
			}
			add(fmt.Sprintf(", %s: %d", items, n), size.count, version, request(size.topics, partitionNumbers[:size.partitions]))
		}
	}

	addSizes("topics", 12, metadata)
	addSizes("partitions", 9, listOffsets)
	addSizes("partitions", 4, offsetForLeaderEpoch)
	addSizes("partitions", 7, oldOffsetFetch)
	addSizes("groups", 6, findCoordinator)
	add("", 2000, 4, &kafka.HeartbeatRequest{GroupId: groupID, MemberId: member})
	addSizes("partitions", 1, consumerGroupHeartbeat)
	addSizes("partitions", 3, addPartitionsToTxn)
	add("", 2000, 4, &kafka.AddOffsetsToTxnRequest{TransactionalId: transactional, GroupId: groupID})
	addSizes("partitions", 5, txnOffsetCommit)
	add("", 2000, 5, &kafka.EndTxnRequest{TransactionalId: transactional, Committed: true})
	addSizes("partitions", 1, shareFetch)
	addSizes("partitions", 1, shareAcknowledge)
	addSizes("topics", 1, shareGroupHeartbeat)
	return all
}

// steadyTable compares a server and a gateway with their floors.
var steadyTable = []column{{kapiServer, kgenLoop}, {tenantGateway, decodingProxy}}

// isServedBy reports whether a subject has a handler for the load, or passes it on.
func (l load) isServedBy(subject string) bool {
	switch subject {
	case kmsgLoop, kmsgTuned, ownServer, bound:
		return !l.isSteady()
	case allowGateway, tenantGateway: // a policy refuses share groups
		return !slices.Contains([]kafka.Key{kafka.KeyShareFetch, kafka.KeyShareAcknowledge, kafka.KeyShareGroupHeartbeat}, l.key)
	}
	return true
}

var partitionNumbers = []int32{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11}

func topicID(i int) kwire.UUID { return kwire.UUID{0: 7, 15: byte(i)} }

func metadata(topics int, _ []int32) kwire.Message {
	req := kafka.NewMetadataRequest()
	for i := range topics {
		kwire.Add(&req.Topics).Name = kwire.StringOf(topicName(i))
	}
	return req
}

func listOffsets(topics int, partitions []int32) kwire.Message {
	req := kafka.NewListOffsetsRequest()
	req.ReplicaId = -1
	for i := range topics {
		topic := kwire.Add(&req.Topics)
		topic.Name = topicName(i)
		for _, p := range partitions {
			kwire.Add(&topic.Partitions).PartitionIndex = p
		}
	}
	return req
}

func offsetForLeaderEpoch(topics int, partitions []int32) kwire.Message {
	req := kafka.NewOffsetForLeaderEpochRequest()
	req.ReplicaId = -1
	for i := range topics {
		topic := kwire.Add(&req.Topics)
		topic.Topic = topicName(i)
		for _, p := range partitions {
			kwire.Add(&topic.Partitions).Partition = p
		}
	}
	return req
}

// oldOffsetFetch returns a request with the legacy fields, which a server converts.
func oldOffsetFetch(topics int, partitions []int32) kwire.Message {
	req := kafka.NewOffsetFetchRequest()
	req.GroupId = groupID
	for i := range topics {
		req.Topics = append(req.Topics, kafka.OffsetFetchRequestTopic{Name: topicName(i), PartitionIndexes: partitions})
	}
	return req
}

func findCoordinator(groups int, _ []int32) kwire.Message {
	req := kafka.NewFindCoordinatorRequest()
	for i := range groups {
		req.CoordinatorKeys = append(req.CoordinatorKeys, fmt.Sprint(groupID, i))
	}
	return req
}

func consumerGroupHeartbeat(topics int, partitions []int32) kwire.Message {
	req := kafka.NewConsumerGroupHeartbeatRequest()
	req.GroupId, req.MemberId, req.MemberEpoch = groupID, member, 1
	for i := range topics {
		req.SubscribedTopicNames = append(req.SubscribedTopicNames, topicName(i))
		owned := kwire.Add(&req.TopicPartitions)
		owned.TopicId, owned.Partitions = topicID(i), partitions
	}
	return req
}

func addPartitionsToTxn(topics int, partitions []int32) kwire.Message {
	req := kafka.NewAddPartitionsToTxnRequest()
	req.V3AndBelowTransactionalId = transactional
	for i := range topics {
		req.V3AndBelowTopics = append(req.V3AndBelowTopics, kafka.AddPartitionsToTxnRequestTopic{Name: topicName(i), Partitions: partitions})
	}
	return req
}

func txnOffsetCommit(topics int, partitions []int32) kwire.Message {
	req := kafka.NewTxnOffsetCommitRequest()
	req.TransactionalId, req.GroupId, req.MemberId = transactional, groupID, member
	for i := range topics {
		topic := kwire.Add(&req.Topics)
		topic.Name = topicName(i)
		for _, p := range partitions {
			kwire.Add(&topic.Partitions).PartitionIndex = p
		}
	}
	return req
}

func shareFetch(topics int, partitions []int32) kwire.Message {
	req := kafka.NewShareFetchRequest()
	req.GroupId, req.MemberId = kwire.StringOf(groupID), kwire.StringOf(member)
	for i := range topics {
		topic := kwire.Add(&req.Topics)
		topic.TopicId = topicID(i)
		for _, p := range partitions {
			kwire.Add(&topic.Partitions).PartitionIndex = p
		}
	}
	return req
}

func shareAcknowledge(topics int, partitions []int32) kwire.Message {
	req := kafka.NewShareAcknowledgeRequest()
	req.GroupId, req.MemberId = kwire.StringOf(groupID), kwire.StringOf(member)
	for i := range topics {
		topic := kwire.Add(&req.Topics)
		topic.TopicId = topicID(i)
		for _, index := range partitions {
			p := kwire.Add(&topic.Partitions)
			p.PartitionIndex = index
			kwire.Add(&p.AcknowledgementBatches).AcknowledgeTypes = []int8{1}
		}
	}
	return req
}

func shareGroupHeartbeat(topics int, _ []int32) kwire.Message {
	req := kafka.NewShareGroupHeartbeatRequest()
	req.GroupId, req.MemberId, req.MemberEpoch = groupID, member, 1
	for i := range topics {
		req.SubscribedTopicNames = append(req.SubscribedTopicNames, topicName(i))
	}
	return req
}
