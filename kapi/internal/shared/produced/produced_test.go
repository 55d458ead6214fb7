package produced

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/history"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/someapis"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestAnyPackageHasTheSameBatches(t *testing.T) {
	const version = 3
	sent := &kafka.ProduceRequest{TopicData: []kafka.ProduceRequestTopicProduceData{
		{Name: "a", PartitionData: []kafka.ProduceRequestPartitionProduceData{{Index: 4, Records: []byte("x")}, {Index: 5}}},
		{Name: "empty"},
		{Name: "b", PartitionData: []kafka.ProduceRequestPartitionProduceData{{Index: 4, Records: []byte("yz")}}},
	}}
	body, err := sent.Encode(nil, version)
	if err != nil {
		t.Fatal(err)
	}

	type byPointer struct {
		_ int
		*kafka.ProduceRequest
	}
	for name, req := range map[string]kwire.Message{
		"kafka":             new(kafka.ProduceRequest),
		"own":               new(someapis.ProduceRequest),
		"without_topic_IDs": new(history.ProduceRequest),
		"embedded":          &byPointer{ProduceRequest: new(kafka.ProduceRequest)},
	} {
		t.Run(name, func(t *testing.T) {
			if err := req.Decode(body, version); err != nil {
				t.Fatal(err)
			}

			var got []string
			hasher := Hasher{Version: version}
			EachBatch(req, func(p Partition, batch []byte) {
				got = append(got, fmt.Sprintf("%s/%d=%s", p.Topic, p.Index, batch))
				if hasher.Hash(p) != p.Hash(version) {
					t.Errorf("%s/%d has the hash of another partition", p.Topic, p.Index)
				}
			})

			if diff := cmp.Diff([]string{"a/4=x", "a/5=", "b/4=yz"}, got); diff != "" {
				t.Errorf("batches (-want +got):\n%s", diff)
			}
		})
	}
}

func TestOnlyAcks0ExpectsNoResponse(t *testing.T) {
	type other struct {
		kafka.FetchRequest
		Acks int16
	}
	for name, test := range map[string]struct {
		req  kwire.Message
		want bool
	}{
		"acks_0":    {new(someapis.ProduceRequest), true},
		"acks_1":    {&someapis.ProduceRequest{Acks: 1}, false},
		"nil":       {(*kafka.ProduceRequest)(nil), false},
		"response":  {new(kafka.ProduceResponse), false},
		"other_API": {new(other), false},
	} {
		t.Run(name, func(t *testing.T) {
			if got := ExpectsNoResponse(test.req); got != test.want {
				t.Errorf("ExpectsNoResponse() = %v, want %v", got, test.want)
			}
		})
	}
}

// Otherwise a server would take equal batches for two partitions for a batch and its resend, or acknowledge one that its handler has skipped.
func TestMessageWithoutANeededFieldIsRefused(t *testing.T) {
	type partitions = []kafka.ProduceRequestPartitionProduceData
	type topic[P any] struct {
		Name                              string
		TopicId                           kwire.UUID
		PartitionData, PartitionResponses []P
	}
	type request[T any] struct {
		kafka.ProduceRequest
		TopicData []T
	}
	type response[T any] struct {
		kafka.ProduceResponse
		Responses []T
	}
	type onlyInfo struct{ kwire.Message }
	type withoutAcks struct {
		kwire.Message
		TopicData []kafka.ProduceRequestTopicProduceData
	}
	type withoutName struct {
		TopicId       kwire.UUID
		PartitionData partitions
	}
	type withoutID struct {
		Name          string
		PartitionData partitions
	}
	type withoutOffset struct {
		Index     int32
		ErrorCode kerror.Code
	}

	for field, m := range map[string]kwire.Message{
		"TopicData":          &onlyInfo{new(kafka.ProduceRequest)},
		"Acks":               &withoutAcks{Message: new(kafka.ProduceRequest)},
		"Name":               new(request[withoutName]),
		"TopicId":            new(request[withoutID]),
		"PartitionData":      new(request[struct{ Partitions partitions }]),
		"Index":              new(request[topic[struct{ Records []byte }]]),
		"Records":            new(request[topic[struct{ Index int32 }]]),
		"Responses":          &onlyInfo{new(kafka.ProduceResponse)},
		"PartitionResponses": new(response[struct{ Name string }]),
		"ErrorCode":          new(response[topic[struct{ Index int32 }]]),
		"BaseOffset":         new(response[topic[withoutOffset]]),
	} {
		t.Run(field, func(t *testing.T) {
			if got, want := fmt.Sprint(Check(m)), " lacks Kafka's field "+field; !strings.HasSuffix(got, want) {
				t.Errorf("Check() = %s, want that it%s", got, want)
			}
		})
	}
}

func TestPackageFromBeforeTopicIDsNeedsNone(t *testing.T) {
	if err := Check(new(history.ProduceRequest)); err != nil {
		t.Error(err)
	}
}
