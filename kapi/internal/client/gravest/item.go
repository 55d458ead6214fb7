package gravest

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// This file names the item that an error code belongs to, from the structs on the path to the code:
//
//	Topics[0].Partitions[0].ErrorCode  →  topic "orders", partition 2

// A role is what a field says about an item. Its value is the label in an error.
type role string

const (
	noRole            role = ""
	groupRole         role = "group"
	transactionalRole role = "transactional ID"
	topicRole         role = "topic"
	topicIDRole       role = "topic ID"
	partitionRole     role = "partition"
)

// describeItem names the item of the code at a path from [kreflect.Errors], or returns "".
// It omits a role that several fields have, such as a source and a target topic. It also omits a
// partition without a topic, which may be a number that the server never set.
func describeItem(resp kwire.Message, path string) string {
	scopes, code := scopesOn(resp, path)
	labels := map[role][]string{}
	for _, s := range scopes {
		for _, f := range s.schema.Fields {
			if r := s.roleOf(f, resp); r != noRole {
				labels[r] = append(labels[r], s.label(r, f, code))
			}
		}
	}

	var parts []string
	add := func(r role) (added bool) {
		if len(labels[r]) != 1 || labels[r][0] == "" {
			return false
		}
		parts = append(parts, labels[r][0])
		return true
	}

	add(groupRole)
	add(transactionalRole)
	hasSeveralTopics := len(labels[topicRole]) > 1
	if !hasSeveralTopics && (add(topicRole) || add(topicIDRole)) {
		add(partitionRole)
	}
	return strings.Join(parts, ", ")
}

// A scope is a struct that contains an error code, at any depth.
type scope struct {
	name   string // of the field that holds the struct; empty for the response itself
	schema *kreflect.Struct
	value  reflect.Value
}

// scopesOn returns the structs on the path to a code, and the field of the code.
func scopesOn(resp kwire.Message, path string) (scopes []scope, code *kreflect.Field) {
	message, _ := kreflect.Of(resp) // it has a schema, or there would be no path
	s := scope{schema: message.Body, value: byname.Body(resp)}
	for step := range strings.SplitSeq(path, ".") {
		scopes = append(scopes, s)
		name, index, _ := strings.Cut(strings.TrimSuffix(step, "]"), "[")
		at := slices.IndexFunc(s.schema.Fields, func(f *kreflect.Field) bool { return f.GoName == name })
		f := s.schema.Fields[at]
		if f.IsErrorCode() {
			return scopes, f
		}

		v := s.value.FieldByName(name)
		if i, _ := strconv.Atoi(index); i < byname.Len(v) {
			v = v.Index(i)
		}
		s = scope{name: name, schema: f.Struct, value: reflect.Indirect(v)}
		if s.value.Kind() != reflect.Struct {
			break // resp embeds the response, and hides this field with one of its own
		}
	}
	return nil, nil
}

// roleOf returns the role of a field of s. Schemas mark names with an entityType. They mark
// neither topic IDs nor partitions, so those must have one of the field names that Kafka uses.
func (s scope) roleOf(f *kreflect.Field, resp kwire.Message) role {
	switch {
	case f.Array:
		return noRole
	case f.Kind == kreflect.UUID && f.GoName == "TopicId":
		return topicIDRole
	case f.Kind == kreflect.Int32 && s.namesPartition(f.GoName):
		return partitionRole
	case f.Kind != kreflect.String:
		return noRole
	case f.Entity == kreflect.GroupID:
		return groupRole
	case f.Entity == kreflect.TransactionalID:
		return transactionalRole
	case f.Entity == kreflect.TopicName:
		return topicRole
	}
	return s.resourceRole(f, apis.Of(resp).Items)
}

func (s scope) namesPartition(name string) bool {
	if name == "Index" {
		return s.name == "Partitions" || s.name == "PartitionResponses"
	}
	return name == "Partition" || name == "PartitionIndex" || name == "PartitionId"
}

// resourceRole returns the role of f if it names the resource of a configuration. The resource of
// an ACL has no role, because its name can be a pattern.
func (s scope) resourceRole(f *kreflect.Field, items *itemlist.List) role {
	if items == nil || items.Response.ResourceType == "" || f.GoName != items.Response.Name {
		return noRole
	}

	switch kenum.ConfigResourceType(byname.Int(s.value.FieldByName(items.Response.ResourceType))) {
	case kenum.ConfigResourceTypeTopic:
		return topicRole
	case kenum.ConfigResourceTypeGroup:
		return groupRole
	}
	return noRole
}

// label returns r with the value of f, or "" if f is empty or may not have been sent with the code.
func (s scope) label(r role, f, code *kreflect.Field) string {
	v := s.value.FieldByName(f.GoName)
	alwaysSent := f.Versions.Contains(code.Versions.Low) && f.Versions.Contains(code.Versions.High)
	if !v.IsValid() || (!alwaysSent && v.Interface() == f.Default()) {
		return ""
	}

	if name := byname.String(v); name.Valid && name.Value != "" {
		return fmt.Sprintf("%s %q", r, name.Value)
	}
	if r == partitionRole || (r == topicIDRole && !v.IsZero()) {
		return fmt.Sprintf("%s %v", r, v)
	}
	return ""
}
