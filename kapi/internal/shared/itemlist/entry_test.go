package itemlist

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

var partitions = ByPartition("Name", "Partitions.PartitionIndex", "Partitions.PartitionIndex")

func topicOf(name string, indexes ...int32) kafka.ListOffsetsRequestTopic {
	topic := kafka.ListOffsetsRequestTopic{Name: name}
	for _, index := range indexes {
		topic.Partitions = append(topic.Partitions, kafka.ListOffsetsRequestPartition{PartitionIndex: index})
	}
	return topic
}

func TestKeysOfEntries(t *testing.T) {
	for name, test := range map[string]struct {
		list *List
		req  kwire.Message
		want []Key
	}{
		"partitions": {
			partitions,
			&kafka.ListOffsetsRequest{Topics: []kafka.ListOffsetsRequestTopic{topicOf("a", 5, 3), topicOf("b"), topicOf("c", 0)}},
			[]Key{{Name: "a", Number: 5}, {Name: "a", Number: 3}, {Name: "c"}},
		},
		"no partitions": {partitions, new(kafka.ListOffsetsRequest), nil},
		"strings": {
			ByName("GroupsNames", "Results.GroupId"),
			&kafka.DeleteGroupsRequest{GroupsNames: []string{"g", "h"}},
			[]Key{{Name: "g"}, {Name: "h"}},
		},
		"topic IDs": {
			ByName("Topics.Name", "Responses.Name"),
			&kafka.DeleteTopicsRequest{Topics: []kafka.DeleteTopicsRequestDeleteTopicState{{Name: kwire.StringOf("a")}, {TopicId: kwire.UUID{1}}}},
			[]Key{{Name: "a"}, {TopicID: kwire.UUID{1}}},
		},
		"resources": {
			ByResource("Results"),
			&kafka.DescribeConfigsRequest{Resources: []kafka.DescribeConfigsRequestResource{{ResourceType: 4, ResourceName: "1"}}},
			[]Key{{Name: "1", Number: 4}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var got []Key
			for _, e := range test.list.Request.Entries(test.req) {
				got = append(got, e.Key())
			}

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestEntriesMatchByNameOrElseByID(t *testing.T) {
	entry := func(name string, id byte, number int32) Entry {
		return Entry{element: &element{key: Key{Name: name, TopicID: kwire.UUID{id}}}, number: number}
	}
	entries := []Entry{entry("a", 0, 0), entry("a", 1, 0), entry("a", 1, 1), entry("b", 1, 0), entry("", 1, 0), entry("", 2, 0), entry("", 0, 0)}

	for _, a := range entries {
		for _, b := range entries {
			if got, want := a.Matches(b), a.Key().Primary() == b.Key().Primary(); got != want {
				t.Errorf("%+v matches %+v: got %v, want %v", a.Key(), b.Key(), got, want)
			}
		}
	}
}

func TestWithJoinsAdjacentPartitionsInACopy(t *testing.T) {
	newRequest := func() *kafka.ListOffsetsRequest {
		return &kafka.ListOffsetsRequest{ReplicaId: -1, Topics: []kafka.ListOffsetsRequestTopic{topicOf("a", 0, 1, 2), topicOf("b", 0), topicOf("a", 3)}}
	}
	req := newRequest()
	all := partitions.Request.Entries(req)

	got := partitions.Request.With(req, all[1], all[4], all[3], all[0])

	want := &kafka.ListOffsetsRequest{ReplicaId: -1, Topics: []kafka.ListOffsetsRequestTopic{topicOf("a", 1, 3), topicOf("b", 0), topicOf("a", 0)}}
	if diff := cmp.Diff(want, got) + cmp.Diff(newRequest(), req); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
