package defaults

import (
	"crypto/rand"
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

var topicTrials = map[string]trial{
	"MetadataRequest.AllowAutoTopicCreation": {askAboutMissingTopic, "the topic exists", "the topic is missing"},
	"DeleteTopicsRequest.Topics":             {deleteByOldField, "NONE, 2 partitions", "NONE, 0 partitions"},
	"DeleteTopicsRequest.TimeoutMs":          {deleteWithTimeout, "REQUEST_TIMED_OUT, 2 partitions", "NONE, 0 partitions"},
	"CreatePartitionsRequest.TimeoutMs":      {growWithTimeout, "REQUEST_TIMED_OUT, 2 partitions", "NONE, 3 partitions"},

	"CreatePartitionsRequest.Topics.Assignments":                    fails(kerror.InvalidReplicaAssignment, growWithAssignments),
	"AlterPartitionReassignmentsRequest.Topics.Partitions.Replicas": fails(kerror.NoReassignmentInProgress, reassign),

	"MetadataRequest.Topics":                           omits(metadataOfAll),
	"DescribeLogDirsRequest.Topics":                    omits(logDirsOfAll),
	"DescribeLogDirsRequest.Topics.Partitions":         omits(logDirsOfTopic),
	"ElectLeadersRequest.TopicPartitions":              omits(electAll),
	"ElectLeadersRequest.TopicPartitions.Partitions":   omits(electInTopic),
	"DescribeProducersRequest.Topics.PartitionIndexes": omits(producersOfTopic),
	"DescribeQuorumRequest.Topics":                     omits(describeQuorum),
}

// A topic has two partitions.
type topic struct {
	name string
	id   kwire.UUID
}

// newTopic creates a topic and waits until the broker leads its partitions.
func (c *client) newTopic(configs ...kafka.CreateTopicsRequestCreatableTopicConfig) topic {
	c.t.Helper()
	return c.newTopicNamed(rand.Text(), configs...)
}

func (c *client) newTopicNamed(name string, configs ...kafka.CreateTopicsRequestCreatableTopicConfig) topic {
	c.t.Helper()
	req := kafka.NewCreateTopicsRequest()
	req.TimeoutMs = ampleMs
	entry := kwire.Add(&req.Topics)
	entry.Name, entry.NumPartitions, entry.ReplicationFactor, entry.Configs = name, 2, 1, configs

	created := topic{name: entry.Name, id: call(c, req).Topics[0].TopicId}
	c.offset(created, 0, latest)
	c.offset(created, 1, latest)
	return created
}

// settle waits until the broker knows of all changes that the controller has made so far.
// It passes each change to all its parts, including the coordinators, before it takes the
// next one, so it is enough to wait for one more.
func (c *client) settle() { c.newTopic() }

// partitions returns the number of partitions of a topic, or 0 if it does not exist.
func (c *client) partitions(name string) int {
	req := kafka.NewMetadataRequest()
	req.AllowAutoTopicCreation = false
	kwire.Add(&req.Topics).Name = kwire.StringOf(name)
	return len(send(c, req).Topics[0].Partitions)
}

// afterChange describes the response to a change of a topic, and its effect.
func (c *client) afterChange(tp topic, resp kwire.Message) string {
	c.settle()
	return fmt.Sprintf("%v, %d partitions", firstCode(resp), c.partitions(tp.name))
}

func askAboutMissingTopic(c *client, set bool) string {
	req := kafka.NewMetadataRequest()
	kwire.Add(&req.Topics).Name = kwire.StringOf(c.name)
	if set {
		req.AllowAutoTopicCreation = false
	}
	send(c, req)

	exists := func() bool { return c.partitions(c.name) > 0 }
	if !set {
		c.until("the topic exists", exists) // the broker creates it in the background
	}
	c.settle()
	if exists() {
		return "the topic exists"
	}
	return "the topic is missing"
}

func deleteByOldField(c *client, set bool) string {
	tp := c.newTopic()
	req := kafka.NewDeleteTopicsRequest()
	req.TopicNames, req.TimeoutMs = []string{tp.name}, ampleMs
	if set {
		kwire.Add(&req.Topics).Name = kwire.StringOf(tp.name)
	}
	return c.afterChange(tp, send(c, req))
}

func deleteWithTimeout(c *client, set bool) string {
	tp := c.newTopic()
	req := kafka.NewDeleteTopicsRequest()
	kwire.Add(&req.Topics).Name = kwire.StringOf(tp.name)
	if set {
		req.TimeoutMs = ampleMs
	}
	return c.afterChange(tp, send(c, req))
}

func growWithTimeout(c *client, set bool) string {
	tp := c.newTopic()
	req := kafka.NewCreatePartitionsRequest()
	entry := kwire.Add(&req.Topics)
	entry.Name, entry.Count, entry.Assignments = tp.name, 3, nil
	if set {
		req.TimeoutMs = ampleMs
	}
	return c.afterChange(tp, send(c, req))
}

func growWithAssignments(c *client, set bool) kwire.Message {
	req := kafka.NewCreatePartitionsRequest()
	req.TimeoutMs = ampleMs
	entry := kwire.Add(&req.Topics)
	entry.Name, entry.Count = c.newTopic().name, 3
	if set {
		entry.Assignments = nil
	}
	return send(c, req)
}

// One node has no reassignment to cancel, so that effect has a citation.
func reassign(c *client, set bool) kwire.Message {
	req := kafka.NewAlterPartitionReassignmentsRequest()
	entry := kwire.Add(&req.Topics)
	entry.Name = c.newTopic().name
	partition := kwire.Add(&entry.Partitions)
	if set {
		partition.Replicas = []int32{1}
	}
	return send(c, req)
}

func metadataOfAll(c *client, set bool) bool {
	tp := c.newTopic()
	req := kafka.NewMetadataRequest()
	if set {
		req.Topics = nil
	}
	return slices.ContainsFunc(call(c, req).Topics, func(t kafka.MetadataResponseTopic) bool { return t.TopicId == tp.id })
}

func logDirsOfAll(c *client, set bool) bool {
	tp := c.newTopic()
	req := kafka.NewDescribeLogDirsRequest()
	if set {
		req.Topics = nil
	}
	return hasLog(call(c, req), tp)
}

func logDirsOfTopic(c *client, set bool) bool {
	tp := c.newTopic()
	req := kafka.NewDescribeLogDirsRequest()
	entry := kwire.Add(&req.Topics)
	entry.Topic = tp.name
	if set {
		entry.Partitions = []int32{0}
	}
	return hasLog(call(c, req), tp)
}

func hasLog(resp *kafka.DescribeLogDirsResponse, tp topic) bool {
	for _, t := range resp.Results[0].Topics {
		if t.Name == tp.name && len(t.Partitions) > 0 {
			return true
		}
	}
	return false
}

// For null, the controller lists each topic, but only the partitions that need an election.
func electAll(c *client, set bool) bool {
	tp := c.newTopic()
	req := kafka.NewElectLeadersRequest()
	if set {
		req.TopicPartitions = nil
	}
	for _, result := range call(c, req).ReplicaElectionResults {
		if result.Topic == tp.name {
			return true
		}
	}
	return false
}

func electInTopic(c *client, set bool) bool {
	req := kafka.NewElectLeadersRequest()
	entry := kwire.Add(&req.TopicPartitions)
	entry.Topic = c.newTopic().name
	if set {
		entry.Partitions = []int32{0}
	}

	resp := send(c, req) // a partition that is covered has ELECTION_NOT_NEEDED
	check(c.t, resp.ErrorCode.Err())
	return len(resp.ReplicaElectionResults) > 0 && len(resp.ReplicaElectionResults[0].PartitionResult) > 0
}

func producersOfTopic(c *client, set bool) bool {
	req := kafka.NewDescribeProducersRequest()
	entry := kwire.Add(&req.Topics)
	entry.Name = c.newTopic().name
	if set {
		entry.PartitionIndexes = []int32{0}
	}
	topics := call(c, req).Topics
	return len(topics) > 0 && len(topics[0].Partitions) > 0
}

func describeQuorum(c *client, set bool) bool {
	req := kafka.NewDescribeQuorumRequest()
	if set {
		entry := kwire.Add(&req.Topics)
		entry.TopicName = "__cluster_metadata"
		kwire.Add(&entry.Partitions).PartitionIndex = 0
	}
	return len(call(c, req).Topics) > 0
}
