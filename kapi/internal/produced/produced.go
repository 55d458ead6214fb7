package produced

import (
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/apis"
	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kapi/internal/itemlist"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// This file finds the batches and the results of Produce in any generated package. It reads those of
// package kafka without reflection, because they are most of a broker's traffic.

var Items = itemlist.List{
	Request:  itemlist.Shape{List: "TopicData", Name: "Name", Partitions: "PartitionData", Index: "Index"},
	Response: itemlist.Shape{List: "Responses", Name: "Name", Partitions: "PartitionResponses", Index: "Index"},
}

// A Partition identifies a partition in a Produce request or response.
type Partition struct {
	Topic   string
	TopicID *kwire.UUID // a pointer, because a struct with an array is never passed in registers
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

func (r Result) Fail(code kerror.Code, message string) {
	*r.Code, *r.Offset = code, -1
	if r.message != nil {
		*r.message = kwire.StringOf(message)
	}
}

// EachBatch calls f for each partition in req, if that is a Produce request.
func EachBatch(req kwire.Message, f func(p Partition, batch []byte)) {
	if req, isBuiltIn := req.(*kafka.ProduceRequest); isBuiltIn {
		for i := range req.TopicData {
			topic := &req.TopicData[i]
			for j := range topic.PartitionData {
				p := &topic.PartitionData[j]
				f(Partition{topic.Name, &topic.TopicId, p.Index}, p.Records)
			}
		}
		return
	}

	batches := byname.Column{Name: "Records"}
	eachProducedPartition(req, "TopicData", "PartitionData", func(p Partition, v reflect.Value) {
		if batch := byname.ColumnPointer[[]byte](&batches, v); batch != nil {
			f(p, *batch)
		}
	})
}

// RecordBytes returns the size of all batches in req, if that is a Produce request.
func RecordBytes(req kwire.Message) (n int) {
	EachBatch(req, func(_ Partition, batch []byte) { n += len(batch) })
	return n
}

// EachResult calls f for each partition in resp, if that is a Produce response.
func EachResult(resp kwire.Message, f func(Result)) {
	if resp, isBuiltIn := resp.(*kafka.ProduceResponse); isBuiltIn {
		for i := range resp.Responses {
			topic := &resp.Responses[i]
			for j := range topic.PartitionResponses {
				p := &topic.PartitionResponses[j]
				f(Result{Partition{topic.Name, &topic.TopicId, p.Index}, &p.ErrorCode, &p.BaseOffset, &p.ErrorMessage, &p.LogAppendTimeMs})
			}
		}
		return
	}

	codes, offsets, messages := byname.Column{Name: "ErrorCode"}, byname.Column{Name: "BaseOffset"}, byname.Column{Name: "ErrorMessage"}
	appendTimes := byname.Column{Name: "LogAppendTimeMs"}
	eachProducedPartition(resp, "Responses", "PartitionResponses", func(p Partition, v reflect.Value) {
		code, offset := byname.ColumnPointer[kerror.Code](&codes, v), byname.ColumnPointer[int64](&offsets, v)
		if code != nil && offset != nil {
			f(Result{p, code, offset, byname.ColumnPointer[kwire.NullString](&messages, v), byname.ColumnPointer[int64](&appendTimes, v)})
		}
	})
}

func eachProducedPartition(m kwire.Message, topics, partitions string, f func(Partition, reflect.Value)) {
	if !apis.BelongsTo(m, kafka.KeyProduce) {
		return
	}

	indexes := byname.Column{Name: "Index"}
	byname.ForEach(byname.Body(m), topics, func(topic reflect.Value) {
		name, id := byname.String(topic.FieldByName("Name")).Value, byname.UUID(topic.FieldByName("TopicId"))
		byname.ForEach(topic, partitions, func(v reflect.Value) {
			f(Partition{name, &id, int32(byname.Int(indexes.Of(v)))}, v)
		})
	})
}
