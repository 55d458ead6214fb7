package respond

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/errcodes"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A handler may append its results instead of filling in the prefilled ones, as one builds any other
// message. Some clients read the first result for an item, and others the last, so the server leaves one:
//
//	the two results for an item                 the client gets
//	one is as it was prefilled                  the other
//	one has failed                              that one
//	they are topics, or have other results      one, with the results inside both
//	any others                                  both
//
// Results that have no key, as in CreateAcls, match by their order.

// placeAppended moves appended results to their places. It returns an error for a failure that has none.
func (d *Draft) placeAppended() error {
	if !d.rules.lists.outgrow(d.Resp, &d.lengths) {
		return nil
	}

	var p placer
	prefilled, _ := d.rules.prefill(d.req, d.version)
	p.placeIn(byname.Body(d.Resp), byname.Body(prefilled), d.rules.codes)
	return p.unplaced.Err()
}

// A placer merges the results of one response.
type placer struct {
	unplaced kerror.Code // the first failure that could belong to any item
}

// A prefilledItem is what a list of results has for one key.
type prefilledItem struct {
	originals []reflect.Value // as the handler got them; several if the request repeats the item
	places    []int           // of the results that stand for those
	surplus   int             // the number of further results so far
}

// placeIn merges the results in v, at any depth. It replaces the lists, because a handler may share them.
// prefilled is v as the handler got it.
func (p *placer) placeIn(v, prefilled reflect.Value, tree *errcodes.Tree) {
	for _, nested := range tree.Nested {
		list, original := v.FieldByIndex(nested.Index), prefilled.FieldByIndex(nested.Index)
		if byname.Len(list) > 0 && byname.Len(original) > 0 {
			p.placeInList(list, original, nested)
		}
	}
}

// placeInList does not rely on the order of the list, which a handler may have sorted.
func (p *placer) placeInList(list, original reflect.Value, tree *errcodes.Tree) {
	items := itemsOf(original, tree)
	results := list.Slice(0, list.Len())
	list.SetZero()

	var origins []reflect.Value // of each result in list; invalid if it was not prefilled
	add := func(result, origin reflect.Value) {
		clipInnerResults(byname.Push(list, result), tree)
		origins = append(origins, origin)
	}
	for i := range results.Len() {
		result := results.Index(i)
		switch key, item := itemFor(result, items); {
		case item == nil:
			add(result, reflect.Value{})
		case len(item.places) < len(item.originals):
			item.places = append(item.places, list.Len())
			add(result, item.originals[len(item.places)-1])
		case key == resultKey{} && results.Len() != 2*original.Len(): // so the order tells nothing
			p.unplaced = cmp.Or(p.unplaced, ownCode(result, tree))
			add(result, reflect.Value{})
		default:
			place := item.places[item.surplus%len(item.places)]
			item.surplus++
			if !p.merge(list.Index(place), result, origins[place], tree) {
				add(result, reflect.Value{})
			}
		}
	}

	for i, origin := range origins {
		if origin.IsValid() {
			p.placeIn(list.Index(i), origin, tree)
		}
	}
}

// itemsOf groups prefilled results by their keys. It moves the partitions of a repeated topic to the first one.
func itemsOf(original reflect.Value, tree *errcodes.Tree) map[resultKey]*prefilledItem {
	items := map[resultKey]*prefilledItem{}
	for i := range original.Len() {
		result := original.Index(i)
		key := resultKeys(result)[0]
		switch item := items[key]; {
		case item == nil:
			items[key] = &prefilledItem{originals: []reflect.Value{result}}
		case key != resultKey{} && hasInnerResults(result, tree):
			appendInnerResults(item.originals[0], result, tree)
		default:
			item.originals = append(item.originals, result)
		}
	}
	return items
}

// itemFor returns the item that a result belongs to, or nil.
func itemFor(result reflect.Value, items map[resultKey]*prefilledItem) (resultKey, *prefilledItem) {
	for _, key := range resultKeys(result) {
		if item := items[key]; item != nil {
			return key, item
		}
	}
	return resultKey{}, nil
}

