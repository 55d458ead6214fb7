package apis

import (
	"regexp"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
)

// The table must contain all APIs. A missing one would go to any broker.
func TestEveryAPIHasARoute(t *testing.T) {
	for _, key := range kafka.Keys() {
		if _, found := kafka.RequestInfo(key); found && !ByKey(key).IsKafkas() {
			t.Errorf("%s has no route", key)
		}
	}
}

// Ask resends read-only requests, so a change that is marked as one could be executed twice.
func TestOnlyQueriesAreReadOnly(t *testing.T) {
	query := regexp.MustCompile(`Describe|^(List|Read|Fetch|Find)|` +
		`^(ApiVersions|Metadata|OffsetFetch|OffsetForLeaderEpoch)$`)
	for _, key := range kafka.Keys() {
		if got, want := ByKey(key).ReadOnly, query.MatchString(key.String()); got != want {
			t.Errorf("%s: ReadOnly is %v, want %v", key, got, want)
		}
	}
}
