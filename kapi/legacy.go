package kapi

import (
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// newFormFrom maps APIs to the first version with the new fields. OldForm and
// NewForm convert between the old and the new fields.
var newFormFrom = map[kafka.Key]int16{
	kafka.KeyFindCoordinator: 4, // CoordinatorKeys replaces Key
	kafka.KeyOffsetFetch:     8, // Groups replaces GroupId and Topics
	kafka.KeyDeleteTopics:    6, // Topics replaces TopicNames
	kafka.KeyLeaveGroup:      3, // Members replaces MemberId
}

// listFields maps messages to the list that new versions have. Old versions
// have the fields of a single element in the message itself.
var listFields = map[string]string{
	"FindCoordinatorRequest":  "CoordinatorKeys",
	"FindCoordinatorResponse": "Coordinators",
	"OffsetFetchRequest":      "Groups",
	"OffsetFetchResponse":     "Groups",
	"DeleteTopicsRequest":     "Topics",
	"LeaveGroupRequest":       "Members",
	"LeaveGroupResponse":      "Members",
}

// isOldForm reports whether m must be converted for the given version. That is not
// the case if its package has only old or only new versions.
func isOldForm(m kwire.Message, version int16) bool {
	info := m.Info()
	return info.Lowest <= version && version < newFormFrom[kafka.Key(info.APIKey)] && field(m, listFields[info.Name]).IsValid()
}

// formVersion returns the version for filling in the response. It is the
// version of the request, or the first one with the new fields if the request
// is older, because handlers always use the new fields if their package has them.
func formVersion(req kwire.Message, version int16) int16 {
	info := req.Info()
	return min(max(version, newFormFrom[kafka.Key(info.APIKey)]), info.Highest)
}

// OldForm prepares a message that uses the fields of new versions for encoding
// in the given version. This changes old versions of FindCoordinator,
// OffsetFetch, DeleteTopics and LeaveGroup: for example, the only element of
// CoordinatorKeys becomes the Key of a FindCoordinatorRequest. OldForm returns
// a copy that shares memory with m, or m itself if it needs no change.
//
// If the old fields cannot hold all values, such as a second group, OldForm
// returns m, and Encode then returns an error.
func OldForm(m kwire.Message, version int16) kwire.Message {
	if !isOldForm(m, version) {
		return m
	}
	name := m.Info().Name
	list := field(m, listFields[name])
	p := reflect.New(reflect.TypeOf(m).Elem())
	old := p.Elem()
	old.Set(reflect.ValueOf(m).Elem())
	old.FieldByName(listFields[name]).SetZero()
	if name == "DeleteTopicsRequest" {
		names := old.FieldByName("TopicNames")
		names.SetCap(names.Len()) // do not write into the memory of m
		for i := range list.Len() {
			topic := newString(list.Index(i).FieldByName("Name"))
			if !topic.Valid {
				return m
			}
			names.Set(reflect.Append(names, reflect.ValueOf(topic.Value)))
		}
		return p.Interface().(kwire.Message)
	}
	if list.Len() != 1 {
		return m
	}
	switch item := list.Index(0); name {
	case "FindCoordinatorRequest":
		old.FieldByName("Key").Set(item)
	case "LeaveGroupRequest":
		if id := item.FieldByName("GroupInstanceId"); id.IsValid() && newString(id).Valid {
			return m
		}
		copyFields(old, item)
	case "LeaveGroupResponse":
		if code := old.FieldByName("ErrorCode"); code.IsZero() {
			assign(code, item.FieldByName("ErrorCode"))
		}
	default:
		copyFields(old, item)
	}
	return p.Interface().(kwire.Message)
}

// newString returns a string field, whether or not it can be null.
func newString(v reflect.Value) kwire.NullString {
	s := reflect.New(nullStringType).Elem()
	assign(s, v)
	return s.Interface().(kwire.NullString)
}

// NewForm is the opposite of [OldForm]. It changes m, a request or response
// that was decoded in the given version, so that it uses the fields of new
// versions. Values that old responses do not contain stay empty, such as the
// group id in an OffsetFetchResponse.
func NewForm(m kwire.Message, version int16) {
	name := m.Info().Name
	if !isOldForm(m, version) || name == "LeaveGroupResponse" {
		return
	}
	list := field(m, listFields[name])
	body := reflect.ValueOf(m).Elem()
	switch name {
	case "DeleteTopicsRequest":
		names := body.FieldByName("TopicNames")
		list.Set(reflect.MakeSlice(list.Type(), names.Len(), names.Len()))
		for i := range names.Len() {
			assign(list.Index(i).FieldByName("Name"), names.Index(i))
		}
		names.SetZero()
	case "FindCoordinatorRequest":
		key := body.FieldByName("Key")
		list.Set(listOf(list, key))
		key.SetZero()
	default:
		item := newElement(list)
		copyFields(item, body)
		list.Set(listOf(list, item))
		clearOldFields(body, item, name)
	}
}

// clearOldFields clears the fields of body that were copied to item.
func clearOldFields(body, item reflect.Value, message string) {
	for i := range item.NumField() {
		name := item.Type().Field(i).Name
		old := body.FieldByName(name)
		if !old.IsValid() || name == "UnknownTags" {
			continue
		}
		old.SetZero()
		if message == "OffsetFetchRequest" && name == "Topics" {
			old.Set(reflect.MakeSlice(old.Type(), 0, 0)) // nil means all topics
		}
	}
}
