package needs

import (
	"reflect"
	"sync"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A topicList is a list in a request whose elements identify a topic by name in some
// versions and by ID in others.
type topicList struct {
	path     string
	name, id *kreflect.Field
}

func (l topicList) needs(req reflect.Value, v Versions) Versions {
	name, id := byname.Column{Name: l.name.GoName}, byname.Column{Name: l.id.GoName}
	byname.ForEach(req, l.path, func(topic reflect.Value) {
		hasName := byname.String(name.Of(topic)).Value != ""
		hasID := byname.IsSet(id.Of(topic))
		switch {
		case hasName && !hasID:
			v = v.AtMost(l.name.Versions.High, "a topic without an ID")
		case hasID && !hasName:
			v = v.atLeast(l.id.Versions.Low, "a topic without a name")
		}
	})
	return v
}

var topicLists sync.Map // reflect.Type of the request -> []topicList

// topicListsOf finds the topic lists in the schema metadata of req, which also covers
// APIs that switch to IDs in future Kafka releases.
func topicListsOf(req kwire.Message) []topicList {
	t := reflect.TypeOf(req)
	if cached, found := topicLists.Load(t); found {
		return cached.([]topicList)
	}

	var lists []topicList
	if schema, err := kreflect.Of(req); err == nil { // a hand-written message has no metadata
		lists = findTopicLists(schema.Body, "")
	}
	topicLists.Store(t, lists)
	return lists
}

func findTopicLists(s *kreflect.Struct, path string) (lists []topicList) {
	here := topicList{path: path}
	for _, f := range s.Fields {
		switch {
		case f.Array && f.Struct != nil:
			lists = append(lists, findTopicLists(f.Struct, path+f.GoName+".")...)
		case !f.Array && f.Entity == kreflect.TopicName:
			here.name = f
		case f.GoName == "TopicId":
			here.id = f
		}
	}

	if here.name != nil && here.id != nil {
		lists = append(lists, here)
	}
	return lists
}
