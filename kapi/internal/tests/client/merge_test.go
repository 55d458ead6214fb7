package client_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func TestSplitByLeader(t *testing.T) {
	n := newNetwork()
	var requests atomic.Int32
	on(n, func(node int32, _ *kafka.DescribeProducersRequest, resp *kafka.DescribeProducersResponse) error {
		requests.Add(1)
		slices.Reverse(resp.Topics)
		for _, topic := range resp.Topics {
			for i := range topic.Partitions {
				topic.Partitions[i].ErrorMessage = kwire.StringOf(fmt.Sprint("from ", node))
			}
		}
		return nil
	})

	req := &kafka.DescribeProducersRequest{Topics: []kafka.DescribeProducersRequestTopicRequest{
		{Name: "a", PartitionIndexes: []int32{4, 2}},
		{Name: "missing", PartitionIndexes: []int32{1}},
		{Name: "b", PartitionIndexes: []int32{9, 1}},
	}}
	before := kreflect.Clone(req)

	resp, err := kapi.Ask(t.Context(), n.connect(t, 0), req)

	WantErrorText(t, err, "missing-1: Kafka error 3")
	WantLog(t, resp, `{Topics: [`+
		`{Name: "a", Partitions: [{PartitionIndex: 4, ErrorMessage: "from 1"}, `+
		`{PartitionIndex: 2, ErrorMessage: "from 2"}]}, `+
		`{Name: "missing", Partitions: [{PartitionIndex: 1, ErrorCode: UNKNOWN_TOPIC_OR_PARTITION}]}, `+
		`{Name: "b", Partitions: [{PartitionIndex: 9, ErrorCode: UNKNOWN_TOPIC_OR_PARTITION}, `+
		`{PartitionIndex: 1, ErrorMessage: "from 1"}]}]}`)
	if requests.Load() != 2 || n.lookups.Load() != 1 || !reflect.DeepEqual(req, before) {
		t.Errorf("%d requests and %d lookups, want 2 and 1; the request is now %v",
			requests.Load(), n.lookups.Load(), req)
	}
}

func TestFailedLookupFailsOnlyItsItem(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *kafka.DescribeGroupsRequest, *kafka.DescribeGroupsResponse) error { return nil })
	on(n, func(int32, *kafka.IncrementalAlterConfigsRequest, *kafka.IncrementalAlterConfigsResponse) error {
		return nil
	})
	c := n.connect(t, 0)

	groups, err := kapi.Ask(t.Context(), c, &kafka.DescribeGroupsRequest{Groups: []string{"g1", "forbidden"}})
	WantErrorText(t, err, "forbidden: Kafka error 30")
	WantLog(t, groups, `{Groups: [{GroupId: "g1"}, {ErrorCode: GROUP_AUTHORIZATION_FAILED, GroupId: "forbidden"}]}`)

	configs, err := kapi.Ask(t.Context(), c, changeConfigs("7", "1"))
	WantErrorText(t, err, "no broker with node ID 7")
	r := configs.Responses
	if len(r) != 2 || r[0].ErrorCode != kerror.BrokerNotAvailable || r[1].ErrorCode != kerror.None {
		t.Errorf("got %+v, want only broker 7 to fail", r)
	}
}

func TestMissingResultIsAnError(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.CreateTopicsRequest, resp *kafka.CreateTopicsResponse) error {
		resp.Topics = resp.Topics[1:]
		return nil
	})
	c := n.connect(t, 0)

	for _, topics := range [][]kafka.CreateTopicsRequestCreatableTopic{{{Name: "a"}}, {{Name: "a"}, {Name: "b"}}} {
		resp, err := kapi.Ask(t.Context(), c, &kafka.CreateTopicsRequest{Topics: topics})
		WantErrorText(t, err, `no result for "a"`)
		if len(resp.Topics) != len(topics) || resp.Topics[0].ErrorCode != kerror.UnknownServerError {
			t.Errorf("got %+v, want UNKNOWN_SERVER_ERROR for topic a", resp.Topics)
		}
	}
}

