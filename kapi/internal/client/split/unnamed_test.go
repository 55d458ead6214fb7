package split

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestNamesComeFromTheRequestThenFromMetadata(t *testing.T) {
	topic := func(id byte, name string, code kerror.Code) kafka.OffsetCommitResponseTopic {
		return kafka.OffsetCommitResponseTopic{TopicId: kwire.UUID{id}, Name: name, Partitions: []kafka.OffsetCommitResponsePartition{{ErrorCode: code}}}
	}
	req := &kafka.OffsetCommitRequest{Topics: []kafka.OffsetCommitRequestTopic{
		{TopicId: kwire.UUID{1}, Name: "another name"},
		{TopicId: kwire.UUID{2}, Name: "requested"},
		{TopicId: kwire.UUID{3}},
	}}
	metadata := &kafka.MetadataResponse{Topics: []kafka.MetadataResponseTopic{
		{TopicId: kwire.UUID{3}, Name: kwire.StringOf("described")},
		{TopicId: kwire.UUID{4}, ErrorCode: kerror.TopicAuthorizationFailed},
	}}
	got := &kafka.OffsetCommitResponse{Topics: []kafka.OffsetCommitResponseTopic{
		topic(1, "kept", 0), topic(2, "", 0), topic(3, "", 0), topic(3, "", 0), topic(4, "", 0), topic(5, "", 0),
	}}

	var topics unnamedTopics
	CopyTopicNames(byname.Body(got), byname.Body(req))
	added, ids := topics.add(byname.Body(got)), topics.ids()
	topics.learn(metadata)
	failed := topics.failRest(byname.Body(got))

	want := []kafka.OffsetCommitResponseTopic{
		topic(1, "kept", 0),
		topic(2, "requested", 0),
		topic(3, "described", 0),
		topic(3, "described", 0),
		topic(4, "", kerror.TopicAuthorizationFailed),
		topic(5, "", kerror.UnknownTopicId),
	}
	if diff := cmp.Diff(want, got.Topics); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if !added || !failed || len(ids) != 3 {
		t.Errorf("add() = %v, failRest() = %v and ids() = %v, want true, true and three IDs", added, failed, ids)
	}
}
