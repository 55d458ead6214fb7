package rules

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

func addSetsDefaults() {
	req := kafka.NewFetchRequest()
	topic := kwire.Add(&req.Topics)
	topic.Topic = "orders"
	kwire.Add(&topic.Partitions).FetchOffset = 42
	send(req)

	copied := *kwire.Add(&topic.Partitions)
	copied.Partition = 1
}

func addKeepsHarmfulDefaults() {
	req := kafka.NewCreatePartitionsRequest()
	kwire.Add(&req.Topics).Count = 3 // want CreatePartitionsRequestTopic.Assignments is never set
	send(req)

	var list []kafka.CreatePartitionsRequestTopic
	topic := kwire.Add(&list) // want [unset]
	topic.Count = 3
}

func addTopic(req *kafka.CreatePartitionsRequest) *kafka.CreatePartitionsRequestTopic {
	return kwire.Add(&req.Topics)
}

func addThenSet(a, b, c *kafka.CreatePartitionsRequest) {
	kwire.Add(&a.Topics).Assignments = nil

	kwire.Add(&b.Topics).Count = 3
	b.Topics[0].Assignments = nil

	addTopic(c).Assignments = nil
}

func addAbsentFields() {
	fetch := kafka.NewFetchRequest()
	topic := kwire.Add(&fetch.Topics)
	kwire.Add(&topic.Partitions).LastFetchedEpoch = 0 // want LastFetchedEpoch is not in version 11
	p := kwire.Add(&topic.Partitions)
	p.LastFetchedEpoch = 0 // want [absent]
	fetch.Encode(nil, 11)

	old := kafka.NewOffsetFetchRequest()
	kwire.Add(&old.Groups).GroupId = "g" // want OffsetFetchRequest.Groups is not in version 7
	old.Encode(nil, 7)

	// The nil Topics counts as unset.
	current := kafka.OffsetFetchRequest{Topics: nil}
	kwire.Add(&current.Groups).GroupId = "g"
	current.Encode(nil, 8)
}

func addTopicName() {
	req := kafka.NewProduceRequest()
	topic := kwire.Add(&req.TopicData) // want so the topic is lost
	topic.Name = "orders"
	req.Encode(nil, 13)
}

func findThenSet(req *kafka.CreatePartitionsRequest) {
	kwire.Add(&req.Topics).Name = "orders"
	req.FindTopic("orders").Assignments = nil
}

func addThenOverwrite(req *kafka.CreatePartitionsRequest, complete kafka.CreatePartitionsRequestTopic) {
	*kwire.Add(&req.Topics) = complete
}

func addThenLoseDefaults(topic *kafka.ListOffsetsRequestTopic) {
	*kwire.Add(&topic.Partitions) = partition{}             // want CurrentLeaderEpoch: -1 [default] fix
	*kwire.Add(&topic.Partitions) = partition{Timestamp: 1} // want CurrentLeaderEpoch: -1
	*kwire.Add(&topic.Partitions) = *kafka.NewListOffsetsRequestPartition()
}
