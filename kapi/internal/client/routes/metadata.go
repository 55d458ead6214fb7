package routes

import (
	"cmp"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/client/brokerlist"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kerror"
)

// This file finds the routes in a Metadata response.
//
// A response usually yields more routes than the call wants. For example, if it wants the
// leaders of orders-0 and orders-9, and the topic has two partitions:
//
//	in the response          key         route
//	broker 1 is at a:9092    broker 1    a:9092
//	the controller is 1      controller  a:9092
//	orders-0 has leader 1    orders-0    a:9092
//	orders-1 has leader -1   orders-1    LEADER_NOT_AVAILABLE
//	nothing                  orders-9    UNKNOWN_TOPIC_OR_PARTITION

// FromMetadata returns the routes to the brokers, the controller and the leaders in a response that
// source has sent in the given version. Each wanted key that is not among them gets a route with an
// error. There is at least one such key, and either all have topic IDs, or none.
func FromMetadata(m *kafka.MetadataResponse, source string, version int16, wanted []Key) map[Key]Route {
	routes := OfBrokers(m, source)
	topicErrs := map[Key]error{} // by the key of partition 0
	for _, t := range m.Topics {
		key := LeaderKey(t.Name.Value, 0)
		if wanted[0].IsByTopicID() {
			key.Name, key.TopicID = "", t.TopicId
		}
		if t.ErrorCode != kerror.None {
			topicErrs[key] = t.ErrorCode.Err()
			continue
		}

		for _, p := range t.Partitions {
			key.Number = p.PartitionIndex
			r := leaderRoute(&t, &p, routes)
			r.Source, r.ClusterID, r.TopicID = source, m.ClusterId.Value, t.TopicId
			r.Epoch = NoEpoch
			if version >= reliableEpochsFrom { // even for an error, so that a cached route can outrank it
				r.Epoch = p.LeaderEpoch
			}
			routes[key] = r
		}
	}

	for _, key := range wanted {
		if _, found := routes[key]; !found {
			topic := key
			topic.Number = 0
			routes[key] = Route{Source: source, Epoch: NoEpoch, Err: missingRoute(key, topicErrs[topic])}
		}
	}
	return routes
}

// OfBrokers returns the routes to the brokers and the controller.
func OfBrokers(resp *kafka.MetadataResponse, source string) map[Key]Route {
	routes := map[Key]Route{}
	for _, b := range resp.Brokers {
		r := Route{Addr: brokerlist.Addr(b.Host, b.Port), Source: source}
		routes[BrokerKey(b.NodeId)] = r
		if b.NodeId == resp.ControllerId {
			routes[Key{Target: apis.Controller}] = r
		}
	}
	return routes
}

// reliableEpochsFrom is the first version of Metadata whose leader epochs can be trusted.
// Earlier brokers report stale epochs during a reassignment.
const reliableEpochsFrom = 9

// leaderRoute returns the address of a partition's leader or an error, given the routes to the brokers.
func leaderRoute(t *kafka.MetadataResponseTopic, p *kafka.MetadataResponsePartition, known map[Key]Route) Route {
	leader := BrokerKey(p.LeaderId)
	r, listed := known[leader]
	switch {
	case p.LeaderId < 0:
		// Each partition gets a copy of the name, so limit it to the longest that Kafka allows.
		r.Err = fault.Escaped(fmt.Errorf("%.249s-%d: %w", t.Name.Value, p.PartitionIndex, kerror.LeaderNotAvailable.Err()))
	case !listed:
		r.Err = fault.Mark(missingRoute(leader, nil), fault.ErrUnreachable)
	}
	return r
}

// missingRoute explains why the metadata has no route for key.
func missingRoute(key Key, topicErr error) error {
	switch key.Target {
	case apis.Controller:
		return fmt.Errorf("the cluster has no active controller: %w", kerror.NotController.Err())
	case apis.ParticularBroker:
		return fmt.Errorf("no broker with node ID %d: %w", key.Number, kerror.BrokerNotAvailable.Err())
	}
	return fmt.Errorf("%s: %w", key.Label(), cmp.Or(topicErr, kerror.UnknownTopicOrPartition.Err()))
}
