package rules

import (
	"encoding/json"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
)

type (
	leader   = kafka.MetadataResponsePartition
	endTxn   = kafka.EndTxnResponse
	txnStore interface{ load(*endTxn) }
)

func newLeader(id int32) leader {
	var p leader // want LeaderEpoch: -1
	p.PartitionIndex = id
	return p
}

func newOfflineLeader() *leader {
	p := &leader{} // want LeaderEpoch: -1
	p.ErrorCode = 5
	return p
}

func storedByIndex(topic *kafka.MetadataResponseTopic) {
	topic.Partitions = make([]leader, 3)
	topic.Partitions[0] = newLeader(0)
	topic.Partitions[1] = newLeader(1)
	offline := newOfflineLeader()
	topic.Partitions[2] = *offline
}

func orElse(p, fallback leader) leader {
	if p.ErrorCode != 0 {
		return fallback
	}
	return p
}

func replacedByOwnResult(fallback leader) {
	var p leader
	p.ErrorCode = 5
	p = orElse(p, fallback)
}

func tryCommit(*endTxn) bool { return false }

func lostAfterHelper(reply func(*endTxn)) {
	resp := &endTxn{} // want omits the defaults ProducerId: -1, ProducerEpoch: -1 [default] fix
	if !tryCommit(resp) {
		resp.ErrorCode = 15
	}
	reply(resp)
}

func restore(store txnStore, resp *endTxn) { store.load(resp) }

func helperMayDecode(store txnStore) {
	resp := &endTxn{}
	restore(store, resp)
	resp.ErrorCode = 15
}

func outlined(req *kafka.MetadataRequest) {
	var resp kafka.MetadataResponse
	kreflect.OutlineAll(&resp, req)
	resp.ThrottleTimeMs = 1
	send(&resp)
}

func namesNodeZero() {
	send(&kafka.MetadataResponse{ClusterAuthorizedOperations: 0})                         // want MetadataResponse.ControllerId is never set, so it names node 0; set it to a node's ID, or to the default -1 for none [default] no fix
	send(&kafka.DescribeClusterResponse{ClusterAuthorizedOperations: 0, EndpointType: 1}) // want names node 0
	_ = kafka.FetchResponseLeaderIdAndEpoch{LeaderEpoch: 1}                               // want names node 0
	_ = kafka.ProduceResponseLeaderIdAndEpoch{LeaderEpoch: 1}                             // want names node 0
	_ = kafka.UpdateRaftVoterResponseCurrentLeader{LeaderEpoch: 1}                        // want names node 0
}

func needsSource() {
	_ = kafka.CreateTopicsResponseCreatableTopicConfigs{Name: "retention.ms"} // want CreateTopicsResponseCreatableTopicConfigs.ConfigSource is never set, and Java's admin client rejects the default -1, and in CreateTopics also 0; set it to the setting's source, such as 1 if it was set for the topic, or 5 if it is a default [default] no fix
	_ = kafka.DescribeConfigsResponseResourceResult{Name: "retention.ms"}     // want or 5 if it is a default [default] no fix

	_ = kafka.CreateTopicsResponseCreatableTopicConfigs{Name: "retention.ms", ConfigSource: 1}
	_ = kafka.DescribeConfigsResponseResourceResult{Name: "retention.ms", ConfigSource: 5}
}

func needsCount() {
	_ = kafka.CreateTopicsResponseCreatableTopicResult{ReplicationFactor: 1} // want CreateTopicsResponseCreatableTopicResult.NumPartitions is never set, so it is 0; set it to the actual number in a successful result, and to the default -1 in a failed one [default] no fix
	_ = kafka.CreateTopicsResponseCreatableTopicResult{NumPartitions: 1}     // want ReplicationFactor is never set, so it is 0; set it to the actual number in a successful result, and to the default -1 in a failed one [default] no fix

	_ = kafka.CreateTopicsResponseCreatableTopicResult{NumPartitions: 1, ReplicationFactor: 1}
	_ = kafka.CreateTopicsResponseCreatableTopicResult{ErrorCode: 36, NumPartitions: -1, ReplicationFactor: -1}
}

func addSlot(topic *kafka.MetadataResponseTopic) {
	topic.Partitions = append(topic.Partitions, leader{})
}

func slotIsReplaced(topic *kafka.MetadataResponseTopic, known leader) {
	addSlot(topic)
	var slot *leader
	slot = &topic.Partitions[0]
	*slot = known
}

func describe(isInternal bool) (*kafka.MetadataResponseTopic, error) {
	var topic kafka.MetadataResponseTopic // want TopicAuthorizedOperations
	topic.IsInternal = isInternal
	return &topic, nil
}

func appendedOrStoredByIndex(resp *kafka.MetadataResponse) {
	added, _ := describe(true)
	resp.Topics = append(resp.Topics, *added)
	stored, _ := describe(false)
	resp.Topics[0] = *stored
}

type (
	typedEnvelope struct{ Body *endTxn }
	anyEnvelope   struct{ Body any }
)

func unwrapTyped(data []byte, resp *endTxn) { json.Unmarshal(data, &typedEnvelope{Body: resp}) }
func unwrapAny(data []byte, body any)       { json.Unmarshal(data, &anyEnvelope{Body: body}) }

func helperDecodesThroughEnvelope(data []byte, reply func(*endTxn)) {
	typed, untyped := &endTxn{}, &endTxn{}
	unwrapTyped(data, typed)
	unwrapAny(data, untyped)
	typed.ErrorCode, untyped.ErrorCode = 15, 15
	reply(typed)
	reply(untyped)
}

func pendingLeader(id int32) leader {
	var p leader
	p.PartitionIndex = id
	return p
}

func placeholderIsReplaced(list []leader) {
	list[0] = pendingLeader(0)
	final := kafka.NewMetadataResponsePartition()
	final.PartitionIndex = list[0].PartitionIndex
	list[0] = *final
}
