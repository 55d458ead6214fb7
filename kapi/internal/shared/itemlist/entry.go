package itemlist

import (
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// A Key matches a result to its item.
type Key struct {
	Name    string
	TopicID kwire.UUID
	Number  int32 // the partition index or the resource type
}

// Primary returns the key with the name or, if it has none, with the topic ID.
func (k Key) Primary() Key {
	if k.Name != "" {
		k.TopicID = kwire.UUID{}
	}
	return k
}

// An Entry is an item in a request or a result in a response. It refers to that message, and is small,
// because a message can have many thousands.
type Entry struct {
	element  *element
	position int32 // in element.partitions
	number   int32 // of the key
}

// An element is one element of a message's list: an entry, or a topic, which its partitions share.
type element struct {
	key        Key
	value      reflect.Value
	partitions reflect.Value // valid only for a topic
}

// Key returns what identifies e.
func (e Entry) Key() Key {
	return Key{Name: e.element.key.Name, TopicID: e.element.key.TopicID, Number: e.number}
}

// Name is short for Key().Name.
func (e Entry) Name() string { return e.element.key.Name }

// Number is short for Key().Number.
func (e Entry) Number() int32 { return e.number }

// HasOnlyID reports whether e has a topic ID, but no name.
func (e Entry) HasOnlyID() bool {
	return e.element.key.Name == "" && e.element.key.TopicID != kwire.UUID{}
}

// Matches reports whether two entries have the same primary key.
func (e Entry) Matches(other Entry) bool { return e.number == other.number && e.hasNameOf(other) }

// IsPartition reports whether e is an element of a topic's list.
func (e Entry) IsPartition() bool { return e.element.partitions.IsValid() }

// Value returns the struct, string or number that is e.
func (e Entry) Value() reflect.Value {
	if e.IsPartition() {
		return e.element.partitions.Index(int(e.position))
	}
	return e.element.value
}

// hasNameOf reports whether two entries have the same name, or none and the same topic ID.
func (e Entry) hasNameOf(other Entry) bool {
	a, b := &e.element.key, &other.element.key
	return a.Name == b.Name && (a.Name != "" || a.TopicID == b.TopicID)
}

// Entries returns the items or results in m.
func (s *Shape) Entries(m kwire.Message) []Entry {
	list := byname.Field(m, s.List)
	elements := make([]element, byname.Len(list))
	keys, partitions := s.keyColumns(), byname.Column{Name: s.Partitions}
	count := 0
	for i := range elements {
		e := &elements[i]
		e.value = list.Index(i)
		e.key = keys.of(e.value)
		if s.Partitions == "" {
			count++
		} else {
			e.partitions = partitions.Of(e.value)
			count += e.partitions.Len()
		}
	}

	entries := slices.Grow([]Entry(nil), count)
	index := byname.Column{Name: s.Index}
	for i := range elements {
		e := &elements[i]
		if s.Partitions == "" {
			entries = append(entries, Entry{element: e, number: e.key.Number})
			continue
		}
		for j := range e.partitions.Len() {
			entries = append(entries, Entry{element: e, position: int32(j), number: int32(index.Of(e.partitions.Index(j)).Int())})
		}
	}
	return entries
}

// KeyOf returns the key of an element of the list. That of a topic has no number.
func (s *Shape) KeyOf(elem reflect.Value) Key {
	keys := s.keyColumns()
	return keys.of(elem)
}

// keyColumns read the keys of a list's elements.
type keyColumns struct{ name, topicID, resourceType byname.Column }

func (s *Shape) keyColumns() keyColumns {
	return keyColumns{byname.Column{Name: s.Name}, byname.Column{Name: "TopicId"}, byname.Column{Name: s.ResourceType}}
}

func (c *keyColumns) of(elem reflect.Value) Key {
	key := Key{Name: byname.String(c.name.Of(elem)).Value}
	if elem.Kind() == reflect.Struct {
		key.TopicID = byname.UUID(c.topicID.Of(elem))
	}
	if c.resourceType.Name != "" {
		key.Number = int32(c.resourceType.Of(elem).Int())
	}
	return key
}

// SetName sets the name of a result, both in its key and in its message. For a partition, that
// is the name of its topic.
func (s *Shape) SetName(result Entry, name string) {
	result.element.key.Name = name
	byname.Assign(result.element.value.FieldByName(s.Name), reflect.ValueOf(name))
}

// With returns a shallow copy of m that lists only the given entries. Adjacent partitions of a topic
// share an element of the list.
func (s *Shape) With(m kwire.Message, entries ...Entry) kwire.Message {
	m = byname.ShallowCopy(m)
	list := byname.Field(m, s.List)
	if s.Partitions == "" {
		setList(list, entries)
		return m
	}

	list.SetZero()
	partitions := byname.Column{Name: s.Partitions}
	for len(entries) > 0 {
		n := 1
		for n < len(entries) && entries[n].hasNameOf(entries[0]) {
			n++
		}
		topic := byname.Push(list, entries[0].element.value)
		setList(partitions.Of(topic), entries[:n])
		entries = entries[n:]
	}
	return m
}

// setList gives list a new array with the values of entries.
func setList(list reflect.Value, entries []Entry) {
	list.SetZero()
	list.Grow(len(entries))
	list.SetLen(len(entries))
	for i, e := range entries {
		list.Index(i).Set(e.Value())
	}
}
