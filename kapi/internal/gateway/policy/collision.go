package policy

import (
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// Kafka refuses to create a topic whose name differs from an existing one only in dots and underscores, and names
// the existing one. Brokers differ in their wording, so this file looks for the code and the name.

// hideCollisions replaces such messages in the client's copy of a CreateTopics response, if they name a hidden topic.
func (s Scope) hideCollisions(resp kwire.Message) {
	byname.ForEach(byname.Body(resp), "Topics", func(topic reflect.Value) {
		if kerror.Code(byname.Int(topic.FieldByName("ErrorCode"))) != kerror.InvalidTopicException {
			return
		}
		name, message := byname.String(topic.FieldByName("Name")).Value, topic.FieldByName("ErrorMessage")
		if s.hasHiddenTwin(byname.String(message).Value, s.Prefix+name) {
			byname.Assign(message, reflect.ValueOf("the name collides with that of an existing topic"))
		}
	})
}

// hasHiddenTwin reports whether text has a hidden name that collides with topic, which has its prefix.
func (s Scope) hasHiddenTwin(text, topic string) bool {
	unify := func(name string) string { return strings.ReplaceAll(name, ".", "_") }
	unified, pattern := unify(text), unify(topic)
	for start := 0; start < len(text); start++ {
		skipped := strings.Index(unified[start:], pattern)
		if skipped < 0 {
			break
		}

		start += skipped
		if twin := text[start : start+len(topic)]; twin != topic {
			if _, isVisible := s.toClient(kreflect.TopicName, twin); !isVisible {
				return true
			}
		}
	}
	return false
}
