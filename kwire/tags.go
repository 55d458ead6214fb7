package kwire

import (
	"bytes"
	"fmt"
	"iter"
	"slices"

	"github.com/kgen-go/kgen/kwire/internal/taglist"
)

// Tags contains the unknown tagged fields of a struct: those that are not in
// its schema (KIP-482). A peer with a newer schema may send them. Decode stores
// them, and Encode writes them again, so that they are not lost.
//
// The zero value is empty. Copies are independent of each other.
//
// In a struct of your own, give Tags a field name. A struct that embeds them inherits
// [Tags.MarshalJSON], so its JSON would consist of only the tags. Empty Tags unmarshal
// from null, and from the "" that goccy/go-json writes for them.
type Tags struct {
	// Equal Tags can have different lists. This field prevents comparing Tags,
	// and structs that contain them, with ==.
	_ [0]func()

	// This is a pointer to save memory: all structs of flexible messages have
	// Tags, but most are empty. Package codec sets this field by its address,
	// and can still change the list while it decodes the message.
	list *taglist.List
}

// MaxTag is the highest number of a tagged field. Kafka also reads MaxTag+1 but
// cannot write it.
const MaxTag = 1<<31 - 2

// Len returns the number of tagged fields.
func (t Tags) Len() int { return len(t.tags()) }

// IsEmpty reports whether there are no tagged fields.
func (t Tags) IsEmpty() bool { return t.list == nil }

// Get returns the content of the field with the given number.
func (t Tags) Get(number uint32) (data []byte, found bool) {
	list := t.tags()
	at, found := taglist.Find(list, number)
	if !found {
		return nil, false
	}
	return list[at].Data, true
}

// All iterates over the numbers and contents of the fields, in ascending order
// of their numbers.
func (t Tags) All() iter.Seq2[uint32, []byte] {
	return func(yield func(uint32, []byte) bool) {
		for _, e := range t.tags() {
			if !yield(e.Number, e.Data) {
				return
			}
		}
	}
}

// Set adds a field or replaces its content. The number must not be higher than
// [MaxTag]. Set keeps a reference to data, so do not change it afterwards.
//
// Setting n fields takes O(n log n) time, in whatever order you set them. After a
// call of Set, the first operation that reads t, such as Get or Encode, takes O(n)
// time.
func (t *Tags) Set(number uint32, data []byte) {
	if t.list == nil {
		t.list = taglist.Of(number, data)
	} else {
		t.list = t.list.With(number, data)
	}
}

// Delete removes a field, if it exists. It takes O(n) time for n fields.
func (t *Tags) Delete(number uint32) {
	kept := slices.DeleteFunc(slices.Clone(t.tags()), func(e taglist.Tag) bool { return e.Number == number })
	t.list = nil
	if len(kept) > 0 {
		t.list = &taglist.List{Tags: kept}
	}
}

// Equal reports whether t and u have the same fields with the same content.
func (t Tags) Equal(u Tags) bool {
	return slices.EqualFunc(t.tags(), u.tags(), func(a, b taglist.Tag) bool {
		return a.Number == b.Number && bytes.Equal(a.Data, b.Data)
	})
}

// String returns the fields with their numbers and hexadecimal content, such as
// "7=00ff 9=".
func (t Tags) String() string {
	var b bytes.Buffer
	for number, data := range t.All() {
		if b.Len() > 0 {
			b.WriteByte(' ')
		}
		fmt.Fprintf(&b, "%d=%x", number, data)
	}
	return b.String()
}

func (t Tags) tags() []taglist.Tag {
	if t.list == nil {
		return nil
	}
	return t.list.Complete().Tags
}
