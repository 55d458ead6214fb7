package main

import (
	"slices"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func describeNew(_ *kapi.RequestHeader, req *kafka.ConsumerGroupDescribeRequest, resp *kafka.ConsumerGroupDescribeResponse) error {
	if req.GroupIds[0] != "new" {
		resp.Groups[0].ErrorCode = kerror.GroupIdNotFound
		return nil
	}
	topic := kwire.Add(&kwire.Add(&resp.Groups[0].Members).Assignment.TopicPartitions)
	topic.TopicName, topic.Partitions = "n", []int32{2}
	return nil
}

// Version 0, topic "c" with partition 5, and null user data.
var classicAssignment = []byte{0, 0, 0, 0, 0, 1, 0, 1, 'c', 0, 0, 0, 1, 0, 0, 0, 5, 255, 255, 255, 255}

func describeClassic(_ *kapi.RequestHeader, _ *kafka.DescribeGroupsRequest, resp *kafka.DescribeGroupsResponse) error {
	group := &resp.Groups[0]
	if group.GroupId == "streams" {
		group.ErrorCode = kerror.GroupIdNotFound
		return nil
	}

	group.ProtocolType = "consumer"
	kwire.Add(&group.Members) // without an assignment
	kwire.Add(&group.Members).MemberAssignment = classicAssignment
	return nil
}

func TestAssigned(t *testing.T) {
	for _, test := range []struct {
		name, group string
		hasNewAPI   bool
		want        []partition
	}{
		{"new protocol", "new", true, []partition{{"n", 2}}},
		{"classic group", "classic", true, []partition{{"c", 5}}},
		{"old broker", "classic", false, []partition{{"c", 5}}},
		{"streams group", "streams", true, nil},
	} {
		t.Run(test.name, func(t *testing.T) {
			broker := fakebroker.NewUnstarted()
			kapi.Handle(&broker.Server, describeClassic)
			if test.hasNewAPI {
				kapi.Handle(&broker.Server, describeNew)
			}

			got, err := assigned(t.Context(), start(t, broker), test.group)

			if err != nil || !slices.Equal(got, test.want) {
				t.Errorf("assigned() = %v, %v, want %v", got, err, test.want)
			}
		})
	}
}
