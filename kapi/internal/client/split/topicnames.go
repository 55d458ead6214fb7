package split

import (
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kwire"
)

// FillTopicNames adds names to the OffsetFetch results of groups that have only topic IDs. For the groups
// that asked for all topics, it needs describe. If that fails, so do those groups.
func FillTopicNames(groups []*Item, describe func(ids []kwire.UUID) (*kafka.MetadataResponse, error)) {
	var topics unnamedTopics
	var incomplete []*Item
	for _, group := range groups {
		if group.outcome.Err != nil {
			continue
		}
		CopyTopicNames(group.Result(), group.entry.Value())
		if wantsAll := group.entry.Value().FieldByName("Topics").IsNil(); wantsAll && topics.add(group.Result()) {
			incomplete = append(incomplete, group)
		}
	}
	if len(incomplete) == 0 {
		return
	}

	resp, err := describe(topics.ids())
	if err != nil {
		Fail(incomplete, fmt.Errorf("looking up the names of a group's topics: %w", err))
		return
	}

	topics.learn(resp)
	for _, group := range incomplete {
		if topics.failRest(group.Result()) {
			group.outcome.Failed = true
		}
	}
}

// nameTopicsByID copies the topic names of items to the partitions in results, if the
// version of the response has only IDs. No API of Kafka 4.4 that is split by partition
// has such a version, but a package generated from a later release can.
func nameTopicsByID(s *itemlist.Shape, results []itemlist.Entry, items []*Item) {
	if !slices.ContainsFunc(results, itemlist.Entry.HasOnlyID) {
		return
	}

	names := map[kwire.UUID]string{}
	for _, it := range items {
		names[it.entry.Key().TopicID] = it.entry.Name()
	}
	for _, result := range results {
		if result.HasOnlyID() {
			s.SetName(result, names[result.Key().TopicID])
		}
	}
}
