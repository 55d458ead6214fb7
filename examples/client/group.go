package client

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

const (
	protocolType = "consumer"
	protocolName = "all-to-leader"
)

// Key types for FindCoordinator.
const (
	GroupKey       = 0 // a group ID
	TransactionKey = 1 // a transactional ID
)

// FindCoordinator returns the ID of the broker that coordinates the group or
// transactional producer with the given key.
func (c *Client) FindCoordinator(keyType int8, key string) (node int32, err error) {
	req := kafka.NewFindCoordinatorRequest()
	req.KeyType = keyType
	version, err := c.Version(kafka.KeyFindCoordinator)
	if err != nil {
		return 0, err
	}
	if version >= 4 {
		req.CoordinatorKeys = []string{key}
	} else {
		req.Key = key
	}

	resp := kafka.NewFindCoordinatorResponse()
	if err := c.Do(req, resp); err != nil {
		return 0, err
	}

	if version < 4 {
		return resp.NodeId, resp.ErrorCode.Err()
	}
	if len(resp.Coordinators) != 1 {
		return 0, errMissing
	}
	return resp.Coordinators[0].NodeId, resp.Coordinators[0].ErrorCode.Err()
}

// JoinGroup makes the client a member of a classic consumer group.
func (c *Client) JoinGroup(group string, topics ...string) (*kafka.JoinGroupResponse, error) {
	subscription := kafka.NewConsumerProtocolSubscription()
	subscription.Topics = topics
	metadata, err := kwire.AppendVersioned(nil, subscription, 1)
	if err != nil {
		return nil, err
	}

	req := kafka.NewJoinGroupRequest()
	req.GroupId, req.SessionTimeoutMs, req.RebalanceTimeoutMs = group, timeoutMs, timeoutMs
	req.ProtocolType = protocolType
	protocol := kwire.Add(&req.Protocols)
	protocol.Name, protocol.Metadata = protocolName, metadata

	resp := kafka.NewJoinGroupResponse()
	if err := c.Do(req, resp); err != nil {
		return nil, err
	}
	if resp.ErrorCode == kerror.MemberIdRequired { // from version 4 on
		req.MemberId = resp.MemberId
		if err := c.Do(req, resp); err != nil {
			return nil, err
		}
	}
	return resp, resp.ErrorCode.Err()
}

// SyncGroup assigns partition 0 of each topic to the client, which must be the group's
// leader and only member, and returns the assignment from the group.
func (c *Client) SyncGroup(
	group string, joined *kafka.JoinGroupResponse, topics ...string,
) (*kafka.ConsumerProtocolAssignment, error) {
	assignment := kafka.NewConsumerProtocolAssignment()
	for _, topic := range topics {
		t := kwire.Add(&assignment.AssignedPartitions)
		t.Topic, t.Partitions = topic, []int32{0}
	}
	content, err := kwire.AppendVersioned(nil, assignment, 0)
	if err != nil {
		return nil, err
	}

	req := kafka.NewSyncGroupRequest()
	req.GroupId, req.GenerationId, req.MemberId = group, joined.GenerationId, joined.MemberId
	req.ProtocolType, req.ProtocolName = kwire.StringOf(protocolType), kwire.StringOf(protocolName)
	member := kwire.Add(&req.Assignments)
	member.MemberId, member.Assignment = joined.MemberId, content

	resp := kafka.NewSyncGroupResponse()
	if err := c.Do(req, resp); err != nil {
		return nil, err
	}
	if err := resp.ErrorCode.Err(); err != nil {
		return nil, err
	}
	if len(resp.Assignment) == 0 {
		return nil, errMissing
	}

	got := kafka.NewConsumerProtocolAssignment()
	_, err = kwire.DecodeVersioned(resp.Assignment, got)
	return got, err
}

// Heartbeat keeps the client in a classic group.
func (c *Client) Heartbeat(group string, joined *kafka.JoinGroupResponse) error {
	req := kafka.NewHeartbeatRequest()
	req.GroupId, req.GenerationId, req.MemberId = group, joined.GenerationId, joined.MemberId
	resp := kafka.NewHeartbeatResponse()
	if err := c.Do(req, resp); err != nil {
		return err
	}
	return resp.ErrorCode.Err()
}

// LeaveGroup removes a member from a classic group.
func (c *Client) LeaveGroup(group, member string) error {
	req := kafka.NewLeaveGroupRequest()
	req.GroupId = group
	version, err := c.Version(kafka.KeyLeaveGroup)
	if err != nil {
		return err
	}
	if version >= 3 {
		kwire.Add(&req.Members).MemberId = member
	} else {
		req.MemberId = member
	}

	resp := kafka.NewLeaveGroupResponse()
	if err := c.Do(req, resp); err != nil {
		return err
	}

	if err := resp.ErrorCode.Err(); err != nil {
		return err
	}
	if len(resp.Members) > 0 { // from version 3 on
		return resp.Members[0].ErrorCode.Err()
	}
	return nil
}

// InitProducerID registers a transactional producer and returns its ID and epoch.
func (c *Client) InitProducerID(transactionalID string) (*kafka.InitProducerIdResponse, error) {
	req := kafka.NewInitProducerIdRequest()
	req.TransactionalId, req.TransactionTimeoutMs = kwire.StringOf(transactionalID), timeoutMs
	resp := kafka.NewInitProducerIdResponse()
	if err := c.Do(req, resp); err != nil {
		return nil, err
	}
	return resp, resp.ErrorCode.Err()
}

// ConsumerHeartbeat sends a heartbeat in the KIP-848 consumer protocol. Pass
// epoch 0 to join the group, -1 to leave it, and otherwise the epoch from the
// last response.
func (c *Client) ConsumerHeartbeat(
	group, member string, epoch int32, topics ...string,
) (*kafka.ConsumerGroupHeartbeatResponse, error) {
	req := kafka.NewConsumerGroupHeartbeatRequest()
	req.GroupId, req.MemberId, req.MemberEpoch = group, member, epoch
	if epoch == 0 {
		req.RebalanceTimeoutMs, req.SubscribedTopicNames = timeoutMs, topics
		req.TopicPartitions = []kafka.ConsumerGroupHeartbeatRequestTopicPartitions{} // empty, not null: none so far
	}

	resp := kafka.NewConsumerGroupHeartbeatResponse()
	if err := c.Do(req, resp); err != nil {
		return nil, err
	}
	return resp, resp.ErrorCode.Err()
}
