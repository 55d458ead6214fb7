package fakebroker

import (
	"slices"
	"time"

	"github.com/kgen-go/kgen/gen/groupcoordinator"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func (b *Broker) describeGroups(h *kafka.RequestHeader, req *kafka.DescribeGroupsRequest, resp *kafka.DescribeGroupsResponse) error {
	for i, group := range req.Groups {
		answer := &resp.Groups[i]
		answer.GroupState, answer.ProtocolType = b.groupState(group), b.protocols[group]
		if answer.GroupState == stateDead && h.RequestApiVersion >= 6 {
			answer.ErrorCode = kerror.GroupIdNotFound
		}
		if !b.hasMember[group] {
			continue
		}

		joined, m := b.members[group], kwire.Add(&answer.Members)
		m.MemberId, m.GroupInstanceId, m.ClientId = memberID, joined.instanceID, joined.clientID
		if answer.GroupState == stateStable {
			answer.ProtocolData = joined.protocol.Name
			m.MemberMetadata, m.MemberAssignment = joined.protocol.Metadata, b.assignments[group]
		}
	}
	return nil
}

func (b *Broker) offsetDelete(_ *kafka.RequestHeader, req *kafka.OffsetDeleteRequest, resp *kafka.OffsetDeleteResponse) error {
	switch {
	case req.GroupId == "":
		return kerror.InvalidGroupId.Err()
	case b.groupState(req.GroupId) == stateDead:
		return kerror.GroupIdNotFound.Err()
	case b.hasMember[req.GroupId] && b.protocols[req.GroupId] != "consumer":
		return kerror.NonEmptyGroup.Err()
	}

	for i, asked := range req.Topics {
		for j, p := range asked.Partitions {
			t, code := b.adminTopic(kafka.KeyOffsetDelete, asked.Name, p.PartitionIndex)
			if code == kerror.None && b.isSubscribed(req.GroupId, asked.Name) {
				code = kerror.GroupSubscribedToTopic
			}
			if code != kerror.None {
				resp.Topics[i].Partitions[j].ErrorCode = code
				continue
			}

			if err := b.deleteCommit(req.GroupId, t, p.PartitionIndex); err != nil {
				return err
			}
		}
	}
	return nil
}

// isSubscribed reports whether a group has a member that subscribes to a topic. Kafka reads
// every subscription as version 0, and takes an unreadable one to include all topics.
func (b *Broker) isSubscribed(group, topic string) bool {
	if !b.hasMember[group] {
		return false
	}

	const versionSize = 2
	var subscription kafka.ConsumerProtocolSubscription
	data := b.members[group].protocol.Metadata
	isReadable := len(data) >= versionSize && subscription.DecodeWith(data[versionSize:], 0, kwire.Lenient) == nil
	return !isReadable || slices.Contains(subscription.Topics, topic)
}

func (b *Broker) deleteCommit(group string, t *topic, index int32) error {
	key := commitKey{group, t.id, index}
	if _, found := b.commits[key]; !found {
		return nil
	}

	delete(b.commits, key)
	stored := &groupcoordinator.OffsetCommitKey{Group: group, Topic: t.name, Partition: index}
	return b.appendOffset(stored, nil, time.Now().UnixMilli())
}
