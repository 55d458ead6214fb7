package kapi

import (
	"regexp"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
)

// The table of routes must contain all APIs. A missing one would go to any
// broker.
func TestEveryAPIHasARoute(t *testing.T) {
	for _, key := range kafka.Keys() {
		if _, found := kafka.RequestInfo(key); !found {
			continue // kgen supports no version
		}
		if apiByKey(key) == &otherAPI {
			t.Errorf("%s has no route", key)
		}
	}
}

func TestRoute(t *testing.T) {
	for key, want := range map[kafka.Key]Target{
		kafka.KeyMetadata:     AnyBroker,
		kafka.KeyProduce:      PartitionLeader,
		kafka.KeyJoinGroup:    GroupCoordinator,
		kafka.KeyEndTxn:       TransactionCoordinator,
		kafka.KeyCreateTopics: Controller,
		-1:                    AnyBroker,
	} {
		if got := Route(key); got != want {
			t.Errorf("%s: got %s, want %s", key, got, want)
		}
	}
}

// Ask resends read-only requests, so a change that is marked as one could be executed twice.
func TestOnlyQueriesAreReadOnly(t *testing.T) {
	query := regexp.MustCompile(`Describe|^(List|Read|Fetch|Find)|` +
		`^(ApiVersions|Metadata|OffsetFetch|OffsetForLeaderEpoch)$`)
	for _, key := range kafka.Keys() {
		if got, want := apiByKey(key).readOnly, query.MatchString(key.String()); got != want {
			t.Errorf("%s: readOnly is %v, want %v", key, got, want)
		}
	}
}
