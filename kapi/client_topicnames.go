package kapi

import (
	"context"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// wantsAllTopics reports whether a group in an OffsetFetch request asks for all topics.
func wantsAllTopics(group *item) bool { return group.value.FieldByName("Topics").IsNil() }

// fillTopicNames adds names to the OffsetFetch results in p that have only topic IDs.
func (c *splitCall) fillTopicNames(ctx context.Context, p part) {
	for _, group := range p.items {
		copyTopicNames(group)
	}
	if slices.ContainsFunc(p.items, wantsAllTopics) {
		c.lookUpTopicNames(ctx, p)
	}
}

// copyTopicNames fills the empty names in the result for a group from its request.
func copyTopicNames(group *item) {
	unnamed := unnamedTopics([]*item{group})
	forEach(group.value, "Topics", func(topic reflect.Value) {
		id, requested := uuidValue(topic.FieldByName("TopicId")), stringValue(topic.FieldByName("Name")).Value
		if requested == "" {
			return
		}
		for _, name := range unnamed[id] {
			*name = requested
		}
		delete(unnamed, id)
	})
}

// lookUpTopicNames fills the empty names in p from metadata. The offsets are useful
// without names, so a failed lookup fails them only if the call is interrupted.
func (c *splitCall) lookUpTopicNames(ctx context.Context, p part) {
	unnamed := unnamedTopics(p.items)
	if len(unnamed) == 0 {
		return
	}
	var req kafka.MetadataRequest
	for id := range unnamed {
		req.Topics = append(req.Topics, kafka.MetadataRequestTopic{TopicId: id})
	}
	// The coordinator comes first, because another broker may not know a new topic yet.
	for _, addr := range []string{p.addr, anyAddr} {
		resp := req.NewResponse()
		err := c.session.send(ctx, route{addr: addr}, &req, resp)
		if err != nil || resp.ErrorCode != kerror.None {
			continue
		}
		for _, topic := range resp.Topics {
			for _, name := range unnamed[topic.TopicId] {
				*name = topic.Name.Value
			}
		}
		return
	}
	if err := c.session.interrupted(ctx); err != nil {
		for _, it := range p.items {
			it.outcome = failure(err)
		}
	}
}

// unnamedTopics returns the empty Name fields in the results for groups, by topic ID.
func unnamedTopics(groups []*item) map[kwire.UUID][]*string {
	unnamed := map[kwire.UUID][]*string{}
	for _, group := range groups {
		if group.err != nil {
			continue
		}
		forEach(group.result.value, "Topics", func(topic reflect.Value) {
			name, id := fieldPointer[string](topic, "Name"), uuidValue(topic.FieldByName("TopicId"))
			if name != nil && *name == "" && id != (kwire.UUID{}) {
				unnamed[id] = append(unnamed[id], name)
			}
		})
	}
	return unnamed
}
