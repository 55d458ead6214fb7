package client_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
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
		WantLog(t, resp,
			`{Results: [{GroupId: "g0"}, {GroupId: "g1"}, `+
				`{GroupId: "forbidden", ErrorCode: GROUP_AUTHORIZATION_FAILED}]}`)
		WantLog(t, wrapped, `{GroupsNames: ["g0", "g1", "forbidden"]}`)
		WantError(t, kapi.Err(&response{"x", resp}), kerror.GroupAuthorizationFailed.Err())
	}

	paged := &struct {
		*kafka.DescribeTopicPartitionsRequest
	}{kafka.NewDescribeTopicPartitionsRequest()}
	if resp := Must(kapi.Ask(t.Context(), c, paged)); len(resp.Topics) != 2 || paged.Cursor != nil {
		t.Errorf("got %d topics and cursor %v in the request, want 2 and nil", len(resp.Topics), paged.Cursor)
	}
}

// A batch and its requests refer to each other.
type batch struct {
	Requests []*batchedRequest
	Encoded  chan *batch
}

type batchedRequest struct {
	kafka.DeleteGroupsRequest
	*batch // embedded, but not a message
}

func (r *batchedRequest) Encode(dst []byte, version int16) ([]byte, error) {
	r.Encoded <- r.batch
	return r.DeleteGroupsRequest.Encode(dst, version)
}

func TestSplitSharesFieldsBesideEmbeddedRequest(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *kafka.DeleteGroupsRequest, *kafka.DeleteGroupsResponse) error { return nil })
	b := &batch{Encoded: make(chan *batch, 2)}
	req := &batchedRequest{kafka.DeleteGroupsRequest{GroupsNames: []string{"g0", "g1"}}, b}
	b.Requests = append(b.Requests, req)

	Must(kapi.Ask(t.Context(), n.connect(t, 0), req))

	first, second := <-b.Encoded, <-b.Encoded
	if first != b || second != b {
		t.Error("a part of the request refers to a copy of the batch")
	}
}

type tracedRequest struct{ *kafka.DeleteGroupsRequest }

type tracedResponse struct {
	trace string
	*kafka.DeleteGroupsResponse
}

func (*tracedRequest) NewResponse() *tracedResponse {
	return &tracedResponse{"x", kafka.NewDeleteGroupsResponse()}
}

func TestAskFillsResponseThatEmbedsMessage(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *kafka.DeleteGroupsRequest, *kafka.DeleteGroupsResponse) error { return nil })
	c := n.connect(t, 0)

	for _, groups := range [][]string{{"g0"}, {"g0", "g1", "forbidden"}} {
		req := &struct{ *tracedRequest }{&tracedRequest{&kafka.DeleteGroupsRequest{GroupsNames: groups}}}
		resp, _ := kapi.Ask(t.Context(), c, req)

		var got []string
		for _, result := range resp.Results {
			got = append(got, result.GroupId)
		}
		if resp.trace != "x" || !slices.Equal(got, groups) || !slices.Equal(req.GroupsNames, groups) {
			t.Errorf("groups %q: got trace %q, results for %q and request for %q",
				groups, resp.trace, got, req.GroupsNames)
		}
	}
}

type tracedListRequest struct{ *kafka.ListGroupsRequest }

type tracedListResponse struct{ *kafka.ListGroupsResponse }

func (*tracedListRequest) NewResponse() *tracedListResponse {
	return &tracedListResponse{kafka.NewListGroupsResponse()}
}

func TestBroadcastMergesResponsesThatEmbedMessage(t *testing.T) {
	n := newNetwork()
	on(n, func(node int32, _ *kafka.ListGroupsRequest, resp *kafka.ListGroupsResponse) error {
		kwire.Add(&resp.Groups).GroupId = fmt.Sprint("g", node)
		return nil
	})

	resp := Must(kapi.Ask(t.Context(), n.connect(t, 0), &tracedListRequest{kafka.NewListGroupsRequest()}))

	WantLog(t, resp, `{Groups: [{GroupId: "g0"}, {GroupId: "g1"}, {GroupId: "g2"}]}`)
}

func TestOldFormOfStructThatEmbedsMessage(t *testing.T) {
	fetch := &kafka.OffsetFetchRequest{Groups: []kafka.OffsetFetchRequestGroup{{GroupId: "g"}}}
	leave := kafka.LeaveGroupRequest{GroupId: "g", Members: []kafka.LeaveGroupRequestMemberIdentity{{MemberId: "m"}}}
	found := &kafka.FindCoordinatorResponse{
		Coordinators: []kafka.FindCoordinatorResponseCoordinator{{NodeId: 2, Host: "h", Port: 9}},
	}

	tests := []struct {
		m       kwire.Message
		version int16
		want    string
	}{
		{&struct{ *kafka.OffsetFetchRequest }{fetch}, 2, "0001 67 ffffffff"}, // "g", all topics
		{&struct{ kafka.LeaveGroupRequest }{leave}, 0, "0001 67 0001 6d"},    // "g", "m"
		{&struct{ *kafka.FindCoordinatorResponse }{found}, 0, "0000 00000002 0001 68 00000009"},
	}
	for _, test := range tests {
		t.Run(test.m.Info().Name, func(t *testing.T) {
			got, err := kapi.OldForm(test.m, test.version).Encode(nil, test.version)

			if err != nil || !slices.Equal(got, hextest.Bytes(t, test.want)) {
				t.Errorf("got %x, %v, want %s", got, err, test.want)
			}
		})
	}
}
