package routes

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestRoutesInMetadata(t *testing.T) {
	id := kwire.UUID{1}
	resp := &kafka.MetadataResponse{
		Brokers:      []kafka.MetadataResponseBroker{{NodeId: 1, Host: "a", Port: 1}, {NodeId: 2, Host: "::1", Port: 2}},
		ControllerId: 2,
		Topics: []kafka.MetadataResponseTopic{
			{Name: kwire.StringOf("secret"), ErrorCode: kerror.TopicAuthorizationFailed},
			{
				Name:    kwire.StringOf("t"),
				TopicId: id,
				Partitions: []kafka.MetadataResponsePartition{
					{PartitionIndex: 0, LeaderId: 1, LeaderEpoch: 5},
					{PartitionIndex: 1, LeaderId: -1, LeaderEpoch: 6},
					{PartitionIndex: 2, LeaderId: 0, LeaderEpoch: 7},
				},
			},
		},
	}
	type result struct {
		addr  string
		epoch int32
		code  kerror.Code
	}

	for name, test := range map[string]struct {
		key     Key
		version int16
		want    result
	}{
		"a broker":             {BrokerKey(1), 9, result{addr: "a:1"}},
		"the controller":       {Key{Target: apis.Controller}, 9, result{addr: "[::1]:2"}},
		"a leader":             {LeaderKey("t", 0), 9, result{addr: "a:1", epoch: 5}},
		"a leader by topic ID": {Key{Target: apis.PartitionLeader, TopicID: id}, 12, result{addr: "a:1", epoch: 5}},
		"an unreliable epoch":  {LeaderKey("t", 0), 8, result{addr: "a:1", epoch: NoEpoch}},
		"no leader":            {LeaderKey("t", 1), 9, result{epoch: 6, code: kerror.LeaderNotAvailable}},
		"an unlisted leader":   {LeaderKey("t", 2), 9, result{epoch: 7, code: kerror.BrokerNotAvailable}},
		"an unknown broker":    {BrokerKey(3), 9, result{epoch: NoEpoch, code: kerror.BrokerNotAvailable}},
		"an unknown partition": {LeaderKey("t", 3), 9, result{epoch: NoEpoch, code: kerror.UnknownTopicOrPartition}},
		"a topic that failed":  {LeaderKey("secret", 3), 9, result{epoch: NoEpoch, code: kerror.TopicAuthorizationFailed}},
	} {
		t.Run(name, func(t *testing.T) {
			r := FromMetadata(resp, "s", test.version, []Key{test.key})[test.key]

			if got := (result{r.Addr, r.Epoch, fault.Code(r.Err)}); got != test.want || r.Source != "s" {
				t.Errorf("got %+v from %q, want %+v from s", got, r.Source, test.want)
			}
		})
	}
}
