package client_test

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/private"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

const (
	itemCode     = kerror.OffsetOutOfRange
	itemCodeText = "Kafka error 1, OFFSET_OUT_OF_RANGE"
)

func TestErrListsOtherFailures(t *testing.T) {
	resp := kafka.NewCreateTopicsResponse()
	for i := range 30 {
		topic := kwire.Add(&resp.Topics)
		topic.Name, topic.ErrorCode = strings.Repeat("t", i+1), kerror.TopicAlreadyExists
	}
	resp.Topics[25].ErrorCode = kerror.PolicyViolation

	err := kapi.Err(resp)

	WantError(t, err, kerror.PolicyViolation.Err())
	WantErrorText(t, err, `; also TOPIC_ALREADY_EXISTS (topic "t"); also TOPIC_ALREADY_EXISTS (topic "tt")`)
	WantErrorText(t, err, "; and 9 more")
	if errors.Is(err, kerror.TopicAlreadyExists.Err()) {
		t.Errorf("a program that ignores TOPIC_ALREADY_EXISTS would miss %v", err)
	}
}

func TestErrNamesItem(t *testing.T) {
	partition := func(topic string, index int32) *kafka.DeleteRecordsResponse {
		return &kafka.DeleteRecordsResponse{Topics: []kafka.DeleteRecordsResponseTopicResult{{
			Name:       topic,
			Partitions: []kafka.DeleteRecordsResponsePartitionResult{{PartitionIndex: index, ErrorCode: itemCode}},
		}}}
	}
	topic := func(id kwire.UUID, message string) kwire.Message {
		resp := kafka.NewDeleteTopicsResponse()
		r := kwire.Add(&resp.Responses)
		r.Name, r.TopicId, r.ErrorCode, r.ErrorMessage = kwire.NullString{}, id, itemCode, kwire.StringOf(message)
		return resp
	}
	config := func(kind kenum.ConfigResourceType) kwire.Message {
		resp := kafka.NewDescribeConfigsResponse()
		r := kwire.Add(&resp.Results)
		r.ResourceType, r.ResourceName, r.ErrorCode = int8(kind), "7", itemCode
		return resp
	}
	queue := func(title string, partition int32) kwire.Message {
		return &private.MoveResponse{Team: "billing", Queue: &private.MoveResponseQueue{
			ErrorCode:    itemCode,
			Title:        title,
			Mirrors:      []string{"other"},
			Partition:    partition,
			Index:        9,
			TopicId:      "other",
			ResourceType: int8(kenum.ConfigResourceTypeTopic),
			ResourceName: "other",
		}}
	}
	twoTopics := &private.MoveResponse{Pairs: []private.MoveResponsePair{{ErrorCode: itemCode, From: "a", To: "b", TopicId: kwire.UUID{1}}}}

	type wrapper struct{ *kafka.DeleteRecordsResponse }
	var hiding struct {
		kafka.MetadataResponse
		Topics []kafka.MetadataResponseTopic
	}
	hiding.ErrorCode, kwire.Add(&hiding.MetadataResponse.Topics).ErrorCode = itemCode, itemCode

	for name, test := range map[string]struct {
		resp kwire.Message
		want string // after the code
	}{
		"partition":               {partition("orders", 2), ` (topic "orders", partition 2)`},
		"partition 0":             {partition("orders", 0), ` (topic "orders", partition 0)`},
		"partition without topic": {partition("", 0), ""},
		"special characters":      {partition("a\n\"%w", 2), ` (topic "a\n\"%w", partition 2)`},
		"ID after a message":      {topic(kwire.UUID{15: 2}, "gone"), ": gone (topic ID AAAAAAAAAAAAAAAAAAAAAg)"},
		"neither name nor ID":     {topic(kwire.UUID{}, ""), ""},
		"config of a group":       {config(kenum.ConfigResourceTypeGroup), ` (group "7")`},
		"config of a broker":      {config(kenum.ConfigResourceTypeBroker), ""},
		"embedded response":       {&wrapper{partition("orders", 2)}, ` (topic "orders", partition 2)`},
		"hidden list":             {&hiding, "; also OFFSET_OUT_OF_RANGE (ErrorCode)"},

		"private":                       {queue("jobs", 3), ` (group "billing", topic "jobs", partition 3)`},
		"private with absent partition": {queue("jobs", 0), ` (group "billing", topic "jobs")`},
		"private with only lookalikes":  {queue("", 3), ` (group "billing")`},
		"private with two topics":       {twoTopics, ""},
	} {
		t.Run(name, func(t *testing.T) {
			err := kapi.Err(test.resp)

			var coded *kerror.Error
			if !errors.Is(err, itemCode.Err()) || !errors.As(err, &coded) {
				t.Fatalf("Err() = %v, which does not wrap %v", err, itemCode)
			}
			if !strings.HasSuffix(err.Error(), itemCodeText+test.want) {
				t.Errorf("Err() = %v, want %q after the code", err, test.want)
			}
		})
	}
}