func TestMovingGroupIsListedOnce(t *testing.T) {
	n := newNetwork()
	on(n, func(node int32, _ *kafka.ListGroupsRequest, resp *kafka.ListGroupsResponse) error {
		kwire.Add(&resp.Groups).GroupId = fmt.Sprint("g", node/2)
		return nil
	})

	resp := Must(kapi.Ask(t.Context(), n.connect(t, 0), kafka.NewListGroupsRequest()))
	WantLog(t, resp, `{Groups: [{GroupId: "g0"}, {GroupId: "g1"}]}`)
}

// describeInPages serves topics a and b, with three partitions each, two at a time.
func describeInPages(
	_ int32, req *kafka.DescribeTopicPartitionsRequest, resp *kafka.DescribeTopicPartitionsResponse,
) error {
	var at int32
	if req.Cursor != nil {
		at = 3*int32(req.Cursor.TopicName[0]-'a') + req.Cursor.PartitionIndex
	}

	for end := min(6, at+min(2, req.ResponsePartitionLimit)); at < end; at++ {
		if len(resp.Topics) == 0 || at == 3 {
			resp.Topics = append(resp.Topics, kafka.DescribeTopicPartitionsResponseTopic{
				Name: kwire.StringOf(string('a' + at/3)),
			})
		}
		t := &resp.Topics[len(resp.Topics)-1]
		t.Partitions = append(t.Partitions, kafka.DescribeTopicPartitionsResponsePartition{PartitionIndex: at % 3})
	}

	if at < 6 {
		resp.NextCursor = &kafka.DescribeTopicPartitionsResponseCursor{
			TopicName:      string('a' + at/3),
			PartitionIndex: at % 3,
		}
	}
	return nil
}

func TestAskFollowsCursors(t *testing.T) {
	n := newNetwork()
	on(n, describeInPages)
	c := n.connect(t, 0)

	fromB := &kafka.DescribeTopicPartitionsRequestCursor{TopicName: "b"}
	for req, want := range map[*kafka.DescribeTopicPartitionsRequest]string{
		kafka.NewDescribeTopicPartitionsRequest(): "a012b012",
		{}:                          "a012b012",
		{ResponsePartitionLimit: 5}: "a01...",
		{ResponsePartitionLimit: 2000, Cursor: fromB}: "b01...",
	} {
		before := kreflect.Clone(req)
		resp := Must(kapi.Ask(t.Context(), c, req))

		got := ""
		for _, topic := range resp.Topics {
			got += topic.Name.Value
			for _, p := range topic.Partitions {
				got += fmt.Sprint(p.PartitionIndex)
			}
		}
		if resp.NextCursor != nil {
			got += "..."
		}

		if got != want {
			t.Errorf("%+v: got %s, want %s", before, got, want)
		}
		if diff := cmp.Diff(before, req, cmp.AllowUnexported(kwire.Tags{})); diff != "" {
			t.Errorf("Ask has changed the request (-before +after):\n%s", diff)
		}
	}
}

func TestStuckCursorIsAnError(t *testing.T) {
	n := newNetwork()
	on(n, func(
		node int32, req *kafka.DescribeTopicPartitionsRequest, resp *kafka.DescribeTopicPartitionsResponse,
	) error {
		req.Cursor = nil
		return describeInPages(node, req, resp)
	})

	_, err := kapi.Ask(t.Context(), n.connect(t, 0), kafka.NewDescribeTopicPartitionsRequest())
	WantErrorText(t, err, "does not advance past a-2")
}

func TestTopicDeletedBetweenPagesFailsAlone(t *testing.T) {
	n := newNetwork()
	on(n, func(
		node int32, req *kafka.DescribeTopicPartitionsRequest, resp *kafka.DescribeTopicPartitionsResponse,
	) error {
		err := describeInPages(node, req, resp)
		if req.Cursor != nil && req.Cursor.TopicName == "a" {
			resp.Topics[0].ErrorCode, resp.Topics[0].Partitions = kerror.UnknownTopicOrPartition, nil
		}
		return err
	})

	resp, err := kapi.Ask(t.Context(), n.connect(t, 0), kafka.NewDescribeTopicPartitionsRequest())
	WantError(t, err, kerror.UnknownTopicOrPartition.Err())
	if got := resp.Topics; len(got) != 2 || len(got[0].Partitions) != 0 || len(got[1].Partitions) != 3 {
		t.Errorf("got %v, want no partitions of a and all three of b", kapi.Log(resp))
	}
}

