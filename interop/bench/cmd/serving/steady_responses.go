//go:build unix

package main

// This file responds to the requests of steady.go. Where kapi.Server prefills a response, the plain loop outlines it by hand.

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// Responses name this address, which nobody dials. A gateway replaces the port.
const (
	brokerHost = "127.0.0.1"
	brokerPort = 0x7a7a
)

// handleSteady makes s give the same responses as respondSteadily.
func handleSteady(subject string, s *kapi.Server) {
	handleAs(subject, s, fillMetadata)
	handleAs(subject, s, fillCoordinators)
	handleAs(subject, s, fillShareFetch)
	handleAs(subject, s, keepOutline[*kafka.ListOffsetsRequest, *kafka.ListOffsetsResponse])
	handleAs(subject, s, keepOutline[*kafka.OffsetForLeaderEpochRequest, *kafka.OffsetForLeaderEpochResponse])
	handleAs(subject, s, keepOutline[*kafka.HeartbeatRequest, *kafka.HeartbeatResponse])
	handleAs(subject, s, keepOutline[*kafka.ConsumerGroupHeartbeatRequest, *kafka.ConsumerGroupHeartbeatResponse])
	handleAs(subject, s, keepOutline[*kafka.AddPartitionsToTxnRequest, *kafka.AddPartitionsToTxnResponse])
	handleAs(subject, s, keepOutline[*kafka.AddOffsetsToTxnRequest, *kafka.AddOffsetsToTxnResponse])
	handleAs(subject, s, keepOutline[*kafka.TxnOffsetCommitRequest, *kafka.TxnOffsetCommitResponse])
	handleAs(subject, s, keepOutline[*kafka.EndTxnRequest, *kafka.EndTxnResponse])
	handleAs(subject, s, keepOutline[*kafka.ShareAcknowledgeRequest, *kafka.ShareAcknowledgeResponse])
	handleAs(subject, s, keepOutline[*kafka.ShareGroupHeartbeatRequest, *kafka.ShareGroupHeartbeatResponse])
}

func keepOutline[Req, Resp any](Req, Resp) {}

func fillMetadata(_ *kafka.MetadataRequest, resp *kafka.MetadataResponse) {
	resp.Brokers = []kafka.MetadataResponseBroker{{Host: brokerHost, Port: brokerPort}}
	replicas := partitionNumbers[:3]
	for i := range resp.Topics {
		resp.Topics[i].Partitions = resultsFor(partitionNumbers, func(index *int32, p *kafka.MetadataResponsePartition) {
			p.PartitionIndex, p.ReplicaNodes, p.IsrNodes = *index, replicas, replicas
		})
	}
}

func fillCoordinators(_ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) {
	for i := range resp.Coordinators {
		resp.Coordinators[i].Host, resp.Coordinators[i].Port = brokerHost, brokerPort
	}
}

func fillShareFetch(_ *kafka.ShareFetchRequest, resp *kafka.ShareFetchResponse) {
	p := &resp.Responses[0].Partitions[0]
	p.Records, p.AcquiredRecords = filler[:onePartition.size], []kafka.ShareFetchResponseAcquiredRecords{{DeliveryCount: 1}}
}

