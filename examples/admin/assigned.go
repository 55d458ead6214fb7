package main

import (
	"context"
	"errors"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// assigned returns the partitions that are assigned to the members of a consumer group.
// It returns none for other kinds of groups. A Kafka Streams application with
// group.protocol=streams commits offsets too, but its assignments need StreamsGroupDescribe.
func assigned(ctx context.Context, cluster *kapi.Cluster, groupID string) ([]partition, error) {
	// This API describes only the groups that use the new consumer protocol. The fake broker lacks it.
	req := kafka.NewConsumerGroupDescribeRequest()
	req.GroupIds = []string{groupID}
	resp, err := kapi.Ask(ctx, cluster, req)
	lacksAPI := errors.Is(err, kwire.ErrUnsupportedVersion) || errors.Is(err, kerror.UnsupportedVersion.Err())
	if lacksAPI || errors.Is(err, kerror.GroupIdNotFound.Err()) {
		return assignedClassic(ctx, cluster, groupID)
	}
	if err != nil {
		return nil, err
	}

	var list []partition
	for _, member := range resp.Groups[0].Members {
		for _, t := range member.Assignment.TopicPartitions {
			for _, index := range t.Partitions {
				list = append(list, partition{t.TopicName, index})
			}
		}
	}
	return list, nil
}

func assignedClassic(ctx context.Context, cluster *kapi.Cluster, groupID string) ([]partition, error) {
	req := kafka.NewDescribeGroupsRequest()
	req.Groups = []string{groupID}
	resp, err := kapi.Ask(ctx, cluster, req)
	if errors.Is(err, kerror.GroupIdNotFound.Err()) { // a streams group, a share group or an unknown one
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	var list []partition
	for _, member := range resp.Groups[0].Members {
		// The assignment is empty during a rebalance. Other kinds of groups have their own formats;
		// examples/_members reads that of Kafka Connect.
		if len(member.MemberAssignment) == 0 || resp.Groups[0].ProtocolType != "consumer" {
			continue
		}

		var assignment kafka.ConsumerProtocolAssignment
		if _, err := kwire.DecodeVersioned(member.MemberAssignment, &assignment); err != nil {
			return nil, err
		}
		for _, t := range assignment.AssignedPartitions {
			for _, index := range t.Partitions {
				list = append(list, partition{t.Topic, index})
			}
		}
	}
	return list, nil
}
