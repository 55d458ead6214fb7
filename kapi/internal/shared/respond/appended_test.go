package respond

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// handled returns a draft in the newest version, after a handler has worked on it.
func handled[Resp kwire.Message](req kwire.Message, handle func(Resp)) Draft {
	var like Resp
	d := NewRules(kafka.Key(req.Info().APIKey), req, like).Start(req, req.Info().HighestStable())
	handle(d.Resp.(Resp))
	return d
}

// wantFields compares the fields of m that differ from their defaults.
func wantFields(t *testing.T, m kwire.Message, want string) {
	t.Helper()
	if diff := cmp.Diff(m.Info().Name+want, kreflect.Log(m).String()); diff != "" {
		t.Errorf("fields (-want +got):\n%s", diff)
	}
}

func TestAppendedResultsAreMerged(t *testing.T) {
	describe := func(groups ...string) kwire.Message { return &kafka.DescribeGroupsRequest{Groups: groups} }
	add := func(resp *kafka.DescribeGroupsResponse, group, state string, code kerror.Code) {
		g := kwire.Add(&resp.Groups)
		g.GroupId, g.GroupState, g.ErrorCode = group, state, code
	}
	failSecond := func(resp *kafka.DescribeGroupsResponse) {
		resp.Groups[0].GroupState = "Stable"
		add(resp, "a", "", kerror.NotCoordinator)
	}

	offsets := &kafka.OffsetFetchRequest{Groups: []kafka.OffsetFetchRequestGroup{
		{GroupId: "g", Topics: []kafka.OffsetFetchRequestTopics{{Name: "t", PartitionIndexes: []int32{1}}}},
	}}
	quorum := &kafka.DescribeQuorumRequest{Topics: []kafka.DescribeQuorumRequestTopicData{
		{TopicName: "t", Partitions: []kafka.DescribeQuorumRequestPartitionData{{PartitionIndex: 1}}},
	}}

	for name, test := range map[string]struct {
		draft Draft
		want  string
	}{
		"unrequested_item_stays": {
			handled(describe("a"), func(resp *kafka.DescribeGroupsResponse) { add(resp, "b", "Empty", 0) }),
			`{Groups: [{GroupId: "a"}, {GroupId: "b", GroupState: "Empty"}]}`,
		},
		"two_successes_stay": {
			handled(describe("a"), func(resp *kafka.DescribeGroupsResponse) {
				resp.Groups[0].GroupState = "Stable"
				add(resp, "a", "Empty", 0)
			}),
			`{Groups: [{GroupId: "a", GroupState: "Stable"}, {GroupId: "a", GroupState: "Empty"}]}`,
		},
		"blank_result_is_dropped": {
			handled(describe("a"), func(resp *kafka.DescribeGroupsResponse) {
				resp.Groups[0].GroupState = "Stable"
				add(resp, "a", "", 0)
			}),
			`{Groups: [{GroupId: "a", GroupState: "Stable"}]}`,
		},
		"repeated_item_keeps_each_result": {
			handled(describe("a", "a", "b"), func(resp *kafka.DescribeGroupsResponse) { add(resp, "b", "Stable", 0) }),
			`{Groups: [{GroupId: "a"}, {GroupId: "a"}, {GroupId: "b", GroupState: "Stable"}]}`,
		},
		"failure_replaces_success": {
			handled(describe("a"), failSecond),
			`{Groups: [{ErrorCode: NOT_COORDINATOR, GroupId: "a"}]}`,
		},
		"group_keeps_its_first_failure": {
			handled(offsets, func(resp *kafka.OffsetFetchResponse) {
				resp.Groups[0].ErrorCode = kerror.NotCoordinator
				resp.Groups = append(resp.Groups, kafka.OffsetFetchResponseGroup{GroupId: "g", ErrorCode: kerror.GroupIdNotFound})
			}),
			`{Groups: [{GroupId: "g", ErrorCode: NOT_COORDINATOR}]}`,
		},
		"partition_is_not_matched_by_its_leader": {
			handled(quorum, func(resp *kafka.DescribeQuorumResponse) {
				p := kwire.Add(&resp.Topics[0].Partitions)
				p.PartitionIndex, p.LeaderId = 1, 7
			}),
			`{Topics: [{TopicName: "t", Partitions: [{PartitionIndex: 1, LeaderId: 7}]}]}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			resp, err := test.draft.Finish(nil, false)

			if err != nil {
				t.Fatal(err)
			}
			wantFields(t, resp, test.want)
		})
	}
}
