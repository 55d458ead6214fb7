package messages_test

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// Since version 4 of CreateTopics (KIP-464), -1 is the broker's default for the number of
// partitions and replicas. Older brokers must not get it, unless the assignments replace it.
func TestDefaultSizeOfTopics(t *testing.T) {
	assigned := []kafka.CreateTopicsRequestCreatableReplicaAssignment{{BrokerIds: []int32{1}}}
	for _, test := range []struct {
		topic kafka.CreateTopicsRequestCreatableTopic
		isOld bool
	}{
		{kafka.CreateTopicsRequestCreatableTopic{NumPartitions: 1, ReplicationFactor: 1}, true},
		{kafka.CreateTopicsRequestCreatableTopic{NumPartitions: -1, ReplicationFactor: 1}, false},
		{kafka.CreateTopicsRequestCreatableTopic{NumPartitions: 1, ReplicationFactor: -1}, false},
		{kafka.CreateTopicsRequestCreatableTopic{NumPartitions: -1, ReplicationFactor: -1}, false},
		{kafka.CreateTopicsRequestCreatableTopic{
			NumPartitions:     -1,
			ReplicationFactor: -1,
			Assignments:       assigned,
		}, true},
	} {
		req := &kafka.CreateTopicsRequest{Topics: []kafka.CreateTopicsRequestCreatableTopic{
			{Name: "t", NumPartitions: 1, ReplicationFactor: 1},
			test.topic,
		}}

		for highest, possible := range map[int16]bool{3: test.isOld, 4: true} {
			version, err := kapi.Versions{kafka.KeyCreateTopics: {Lowest: 2, Highest: highest}}.Pick(req, nil)
			if (err == nil) != possible || err == nil && version != highest {
				t.Errorf("%+v to a broker with versions up to %d: got version %d, %v",
					test.topic, highest, version, err)
			}
		}
	}
}

// topicRequests maps requests for one topic to the first version that has IDs, not names.
func topicRequests(name string, id kwire.UUID) map[kwire.Message]int16 {
	groups := []kafka.OffsetFetchRequestGroup{{Topics: []kafka.OffsetFetchRequestTopics{{Name: name, TopicId: id}}}}
	return map[kwire.Message]int16{
		&kafka.FetchRequest{Topics: []kafka.FetchRequestTopic{{Topic: name, TopicId: id}}}:                       13,
		&kafka.FetchRequest{ForgottenTopicsData: []kafka.FetchRequestForgottenTopic{{Topic: name, TopicId: id}}}: 13,
		&kafka.ProduceRequest{TopicData: []kafka.ProduceRequestTopicProduceData{{Name: name, TopicId: id}}}:      13,
		&kafka.OffsetCommitRequest{Topics: []kafka.OffsetCommitRequestTopic{{Name: name, TopicId: id}}}:          10,
		&kafka.TxnOffsetCommitRequest{Topics: []kafka.TxnOffsetCommitRequestTopic{{Name: name, TopicId: id}}}:    6,
		&kafka.OffsetFetchRequest{Groups: groups}:                                                                10,
	}
}

func TestPickKeepsTopicNames(t *testing.T) {
	requests := topicRequests("t", kwire.UUID{})
	requests[&kafka.DeleteTopicsRequest{TopicNames: []string{"t"}}] = 6
	for req, idsFrom := range requests {
		if got, err := kapi.Ours().Pick(req, nil); got != idsFrom-1 || err != nil {
			t.Errorf("Pick(%T) = %d, %v; want %d", req, got, err, idsFrom-1)
		}
	}

	for req := range topicRequests("t", kwire.UUID{1}) {
		if got, err := kapi.Ours().Pick(req, nil); got != req.Info().HighestStable() || err != nil {
			t.Errorf("Pick(%T) with a name and an ID = %d, %v; want the highest version", req, got, err)
		}
	}
}

