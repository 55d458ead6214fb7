package split

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// This file restores the topic names that recent responses about a group's offsets omit. It takes them from
// the request or from metadata, and changes only the results that it is given. A result is a struct with a list of Topics.

// CopyTopicNames fills the empty names in the Topics of result from those of req.
func CopyTopicNames(result, req reflect.Value) {
	if !result.IsValid() || !req.IsValid() {
		return
	}

	var unnamed unnamedTopics
	if !unnamed.add(result) {
		return
	}

	byname.ForEach(req, "Topics", func(topic reflect.Value) {
		unnamed.fill(byname.UUID(topic.FieldByName("TopicId")), byname.String(topic.FieldByName("Name")).Value)
	})
}

// unnamedTopics holds the topics that need a name. The zero value is empty.
type unnamedTopics struct {
	names map[kwire.UUID][]*string   // the empty Name fields of results
	codes map[kwire.UUID]kerror.Code // from learn
}

// add records the Topics of result that have an ID but no name, and reports whether there are any.
func (u *unnamedTopics) add(result reflect.Value) (added bool) {
	names := byname.Column{Name: "Name"}
	byname.ForEach(result, "Topics", func(topic reflect.Value) {
		if name := names.Of(topic); name.Kind() != reflect.String || name.Len() > 0 {
			return
		}

		name, id := byname.FieldPointer[string](topic, "Name"), byname.UUID(topic.FieldByName("TopicId"))
		if name != nil && id != (kwire.UUID{}) {
			if u.names == nil {
				u.names = map[kwire.UUID][]*string{}
			}
			u.names[id] = append(u.names[id], name)
			added = true
		}
	})
	return added
}

// ids returns the IDs of the topics that have no name yet.
func (u *unnamedTopics) ids() []kwire.UUID { return slices.Collect(maps.Keys(u.names)) }

// learn names the topics that are in resp.
func (u *unnamedTopics) learn(resp *kafka.MetadataResponse) {
	u.codes = map[kwire.UUID]kerror.Code{}
	for _, topic := range resp.Topics {
		u.fill(topic.TopicId, topic.Name.Value)
		u.codes[topic.TopicId] = topic.ErrorCode
	}
}

// failRest gives an error code to the partitions of each topic in result that has no name after learn,
// and reports whether there are any.
func (u *unnamedTopics) failRest(result reflect.Value) (failed bool) {
	byname.ForEach(result, "Topics", func(topic reflect.Value) {
		if byname.String(topic.FieldByName("Name")).Value != "" {
			return
		}

		code := cmp.Or(u.codes[byname.UUID(topic.FieldByName("TopicId"))], kerror.UnknownTopicId)
		byname.ForEach(topic, "Partitions", func(p reflect.Value) {
			byname.SetInt(p.FieldByName("ErrorCode"), int64(code))
			failed = true
		})
	})
	return failed
}

// fill names the topics with the given ID.
func (u *unnamedTopics) fill(id kwire.UUID, name string) {
	if name == "" {
		return
	}
	for _, empty := range u.names[id] {
		*empty = name
	}
	delete(u.names, id)
}
