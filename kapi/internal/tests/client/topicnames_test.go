package client_test

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestAskNamesTheTopicsOfAGroup(t *testing.T) {
	type topic struct {
		name string
		id   kwire.UUID
	}
	orders, deleted := kwire.UUID{1}, kwire.UUID{2}
	named, unnamed := []topic{{"orders", orders}, {"", deleted}}, []topic{{"", orders}, {"", deleted}}
	gone := kerror.UnknownTopicId.Err()

	for name, test := range map[string]struct {
		topics           []kafka.OffsetFetchRequestTopics
		limits           kapi.Versions
		hangUps, lookups int32
		want             []topic
		err              error
	}{
		"all topics":      {lookups: 1, want: named, err: gone},
		"lost connection": {hangUps: 1, lookups: 2, want: named, err: gone},
		"failed lookup":   {hangUps: 100, lookups: 4, want: unnamed, err: gone},
		"by ID": {
			topics: []kafka.OffsetFetchRequestTopics{{TopicId: orders}, {TopicId: deleted}},
			want:   unnamed,
		},
		"by name and ID": {
			topics: []kafka.OffsetFetchRequestTopics{{TopicId: deleted}, {Name: "orders", TopicId: orders}},
			want:   named,
		},
		"old Metadata": {limits: kapi.Versions{kafka.KeyMetadata: {Highest: 11}}, err: kwire.ErrUnsupportedVersion},
		"old OffsetFetch": {
			limits: kapi.Versions{kafka.KeyOffsetFetch: {Highest: 9}},
			want:   []topic{{name: "orders"}, {name: "old"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork()
			on(n, func(_ int32, _ *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
				for i := range resp.Groups {
					resp.Groups[i].Topics = []kafka.OffsetFetchResponseTopics{
						{Name: "orders", TopicId: orders},
						{Name: "old", TopicId: deleted, Partitions: make([]kafka.OffsetFetchResponsePartitions, 1)},
					}
				}
				return nil
			})

			var lookups atomic.Int32
			coordinator := &n.brokers[1] // no other broker knows the IDs
			kapi.Handle(coordinator, func(_ *Header, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
				if lookups.Add(1) <= test.hangUps {
					return ErrHangUp
				}
				if len(req.Topics) != 2 {
					t.Errorf("looked up %d topics, want 2", len(req.Topics))
				}
				resp.Topics = []kafka.MetadataResponseTopic{
					{TopicId: deleted, ErrorCode: kerror.UnknownTopicId},
					{TopicId: orders, Name: kwire.StringOf("orders")},
				}
				return nil
			})

			c := n.connect(t, 1)
			c.Limits = test.limits
			req := &kafka.OffsetFetchRequest{Groups: []kafka.OffsetFetchRequestGroup{
				{GroupId: "a1", Topics: test.topics},
				{GroupId: "b1", Topics: test.topics},
			}}
			resp, err := kapi.Ask(t.Context(), c, req)

			WantError(t, err, test.err)
			for i := 0; resp != nil && i < len(req.Groups); i++ {
				var got []topic
				for _, result := range resp.Groups[i].Topics {
					got = append(got, topic{result.Name, result.TopicId})
				}
				if !slices.Equal(got, test.want) {
					t.Errorf("group %d has topics %v, want %v", i, got, test.want)
				}
			}
			if got := lookups.Load(); got != test.lookups {
				t.Errorf("got %d lookups, want %d", got, test.lookups)
			}
		})
	}
}

func TestTopicNamesAfterCoordinatorFails(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
		resp.Groups[0].Topics = []kafka.OffsetFetchResponseTopics{{TopicId: kwire.UUID{1}}}
		return nil
	})

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	on(n, func(node int32, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		switch node {
		case 0:
			resp.Topics[0].Name = kwire.StringOf("orders")
		case 1:
			resp.ErrorCode = kerror.UnknownServerError
		case 2:
			cancel()
			return ErrHangUp
		}
		return nil
	})
	c := n.connect(t, 0)

	req := &kafka.OffsetFetchRequest{Groups: []kafka.OffsetFetchRequestGroup{{GroupId: "g1"}}}
	if got := Must(kapi.Ask(ctx, c, req)).Groups[0].Topics[0].Name; got != "orders" {
		t.Errorf("got name %q, want orders from another broker", got)
	}

	req.Groups[0].GroupId = "g2"
	WantError(t, ErrOf(kapi.Ask(ctx, c, req)), context.Canceled)
}

func TestAskNamesCommittedTopics(t *testing.T) {
	a, b := kwire.UUID{1}, kwire.UUID{2}
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.OffsetCommitRequest, resp *kafka.OffsetCommitResponse) error {
		slices.Reverse(resp.Topics)
		return nil
	})
	on(n, func(int32, *kafka.TxnOffsetCommitRequest, *kafka.TxnOffsetCommitResponse) error { return nil })
	c := n.connect(t, 0)

	topics := []kafka.OffsetCommitRequestTopic{{Name: "a", TopicId: a}, {Name: "b", TopicId: b}}
	got := Must(kapi.Ask(t.Context(), c, &kafka.OffsetCommitRequest{GroupId: "g1", Topics: topics})).Topics
	if got[0].TopicId != b || got[0].Name != "b" || got[1].Name != "a" {
		t.Errorf("OffsetCommit: got %+v, want b and a with names and IDs", got)
	}

	txn := &kafka.TxnOffsetCommitRequest{
		GroupId: "g1",
		Topics:  []kafka.TxnOffsetCommitRequestTopic{{Name: "a", TopicId: a}},
	}
	if got := Must(kapi.Ask(t.Context(), c, txn)).Topics[0]; got.TopicId != a || got.Name != "a" {
		t.Errorf("TxnOffsetCommit: got %+v, want a with name and ID", got)
	}
}