func TestPickKeepsTopicIDs(t *testing.T) {
	id := kwire.UUID{1}
	requests := topicRequests("", id)
	requests[&kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{{TopicId: id}}}] = 12
	requests[&kafka.DeleteTopicsRequest{Topics: []kafka.DeleteTopicsRequestDeleteTopicState{{TopicId: id}}}] = 6

	for req, idsFrom := range requests {
		key := kafka.Key(req.Info().APIKey)
		WantError(t, ErrOf(kapi.Versions{key: {Highest: idsFrom}}.Pick(req, nil)), nil)
		WantErrorText(t, ErrOf(kapi.Versions{key: {Highest: idsFrom - 1}}.Pick(req, nil)), "a topic without a name")
	}

	mixed := &kafka.FetchRequest{Topics: []kafka.FetchRequestTopic{{Topic: "t"}, {TopicId: id}}}
	WantError(t, ErrOf(kapi.Ours().Pick(mixed, nil)), kwire.ErrUnsupportedVersion)
}

func TestTopicNameIsNotDropped(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(*Header, *kafka.OffsetCommitRequest, *kafka.OffsetCommitResponse) error { return nil })
	req := &kafka.OffsetCommitRequest{Topics: []kafka.OffsetCommitRequestTopic{{Name: "orders"}}}
	WantLog(t, Must(kapi.Do(Serve(t, &s), req)), `{Topics: [{Name: "orders"}]}`)
}

func TestLegacyFieldLowersVersionOnlyWithoutList(t *testing.T) {
	broker := kapi.Versions{kafka.KeyDeleteTopics: {Highest: 6}}
	for want, topics := range map[int16][]kafka.DeleteTopicsRequestDeleteTopicState{
		5: nil,
		6: {{Name: kwire.StringOf("a")}},
	} {
		req := &kafka.DeleteTopicsRequest{TopicNames: []string{"a"}, Topics: topics}
		if got := Must(broker.Pick(req, nil)); got != want {
			t.Errorf("%v: got version %d, want %d", kapi.Log(req), got, want)
		}
	}
}

func TestPickKeepsUnlistedTopicNames(t *testing.T) {
	req := &kafka.DeleteTopicsRequest{
		TopicNames: []string{"a", "b"},
		Topics:     []kafka.DeleteTopicsRequestDeleteTopicState{{Name: kwire.StringOf("a")}},
	}
	if got := Must(kapi.Ours().Pick(req, nil)); got != 5 {
		t.Errorf("got version %d, want 5, the last with TopicNames", got)
	}

	req.Topics[0] = kafka.DeleteTopicsRequestDeleteTopicState{TopicId: kwire.UUID{1}}
	if got := Must(kapi.Ours().Pick(req, nil)); got != 6 {
		t.Errorf("with an ID: got version %d, want 6", got)
	}
}

// Kafka ignores all names in a Metadata request that has a topic ID.
func TestPickKeepsMetadataNamesNextToIDs(t *testing.T) {
	name := kafka.MetadataRequestTopic{Name: kwire.StringOf("a")}
	id := kafka.MetadataRequestTopic{TopicId: kwire.UUID{1}}
	both := kafka.MetadataRequestTopic{Name: kwire.StringOf("b"), TopicId: kwire.UUID{2}}
	pick := func(topics ...kafka.MetadataRequestTopic) (int16, error) {
		return kapi.Versions{kafka.KeyMetadata: {Highest: 12}}.Pick(&kafka.MetadataRequest{Topics: topics}, nil)
	}

	got := [...]int16{Must(pick(name)), Must(pick(id, both)), Must(pick(name, both)), Must(pick(both, name))}
	if want := [...]int16{12, 12, 9, 9}; got != want {
		t.Errorf("got versions %v, want %v", got, want)
	}
	WantError(t, ErrOf(pick(name, id)), kwire.ErrUnsupportedVersion)
}

// Version 0 lists only client metrics, whatever the request asks for.
func TestListConfigResourcesOnOldBroker(t *testing.T) {
	const topic, clientMetrics = 2, 16
	var s kapi.Server
	kapi.Handle(&s, func(*Header, *kafka.ListConfigResourcesRequest, *kafka.ListConfigResourcesResponse) error {
		return nil
	})
	conn := Serve(t, &s)
	conn.Limits = kapi.Versions{kafka.KeyListConfigResources: {}}
	list := func(types ...int8) error {
		return ErrOf(kapi.Do(conn, &kafka.ListConfigResourcesRequest{ResourceTypes: types}))
	}

	WantError(t, list(), kwire.ErrUnsupportedVersion)
	WantError(t, list(clientMetrics), nil)
	WantError(t, list(clientMetrics, topic), kwire.ErrFieldNotInVersion)
}
