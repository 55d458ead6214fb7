// Package taglist stores unknown tagged fields. Package kwire offers them to
// users as Tags, and package codec decodes them.
package taglist

import (
	"cmp"
	"slices"
	"sync/atomic"
)

// A Tag is one tagged field.
type Tag struct {
	Number uint32
	Data   []byte
}

// A List is the content of a Tags. It does not change once a Tags contains it,
// because copies of the Tags share the list and several goroutines may read it.
//
// Setting a tag creates a new List with only this tag and a reference to the
// old list. This is much cheaper than copying the whole list. When the list is
// read, such a chain is merged into a complete list.
type List struct {
	Tags  []Tag  // sorted by number; empty if added is set
	first [1]Tag // memory for the first tag, so that a List with one tag needs only one allocation
	// added is nil for a complete list. Otherwise, the list consists of the tag
	// in first and another list.
	added *addedTag
}

// An addedTag refers to the list to which a tag was added.
type addedTag struct {
	to     *List
	left   int                  // how many more tags can be added to the chain before it is merged
	merged atomic.Pointer[List] // the complete list, once it was needed
}

// Of returns a list with one field.
func Of(number uint32, data []byte) *List {
	l := new(List)
	l.First(number, data)
	return l
}

// First adds the first field to a new list.
func (l *List) First(number uint32, data []byte) {
	l.first[0] = Tag{number, data}
	l.Tags = l.first[:]
}

// Add appends a field. It must only be used while the list is decoded.
func (l *List) Add(number uint32, data []byte) { l.Tags = append(l.Tags, Tag{number, data}) }

// Sort sorts the fields by number, if Add was called in a different order.
// Fields with the same number keep their order.
func (l *List) Sort() { slices.SortStableFunc(l.Tags, byNumber) }

func byNumber(a, b Tag) int { return cmp.Compare(a.Number, b.Number) }

// With returns a list with the fields of l and the given field. A chain can
// become about as long as its complete list before it is merged, so the average
// cost of adding a field is constant.
func (l *List) With(number uint32, data []byte) *List {
	if l.added != nil && (l.added.left == 0 || l.added.merged.Load() != nil) {
		l = l.Complete()
	}

	left := len(l.Tags) + 16
	if l.added != nil {
		left = l.added.left - 1
	}
	return &List{first: [1]Tag{{number, data}}, added: &addedTag{to: l, left: left}}
}

// Complete returns a complete list with the fields of l. If several goroutines
// call it concurrently, each may create the list.
func (l *List) Complete() *List {
	if l.added == nil {
		return l
	}
	if merged := l.added.merged.Load(); merged != nil {
		return merged
	}

	var recent []Tag // the latest tag first
	base := l
	for ; base.added != nil; base = base.added.to {
		recent = append(recent, base.first[0])
	}
	slices.SortStableFunc(recent, byNumber)
	recent = slices.CompactFunc(recent, func(a, b Tag) bool { return a.Number == b.Number })

	merged := &List{Tags: mergeTags(base.Tags, recent)}
	l.added.merged.Store(merged)
	return merged
}

// mergeTags merges two sorted lists. If both have a tag with the same number,
// it uses the one from recent.
func mergeTags(old, recent []Tag) []Tag {
	all := make([]Tag, 0, len(old)+len(recent))
	for _, r := range recent {
		for len(old) > 0 && old[0].Number < r.Number {
			all, old = append(all, old[0]), old[1:]
		}
		for len(old) > 0 && old[0].Number == r.Number {
			old = old[1:]
		}
		all = append(all, r)
	}
	return append(all, old...)
}

// Find returns the index of the first tag with the given number in a sorted
// list. If there is none, it returns the index at which the tag would be
// inserted.
func Find(list []Tag, number uint32) (at int, found bool) {
	return slices.BinarySearchFunc(list, number, func(e Tag, n uint32) int { return cmp.Compare(e.Number, n) })
}
