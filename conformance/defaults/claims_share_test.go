package defaults

import (
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/gen/sharecoordinator"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
)

var shareClaims = []claim{
	{
		name: "UnknownShareGroupHasNoError",
		quotes: []quote{
			{"DescribeShareGroupOffsetsResponse", "reports no error for an unknown group"},
			{"DescribeShareGroupOffsetsResponse", "the group has no topics, or StartOffset -1 in each requested partition"},
		},
		run:  describeUnknownShareGroup,
		want: "0 topics, offset -1",
	},
	{
		name: "ShareMemberRejoinsWithTopics",
		quotes: []quote{
			{"ShareGroupHeartbeatRequest.SubscribedTopicNames", "required whenever MemberEpoch is 0"},
		},
		run:  rejoinWithoutTopics,
		want: "unset: INVALID_REQUEST, set: NONE",
	},
	{
		name: "ShareAcknowledgeOpensNoSession",
		quotes: []quote{
			{"ShareAcknowledgeRequest.ShareSessionEpoch", "counted together with ShareFetch requests"},
			{"ShareAcknowledgeRequest.ShareSessionEpoch", "Only ShareFetch opens a session, so 0 is rejected"},
		},
		run:  acknowledgeWithEpochZero,
		want: "epoch 0: INVALID_SHARE_SESSION_EPOCH, the next epoch: NONE",
	},
	{
		name: "DeadLettersHaveTheirOwnState",
		quotes: []quote{
			{"ShareUpdateValue.StateBatches.DeliveryState", "3 on the way to the dead-letter topic"},
			{"ShareSnapshotValue.StateBatches.DeliveryState", "3 on the way to the dead-letter topic"},
			{"ReadShareGroupStateResponse.Results.Partitions.StateBatches.DeliveryState", "3 on the way to the dead-letter topic"},
			{"WriteShareGroupStateRequest.Topics.Partitions.StateBatches.DeliveryState", "3 on the way to the dead-letter topic"},
		},
		run:  rejectToDeadLetterTopic,
		want: "states [3 4]",
	},
}

func describeUnknownShareGroup(c *client) string {
	c.findCoordinator(kenum.CoordinatorTypeGroup)
	req := kafka.NewDescribeShareGroupOffsetsRequest()
	group := kwire.Add(&req.Groups)
	group.GroupId, group.Topics = c.name, nil
	all := call(c, req).Groups[0].Topics

	entry := kwire.Add(&group.Topics)
	entry.TopicName, entry.Partitions = c.newTopic().name, []int32{0}
	requested := call(c, req).Groups[0].Topics[0].Partitions[0]
	return fmt.Sprintf("%d topics, offset %d", len(all), requested.StartOffset)
}

func rejoinWithoutTopics(c *client) string {
	tp := c.newTopic()
	c.findCoordinator(kenum.CoordinatorTypeGroup)
	req := kafka.NewShareGroupHeartbeatRequest()
	req.GroupId, req.MemberId, req.SubscribedTopicNames = c.name, tp.id.String(), []string{tp.name}
	call(c, req)

	lacking := *req
	lacking.SubscribedTopicNames = nil
	return unsetThenSet(c, &lacking, req)
}

// newRejection acquires the record at offset 0, and returns the request that rejects it.
func (c *client) newRejection() *kafka.ShareAcknowledgeRequest {
	c.t.Helper()
	const reject = 3
	session := c.newShareSession()

	req := kafka.NewShareAcknowledgeRequest()
	req.GroupId, req.MemberId, req.ShareSessionEpoch = session.GroupId, session.MemberId, session.ShareSessionEpoch
	entry := kwire.Add(&req.Topics)
	entry.TopicId = session.Topics[0].TopicId
	partition := kwire.Add(&entry.Partitions)
	kwire.Add(&partition.AcknowledgementBatches).AcknowledgeTypes = []int8{reject}
	return req
}

func acknowledgeWithEpochZero(c *client) string {
	req := c.newRejection()
	opening := *req
	opening.ShareSessionEpoch = 0
	return fmt.Sprintf("epoch 0: %v, the next epoch: %v", send(c, &opening).ErrorCode, send(c, req).ErrorCode)
}

// The coordinator logs the states that WriteShareGroupState sends it. Its snapshots and
// responses hold the same numbers, but only the updates show state 3 every time.
func rejectToDeadLetterTopic(c *client) string {
	deadLetters := c.newTopicNamed("dlq."+c.name, kafka.CreateTopicsRequestCreatableTopicConfig{
		Name:  "errors.deadletterqueue.group.enable",
		Value: kwire.StringOf("true"),
	})
	c.setConfig(kenum.ConfigResourceTypeGroup, c.name, "errors.deadletterqueue.topic.name", deadLetters.name)
	check(c.t, kapi.Err(send(c, c.newRejection())))

	const archived = 4
	c.until("the record is archived", func() bool { return slices.Contains(c.deliveryStates(), archived) })
	return fmt.Sprint("states ", c.deliveryStates())
}

// deliveryStates returns the successive states in the updates that the group has stored.
func (c *client) deliveryStates() (states []int8) {
	c.t.Helper()
	for _, r := range c.coordinatorLog("__share_group_state") {
		key, err := sharecoordinator.DecodeKey(r.Key)
		check(c.t, err)
		if update, ok := key.(*sharecoordinator.ShareUpdateKey); !ok || update.GroupId != c.name {
			continue
		}

		value, _, err := sharecoordinator.DecodeValue(key, r.Value)
		check(c.t, err)
		for _, batch := range value.(*sharecoordinator.ShareUpdateValue).StateBatches {
			states = append(states, batch.DeliveryState)
		}
	}
	return slices.Compact(states) // the broker may repeat a write
}
