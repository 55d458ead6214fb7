package kapi

import (
	"context"
	"fmt"
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// wantsAllTopics reports whether an OffsetFetch request asks for all topics of any group.
func wantsAllTopics(req kwire.Message) (all bool) {
	forEach(body(req), "Groups", func(group reflect.Value) {
		all = all || group.FieldByName("Topics").IsNil()
	})
	return all
}

// fillTopicNames adds names to the topics of an OffsetFetch response that has only IDs.
// It asks the broker that sent resp, because another one may not know a new topic yet.
func fillTopicNames(ctx context.Context, conn *Conn, resp kwire.Message) error {
	var lookup kafka.MetadataRequest
	unnamed := map[kwire.UUID][]*string{}
	forEach(body(resp), "Groups.Topics", func(topic reflect.Value) {
		name, id := fieldPointer[string](topic, "Name"), uuidValue(topic.FieldByName("TopicId"))
		if name == nil || *name != "" || id == (kwire.UUID{}) {
			return
		}
		if unnamed[id] == nil {
			lookup.Topics = append(lookup.Topics, kafka.MetadataRequestTopic{TopicId: id})
		}
		unnamed[id] = append(unnamed[id], name)
	})
	if len(unnamed) == 0 {
		return nil
	}
	if _, err := conn.Version(&lookup); err != nil {
		return nil // the limits or the server allow no lookup by ID
	}
	found := lookup.NewResponse()
	err := conn.roundTrip(ctx, &lookup, found)
	if err == nil {
		err = found.ErrorCode.Err()
	}
	if err != nil {
		return fmt.Errorf("looking up topic names: %w", err)
	}
	for _, topic := range found.Topics {
		for _, name := range unnamed[topic.TopicId] {
			*name = topic.Name.Value
		}
	}
	return nil
}
