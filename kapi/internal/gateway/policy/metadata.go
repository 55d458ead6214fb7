package policy

import (
	"reflect"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// withoutNamesForIDs returns a copy of a Metadata request in which an empty name that comes with an ID is null. Java
// sends such names, but a broker might create that topic, and nobody can judge the ID before the response names it.
func withoutNamesForIDs(req kwire.Message) kwire.Message {
	req = byname.WithCopiedLists(req, "Topics")
	byname.ForEach(byname.Body(req), "Topics", func(topic reflect.Value) {
		if name := topic.FieldByName("Name"); byname.IsSet(topic.FieldByName("TopicId")) && byname.String(name).Value == "" {
			name.SetZero()
		}
	})
	return req
}

// failHiddenTopics completes the client's copy of a Metadata response, so that each requested topic has a result.
// The ID of a hidden topic gets the same one as an ID that does not exist.
func failHiddenTopics(resp, req kwire.Message, denied []string) {
	topics := byname.Field(resp, "Topics")
	if byname.Len(byname.Field(req, "Topics")) == len(denied) && len(denied) > 0 {
		topics.SetZero() // version 0 cannot ask for no topics, and has got all
	}
	fail := func(key string, value any, code kerror.Code) {
		if topics.Len() == 0 {
			topics.SetZero() // a handler may share the array of an empty list
		}
		topic := byname.Push(topics, byname.NewElement(topics))
		topic.FieldByName("Name").SetZero() // null
		byname.Assign(topic.FieldByName(key), reflect.ValueOf(value))
		byname.SetInt(topic.FieldByName("ErrorCode"), int64(code))
	}

	if HasTopicIDs(req) {
		unanswered := map[kwire.UUID]bool{}
		idOf := func(topic reflect.Value) kwire.UUID { return byname.UUID(topic.FieldByName("TopicId")) }
		byname.ForEach(byname.Body(req), "Topics", func(topic reflect.Value) { unanswered[idOf(topic)] = true })
		delete(unanswered, kwire.UUID{})
		byname.ForEach(byname.Body(resp), "Topics", func(topic reflect.Value) { delete(unanswered, idOf(topic)) })
		byname.ForEach(byname.Body(req), "Topics", func(topic reflect.Value) {
			if unanswered[idOf(topic)] {
				fail("TopicId", idOf(topic), kerror.UnknownTopicId)
			}
		})
	}

	for _, name := range denied {
		fail("Name", name, kerror.TopicAuthorizationFailed)
	}
}
