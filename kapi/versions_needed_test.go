package kapi_test

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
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
		{kafka.CreateTopicsRequestCreatableTopic{NumPartitions: -1, ReplicationFactor: -1, Assignments: assigned}, true},
	} {
		req := &kafka.CreateTopicsRequest{Topics: []kafka.CreateTopicsRequestCreatableTopic{{Name: "t", NumPartitions: 1, ReplicationFactor: 1}, test.topic}}
		for highest, possible := range map[int16]bool{3: test.isOld, 4: true} {
			version, err := kapi.Versions{kafka.KeyCreateTopics: {Lowest: 2, Highest: highest}}.Pick(req, nil)
			if (err == nil) != possible || err == nil && version != highest {
				t.Errorf("%+v to a broker with versions up to %d: got version %d, %v", test.topic, highest, version, err)
			}
		}
	}
}