// itemsByAPI lists the items that the codes of each response name, in the order of its fields,
// with the values of fillScalars. The codes of the other responses name none.
func itemsByAPI() map[string][]string {
	const (
		group     = `group "GroupId"`
		txn       = `transactional ID "TransactionalId"`
		name      = `topic "Name"`
		topic     = `topic "Topic"`
		topicName = `topic "TopicName"`
		id        = "topic ID AAAAAAAAAAAAAAAAAAAAAg"
		partition = ", partition 2"
	)

	byAPI := map[string][]string{}
	add := func(apis string, items ...string) {
		for api := range strings.FieldsSeq(apis) {
			byAPI[api] = items
		}
	}
	add("DescribeGroups DeleteGroups ConsumerGroupDescribe ShareGroupDescribe StreamsGroupDescribe", group)
	add("DescribeTransactions", txn)
	add("CreateTopics DeleteTopics CreatePartitions", name)
	add("DeleteShareGroupOffsets", topicName)
	add("DescribeConfigs AlterConfigs IncrementalAlterConfigs", `topic "ResourceName"`)

	add("Produce ListOffsets OffsetCommit DeleteRecords WriteTxnMarkers TxnOffsetCommit", name+partition)
	add("AlterPartitionReassignments OffsetDelete FetchSnapshot DescribeProducers", name+partition)
	add("Fetch OffsetForLeaderEpoch ElectLeaders", topic+partition)
	add("AlterReplicaLogDirs Vote BeginQuorumEpoch EndQuorumEpoch DescribeQuorum AlterShareGroupOffsets", topicName+partition)
	add("AlterPartition AssignReplicasToDirs ShareAcknowledge InitializeShareGroupState", id+partition)
	add("ReadShareGroupState WriteShareGroupState DeleteShareGroupState ReadShareGroupStateSummary", id+partition)

	add("Metadata DescribeTopicPartitions", name, name+partition)
	add("OffsetFetch", name+partition, group+", "+name+partition, group)
	add("AddPartitionsToTxn", txn+", "+name+partition, name+partition)
	add("ShareFetch", id+partition, id+partition)
	add("DescribeShareGroupOffsets", group+", "+topicName+partition, group)
	return byAPI
}

func TestErrNamesItemOfEveryCode(t *testing.T) {
	got := map[string][]string{}
	for key := range kafka.KeyUnregisterController + 1 { // the last API of Kafka 4.4; a fork may add others
		resp, err := kafka.NewResponse(key)
		if err != nil {
			continue // Kafka has removed the API
		}
		schema, err := kreflect.Of(resp)
		if err != nil {
			t.Fatal(err)
		}

		failEachCode(schema.Body, reflect.ValueOf(resp).Elem(), "", func(path string) {
			text := kapi.Err(resp).Error()
			rest, found := strings.CutPrefix(text, key.String()+"Response: "+path+": "+itemCodeText)
			if !found {
				t.Errorf("the error for %s is %s", path, text)
			}
			if rest != "" {
				got[key.String()] = append(got[key.String()], strings.Trim(rest, " ()"))
			}
		})
	}

	if d := cmp.Diff(itemsByAPI(), got); d != "" {
		t.Errorf("items (-want +got):\n%s", d)
	}
}

// failEachCode calls check for each untagged code in v, while only that code is set.
// In a list, the code is in the second of three elements.
func failEachCode(s *kreflect.Struct, v reflect.Value, prefix string, check func(path string)) {
	fillScalars(s, v)
	for _, f := range s.Fields {
		value, path := v.FieldByName(f.GoName), prefix+f.GoName
		switch {
		case f.IsErrorCode() && f.Tagged.Empty():
			value.SetInt(int64(itemCode))
			check(path)
			value.SetZero()
		case f.Struct == nil:
		case f.Array:
			value.Set(reflect.MakeSlice(value.Type(), 3, 3))
			failEachCode(f.Struct, value.Index(1), path+"[1].", check)
		case value.Kind() == reflect.Pointer:
			value.Set(reflect.New(value.Type().Elem()))
			failEachCode(f.Struct, value.Elem(), path+".", check)
		default:
			failEachCode(f.Struct, value, path+".", check)
		}
	}
}

// fillScalars sets each string to the name of its field, so that an error shows which fields it
// prints. It numbers the int32 fields from 2; in Kafka's results, the partition is the first.
func fillScalars(s *kreflect.Struct, v reflect.Value) {
	next := int32(2)
	for _, f := range s.Fields {
		if strings.HasSuffix(f.GoName, "ErrorMessage") {
			continue
		}

		switch p := v.FieldByName(f.GoName).Addr().Interface().(type) {
		case *string:
			*p = f.GoName
		case *kwire.NullString:
			*p = kwire.StringOf(f.GoName)
		case *kwire.UUID:
			*p = kwire.UUID{15: 2}
		case *int8:
			*p = int8(kenum.ConfigResourceTypeTopic)
		case *int32:
			*p = next
			next++
		}
	}
}
