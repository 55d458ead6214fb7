package produced

import (
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// Items describes the lists of Produce.
var Items = itemlist.List{
	Request:  itemlist.Shape{List: "TopicData", Name: "Name", Partitions: "PartitionData", Index: "Index"},
	Response: itemlist.Shape{List: "Responses", Name: "Name", Partitions: "PartitionResponses", Index: "Index"},
}

// A Partition identifies a partition in a Produce request or response.
type Partition struct {
	Topic   string
	TopicID *kwire.UUID // read-only; a pointer, because a struct with an array is never passed in registers
	Index   int32
}

// A Result points into the result for a partition.
type Result struct {
	Partition
	Code   *kerror.Code
	Offset *int64

	// These are nil if the package lacks the field.
	message    *kwire.NullString
	AppendTime *int64
}

// IsAcknowledged reports whether producers take r for success.
func (r Result) IsAcknowledged() bool {
	return *r.Code == kerror.None || *r.Code == kerror.DuplicateSequenceNumber
}

// Fail sets the code and the message, and removes the offset.
func (r Result) Fail(code kerror.Code, message string) {
	*r.Code, *r.Offset = code, -1
	if r.message != nil {
		*r.message = kwire.StringOf(message)
	}
}

// EachBatch calls f for each partition in req, if that is a Produce request.
func EachBatch(req kwire.Message, f func(p Partition, batch []byte)) {
	l := layoutOf(req)
	if !l.records.Exists() {
		return
	}

	topics := l.Topics.In(req)
	for i := range topics.Len() {
		p, partitions := l.topic(topics.At(i))
		for j := range partitions.Len() {
			row := partitions.At(j)
			p.Index = l.indexIn(row)
			f(p, *l.records.In(row))
		}
	}
}

// RecordBytes returns the size of all batches in req, if that is a Produce request.
func RecordBytes(req kwire.Message) (n int) {
	EachBatch(req, func(_ Partition, batch []byte) { n += len(batch) })
	return n
}

// ExpectsNoResponse reports whether req is a Produce request with Acks 0. It may be a nil pointer.
func ExpectsNoResponse(req kwire.Message) bool {
	acks := layoutOf(req).acks.In(req)
	return acks != nil && *acks == 0
}

// EachResult calls f for each partition in resp, if that is a Produce response.
func EachResult(resp kwire.Message, f func(Result)) {
	l := layoutOf(resp)
	if !l.hasResults() {
		return
	}

	topics := l.Topics.In(resp)
	for i := range topics.Len() {
		p, partitions := l.topic(topics.At(i))
		for j := range partitions.Len() {
			row := partitions.At(j)
			p.Index = l.indexIn(row)
			f(Result{p, l.code.In(row), l.offset.In(row), l.message.In(row), l.appendTime.In(row)})
		}
	}
}

// EachOffset is like EachResult for only the offsets, and faster.
func EachOffset(resp kwire.Message, f func(offset *int64)) {
	l := layoutOf(resp)
	if !l.hasResults() {
		return
	}

	topics := l.Topics.In(resp)
	for i := range topics.Len() {
		offsets := l.offset.Of(l.Partitions.In(topics.At(i)))
		for j := range offsets.Len() {
			f(offsets.At(j))
		}
	}
}

// Check returns an error if m belongs to Produce, and a field that the server needs is missing or has a foreign
// type. The other functions would skip such a message, or confuse its partitions.
func Check(m kwire.Message) error {
	if !isProduce(m) {
		return nil
	}

	info := m.Info()
	needed := []string{Items.Request.List, Items.Request.Partitions, "Index", "Records", "Acks"}
	if info.Kind == kwire.KindResponse {
		needed = []string{Items.Response.List, Items.Response.Partitions, "Index", "ErrorCode", "BaseOffset"}
	}
	if info.Lowest < ByIDFrom {
		needed = append(needed, "Name")
	}
	if info.Highest >= ByIDFrom {
		needed = append(needed, "TopicId")
	}
	return layoutOf(m).Require(needed...)
}