func TestLostPageYieldsNoPartialResponse(t *testing.T) {
	n := newNetwork()
	on(n, func(
		node int32, req *kafka.DescribeTopicPartitionsRequest, resp *kafka.DescribeTopicPartitionsResponse,
	) error {
		if req.Cursor != nil {
			return ErrHangUp
		}
		return describeInPages(node, req, resp)
	})

	resp, err := kapi.Ask(t.Context(), n.connect(t, 0), kafka.NewDescribeTopicPartitionsRequest())
	if resp != nil || !errors.Is(err, io.EOF) {
		t.Errorf("got %v, %v; want nil, EOF", kapi.Log(resp), err)
	}
}

func TestDeadlineDuringRetriesOfAPageYieldsNoPartialResponse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		on(n, func(
			node int32, req *kafka.DescribeTopicPartitionsRequest, resp *kafka.DescribeTopicPartitionsResponse,
		) error {
			if req.Cursor != nil {
				kwire.Add(&resp.Topics).ErrorCode = kerror.RequestTimedOut
				return nil
			}
			return describeInPages(node, req, resp)
		})
		c := n.connect(t, 0)

		resp, err := kapi.Ask(ShortContext(t), c, kafka.NewDescribeTopicPartitionsRequest())

		if resp != nil || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v, %v; want nil and the context's error", kapi.Log(resp), err)
		}
	})
}

func TestResultsMatchByNameWithOrWithoutTopicID(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.DeleteTopicsRequest, resp *kafka.DeleteTopicsResponse) error {
		resp.Responses = []kafka.DeleteTopicsResponseDeletableTopicResult{
			{Name: kwire.StringOf("b"), TopicId: kwire.UUID{2}},
			{Name: kwire.StringOf("a")},
		}
		return nil
	})

	req := &kafka.DeleteTopicsRequest{Topics: []kafka.DeleteTopicsRequestDeleteTopicState{
		{Name: kwire.StringOf("a"), TopicId: kwire.UUID{1}},
		{Name: kwire.StringOf("b")},
	}}
	c := n.connect(t, 0)
	WantError(t, ErrOf(kapi.Ask(t.Context(), c, req)), nil)

	req.Topics[0].Name = kwire.NullString{}
	WantErrorText(t, ErrOf(kapi.Ask(t.Context(), c, req)), "no result for "+kwire.UUID{1}.String())
}

func TestResultForOtherPartitionIsAnError(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.DescribeProducersRequest, resp *kafka.DescribeProducersResponse) error {
		resp.Topics[0].Partitions[0].PartitionIndex++
		return nil
	})

	_, err := kapi.Ask(t.Context(), n.connect(t, 0), &kafka.DescribeProducersRequest{
		Topics: []kafka.DescribeProducersRequestTopicRequest{{Name: "a", PartitionIndexes: []int32{4}}},
	})
	WantErrorText(t, err, "no result for a-4")
}

func TestRepeatedItemKeepsAllResults(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, req *kafka.DescribeConfigsRequest, resp *kafka.DescribeConfigsResponse) error {
		for i, r := range req.Resources {
			resp.Results[i].ErrorMessage = kwire.StringOf(r.ConfigurationKeys[0])
		}
		if r := resp.Results; len(r) > 1 {
			resp.Results = slices.Concat(r[:1], r[2:], r[1:2]) // Kafka lists forbidden resources last
		}
		return nil
	})

	req := &kafka.DescribeConfigsRequest{Resources: []kafka.DescribeConfigsRequestResource{
		{ResourceType: 2, ResourceName: "orders", ConfigurationKeys: []string{"a"}},
		{ResourceType: 2, ResourceName: "forbidden", ConfigurationKeys: []string{"b"}},
		{ResourceType: 2, ResourceName: "orders", ConfigurationKeys: []string{"c"}},
		{ResourceType: 2, ResourceName: "orders", ConfigurationKeys: []string{"d"}},
		{ResourceType: 4, ResourceName: "1", ConfigurationKeys: []string{"e"}},
	}}

	got := ""
	for _, r := range Must(kapi.Ask(t.Context(), n.connect(t, 0), req)).Results {
		got += r.ErrorMessage.Value
	}
	if got != "abcde" {
		t.Errorf("got results for keys %q, want abcde", got)
	}
}