// merge makes first stand for second too, and reports whether it could.
func (p *placer) merge(first, second, original reflect.Value, tree *errcodes.Tree) bool {
	hasFailed := func(result reflect.Value) bool { return ownCode(result, tree) != kerror.None }
	var secondWins bool
	switch {
	case isUntouched(first, original, tree):
		secondWins = true
	case isUntouched(second, original, tree):
	case hasFailed(first) != hasFailed(second):
		secondWins = hasFailed(second)
	case !hasInnerResults(original, tree):
		return false
	}

	switch {
	case secondWins && hasFailed(second):
		first.Set(second)
		clipInnerResults(first, tree)
	case secondWins:
		appendInnerResults(first, second, tree)
		first.Set(withInnerResultsOf(first, second, tree))
	case !hasFailed(first):
		appendInnerResults(first, second, tree)
	}
	return true
}

// isUntouched reports whether a result is as it was prefilled, apart from the prefilled lists inside it.
func isUntouched(result, original reflect.Value, tree *errcodes.Tree) bool {
	if hasInnerResults(original, tree) {
		result = withInnerResultsOf(original, result, tree)
	}
	return reflect.DeepEqual(result.Interface(), original.Interface())
}

func hasInnerResults(result reflect.Value, tree *errcodes.Tree) bool {
	return slices.ContainsFunc(tree.Nested, func(n *errcodes.Tree) bool { return byname.Len(result.FieldByIndex(n.Index)) > 0 })
}

// withInnerResultsOf returns a copy of result that has the lists of results that are not empty in source.
func withInnerResultsOf(source, result reflect.Value, tree *errcodes.Tree) reflect.Value {
	copied := reflect.New(result.Type()).Elem()
	copied.Set(result)
	for _, nested := range tree.Nested {
		if list := source.FieldByIndex(nested.Index); byname.Len(list) > 0 {
			copied.FieldByIndex(nested.Index).Set(list)
		}
	}
	return copied
}

// appendInnerResults appends the results inside src to those inside dst, which must own its lists.
func appendInnerResults(dst, src reflect.Value, tree *errcodes.Tree) {
	for _, nested := range tree.Nested {
		if list, more := dst.FieldByIndex(nested.Index), src.FieldByIndex(nested.Index); byname.Len(more) > 0 {
			if list.Len() == 0 {
				list.SetZero() // it may be the handler's
			}
			list.Set(reflect.AppendSlice(list, more))
		}
	}
}

// clipInnerResults makes the next append to a list inside result copy that list.
func clipInnerResults(result reflect.Value, tree *errcodes.Tree) {
	for _, nested := range tree.Nested {
		if list := result.FieldByIndex(nested.Index); list.Kind() == reflect.Slice {
			list.SetCap(list.Len())
		}
	}
}

func ownCode(result reflect.Value, tree *errcodes.Tree) (code kerror.Code) {
	for _, index := range tree.Codes {
		code = cmp.Or(code, kerror.Code(byname.Int(result.FieldByIndex(index))))
	}
	return code
}

// A resultKey is a field that can identify a result, and its value. The zero value is no key.
type resultKey struct {
	field string
	itemlist.Key
}

// resultKeys returns the names and topic IDs that a result has, then its first index or numeric ID, and then no key.
func resultKeys(result reflect.Value) (keys []resultKey) {
	var number resultKey
	resourceType := int32(byname.Int(result.FieldByName("ResourceType")))
	for i := range result.NumField() {
		name, v := result.Type().Field(i).Name, result.Field(i)
		hasSuffix := func(suffix string) bool { return strings.HasSuffix(name, suffix) }
		switch {
		case !v.CanInterface():
		case byname.String(v).Value != "":
			keys = append(keys, resultKey{name, itemlist.Key{Name: byname.String(v).Value, Number: resourceType}})
		case v.Type() == reflect.TypeFor[kwire.UUID]() && !v.IsZero():
			keys = append(keys, resultKey{name, itemlist.Key{TopicID: byname.UUID(v)}})
		case v.CanInt() && number.field == "" && slices.ContainsFunc([]string{"Index", "Partition", "Id", "ID"}, hasSuffix):
			number = resultKey{name, itemlist.Key{Name: strconv.FormatInt(v.Int(), 10)}}
		}
	}
	return append(keys, number, resultKey{})
}