func respondSteadily(req kwire.Message) kwire.Message {
	switch req := req.(type) {
	case *kafka.MetadataRequest:
		resp := kafka.NewMetadataResponse()
		resp.Topics = resultsFor(req.Topics, func(topic *kafka.MetadataRequestTopic, r *kafka.MetadataResponseTopic) {
			r.SetDefaults()
			r.Name = topic.Name
		})
		fillMetadata(req, resp)
		return resp

	case *kafka.FindCoordinatorRequest:
		resp := kafka.NewFindCoordinatorResponse()
		resp.Coordinators = resultsFor(req.CoordinatorKeys, func(key *string, r *kafka.FindCoordinatorResponseCoordinator) {
			r.SetDefaults()
			r.Key = *key
		})
		fillCoordinators(req, resp)
		return resp

	case *kafka.ListOffsetsRequest:
		resp := kafka.NewListOffsetsResponse()
		resp.Topics = resultsFor(req.Topics, func(topic *kafka.ListOffsetsRequestTopic, r *kafka.ListOffsetsResponseTopicResponse) {
			r.Name = topic.Name
			r.Partitions = resultsFor(topic.Partitions, func(p *kafka.ListOffsetsRequestPartition, r *kafka.ListOffsetsResponsePartitionResponse) {
				r.SetDefaults()
				r.PartitionIndex = p.PartitionIndex
			})
		})
		return resp

	case *kafka.OffsetForLeaderEpochRequest:
		type topic = kafka.OffsetForLeaderEpochRequestOffsetForLeaderTopic
		type partition = kafka.OffsetForLeaderEpochRequestOffsetForLeaderPartition
		resp := kafka.NewOffsetForLeaderEpochResponse()
		resp.Topics = resultsFor(req.Topics, func(topic *topic, r *kafka.OffsetForLeaderEpochResponseOffsetForLeaderTopicResult) {
			r.Topic = topic.Topic
			r.Partitions = resultsFor(topic.Partitions, func(p *partition, r *kafka.OffsetForLeaderEpochResponseEpochEndOffset) {
				r.SetDefaults()
				r.Partition, r.LeaderEpoch = p.Partition, p.LeaderEpoch
			})
		})
		return resp

	case *kafka.OffsetFetchRequest:
		resp := kafka.NewOffsetFetchResponse()
		resp.Topics = resultsFor(req.Topics, func(topic *kafka.OffsetFetchRequestTopic, r *kafka.OffsetFetchResponseTopic) {
			r.Name = topic.Name
			r.Partitions = resultsFor(topic.PartitionIndexes, func(index *int32, r *kafka.OffsetFetchResponsePartition) {
				r.SetDefaults()
				r.PartitionIndex, r.CommittedOffset = *index, committedOffset
			})
		})
		return resp

	case *kafka.AddPartitionsToTxnRequest:
		type result = kafka.AddPartitionsToTxnResponseTopicResult
		resp := kafka.NewAddPartitionsToTxnResponse()
		resp.ResultsByTopicV3AndBelow = resultsFor(req.V3AndBelowTopics, func(topic *kafka.AddPartitionsToTxnRequestTopic, r *result) {
			r.Name = topic.Name
			r.ResultsByPartition = resultsFor(topic.Partitions, func(index *int32, r *kafka.AddPartitionsToTxnResponsePartitionResult) {
				r.PartitionIndex = *index
			})
		})
		return resp

	case *kafka.TxnOffsetCommitRequest:
		resp := kafka.NewTxnOffsetCommitResponse()
		resp.Topics = resultsFor(req.Topics, func(topic *kafka.TxnOffsetCommitRequestTopic, r *kafka.TxnOffsetCommitResponseTopic) {
			r.Name = topic.Name
			r.Partitions = resultsFor(topic.Partitions, func(p *kafka.TxnOffsetCommitRequestPartition, r *kafka.TxnOffsetCommitResponsePartition) {
				r.PartitionIndex = p.PartitionIndex
			})
		})
		return resp

	case *kafka.ShareFetchRequest:
		type result = kafka.ShareFetchResponseShareFetchableTopicResponse
		resp := kafka.NewShareFetchResponse()
		resp.Responses = resultsFor(req.Topics, func(topic *kafka.ShareFetchRequestFetchTopic, r *result) {
			r.TopicId = topic.TopicId
			r.Partitions = resultsFor(topic.Partitions, func(p *kafka.ShareFetchRequestFetchPartition, r *kafka.ShareFetchResponsePartitionData) {
				r.SetDefaults()
				r.PartitionIndex, r.Records = p.PartitionIndex, []byte{}
			})
		})
		fillShareFetch(req, resp)
		return resp

	case *kafka.ShareAcknowledgeRequest:
		type partition = kafka.ShareAcknowledgeRequestAcknowledgePartition
		resp := kafka.NewShareAcknowledgeResponse()
		resp.Responses = resultsFor(req.Topics, func(topic *kafka.ShareAcknowledgeRequestAcknowledgeTopic, r *kafka.ShareAcknowledgeResponseTopicResponse) {
			r.TopicId = topic.TopicId
			r.Partitions = resultsFor(topic.Partitions, func(p *partition, r *kafka.ShareAcknowledgeResponsePartitionData) {
				r.SetDefaults()
				r.PartitionIndex = p.PartitionIndex
			})
		})
		return resp
	}
	return must(kafka.NewResponse(kafka.Key(req.Info().APIKey)))
}

// resultsFor returns a result for each item.
func resultsFor[Item, Result any](items []Item, fill func(*Item, *Result)) []Result {
	results := make([]Result, len(items))
	for i := range items {
		fill(&items[i], &results[i])
	}
	return results
}
