package policy

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// fetched returns a response with the given tags at each depth. They follow structs without any, and nil pointers.
func fetched(tags kwire.Tags) *kafka.FetchResponse {
	partition := kafka.FetchResponsePartitionData{
		CurrentLeader:       &kafka.FetchResponseLeaderIdAndEpoch{LeaderId: 1, UnknownTags: tags},
		AbortedTransactions: []kafka.FetchResponseAbortedTransaction{{}, {ProducerId: 2, UnknownTags: tags}},
		UnknownTags:         tags,
	}
	return &kafka.FetchResponse{
		Responses: []kafka.FetchResponseFetchableTopicResponse{
			{Topic: "a"},
			{Topic: "b", Partitions: []kafka.FetchResponsePartitionData{{}, partition}, UnknownTags: tags},
		},
		UnknownTags: tags,
	}
}

type (
	embedsValue struct {
		Note string
		kafka.FetchResponse
	}
	embedsPointer struct {
		Note string
		*kafka.FetchResponse
	}
	embedsTwice struct {
		Count int8
		*embedsPointer
	}
)

func TestUnknownTagsAreDroppedAtAnyDepth(t *testing.T) {
	for name, wrap := range map[string]func(*kafka.FetchResponse) kwire.Message{
		"plain":            func(m *kafka.FetchResponse) kwire.Message { return m },
		"embedded_value":   func(m *kafka.FetchResponse) kwire.Message { return &embedsValue{"note", *m} },
		"embedded_pointer": func(m *kafka.FetchResponse) kwire.Message { return &embedsPointer{"note", m} },
		"embedded_twice":   func(m *kafka.FetchResponse) kwire.Message { return &embedsTwice{1, &embedsPointer{"note", m}} },
	} {
		t.Run(name, func(t *testing.T) {
			var tags kwire.Tags
			tags.Set(100, []byte("secret"))
			m, options := wrap(fetched(tags)), cmp.Options{cmp.Comparer(kwire.Tags.Equal), cmp.AllowUnexported(embedsTwice{})}

			got := withoutUnknownTags(m)

			if diff := cmp.Diff(wrap(fetched(kwire.Tags{})), got, options); diff != "" {
				t.Errorf("the copy (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(wrap(fetched(tags)), m, options); diff != "" {
				t.Errorf("the input (-before +after):\n%s", diff)
			}
		})
	}
}
