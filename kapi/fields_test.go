package kapi_test

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
)

func TestStructsThatEmbedMessages(t *testing.T) {
	type byValue struct {
		trace string
		kafka.DeleteGroupsRequest
	}
	type byPointer struct {
		trace string
		*kafka.DeleteGroupsRequest
	}
	type response struct {
		trace string
		*kafka.DeleteGroupsResponse
	}
	n := newNetwork()
	on(n, func(int32, *kafka.DeleteGroupsRequest, *kafka.DeleteGroupsResponse) error { return nil })
	on(n, describeInPages)
	c := n.connect(t, 0)
	req := &kafka.DeleteGroupsRequest{GroupsNames: []string{"g0", "g1", "forbidden"}}
	for _, wrapped := range []kapi.Request[*kafka.DeleteGroupsResponse]{&byValue{"x", *req}, &byPointer{"x", req}} {
		resp, _ := kapi.Ask(t.Context(), c, wrapped)
		wantLog(t, resp,
			`{Results: [{GroupId: "g0"}, {GroupId: "g1"}, {GroupId: "forbidden", ErrorCode: GROUP_AUTHORIZATION_FAILED}]}`)
		wantLog(t, wrapped, `{GroupsNames: ["g0", "g1", "forbidden"]}`)
		wantError(t, kapi.Err(&response{"x", resp}), kerror.GroupAuthorizationFailed.Err())
	}

	paged := &struct {
		*kafka.DescribeTopicPartitionsRequest
	}{kafka.NewDescribeTopicPartitionsRequest()}
	if resp := must(kapi.Ask(t.Context(), c, paged)); len(resp.Topics) != 2 || paged.Cursor != nil {
		t.Errorf("got %d topics and cursor %v in the request, want 2 and nil", len(resp.Topics), paged.Cursor)
	}
}
