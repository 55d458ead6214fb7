package split

import (
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kapi/internal/itemlist"
	"github.com/kgen-go/kgen/kwire"
)

// A resultIndex finds the result of each item in one response.
type resultIndex struct {
	results []itemlist.Entry
	taken   int // the number of results that were in order

	// These are built only if the results are out of order. The values index results.
	byKey     map[itemlist.Key]int
	duplicate []int // for each result, the next one with the same key, or 0
}

// claim assigns the only result to the only item. Legacy responses do not name it.
func (x *resultIndex) claim(key itemlist.Key, shape *itemlist.Shape) {
	if shape.Partitions != "" {
		return
	}
	result := &x.results[0]
	if result.Key.Name == "" && key.Name != "" {
		byname.Assign(result.Value.FieldByName(shape.Name), reflect.ValueOf(key.Name))
	}
	result.Key = key
}

// take returns the result for the next item of the request. Items with the same key get
// successive results, or share the last one if the broker has combined them.
func (x *resultIndex) take(key itemlist.Key) (result *itemlist.Entry, found bool) {
	key = key.Primary()
	inOrder := x.byKey == nil && x.taken < len(x.results) && x.results[x.taken].Key.Primary() == key
	if inOrder {
		x.taken++
		return &x.results[x.taken-1], true
	}

	if x.byKey == nil {
		x.build()
	}
	i, found := x.byKey[key]
	if !found {
		return nil, false
	}
	if next := x.duplicate[i]; next > 0 {
		x.byKey[key] = next
	}
	return &x.results[i], true
}

func (x *resultIndex) build() {
	x.byKey, x.duplicate = make(map[itemlist.Key]int, len(x.results)), make([]int, len(x.results))
	for i, r := range slices.Backward(x.results) {
		next, repeated := x.byKey[r.Key.Primary()]
		if repeated && i < x.taken {
			continue
		}
		x.byKey[r.Key.Primary()], x.duplicate[i] = i, next
		if r.Key.TopicID != (kwire.UUID{}) {
			x.byKey[itemlist.Key{TopicID: r.Key.TopicID, Number: r.Key.Number}] = i
		}
	}
}
