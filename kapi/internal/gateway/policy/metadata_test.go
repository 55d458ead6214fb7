package policy

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func TestMetadataSendsNoEmptyNameThatAllowHasNotSeen(t *testing.T) {
	type topics = []kafka.MetadataRequestTopic
	id, empty := kwire.UUID{1}, kwire.StringOf("")
	allowNothing := func(kreflect.Entity, string) bool { return false }

	for name, test := range map[string]struct{ sent, want topics }{
		"only an ID":                  {topics{{TopicId: id}}, topics{{TopicId: id}}},
		"an ID with an empty name":    {topics{{TopicId: id, Name: empty}}, topics{{TopicId: id}}},
		"an ID with another name":     {topics{{TopicId: id, Name: kwire.StringOf("a")}}, topics{}},
		"an empty name":               {topics{{Name: empty}}, topics{}},
		"an empty name beside any ID": {topics{{Name: empty}, {TopicId: id}}, topics{{TopicId: id}}},
	} {
		t.Run(name, func(t *testing.T) {
			call := newCall(Scope{Prefix: "red.", Allow: allowNothing}, kafka.KeyMetadata, 12)
			req := &kafka.MetadataRequest{Topics: slices.Clone(test.sent)}

			inner, err := call.ToBroker(new(kafka.RequestHeader), req)
			if err != nil {
				t.Fatal(err)
			}

			if diff := cmp.Diff(test.want, inner.(*kafka.MetadataRequest).Topics); diff != "" {
				t.Errorf("the broker's topics (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(test.sent, req.Topics); diff != "" {
				t.Errorf("the client's request has changed (-want +got):\n%s", diff)
			}
		})
	}
}

func TestFailuresInMetadataLeaveTheArrayOfAnEmptyListAlone(t *testing.T) {
	call, shared := newCall(Scope{Allow: allButSecret}, kafka.KeyMetadata, 12), []kafka.MetadataResponseTopic{{Name: kwire.StringOf("kept")}}
	req := &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{{Name: kwire.StringOf("a")}, {Name: kwire.StringOf("secret")}}}

	call.ToBroker(new(kafka.RequestHeader), req)
	resp, err := call.ToClient(&kafka.MetadataResponse{Topics: shared[:0]})

	if err != nil || len(resp.(*kafka.MetadataResponse).Topics) != 1 || shared[0].Name.Value != "kept" {
		t.Errorf("got %v and %v, and the handler's array has %v", resp, err, shared)
	}
}
