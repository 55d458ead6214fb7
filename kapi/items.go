package kapi

import (
	"reflect"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/kwire"
)

// An itemList describes a request that lists independent items, such as groups or
// partitions, and whose response has a result for each.
type itemList struct{ request, response listShape }

// A listShape names the fields that hold and identify the items or the results.
type listShape struct {
	list         string
	name         string // in an element of list; empty if the elements are strings
	resourceType string // in an element of list, for configuration resources
	partitions   string // in an element of list, if the items are partitions
	index        string // in an element of partitions; empty if the elements are numbers
}

// byName describes items that have a name. The arguments are the paths to the name.
func byName(request, response string) *itemList {
	var l itemList
	l.request.list, l.request.name, _ = strings.Cut(request, ".")
	l.response.list, l.response.name, _ = strings.Cut(response, ".")
	return &l
}

// byResource describes items that are configuration resources.
func byResource(results string) *itemList {
	return &itemList{
		listShape{list: "Resources", name: "ResourceName", resourceType: "ResourceType"},
		listShape{list: results, name: "ResourceName", resourceType: "ResourceType"},
	}
}

// byPartition describes items that are partitions, grouped by topic. The other arguments are the
// paths to the partition's index within a topic.
func byPartition(topicName, request, response string) *itemList {
	shape := func(path string) listShape {
		partitions, index, _ := strings.Cut(path, ".")
		return listShape{list: "Topics", name: topicName, partitions: partitions, index: index}
	}
	return &itemList{shape(request), shape(response)}
}

// paths returns the paths of the fields that s names.
func (s *listShape) paths() []string {
	paths := []string{s.list}
	for _, name := range []string{s.name, s.resourceType, s.partitions} {
		if name != "" {
			paths = append(paths, s.list+"."+name)
		}
	}
	if s.index != "" {
		paths = append(paths, s.list+"."+s.partitions+"."+s.index)
	}
	return paths
}

// An entry is an item in a request or a result in a response.
type entry struct {
	key   entryKey
	value reflect.Value
	topic reflect.Value // the enclosing element, if the entry is a partition
}

// An entryKey matches a result to its item.
type entryKey struct {
	name    string
	topicID kwire.UUID
	number  int32 // the partition index or the resource type
}

// entries returns the items or results in m.
func (s *listShape) entries(m kwire.Message) []entry {
	list := field(m, s.list)
	index := column{name: s.index}
	var all []entry
	for i := range length(list) {
		elem := list.Index(i)
		key := s.keyOf(elem)
		if s.partitions == "" {
			all = append(all, entry{key: key, value: elem})
			continue
		}

		partitions := elem.FieldByName(s.partitions)
		all = slices.Grow(all, partitions.Len())
		for j := range partitions.Len() {
			key.number = int32(index.of(partitions.Index(j)).Int())
			all = append(all, entry{key, partitions.Index(j), elem})
		}
	}
	return all
}

func (s *listShape) keyOf(elem reflect.Value) entryKey {
	key := entryKey{name: stringValue(fieldOrSelf(elem, s.name)).Value}
	if elem.Kind() == reflect.Struct {
		key.topicID = uuidValue(elem.FieldByName("TopicId"))
	}
	if s.resourceType != "" {
		key.number = int32(elem.FieldByName(s.resourceType).Int())
	}
	return key
}

// primary returns the key with the name or, if it has none, with the topic ID.
func (k entryKey) primary() entryKey {
	if k.name != "" {
		k.topicID = kwire.UUID{}
	}
	return k
}

// hasTopicOf reports whether two partitions belong to the same topic.
func (k entryKey) hasTopicOf(other entryKey) bool {
	k.number = other.number
	return k.primary() == other.primary()
}

// with returns a shallow copy of m that lists only the given entries.
func (s *listShape) with(m kwire.Message, entries ...entry) kwire.Message {
	m = shallowCopy(m)
	list := field(m, s.list)
	list.SetZero()

	var partitions reflect.Value
	for i, e := range entries {
		if s.partitions == "" {
			push(list, e.value)
			continue
		}
		if i == 0 || !e.key.hasTopicOf(entries[i-1].key) {
			partitions = push(list, e.topic).FieldByName(s.partitions)
			partitions.SetZero()
		}
		push(partitions, e.value)
	}
	return m
}
