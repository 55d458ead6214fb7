package proxy

import (
	"encoding/binary"
	"fmt"
	"math"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// allowed maps each permitted API to its highest permitted version. Before you extend it,
// check that no new field refers to a resource by ID, pattern or wildcard. Also check that no
// name can follow a tagged field of the schema, where a wrong size would hide it from kframe.
var allowed = map[kafka.Key]int16{
	kafka.KeyApiVersions: math.MaxInt16, kafka.KeySaslHandshake: 1, kafka.KeySaslAuthenticate: 2,
	kafka.KeyMetadata: 13, kafka.KeyDescribeCluster: 2, kafka.KeyDescribeQuorum: 2, kafka.KeyFindCoordinator: 6,

	// Later versions identify topics by ID.
	kafka.KeyProduce: 12, kafka.KeyFetch: 12, kafka.KeyDeleteTopics: 5,
	kafka.KeyOffsetCommit: 9, kafka.KeyOffsetFetch: 9, kafka.KeyTxnOffsetCommit: 5,

	// Later versions accept regular expressions.
	kafka.KeyListTransactions: 1,

	// librdkafka needs version 1. checkAllowed rejects the regular expression that it adds.
	kafka.KeyConsumerGroupHeartbeat: 1,

	// Topics.
	kafka.KeyCreateTopics: 7, kafka.KeyCreatePartitions: 3, kafka.KeyDescribeTopicPartitions: 0,
	kafka.KeyListOffsets: 11, kafka.KeyOffsetForLeaderEpoch: 4, kafka.KeyDeleteRecords: 2,
	kafka.KeyDescribeConfigs: 4, kafka.KeyAlterConfigs: 2, kafka.KeyIncrementalAlterConfigs: 1,

	// Groups.
	kafka.KeyJoinGroup: 9, kafka.KeySyncGroup: 5, kafka.KeyHeartbeat: 4, kafka.KeyLeaveGroup: 5,
	kafka.KeyListGroups: 5, kafka.KeyDescribeGroups: 6, kafka.KeyConsumerGroupDescribe: 1,
	kafka.KeyDeleteGroups: 3, kafka.KeyOffsetDelete: 0,

	// Transactions.
	kafka.KeyInitProducerId: 5, kafka.KeyAddPartitionsToTxn: 3, kafka.KeyAddOffsetsToTxn: 4,
	kafka.KeyEndTxn: 5, kafka.KeyDescribeTransactions: 0, kafka.KeyDescribeProducers: 0,
}

// limitToAllowed lowers an API to its highest allowed version, and reports whether it is
// allowed. limitVersions then drops an API that has no version left.
func limitToAllowed(a *api) bool {
	highest, found := allowed[a.ApiKey]
	a.MaxVersion = min(a.MaxVersion, highest)
	return found
}

// topicPatterns selects a subscription by regular expression. An empty one subscribes to nothing.
var topicPatterns = kframe.Must(
	kframe.Fields[kwire.NullString](&kafka.ConsumerGroupHeartbeatRequest{}, "SubscribedTopicRegex"),
).Where(func(pattern *kwire.NullString) bool { return pattern.Value != "" })

// checkAllowed returns an error if a tenant must not send the request.
func checkAllowed(request kframe.Frame) error {
	key := kafka.Key(request.Message.Info().APIKey)
	if highest, found := allowed[key]; !found || request.Version > highest {
		return fmt.Errorf("%v v%d is not allowed", key, request.Version)
	}

	_, hasPattern, err := topicPatterns.First(request)
	if hasPattern {
		return fmt.Errorf("%v with a regular expression is not allowed", key)
	}
	return err
}

var subscriptions = kframe.Must(kframe.Fields[[]byte](&kafka.JoinGroupRequest{}, "Protocols.Metadata"))

// checkSubscriptions rejects the subscriptions of a consumer that kapi.TopicNames would skip
// as malformed. The broker might still read their topics, which would lack the prefix.
// Requests of other group protocols go to addGroupPrefix instead.
func checkSubscriptions(request kframe.Frame) error {
	var s kafka.ConsumerProtocolSubscription
	for data, err := range subscriptions.All(request) {
		if err != nil {
			return err
		}
		if len(data) < 2 {
			continue // it names no topic
		}

		version := min(int16(binary.BigEndian.Uint16(data)), s.Info().Highest)
		if version > 0 && s.DecodeWith(data[2:], 0, elementLimit) == nil {
			continue // it ends after the user data, as those of kafka-go do
		}
		for _, err := range kapi.TopicNames().All(kframe.Frame{Message: &s, Version: version, Content: data[2:]}) {
			if err != nil {
				return fmt.Errorf("cannot read the subscription: %w", err)
			}
		}
	}
	return nil
}
