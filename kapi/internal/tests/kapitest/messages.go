package kapitest

import (
	"bytes"
	"io"
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

var Heartbeat = &kafka.HeartbeatRequest{GroupId: "g0"}

// Fill sets all fields in v: bytes to an empty subscription or assignment in
// version 0, protocol types to that of consumer groups, and arrays to one
// element. It maps the first byte of each bytes field to the name of the field.
func Fill(v reflect.Value, name string, fields map[*byte]string) {
	switch v.Interface().(type) {
	case []byte:
		b := make([]byte, 10)
		fields[&b[0]] = name
		v.SetBytes(b)
		return
	case kwire.NullString:
		v.Set(reflect.ValueOf(kwire.StringOf("consumer")))
		return
	case string:
		v.SetString("consumer")
		return
	case kwire.Tags:
		return
	}

	switch v.Kind() {
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		Fill(v.Index(0), name, fields)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		Fill(v.Elem(), name, fields)
	case reflect.Struct:
		for i := range v.NumField() {
			Fill(v.Field(i), v.Type().Field(i).Name, fields)
		}
	}
}

type Header = kapi.RequestHeader

// BacklogFetch asks for 50 MiB, as most consumers do, from an offset in each partition.
func BacklogFetch(offsets ...int64) *kafka.FetchRequest {
	req := kafka.NewFetchRequest()
	req.MaxBytes = 50 << 20
	topic := kwire.Add(&req.Topics)
	topic.Topic = "orders"
	for i, offset := range offsets {
		p := kwire.Add(&topic.Partitions)
		p.Partition, p.FetchOffset, p.PartitionMaxBytes = int32(i), offset, req.MaxBytes
	}
	return req
}

// ResponseSize reads only the size of the next response.
func ResponseSize(conn io.Reader) int {
	var prefix [4]byte
	Must(io.ReadFull(conn, prefix[:]))
	return int(prefix[0])<<24 | int(prefix[1])<<16 | int(prefix[2])<<8 | int(prefix[3])
}

const largeValue = 2<<20 - 1000 // so that the request is just below 2 MiB

func LargeProduce() []byte { return RepeatableFrame(largeValue) }

// RepeatableFrame has no producer, so that the server does not take its copies for resends.
func RepeatableFrame(size int) []byte {
	req, record := SequencedRequest(-1, 0, 1), records.Record{Timestamp: 1, Value: bytes.Repeat([]byte{1}, size)}
	req.TopicData[0].PartitionData[0].Records = Must(records.Build(&records.BuilderOptions{MaxBytes: 64 << 20}, record))
	return RequestFrameOf(req, 9)
}

// SetCode sets the code at path in the last element of each list. It creates missing structs.
func SetCode(resp kwire.Message, path string, code kerror.Code) {
	v := reflect.ValueOf(resp).Elem()
	for name := range strings.SplitSeq(path, ".") {
		switch v = v.FieldByName(name); v.Kind() {
		case reflect.Slice:
			if v.Len() == 0 {
				v.Set(reflect.MakeSlice(v.Type(), 1, 1))
			}
			v = v.Index(v.Len() - 1)
		case reflect.Pointer:
			v.Set(reflect.New(v.Type().Elem()))
			v = v.Elem()
		}
	}
	v.SetInt(int64(code))
}

func RequestFrameOf(req kwire.Message, version int16) []byte {
	return Must(kafka.AppendRequest(nil, 1, "test", req, version))
}

// SequencedRequest has one record of an idempotent producer, whose value has the given size.
func SequencedRequest(acks int16, sequence int32, size int) *kafka.ProduceRequest {
	req := kafka.NewProduceRequest()
	req.Acks = acks
	topic := kwire.Add(&req.TopicData)
	topic.Name, topic.TopicId = "orders", kwire.UUID{1}
	options := &records.BuilderOptions{MaxBytes: 64 << 20, Producer: &records.Producer{ID: 1, BaseSequence: sequence}}
	record := records.Record{Timestamp: 1, Value: bytes.Repeat([]byte{1}, size)}
	kwire.Add(&topic.PartitionData).Records = Must(records.Build(options, record))
	return req
}

func OnlyResult(resp *kafka.ProduceResponse) *kafka.ProduceResponsePartitionProduceResponse {
	return &resp.Responses[0].PartitionResponses[0]
}

func AcknowledgeAll(_ *Header, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
	for _, topic := range resp.Responses {
		for i := range topic.PartitionResponses {
			topic.PartitionResponses[i].BaseOffset = 0
		}
	}
	return nil
}

// FrameToAnswer encodes req as the argument of Server.Answer.
func FrameToAnswer(req kwire.Message, version int16) []byte {
	return Must(kafka.AppendRequest(nil, 1, "", req, version))[4:]
}

// ListedVersions returns the versions that resp offers.
func ListedVersions(resp *kafka.ApiVersionsResponse) kapi.Versions {
	listed := kapi.Versions{}
	for _, api := range resp.ApiKeys {
		listed[kafka.Key(api.ApiKey)] = kapi.Range{Lowest: api.MinVersion, Highest: api.MaxVersion}
	}
	return listed
}
