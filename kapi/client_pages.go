package kapi

import (
	"context"
	"fmt"
	"reflect"

	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/kwire"
)

const pageLimitField = "ResponsePartitionLimit"

// wantsAllPages reports whether a DescribeTopicPartitions request leaves paging to Ask.
func wantsAllPages(req kwire.Message) bool {
	cursor, limit := field(req, "Cursor"), intValue(field(req, pageLimitField))
	return cursor.IsValid() && !isSet(cursor) && (limit == 0 || limit == defaultPageLimit(req))
}

func defaultPageLimit(req kwire.Message) int64 { return intValue(field(newLike(req), pageLimitField)) }

// askPages fetches all pages of DescribeTopicPartitions and merges them.
func (s *session) askPages(ctx context.Context, req, resp kwire.Message) (kwire.Message, error) {
	req = shallowCopy(req)
	setInt(field(req, pageLimitField), defaultPageLimit(req))
	cursor := field(req, "Cursor")

	topics := reflect.New(field(resp, "Topics").Type()).Elem()
	positions := map[string]int{} // in topics, by name
	for {
		page, err := s.askWhole(ctx, routeKey{target: AnyBroker}, req, newLike(resp))
		if page == nil || (err != nil && s.interrupted(ctx) != nil) {
			return nil, withCause(s.interrupted(ctx), err)
		}
		forEach(body(page), "Topics", func(topic reflect.Value) { mergeTopic(topics, positions, topic) })

		next := field(page, "NextCursor")
		if next.IsNil() {
			field(page, "Topics").Set(topics)
			return page, Err(page)
		}

		if !cursor.IsNil() && !positionOf(next).after(positionOf(cursor)) {
			at := positionOf(cursor)
			return nil, fmt.Errorf("%s: the cursor does not advance past %s-%d",
				resp.Info().Name, printable.Line(at.topic), at.partition)
		}
		cursor.Set(reflect.New(cursor.Type().Elem()))
		assign(cursor.Elem(), next.Elem())
	}
}

// mergeTopic adds a topic to topics, or continues it if an earlier page had it too.
func mergeTopic(topics reflect.Value, positions map[string]int, topic reflect.Value) {
	name := stringValue(topic.FieldByName("Name")).Value
	i, seen := positions[name]
	switch {
	case !seen:
		positions[name] = topics.Len()
		push(topics, topic)
	case isSet(topic.FieldByName("ErrorCode")):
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
