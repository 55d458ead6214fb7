package binding

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// This file keeps harmful values out of requests. docs/reference/defaults.md describes the harm of each.

// A rule describes a value that no client means to send. If there is one obvious value to
// send instead, the rule supplies it. Otherwise the call fails before it sends anything.
type rule struct {
	path string    // of the field; the rule does not apply to a package that lacks it
	when condition // that makes the value harmful

	// A rule has one of these.
	fill   filler
	refuse string // the reason
}

// A condition examines the field f of the struct in.
type condition func(f, in reflect.Value) bool

// A filler sets the field f of the struct in. timeout is how long the client waits for a response.
type filler func(f, in reflect.Value, timeout time.Duration)

// ClientReplicaID is the ReplicaId of a request that does not come from a broker.
const ClientReplicaID = -1

const (
	deletesAll     = "-1 means no offset, but would delete all records: omit the partition, or pass its end from Cluster.Offsets"
	erasesPosition = "a negative offset erases the group's position: to do that, send OffsetDelete"
	matchesNoACL   = `"" matches no ACL: set a value, or null to match any`
	noVersion      = "other consumers cannot read these bytes: encode them with kwire.AppendVersioned"
	noTopics       = "an empty list selects no offsets: name the topics, or set it to nil for all"
	unknownACL     = "0 means UNKNOWN: set a value from package kenum"
)

var rules = map[kafka.Key][]rule{
	kafka.KeyProduce: {
		{path: "TopicData", when: repeatsPartition, refuse: "a partition is listed twice, and Kafka would store only its last batch"},
		{path: "TopicData.PartitionData.Records", when: isZero, refuse: "Kafka never responds to nil: omit the partition"},
		{path: "TimeoutMs", when: isZero, fill: withBrokerTimeout},
	},
	kafka.KeyFetch: {
		{path: "ReplicaId", when: isZero, refuse: "0 acknowledges records on behalf of broker 0: use NewFetchRequest, which sets -1"},
		{path: "Topics.Partitions.PartitionMaxBytes", when: isZero, fill: withValue(1 << 20)},
	},
	kafka.KeyShareFetch: {
		{path: "BatchSize", when: isUnsetBeside("MaxRecords"), fill: withField("MaxRecords")},
	},
	kafka.KeyListOffsets: {
		{path: "ReplicaId", when: isZero, fill: withValue(ClientReplicaID)},
	},
	kafka.KeyMetadata: {
		{path: "AllowAutoTopicCreation", when: isSetBeside("Topics"), fill: withZero},
	},
	kafka.KeyDeleteRecords: {
		{path: "Topics.Partitions.Offset", when: isNegative, refuse: deletesAll},
		{path: "TimeoutMs", when: isZero, fill: withBrokerTimeout},
	},
	kafka.KeyDeleteTopics: {
		{path: "TimeoutMs", when: isZero, fill: withBrokerTimeout},
	},
	kafka.KeyCreatePartitions: {
		{path: "TimeoutMs", when: isZero, fill: withBrokerTimeout},
		{path: "Topics.Assignments", when: isEmptyList, fill: withZero},
	},
	kafka.KeyOffsetFetch: {
		{path: "Groups.Topics", when: isEmptyList, refuse: noTopics},
		{path: "Topics", when: isEmptyLegacyList, refuse: noTopics},
	},
	kafka.KeyOffsetCommit: {
		{path: "Topics.Partitions.CommittedOffset", when: isNegative, refuse: erasesPosition},
	},
	kafka.KeyTxnOffsetCommit: {
		{path: "Topics.Partitions.CommittedOffset", when: isNegative, refuse: erasesPosition},
	},
	kafka.KeyJoinGroup: {
		{path: "Protocols", when: lacksVersion("Metadata"), refuse: noVersion},
		{path: "RebalanceTimeoutMs", when: isNotPositive, fill: withField("SessionTimeoutMs")},
	},
	kafka.KeySyncGroup: {
		{path: "Assignments", when: lacksVersion("Assignment"), refuse: noVersion},
	},
	kafka.KeyApiVersions: {
		{path: "ClientSoftwareName", when: isZero, fill: withValue(ClientSoftwareName)},
		{path: "ClientSoftwareVersion", when: isZero, fill: withValue(ClientSoftwareVersion)},
	},
	kafka.KeyCreateAcls: {
		{path: "Creations.ResourceType", when: isZero, refuse: unknownACL},
		{path: "Creations.ResourcePatternType", when: isZero, refuse: unknownACL},
		{path: "Creations.Operation", when: isZero, refuse: unknownACL},
		{path: "Creations.PermissionType", when: isZero, refuse: unknownACL},
	},
	kafka.KeyDescribeAcls: aclFilterRules(""),
	kafka.KeyDeleteAcls:   aclFilterRules("Filters."),
	kafka.KeyCreateDelegationToken: {
		{path: "OwnerPrincipalType", when: isUnsetBeside("OwnerPrincipalName"), fill: withValue("User")},
	},
}

func aclFilterRules(prefix string) []rule {
	return []rule{
		{path: prefix + "ResourceTypeFilter", when: isZero, refuse: unknownACL},
		{path: prefix + "PatternTypeFilter", when: isZero, refuse: unknownACL},
		{path: prefix + "Operation", when: isZero, refuse: unknownACL},
		{path: prefix + "PermissionType", when: isZero, refuse: unknownACL},
		{path: prefix + "ResourceNameFilter", when: isEmptyString, refuse: matchesNoACL},
		{path: prefix + "PrincipalFilter", when: isEmptyString, refuse: matchesNoACL},
		{path: prefix + "HostFilter", when: isEmptyString, refuse: matchesNoACL},
	}
}

