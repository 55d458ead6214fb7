package kapi

import (
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
)

// possibleVersions returns the versions in which a client can send a request. The
// reason is empty if these are all stable versions. Encode finds fields that a version
// does not have. This function finds values whose meaning is newer than their field: an older
// broker would misunderstand them.
func possibleVersions(req kwire.Message) (r Range, reason string) {
	info := req.Info()
	r = Range{info.Lowest, info.HighestStable()}
	switch kafka.Key(info.APIKey) {
	case kafka.KeyAddPartitionsToTxn:
		if elements(field(req, "Transactions")) == 0 {
			r.Highest = min(r.Highest, 3)
			reason = "versions above 3 are only for brokers, which use Transactions"
		}
	case kafka.KeyListOffsets:
		if needed, timestamp := listOffsetsVersion(req); needed > r.Lowest {
			r.Lowest = needed
			reason = fmt.Sprintf("timestamp %d needs version %d", timestamp, needed)
		}
	case kafka.KeyCreateTopics:
		if usesDefaultSize(req) && r.Lowest < 4 {
			r.Lowest = 4
			reason = "topics with the default number of partitions or replicas need version 4"
		}
	case kafka.KeyFindCoordinator:
		kind := kenum.CoordinatorType(intField(req, "KeyType"))
		if needed := coordinatorVersions[kind]; needed > r.Lowest {
			r.Lowest = needed
			reason = fmt.Sprintf("coordinators of type %s need version %d", kind, needed)
		}
	}
	return r, reason
}

// coordinatorVersions maps the types of coordinators to the version of
// FindCoordinator that added them.
var coordinatorVersions = map[kenum.CoordinatorType]int16{kenum.CoordinatorTypeTransaction: 1, kenum.CoordinatorTypeShare: 6}

// timestampVersions maps the special timestamps of ListOffsets requests to the
// version that added them.
var timestampVersions = map[int64]int16{-3: 7, -4: 8, -5: 9, -6: 11}

// listOffsetsVersion returns the lowest version for all timestamps in a
// ListOffsets request, and the timestamp that needs it.
func listOffsetsVersion(req kwire.Message) (needed int16, timestamp int64) {
	topics := field(req, "Topics")
	for i := range elements(topics) {
		partitions := topics.Index(i).FieldByName("Partitions")
		for j := range elements(partitions) {
			t := partitions.Index(j).FieldByName("Timestamp").Int()
			if version := timestampVersions[t]; version > needed {
				needed, timestamp = version, t
			}
		}
	}
	return needed, timestamp
}

// usesDefaultSize reports whether a CreateTopics request leaves the number of
// partitions or replicas of a topic to the broker.
func usesDefaultSize(req kwire.Message) bool {
	topics := field(req, "Topics")
	for i := range elements(topics) {
		t := topics.Index(i)
		if elements(t.FieldByName("Assignments")) == 0 && (t.FieldByName("NumPartitions").Int() == -1 || t.FieldByName("ReplicationFactor").Int() == -1) {
			return true
		}
	}
	return false
}

// highest returns the highest version in which a client can send a request.
func highest(req kwire.Message) int16 {
	r, _ := possibleVersions(req)
	return r.Highest
}
