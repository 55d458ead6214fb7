package repeats

import (
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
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

// describedItems has the APIs in which the size of a result depends on what the server has stored.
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

var walks byaddress.Cache[[]walk]

// Check returns an error if req names an item too often.
func Check(req kwire.Message) error {
	known, found := walks.Load(req)
	if !found {
		known = walks.Add(req, findWalks(req))
	}

	for i := range known {
		if w := &known[i]; !w.isWithinLimit(req) {
			return fmt.Errorf("%v request refused, because it names an item in %s more than %d times",
				kafka.Key(req.Info().APIKey), w.name, maxMentions)
		}
	}
	return nil
}

// findWalks returns the paths to the described items that the type of req has.
func findWalks(req kwire.Message) (found []walk) {
	key := kafka.Key(req.Info().APIKey)
	if !apis.BelongsTo(req, key) {
		return nil
	}

	for _, path := range describedItems()[key] {
		if w, exists := findWalk(byname.Body(req).Type(), path); exists {
			found = append(found, w)
		}
	}
	return found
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