// ClientSoftwareName and ClientSoftwareVersion identify this client in ApiVersions.
const ClientSoftwareName, ClientSoftwareVersion = "kgen", "1"

// ApplyRules returns req, or a copy with the values that its rules supply. timeout is how
// long the client waits for a response.
func (b *Binding) ApplyRules(req kwire.Message, timeout time.Duration) (kwire.Message, error) {
	if !byname.Body(req).IsValid() {
		return req, nil
	}

	complete, isCopy := req, false
	for _, r := range b.rules {
		if !r.field.any(byname.Body(req), r.when) {
			continue
		}
		if r.fill == nil {
			return nil, fmt.Errorf("%s: %s: %s", req.Info().Name, r.path, r.refuse)
		}

		if !isCopy {
			complete, isCopy = byname.ShallowCopy(req), true
		}
		r.field.update(byname.Body(complete), func(f, in reflect.Value) {
			if r.when(f, in) {
				r.fill(f, in, timeout)
			}
		})
	}
	return complete, nil
}

// WithRecordRules applies the rules for the requests that carry records, which Ask cannot send. No
// working client breaks them, so a gateway can still forward whatever it receives.
func WithRecordRules(req kwire.Message, timeout time.Duration) (kwire.Message, error) {
	switch kafka.Key(req.Info().APIKey) {
	case kafka.KeyProduce, kafka.KeyFetch, kafka.KeyShareFetch:
		return Of(req).ApplyRules(req, timeout)
	}
	return req, nil
}

// BrokerTimeoutMs returns how long a broker may work on a request. It must give up before
// the client does, or its error code would come too late for a retry.
func BrokerTimeoutMs(timeout time.Duration) int32 {
	return int32(min(cmp.Or(timeout, apis.DefaultTimeout)/10*9, apis.DefaultTimeout).Milliseconds())
}

func withZero(f, _ reflect.Value, _ time.Duration) { f.SetZero() }

func withBrokerTimeout(f, _ reflect.Value, timeout time.Duration) {
	f.SetInt(int64(BrokerTimeoutMs(timeout)))
}

func withValue(value any) filler {
	return func(f, _ reflect.Value, _ time.Duration) { byname.Assign(f, reflect.ValueOf(value)) }
}

func withField(other string) filler {
	return func(f, in reflect.Value, _ time.Duration) { f.SetInt(byname.Int(in.FieldByName(other))) }
}

func isZero(f, _ reflect.Value) bool        { return f.IsZero() }
func isNegative(f, _ reflect.Value) bool    { return byname.Int(f) < 0 }
func isNotPositive(f, _ reflect.Value) bool { return byname.Int(f) <= 0 }
func isEmptyList(f, _ reflect.Value) bool   { return !f.IsZero() && byname.Len(f) == 0 }
func isEmptyString(f, _ reflect.Value) bool { return byname.String(f) == kwire.StringOf("") }

// hasValue is like byname.IsSet, but also false for a nullable string that is empty.
func hasValue(f reflect.Value) bool { return byname.IsSet(f) && !isEmptyString(f, reflect.Value{}) }

func isUnsetBeside(other string) condition {
	return func(f, in reflect.Value) bool { return !hasValue(f) && hasValue(in.FieldByName(other)) }
}

func isSetBeside(other string) condition {
	return func(f, in reflect.Value) bool { return hasValue(f) && hasValue(in.FieldByName(other)) }
}

// isEmptyLegacyList reports whether an OffsetFetch request uses its legacy fields, and lists no topics.
func isEmptyLegacyList(topics, req reflect.Value) bool {
	return isEmptyList(topics, req) && byname.IsSet(req.FieldByName("GroupId")) && !byname.IsSet(req.FieldByName("Groups"))
}

// repeatsPartition reports whether a Produce request lists a partition twice. The version decides
// whether the broker sees the names or the IDs of the topics, so it compares both.
func repeatsPartition(topics, _ reflect.Value) bool {
	type topic struct {
		name string
		id   kwire.UUID
	}
	name, id, partitions, index := byname.Column{Name: "Name"}, byname.Column{Name: "TopicId"}, byname.Column{Name: "PartitionData"}, byname.Column{Name: "Index"}

	listed := map[topic][]int64{}
	for i := range byname.Len(topics) {
		t := topics.Index(i)
		list := partitions.Of(t)
		if topics.Len() == 1 && byname.Len(list) <= 1 {
			return false
		}

		for _, key := range []topic{{name: byname.String(name.Of(t)).Value}, {id: byname.UUID(id.Of(t))}} {
			if key == (topic{}) {
				continue
			}
			indexes := slices.Grow(listed[key], byname.Len(list))
			for j := range byname.Len(list) {
				indexes = append(indexes, byname.Int(index.Of(list.Index(j))))
			}
			listed[key] = indexes
		}
	}

	for _, indexes := range listed {
		slices.Sort(indexes)
		if len(slices.Compact(indexes)) < len(indexes) {
			return true
		}
	}
	return false
}

// lacksVersion finds a consumer's subscription or assignment, in the named field of a list's
// elements, that was encoded without its version. It starts with its number of topics instead,
// which reads as version 0 and a number of topics that cannot fit.
func lacksVersion(name string) condition {
	return func(list, req reflect.Value) bool {
		if byname.String(req.FieldByName("ProtocolType")).Value != "consumer" {
			return false
		}

		for i := range byname.Len(list) {
			data := byname.FieldPointer[[]byte](list.Index(i), name)
			if data == nil || len(*data) < 6 {
				continue
			}
			version, topics := binary.BigEndian.Uint16(*data), int32(binary.BigEndian.Uint32((*data)[2:]))
			if version == 0 && int(topics) > len(*data) {
				return true
			}
		}
		return false
	}
}
