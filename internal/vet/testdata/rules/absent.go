package rules

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

type heartbeat = kafka.HeartbeatRequest // GroupInstanceId is new in version 3

func absentFields(id kwire.NullString, old bool) {
	literal := heartbeat{GroupInstanceId: kwire.StringOf("")} // want HeartbeatRequest.GroupInstanceId is not in version 2 (only in 3-4)
	literal.Encode(nil, 2)
	if old {
		req := kafka.NewHeartbeatRequest()
		req.GroupInstanceId = id // want [absent] no fix
		kafka.AppendRequest(nil, 1, "", req, 0)
	}

	p := kafka.NewFetchRequestPartition()
	p.LastFetchedEpoch = 0 // want [absent]
	fetch := kafka.NewFetchRequest()
	fetch.Topics = []kafka.FetchRequestTopic{{Partitions: []kafka.FetchRequestPartition{*p}}}
	fetch.Encode(nil, 11)
}

func defaultOrIgnorable(other *heartbeat) {
	(&heartbeat{GroupInstanceId: kwire.NullString{}}).Encode(nil, 2)
	(&heartbeat{GroupInstanceId: other.GroupInstanceId}).Encode(nil, 2)

	fetch := kafka.NewFetchRequest()
	fetch.RackId = "ignorable"
	fetch.ForgottenTopicsData = nil
	fetch.ReplicaState = &kafka.FetchRequestReplicaState{ReplicaId: -1, ReplicaEpoch: -1}
	fetch.Encode(nil, 4)

	metadata := kafka.MetadataRequest{AllowAutoTopicCreation: true, IncludeTopicAuthorizedOperations: false}
	metadata.Encode(nil, 1)
}

func notEncodedThatWay(id kwire.NullString, static bool) {
	current := heartbeat{GroupInstanceId: id}
	current.Encode(nil, 3)

	trimmed := heartbeat{GroupInstanceId: id}
	kreflect.Trim(&trimmed, 2)
	trimmed.Encode(nil, 2)

	kapi.OldForm(&kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"g"}}, 3).Encode(nil, 3)

	cleared := heartbeat{GroupInstanceId: id}
	cleared.GroupInstanceId = kwire.NullString{}
	cleared.Encode(nil, 2)

	var conditional, afterward heartbeat
	if static {
		conditional.GroupInstanceId = id
	}
	conditional.Encode(nil, 2)
	afterward.Encode(nil, 2)
	afterward.GroupInstanceId = id

	either := heartbeat{GroupInstanceId: id}
	if id.Valid {
		either.Encode(nil, 3)
	} else {
		either.Encode(nil, 2)
	}
}

func dependsOnConstant() {
	const version = 2
	var id kwire.NullString
	if version >= 3 {
		id = kwire.StringOf("a")
	}
	(&heartbeat{GroupInstanceId: id}).Encode(nil, version)
}

func topicNames(version int16) {
	type topic = kafka.ProduceRequestTopicProduceData // version 13 replaces Name with TopicId

	named := topic{Name: "orders"} // want ProduceRequestTopicProduceData.Name is only in versions 3-12, so the topic is lost; set TopicId too
	(&kafka.ProduceRequest{TopicData: []topic{named}}).Encode(nil, 13)

	var assigned topic // want [absent]
	assigned.Name = "orders"
	kafka.AppendRequest(nil, 1, "", &kafka.ProduceRequest{TopicData: []topic{assigned}}, 13)

	(&kafka.ProduceRequest{TopicData: []topic{{Name: "orders"}}}).Encode(nil, 12)
	(&kafka.ProduceRequest{TopicData: []topic{{Name: "orders"}}}).Encode(nil, version)
}

func topicIDs(id kwire.UUID) {
	type topic = kafka.OffsetCommitResponseTopic // version 10 replaces Name with TopicId

	(&kafka.OffsetCommitResponse{Topics: []topic{{Name: "orders", TopicId: id}}}).Encode(nil, 10)

	copied := topic{Name: "orders"}
	copy(copied.TopicId[:], id[:])
	(&kafka.OffsetCommitResponse{Topics: []topic{copied}}).Encode(nil, 10)

	replaced := kafka.OffsetCommitResponse{Topics: []topic{{Name: "orders"}}}
	replaced.Topics[0] = topic{TopicId: id}
	replaced.Encode(nil, 10)
}
