package respond

import (
	"reflect"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// An ownResponse stands for a schema of the user's, with other fields in its partitions.
type ownResponse[P any] struct {
	kafka.OffsetFetchResponse
	Topics []struct{ Partitions []P }
}

func withTwoPartitions[P any]() kwire.Message {
	return &ownResponse[P]{Topics: []struct{ Partitions []P }{{make([]P, 1)}, {}, {make([]P, 1)}}}
}

func TestEverySchemaWithAnOffsetReportsNoCommit(t *testing.T) {
	type embedding struct{ *kafka.OffsetFetchResponse }
	kafkas := &kafka.OffsetFetchResponse{Topics: []kafka.OffsetFetchResponseTopic{{Partitions: make([]kafka.OffsetFetchResponsePartition, 2)}}}

	for name, resp := range map[string]kwire.Message{
		"no_error_code":       withTwoPartitions[struct{ CommittedOffset int64 }](),
		"narrow_offset":       withTwoPartitions[struct{ PartitionIndex, CommittedOffset int32 }](),
		"embedded_by_pointer": &embedding{kafkas},
	} {
		t.Run(name, func(t *testing.T) {
			for _, c := range findCommitOffsets(kafka.KeyOffsetFetch, resp) {
				c.markMissing(resp)
			}

			var got []int64
			byname.ForEach(byname.Body(resp), "Topics.Partitions", func(p reflect.Value) {
				got = append(got, p.FieldByName("CommittedOffset").Int())
			})
			if want := []int64{-1, -1}; !slices.Equal(got, want) {
				t.Errorf("the offsets are %v, want %v", got, want)
			}
		})
	}
}
