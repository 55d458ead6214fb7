package split

import (
	"fmt"
	"reflect"

	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/kapi/internal/client/gravest"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// This file follows the cursors of DescribeTopicPartitions, and joins the pages.

// WantsPages reports whether a DescribeTopicPartitions request leaves paging to Ask.
func WantsPages(req kwire.Message) bool {
	cursor, limit := byname.Field(req, "Cursor"), byname.Int(byname.Field(req, apis.PageLimitField))
	return cursor.IsValid() && !byname.IsSet(cursor) && (limit == 0 || limit == defaultPageLimit(req))
}

func defaultPageLimit(req kwire.Message) int64 {
	return byname.Int(byname.Field(byname.NewLike(req), apis.PageLimitField))
}

// AllPages returns one response, of the type of resp, with the content of all pages. It does not modify req.
// ask returns a new page, whatever its error codes, or else an error.
func AllPages(req, resp kwire.Message, ask func(req kwire.Message) (kwire.Message, error)) (kwire.Message, error) {
	req = byname.ShallowCopy(req)
	byname.SetInt(byname.Field(req, apis.PageLimitField), defaultPageLimit(req))
	cursor := byname.Field(req, "Cursor")

	topics := reflect.New(byname.Field(resp, "Topics").Type()).Elem()
	positions := map[string]int{} // in topics, by name
	for {
		page, err := ask(req)
		if err != nil {
			return nil, err
		}
		byname.ForEach(byname.Body(page), "Topics", func(topic reflect.Value) { mergeTopic(topics, positions, topic) })

		next := byname.Field(page, "NextCursor")
		if next.IsNil() {
			byname.Field(page, "Topics").Set(topics)
			return page, gravest.In(page)
		}

		if !cursor.IsNil() && !positionOf(next).after(positionOf(cursor)) {
			at := positionOf(cursor)
			return nil, fmt.Errorf("%s: the cursor does not advance past %s-%d",
				resp.Info().Name, printable.Line(at.topic), at.partition)
		}
		cursor.Set(reflect.New(cursor.Type().Elem()))
		byname.Assign(cursor.Elem(), next.Elem())
	}
}

// mergeTopic adds a topic to topics, or continues it if an earlier page had it too.
func mergeTopic(topics reflect.Value, positions map[string]int, topic reflect.Value) {
	name := byname.String(topic.FieldByName("Name")).Value
	i, seen := positions[name]
	switch {
	case !seen:
		positions[name] = topics.Len()
		byname.Push(topics, topic)
	case byname.IsSet(topic.FieldByName("ErrorCode")):
		topics.Index(i).Set(topic)
	default:
		partitions := topics.Index(i).FieldByName("Partitions")
		partitions.Set(reflect.AppendSlice(partitions, topic.FieldByName("Partitions")))
	}
}

// A pagePosition is the content of a cursor. Brokers page through topics by name.
type pagePosition struct {
	topic     string
	partition int64
}

func positionOf(cursor reflect.Value) pagePosition {
	c := cursor.Elem()
	return pagePosition{c.FieldByName("TopicName").String(), c.FieldByName("PartitionIndex").Int()}
}

func (p pagePosition) after(q pagePosition) bool {
	return p.topic > q.topic || (p.topic == q.topic && p.partition > q.partition)
}
