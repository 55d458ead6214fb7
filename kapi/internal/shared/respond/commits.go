package respond

import (
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// A prefilled partition says that it has no commit, with the offset -1. The default would be a commit at offset 0.

// commitOffsets are the offsets at the end of nested lists, in one type of response.
type commitOffsets struct {
	outermost byname.List
	inner     []*byaddress.List
	mark      func(partitions byaddress.Rows)
}

// findCommitOffsets returns the offsets that the type of resp has.
func findCommitOffsets(key kafka.Key, resp kwire.Message) (found []commitOffsets) {
	add := func(offset string, lists ...string) {
		if c, exists := findOffsets(reflect.TypeOf(resp).Elem(), lists, offset); exists {
			found = append(found, c)
		}
	}

	switch key {
	case kafka.KeyOffsetFetch:
		add("CommittedOffset", "Groups", "Topics", "Partitions")
		add("CommittedOffset", "Topics", "Partitions")
	case kafka.KeyDescribeShareGroupOffsets:
		add("StartOffset", "Groups", "Topics", "Partitions")
	}
	return found
}

func findOffsets(body reflect.Type, lists []string, offset string) (c commitOffsets, exists bool) {
	if c.outermost, exists = byname.FindList(body, byname.PathOf(body, lists[0])); !exists {
		return commitOffsets{}, false
	}

	elem := c.outermost.Elem()
	for _, name := range lists[1:] {
		list, isList := byaddress.FindList(elem, byname.PathOf(elem.Reflect(), name)...)
		if !isList || list.Elem().Reflect().Kind() != reflect.Struct {
			return commitOffsets{}, false
		}
		c.inner, elem = append(c.inner, list), list.Elem()
	}

	path := byname.PathOf(elem.Reflect(), offset)
	if path == nil {
		return commitOffsets{}, false
	}
	c.mark = markerOf(elem, path)
	return c, true
}

// markerOf returns a function that sets a field to -1 in all partitions.
func markerOf(partition *byaddress.Type, path byname.Path) func(byaddress.Rows) {
	field, hasKafkasType := byaddress.FindField[int64](partition, path...)
	if !hasKafkasType {
		return func(partitions byaddress.Rows) {
			for i := range partitions.Len() {
				partitions.At(i).Reflect().FieldByIndex(path).SetInt(-1)
			}
		}
	}

	return func(partitions byaddress.Rows) {
		offsets := field.Of(partitions)
		for i := range offsets.Len() {
			*offsets.At(i) = -1
		}
	}
}

// markMissing makes the partitions in resp say that they have no commit.
func (c *commitOffsets) markMissing(resp kwire.Message) { c.markIn(c.outermost.In(resp), c.inner) }

func (c *commitOffsets) markIn(elements byaddress.Rows, inner []*byaddress.List) {
	if len(inner) == 0 {
		c.mark(elements)
		return
	}
	for i := range elements.Len() {
		c.markIn(inner[0].In(elements.At(i)), inner[1:])
	}
}
