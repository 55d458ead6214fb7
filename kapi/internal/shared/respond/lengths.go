package respond

import (
	"math"
	"reflect"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/errcodes"
	"github.com/kgen-go/kgen/kwire"
)

// This file tells cheaply whether a handler has appended results. It notes the length of each list of results,
// before those of the lists inside it. For two topics with three partitions and one, that is 2, 3, 1.

// resultLists are the lists of results at the top level of a response.
type resultLists []topList

type topList struct {
	list  byname.List
	inner []innerList // in each element
}

type innerList struct {
	list  *byaddress.List
	inner []innerList
}

func findResultLists(resp kwire.Message, codes *errcodes.Tree) (lists resultLists) {
	for _, nested := range codes.Nested {
		if list, exists := byname.FindList(reflect.TypeOf(resp).Elem(), nested.Index); exists {
			lists = append(lists, topList{list, findInnerLists(list.Elem(), nested)})
		}
	}
	return lists
}

func findInnerLists(result *byaddress.Type, codes *errcodes.Tree) (lists []innerList) {
	for _, nested := range codes.Nested {
		if list, isList := byaddress.FindList(result, nested.Index...); isList {
			lists = append(lists, innerList{list, findInnerLists(list.Elem(), nested)})
		}
	}
	return lists
}

// lengths is a list that needs no allocation for most responses.
type lengths struct {
	count int
	first [32]int32
	more  []int32
}

func (l *lengths) add(length int) {
	if l.count < len(l.first) {
		l.first[l.count] = int32(length)
	} else {
		l.more = append(l.more, int32(length))
	}
	l.count++
}

func (l *lengths) at(i int) int {
	if i < len(l.first) {
		return int(l.first[i])
	}
	return int(l.more[i-len(l.first)])
}

// note adds the lengths of all lists of results in resp.
func (lists resultLists) note(l *lengths, resp kwire.Message) {
	for i := range lists {
		l.addAll(lists[i].list.In(resp), lists[i].inner)
	}
}

func (l *lengths) addAll(results byaddress.Rows, inner []innerList) {
	l.add(results.Len())
	for i := 0; len(inner) > 0 && i < results.Len(); i++ {
		for j := range inner {
			l.addAll(inner[j].list.In(results.At(i)), inner[j].inner)
		}
	}
}

// outgrow reports whether a list in resp may be longer than it was prefilled, unless it was empty.
func (lists resultLists) outgrow(resp kwire.Message, prefilled *lengths) bool {
	c := comparison{prefilled: prefilled, shortestBefore: math.MaxInt}
	for i := range lists {
		c.compare(lists[i].list.In(resp), lists[i].inner, false)
	}
	return c.hasGrown || c.longestNow > c.shortestBefore
}

// A comparison visits the lists in the order in which their lengths were noted.
type comparison struct {
	prefilled *lengths
	next      int
	hasGrown  bool

	// If a handler removes a topic, the others may move, so a position no longer tells which
	// list of partitions is which. These are the extremes of all lists that may have moved.
	shortestBefore, longestNow int
}

func (c *comparison) compare(results byaddress.Rows, inner []innerList, mayHaveMoved bool) {
	prefilled := c.prefilled.at(c.next)
	c.next++
	c.hasGrown = c.hasGrown || prefilled > 0 && results.Len() > prefilled
	if mayHaveMoved {
		c.longestNow = max(c.longestNow, results.Len())
		if prefilled > 0 {
			c.shortestBefore = min(c.shortestBefore, prefilled)
		}
	}

	hasShrunk := results.Len() < prefilled
	for i := 0; len(inner) > 0 && i < prefilled; i++ {
		for j := range inner {
			var inside byaddress.Rows // stays empty if the handler has removed the result
			if i < results.Len() {
				inside = inner[j].list.In(results.At(i))
			}
			c.compare(inside, inner[j].inner, mayHaveMoved || hasShrunk)
		}
	}
}
