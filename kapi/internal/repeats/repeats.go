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

// describedItems has, at their keys, the APIs in which the size of a result depends on what the server has stored.
// It omits those that fetch records, whose responses have a limit in bytes.
func describedItems() [][]itemPath {
	return [][]itemPath{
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

var described lazy.Value[[][]itemPath]

// Check returns an error if req names an item too often.
func Check(key kafka.Key, req kwire.Message) error {
	byKey := described.Get(describedItems)
	if key < 0 || int(key) >= len(byKey) {
		return nil
	}
	for _, path := range byKey[key] {
		if apis.BelongsTo(req, key) && !path.isWithinLimit(byname.Body(req)) {
			return fmt.Errorf("%v request refused, because it names an item in %s more than %d times", key, path[0].list, maxMentions)
		}
	}
	return nil
}

// isWithinLimit reports whether body names no item on the path more than maxMentions times.
func (path itemPath) isWithinLimit(body reflect.Value) bool {
	w := make(walk, len(path))
	for i, l := range path {
		w[i].list.Name = l.list
		for _, key := range l.keys {
			w[i].keys = append(w[i].keys, byname.Column{Name: key})
		}
	}

	items := w.countItems(body) // growing the map would take longer than all the rest
	return items <= maxMentions || w.countMentions(body, 0, make(map[uint64]uint8, min(items, maxPresized)))
}

// maxPresized limits the items that get memory before they are known to differ.
const maxPresized = 4096

// A walk is an itemPath in one request. It looks up each field by its name only once.
type walk []walkLevel

type walkLevel struct {
	list byname.Column
	keys []byname.Column
}

// next returns the list that w leads to from v, or an invalid value if v is an item.
func (w walk) next(v reflect.Value) (list reflect.Value) {
	if len(w) == 0 {
		return reflect.Value{}
	}
	if list = w[0].list.Of(v); byname.Len(list) == 0 {
		return reflect.Value{}
	}
	return list
}

// countItems returns the number of items in v, with their repeats.
func (w walk) countItems(v reflect.Value) (n int) {
	list := w.next(v)
	switch {
	case !list.IsValid():
		return 1
	case len(w) == 1:
		return list.Len()
	}
	for i := range list.Len() {
		n += w[1:].countItems(list.Index(i))
	}
	return n
}

// countMentions counts the items in v by their hashes, and reports whether all are within the limit.
// outer is the hash of v.
func (w walk) countMentions(v reflect.Value, outer uint64, mentions map[uint64]uint8) bool {
	list := w.next(v)
	if !list.IsValid() {
		n := mentions[outer] + 1
		mentions[outer] = n
		return n <= maxMentions
	}

	for i := range list.Len() {
		if elem := list.Index(i); !w[1:].countMentions(elem, w[0].hash(outer, elem), mentions) {
			return false
		}
	}
	return true
}

// hash identifies an element of the list, within the one that has the hash outer.
func (l *walkLevel) hash(outer uint64, elem reflect.Value) uint64 {
	if l.keys == nil {
		return hashAfter(outer, elem)
	}
	for i := range l.keys {
		outer = hashAfter(outer, l.keys[i].Of(elem))
	}
	return outer
}

var itemSeed = maphash.MakeSeed()

// hashAfter extends a hash by a string, a number or a UUID.
func hashAfter(hash uint64, v reflect.Value) uint64 {
	type pair struct{ hash, value uint64 }
	var value uint64
	switch {
	case v.CanInt():
		value = uint64(v.Int())
	case v.Kind() == reflect.Array:
		value = maphash.Comparable(itemSeed, byname.UUID(v))
	default:
		value = maphash.String(itemSeed, byname.String(v).Value)
	}
	return maphash.Comparable(itemSeed, pair{hash, value})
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
