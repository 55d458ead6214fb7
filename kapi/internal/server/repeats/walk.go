package repeats

import (
	"hash/maphash"
	"math/bits"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// This file counts the mentions of items by their hashes. The hash of a partition extends that of its topic.

// A walk is the part of an itemPath that one type of request has.
type walk struct {
	name   string          // of the outermost list
	via    byname.Path     // to the struct that has that list, if the request embeds a message
	holder *byaddress.Type // that struct
	levels levels
}

type levels []walkLevel

type walkLevel struct {
	list    *byaddress.List
	keys    []hasher
	numbers byaddress.Field[int32] // exists if the elements are numbers, such as those of partitions
}

// findWalk finds the lists of path in the struct body, up to the first one that is missing.
func findWalk(body reflect.Type, path itemPath) (w walk, exists bool) {
	outermost := byname.PathOf(body, path[0].list)
	if outermost == nil {
		return walk{}, false
	}
	w = walk{name: path[0].list, via: outermost[:len(outermost)-1]}
	if len(w.via) > 0 {
		body = body.FieldByIndex(w.via).Type
	}
	if body.Kind() == reflect.Pointer {
		body = body.Elem()
	}

	w.holder = byaddress.TypeOf(body)
	for owner := w.holder; len(path) > 0 && owner.Reflect().Kind() == reflect.Struct; path = path[1:] {
		list, isList := byaddress.FindList(owner, byname.PathOf(owner.Reflect(), path[0].list)...)
		if !isList {
			break
		}
		owner = list.Elem()
		numbers, _ := byaddress.FindField[int32](owner)
		w.levels = append(w.levels, walkLevel{list, findKeys(owner, path[0].keys), numbers})
	}
	return w, len(w.levels) > 0
}

// isWithinLimit reports whether req names no item more than maxMentions times.
func (w *walk) isWithinLimit(req kwire.Message) bool {
	body := w.holder.Single(reflect.Indirect(byname.Body(req).FieldByIndex(w.via))).At(0)
	items := w.levels.countItems(body)
	if items <= maxMentions {
		return true
	}

	rough := tally{byLowBits: make([]uint8, 1<<bits.Len(uint(items)))}
	return w.levels.countMentions(body, 0, &rough) || w.levels.countMentions(body, 0, &tally{byHash: map[uint64]uint8{}})
}

// A tally counts mentions in one of its fields. The first is several times as fast, but can count too many.
type tally struct {
	byLowBits []uint8 // its length is a power of two
	byHash    map[uint64]uint8
}

// add counts a mention, and reports whether the count is within the limit.
func (t *tally) add(hash uint64) bool {
	if t.byHash != nil {
		t.byHash[hash]++
		return t.byHash[hash] <= maxMentions
	}
	count := &t.byLowBits[hash&uint64(len(t.byLowBits)-1)]
	*count++
	return *count <= maxMentions
}

// next returns the elements of the first list in owner. Without any, owner is an item.
func (ls levels) next(owner byaddress.Row) byaddress.Rows {
	if len(ls) == 0 {
		return byaddress.Rows{}
	}
	return ls[0].list.In(owner)
}

// countItems returns the number of items in owner, with their repeats.
func (ls levels) countItems(owner byaddress.Row) (n int) {
	elements := ls.next(owner)
	if elements.Len() == 0 || len(ls) == 1 {
		return max(elements.Len(), 1)
	}
	for i := range elements.Len() {
		n += ls[1:].countItems(elements.At(i))
	}
	return n
}

// countMentions counts the items in owner, whose hash is outer, and reports whether all are within the limit.
func (ls levels) countMentions(owner byaddress.Row, outer uint64, mentions *tally) bool {
	elements := ls.next(owner)
	if elements.Len() == 0 {
		return mentions.add(outer)
	}

	if ls[0].numbers.Exists() {
		numbers := ls[0].numbers.Of(elements)
		for i := range numbers.Len() {
			// A sum is as good as a hash, because no client knows how far apart the hashes of two topics are.
			if !mentions.add(outer + 1 + uint64(uint32(*numbers.At(i)))) {
				return false
			}
		}
		return true
	}

	for i := range elements.Len() {
		element, hash := elements.At(i), outer
		for _, extend := range ls[0].keys {
			hash = extend(hash, element)
		}
		if !ls[1:].countMentions(element, hash, mentions) {
			return false
		}
	}
	return true
}

// A hasher extends a hash by one key of an element.
type hasher func(hash uint64, element byaddress.Row) uint64

// findKeys returns a hasher for each of the named fields that elements have. A plain value is its own key.
func findKeys(elem *byaddress.Type, names []string) (keys []hasher) {
	if elem.Reflect().Kind() != reflect.Struct {
		return hashersAt(elem, nil)
	}

	for _, name := range names {
		f, exists := elem.Reflect().FieldByName(name)
		if f.Type == reflect.TypeFor[kwire.NullString]() {
			f.Index = slices.Concat(f.Index, byname.PathOf(f.Type, "Value")) // null counts as empty
		}
		if exists {
			keys = append(keys, hashersAt(elem, f.Index)...)
		}
	}
	return keys
}

// hashersAt returns the one hasher that fits a string, a number or a UUID, and none for other values.
func hashersAt(elem *byaddress.Type, path byname.Path) []hasher {
	return slices.Concat(hasherOf[string](elem, path), hasherOf[kwire.UUID](elem, path),
		hasherOf[int8](elem, path), hasherOf[int16](elem, path), hasherOf[int32](elem, path), hasherOf[int64](elem, path))
}

var itemSeed = maphash.MakeSeed()

// hasherOf returns a hasher if the value at the path is a T.
func hasherOf[T comparable](elem *byaddress.Type, path byname.Path) []hasher {
	key, fits := byaddress.FindField[T](elem, path...)
	if !fits {
		return nil
	}

	type pair struct {
		hash uint64
		key  T
	}
	return []hasher{func(hash uint64, element byaddress.Row) uint64 {
		return maphash.Comparable(itemSeed, pair{hash, *key.In(element)})
	}}
}
