package repeats

import (
	"fmt"
	"hash/maphash"
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/apis"
	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kapi/internal/itemlist"
	"github.com/kgen-go/kgen/kapi/internal/lazy"
	"github.com/kgen-go/kgen/kwire"
)

// A few bytes of a request can ask for a result of any size, such as the members of a group. If the request
// could repeat them without limit, it would make a handler build a response that exhausts the memory.
//
// Kafka describes a repeated topic once in Metadata. In most other APIs it responds to each mention,
// and some clients pass on the repeats of their callers, so the server only limits those.

// maxMentions limits how often a request may name one item.
const maxMentions = 10

// An itemLevel is a list in a request, and the fields that identify an element if that is a struct.
type itemLevel struct {
	list string
	keys []string
}

func level(list string, keys ...string) itemLevel { return itemLevel{list, keys} }

// An itemPath leads to items through nested lists. An element with nothing inside is an item too, because
// it can stand for everything, like a group without topics in OffsetFetch.
type itemPath []itemLevel

// describedItems returns the APIs in which the size of a result depends on what the server has stored.
// It omits those that fetch records, whose responses have a limit in bytes.
func describedItems() map[kafka.Key][]itemPath {
	return map[kafka.Key][]itemPath{
		kafka.KeyConsumerGroupDescribe: {{level("GroupIds")}},
		kafka.KeyDeleteAcls: {{level("Filters", "ResourceTypeFilter", "ResourceNameFilter", "PatternTypeFilter",
			"PrincipalFilter", "HostFilter", "Operation", "PermissionType")}},
		kafka.KeyDescribeClientQuotas: {{level("Components", "EntityType", "MatchType", "Match")}},
		kafka.KeyDescribeConfigs: {
			{level("Resources", "ResourceType", "ResourceName")},
			{level("Resources", "ResourceType", "ResourceName"), level("ConfigurationKeys")},
		},
		kafka.KeyDescribeDelegationToken:      {{level("Owners", "PrincipalType", "PrincipalName")}},
		kafka.KeyDescribeGroups:               {{level("Groups")}},
		kafka.KeyDescribeLogDirs:              {{level("Topics", "Topic"), level("Partitions")}},
		kafka.KeyDescribeProducers:            {{level("Topics", "Name"), level("PartitionIndexes")}},
		kafka.KeyDescribeQuorum:               {{level("Topics", "TopicName"), level("Partitions", "PartitionIndex")}},
		kafka.KeyDescribeShareGroupOffsets:    {{level("Groups", "GroupId"), level("Topics", "TopicName"), level("Partitions")}},
		kafka.KeyDescribeTopicPartitions:      {{level("Topics", "Name")}},
		kafka.KeyDescribeTransactions:         {{level("TransactionalIds")}},
		kafka.KeyDescribeUserScramCredentials: {{level("Users", "Name")}},
		kafka.KeyListConfigResources:          {{level("ResourceTypes")}},
		kafka.KeyListGroups:                   {{level("StatesFilter")}, {level("TypesFilter")}},
		kafka.KeyListPartitionReassignments:   {{level("Topics", "Name"), level("PartitionIndexes")}},
		kafka.KeyListTransactions:             {{level("StateFilters")}, {level("ProducerIdFilters")}},
		kafka.KeyOffsetFetch: {
			{level("Groups", "GroupId"), level("Topics", "Name", "TopicId"), level("PartitionIndexes")},
			{level("Topics", "Name"), level("PartitionIndexes")}, // in a package without the current versions
		},
		kafka.KeyReadShareGroupState:  {{level("Topics", "TopicId"), level("Partitions", "Partition")}},
		kafka.KeyShareGroupDescribe:   {{level("GroupIds")}},
		kafka.KeyStreamsGroupDescribe: {{level("GroupIds")}},
	}
}

var described lazy.Value[map[kafka.Key][]itemPath]

// Check returns an error if req names an item too often.
func Check(key kafka.Key, req kwire.Message) error {
	for _, path := range described.Get(describedItems)[key] {
		if apis.BelongsTo(req, key) && !path.countMentions(byname.Body(req), 0, map[uint64]uint8{}) {
			return fmt.Errorf("%v request refused, because it names an item in %s more than %d times", key, path[0].list, maxMentions)
		}
	}
	return nil
}

// countMentions counts the items in v by their hashes, and reports whether all are within the limit.
// outer is the hash of v.
func (path itemPath) countMentions(v reflect.Value, outer uint64, mentions map[uint64]uint8) bool {
	if len(path) == 0 || byname.Len(v.FieldByName(path[0].list)) == 0 {
		mentions[outer]++
		return mentions[outer] <= maxMentions
	}

	list := v.FieldByName(path[0].list)
	for i := range list.Len() {
		if elem := list.Index(i); !path[1:].countMentions(elem, path[0].hash(outer, elem), mentions) {
			return false
		}
	}
	return true
}

// hash identifies an element of the list, within the one that has the hash outer.
func (l itemLevel) hash(outer uint64, elem reflect.Value) uint64 {
	if l.keys == nil {
		return hashAfter(outer, elem)
	}
	for _, name := range l.keys {
		outer = hashAfter(outer, elem.FieldByName(name))
	}
	return outer
}

var itemSeed = maphash.MakeSeed()

// hashAfter extends a hash by a string, a number or a UUID.
func hashAfter(hash uint64, v reflect.Value) uint64 {
	type input struct {
		hash   uint64
		text   string
		number int64
		id     kwire.UUID
	}
	in := input{hash: hash, text: byname.String(v).Value, number: byname.Int(v)}
	if v.Kind() == reflect.Array {
		in.id = byname.UUID(v)
	}
	return maphash.Comparable(itemSeed, in)
}

// DropTopics leaves each name and each ID in a Metadata request once. A handler may go by either.
func DropTopics(req kwire.Message) {
	topics := byname.Field(req, "Topics")
	if !apis.BelongsTo(req, kafka.KeyMetadata) || byname.Len(topics) < 2 {
		return
	}

	shape, names, ids := itemlist.Shape{Name: "Name"}, map[string]bool{}, map[kwire.UUID]bool{}
	kept := 0
	for i := range topics.Len() {
		key := shape.KeyOf(topics.Index(i))
		hasID := key.TopicID != kwire.UUID{}
		hasName := key.Name != "" || !hasID
		if hasName && names[key.Name] || hasID && ids[key.TopicID] {
			continue
		}

		if hasName {
			names[key.Name] = true
		}
		ids[key.TopicID] = true
		topics.Index(kept).Set(topics.Index(i))
		kept++
	}
	topics.SetLen(kept)
}
