package policy

import (
	"fmt"
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/text/schemafacts"
	"github.com/kgen-go/kgen/kapi/internal/gateway/names"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A Scope judges only names, so a request must reach nothing but what it names.

// confinable has the APIs for which that holds, apart from the cases in Excess and Policy.CheckIDs, and the last
// version that somebody has checked. Before you add one, look for IDs, patterns, wildcards, pages and names
// without an entity. The gateway's tests have the APIs and fields that we have classified.
var confinable = map[kafka.Key]int16{
	kafka.KeyMetadata: 13, kafka.KeyDescribeCluster: 2, kafka.KeyFindCoordinator: 6,

	kafka.KeyProduce: 12, kafka.KeyFetch: 12, kafka.KeyListOffsets: 11, kafka.KeyOffsetForLeaderEpoch: 4,
	kafka.KeyCreateTopics: 7, kafka.KeyCreatePartitions: 3, kafka.KeyDeleteTopics: 6, kafka.KeyDeleteRecords: 2,
	kafka.KeyDescribeConfigs: 4, kafka.KeyAlterConfigs: 2, kafka.KeyIncrementalAlterConfigs: 1,

	kafka.KeyJoinGroup: 9, kafka.KeySyncGroup: 5, kafka.KeyHeartbeat: 4, kafka.KeyLeaveGroup: 5,
	kafka.KeyConsumerGroupHeartbeat: 1, kafka.KeyOffsetCommit: 9, kafka.KeyOffsetFetch: 9, kafka.KeyOffsetDelete: 0,
	kafka.KeyListGroups: 5, kafka.KeyDescribeGroups: 6, kafka.KeyConsumerGroupDescribe: 1, kafka.KeyDeleteGroups: 3,
	kafka.KeyShareGroupHeartbeat: 1, // only to be refused; see Policy.CheckIDs

	kafka.KeyInitProducerId: 5, kafka.KeyAddPartitionsToTxn: 3, kafka.KeyAddOffsetsToTxn: 4, kafka.KeyTxnOffsetCommit: 5,
	kafka.KeyEndTxn: 5, kafka.KeyListTransactions: 1, kafka.KeyDescribeTransactions: 0, kafka.KeyDescribeProducers: 0,
}

// lastConfinable returns the highest version of an API that a Scope can confine, or -1.
func lastConfinable(key kafka.Key) int16 {
	if last, found := confinable[key]; found {
		return last
	}
	return -1
}

// HasTopicIDs reports whether a request for Metadata or DeleteTopics identifies any topic by ID.
func HasTopicIDs(req kwire.Message) bool {
	id := byname.Column{Name: "TopicId"}
	return !byname.Every(byname.Body(req), "Topics", func(topic reflect.Value) bool { return !byname.IsSet(id.Of(topic)) })
}

// Excess returns an error, with a code for the client, if a request reaches more than it names.
func Excess(key kafka.Key, req kwire.Message) error {
	what, code := excessOf(key, req)
	if code == kerror.None {
		return nil
	}
	return fmt.Errorf("%v request refused, because Gateway.Allow and Gateway.Tenant exclude %s: %w", key, what, code.Err())
}

// excessOf returns what a request reaches beyond its names, and the code that refuses it, or else kerror.None.
func excessOf(key kafka.Key, req kwire.Message) (what string, code kerror.Code) {
	switch key {
	case kafka.KeyFetch:
		if byname.Int(byname.Field(req, "ReplicaId")) >= 0 { // it would evade quotas, and evict others' sessions
			return "fetching as a replica", kerror.ClusterAuthorizationFailed
		}
	case kafka.KeyFindCoordinator:
		if names.CoordinatedKind(req) == "" {
			return "coordinators of anything but groups and transactions", kerror.ClusterAuthorizationFailed
		}
	case kafka.KeyConsumerGroupHeartbeat:
		if byname.String(byname.Field(req, "SubscribedTopicRegex")).Value != "" {
			return "patterns that the broker evaluates", kerror.InvalidRegularExpression
		}
	case kafka.KeyDescribeConfigs, kafka.KeyAlterConfigs, kafka.KeyIncrementalAlterConfigs:
		isTopic := func(r reflect.Value) bool {
			return byname.Int(r.FieldByName("ResourceType")) == schemafacts.TopicResourceType
		}
		if !byname.Every(byname.Body(req), "Resources", isTopic) { // even a group's configuration can name a topic
			return "configurations of anything but topics", kerror.ClusterAuthorizationFailed
		}
	}
	return "", kerror.None
}

// A FetchSession is the only session that a connection may use, because a broker serves or closes a
// session for anybody who has its ID. The zero value has none.
type FetchSession struct{ id int64 }

// limit keeps a Fetch from any other session. Clients bring their old ID to a new connection, so that is no excess.
func (s *FetchSession) limit(req kwire.Message) error {
	id := byname.Field(req, "SessionId")
	switch {
	case byname.Int(id) == 0 || byname.Int(id) == s.id:
	case byname.Int(byname.Field(req, "SessionEpoch")) > 0:
		return kerror.FetchSessionIdNotFound.Err()
	default: // the request is complete, and would only close that session
		id.SetZero()
	}
	return nil
}

// leaveSession makes a complete Fetch ask for no session. It refuses any other, so that the client sends a complete one.
func leaveSession(req kwire.Message) error {
	epoch := byname.Field(req, "SessionEpoch")
	if byname.Int(epoch) > 0 {
		return kerror.FetchSessionIdNotFound.Err()
	}
	byname.SetInt(epoch, -1)
	return nil
}
