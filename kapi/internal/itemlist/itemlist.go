package itemlist

import (
	"reflect"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kwire"
)

// An List describes a request that lists independent items, such as groups or
// partitions, and whose response has a result for each.
type List struct{ Request, Response Shape }

// A Shape names the fields that hold and identify the items or the results.
type Shape struct {
	List         string
	Name         string // in an element of list; empty if the elements are strings
	ResourceType string // in an element of list, for configuration resources
	Partitions   string // in an element of list, if the items are partitions
	Index        string // in an element of partitions; empty if the elements are numbers
}

// ByName describes items that have a name. The arguments are the paths to the name.
func ByName(request, response string) *List {
	var l List
	l.Request.List, l.Request.Name, _ = strings.Cut(request, ".")
	l.Response.List, l.Response.Name, _ = strings.Cut(response, ".")
	return &l
}

// ByResource describes items that are configuration resources.
func ByResource(results string) *List {
	return &List{
		Shape{List: "Resources", Name: "ResourceName", ResourceType: "ResourceType"},
		Shape{List: results, Name: "ResourceName", ResourceType: "ResourceType"},
	}
}

// ByPartition describes items that are partitions, grouped by topic. The other arguments are the
// paths to the partition's index within a topic.
func ByPartition(topicName, request, response string) *List {
	shape := func(path string) Shape {
		partitions, index, _ := strings.Cut(path, ".")
		return Shape{List: "Topics", Name: topicName, Partitions: partitions, Index: index}
	}
	return &List{shape(request), shape(response)}
}

// Paths returns the paths of the fields that s names.
func (s *Shape) Paths() []string {
	paths := []string{s.List}
	for _, name := range []string{s.Name, s.ResourceType, s.Partitions} {
		if name != "" {
			paths = append(paths, s.List+"."+name)
		}
	}
	if s.Index != "" {
		paths = append(paths, s.List+"."+s.Partitions+"."+s.Index)
	}
	return paths
}

// An Entry is an item in a request or a result in a response.
type Entry struct {
	Key   Key
	Value reflect.Value
	Topic reflect.Value // the enclosing element, if the entry is a partition
}

// An Key matches a result to its item.
type Key struct {
	Name    string
	TopicID kwire.UUID
	Number  int32 // the partition index or the resource type
}

// Entries returns the items or results in m.
func (s *Shape) Entries(m kwire.Message) []Entry {
	list := byname.Field(m, s.List)
	index := byname.Column{Name: s.Index}
	var all []Entry
	for i := range byname.Len(list) {
		elem := list.Index(i)
		key := s.KeyOf(elem)
		if s.Partitions == "" {
			all = append(all, Entry{Key: key, Value: elem})
			continue
		}

		partitions := elem.FieldByName(s.Partitions)
		all = slices.Grow(all, partitions.Len())
		for j := range partitions.Len() {
			key.Number = int32(index.Of(partitions.Index(j)).Int())
			all = append(all, Entry{key, partitions.Index(j), elem})
		}
	}
	return all
}

func (s *Shape) KeyOf(elem reflect.Value) Key {
	key := Key{Name: byname.String(byname.FieldOrSelf(elem, s.Name)).Value}
	if elem.Kind() == reflect.Struct {
		key.TopicID = byname.UUID(elem.FieldByName("TopicId"))
	}
	if s.ResourceType != "" {
		key.Number = int32(elem.FieldByName(s.ResourceType).Int())
	}
	return key
}

// Primary returns the key with the name or, if it has none, with the topic ID.
func (k Key) Primary() Key {
	if k.Name != "" {
		k.TopicID = kwire.UUID{}
	}
	return k
}

// hasTopicOf reports whether two partitions belong to the same topic.
func (k Key) hasTopicOf(other Key) bool {
	k.Number = other.Number
	return k.Primary() == other.Primary()
}

// With returns a shallow copy of m that lists only the given entries.
func (s *Shape) With(m kwire.Message, entries ...Entry) kwire.Message {
	m = byname.ShallowCopy(m)
	list := byname.Field(m, s.List)
	list.SetZero()

	var partitions reflect.Value
	for i, e := range entries {
		if s.Partitions == "" {
			byname.Push(list, e.Value)
			continue
		}
		if i == 0 || !e.Key.hasTopicOf(entries[i-1].Key) {
			partitions = byname.Push(list, e.Topic).FieldByName(s.Partitions)
			partitions.SetZero()
		}
		byname.Push(partitions, e.Value)
	}
	return m
}
