package gateway_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// Parts of subscriptions and assignments.
const (
	listsOrders = "\x00\x00\x00\x01\x00\x06orders"
	ownsOrders  = listsOrders + "\x00\x00\x00\x01\x00\x00\x00\x00"
	emptyPart   = "\x00\x00\x00\x00"
	nullPart    = "\xff\xff\xff\xff"
)

func joinWith(protocolType, subscription string) *kafka.JoinGroupRequest {
	return &kafka.JoinGroupRequest{
		GroupId:      "g",
		ProtocolType: protocolType,
		Protocols:    []kafka.JoinGroupRequestProtocol{{Name: "range", Metadata: []byte(subscription)}},
	}
}

func syncWith(assignment string) *kafka.SyncGroupRequest {
	return &kafka.SyncGroupRequest{GroupId: "g", Assignments: []kafka.SyncGroupRequestAssignment{{Assignment: []byte(assignment)}}}
}

func TestNames(t *testing.T) {
	for name, c := range map[string]struct {
		m       kwire.Message
		version int16
		want    []string
	}{
		"legacy fields": {&kafka.OffsetFetchRequest{GroupId: "g", Topics: []kafka.OffsetFetchRequestTopic{{Name: "t"}}}, 5, []string{"groupId g", "topicName t"}},
		"current fields in an old version": {
			&kafka.DeleteTopicsRequest{Topics: []kafka.DeleteTopicsRequestDeleteTopicState{{Name: kwire.StringOf("t")}}}, 3, []string{"topicName t"},
		},
		"coordinator of a transaction": {&kafka.FindCoordinatorRequest{KeyType: 1, CoordinatorKeys: []string{"x"}}, 4, []string{"transactionalId x"}},
		"subscription":                 {joinWith("consumer", "\x00\x00"+listsOrders+nullPart), 5, []string{"groupId g", "topicName orders"}},
		"another protocol":             {joinWith("connect", "\x00\x00"+listsOrders+nullPart), 5, []string{"groupId g"}},
		"configurations": {
			&kafka.DescribeConfigsRequest{Resources: []kafka.DescribeConfigsRequestResource{
				{ResourceType: 2, ResourceName: "t"}, {ResourceType: 4, ResourceName: "1"}, {ResourceType: 32, ResourceName: "g"},
			}}, 4, []string{"topicName t", "groupId g"},
		},
		"ACLs": {
			&kafka.CreateAclsRequest{Creations: []kafka.CreateAclsRequestAclCreation{
				{ResourceType: 3, ResourceName: "g"}, {ResourceType: 4, ResourceName: "kafka-cluster"}, {ResourceType: 5, ResourceName: "*"},
			}}, 3, []string{"groupId g", "transactionalId *"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for kind, name := range kapi.Names(c.m, c.version) {
				got = append(got, string(kind)+" "+name)
			}
			for range kapi.Names(c.m, c.version) {
				break // which panics if Names goes on
			}

			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("the names differ (-want +got):\n%s", diff)
			}
		})
	}
}

// relayAsTenant sends JoinGroup or SyncGroup to a broker that returns the member's data. It returns
// that data as the broker has got it, and as it has come back.
func relayAsTenant(t *testing.T, req kwire.Message, version int16) (atBroker, back string, err error) {
	g := newPipedGateway(t, kapi.Gateway{Tenant: tenantRed}, func(_ *Header, req kwire.Message) kwire.Message {
		if join, isJoin := req.(*kafka.JoinGroupRequest); isJoin {
			atBroker = string(join.Protocols[0].Metadata)
			return &kafka.JoinGroupResponse{ProtocolName: kwire.StringOf("range"), Members: []kafka.JoinGroupResponseMember{{Metadata: []byte(atBroker)}}}
		}
		atBroker = string(req.(*kafka.SyncGroupRequest).Assignments[0].Assignment)
		return &kafka.SyncGroupResponse{Assignment: []byte(atBroker)}
	})

	resp := Must(kafka.NewResponse(kafka.Key(req.Info().APIKey)))
	err = g.call(req, resp, version)
	for data := range kapi.Embedded(resp) {
		back = string(*data.Bytes)
	}
	return atBroker, back, err
}

func TestTenantChangesOnlyNamesInMembersData(t *testing.T) {
	const noGeneration = "\xff\xff\xff\xff"
	for name, sent := range map[string]string{
		"Java and franz-go":         "\x00\x03" + listsOrders + nullPart + emptyPart + noGeneration + "\xff\xff",
		"librdkafka":                "\x00\x03" + listsOrders + emptyPart + emptyPart + noGeneration + "\x00\x00",
		"sarama":                    "\x00\x02" + listsOrders + nullPart + emptyPart + noGeneration,
		"kafka-python and aiokafka": "\x00\x00" + listsOrders + emptyPart,
		"kafka-go":                  "\x00\x01" + listsOrders + nullPart,
		"owned partitions":          "\x00\x01" + listsOrders + nullPart + ownsOrders,
		"future version":            "\x00\x09" + listsOrders + nullPart + ownsOrders + noGeneration + "\xff\xff" + "more",
		"empty":                     "",
	} {
		t.Run(name, func(t *testing.T) {
			atBroker, back, err := relayAsTenant(t, joinWith("consumer", sent), 7)

			if want := strings.ReplaceAll(sent, "\x06orders", "\x0ared.orders"); atBroker != want || back != sent {
				t.Errorf("the broker got %q, want %q; the leader got %q and %v", atBroker, want, back, err)
			}
		})
	}
}

func TestTenantsOtherProtocolsStayIntact(t *testing.T) {
	for name, sent := range map[string]string{
		"JSON":                      `{"host": "a"}`,
		"starts like a consumer's":  "\x00\x07" + ownsOrders + nullPart + "and goes on",
		"looks like a subscription": "\x00\x00" + listsOrders + nullPart,
	} {
		t.Run(name, func(t *testing.T) {
			if atBroker, back, err := relayAsTenant(t, joinWith("workers", sent), 5); atBroker != sent || back != sent {
				t.Errorf("JoinGroup: the broker got %q, and the leader %q and %v", atBroker, back, err)
			}
			if _, back, err := relayAsTenant(t, syncWith(sent), 3); back != sent { // this version lacks the protocol's type
				t.Errorf("SyncGroup: the member got %q and %v", back, err)
			}
		})
	}
}

func TestTenantCannotSendTopicsThatGatewayFailsToRename(t *testing.T) {
	longest := "\x7f\xff" + strings.Repeat("a", 0x7fff) + emptyPart
	manyPartitions := listsOrders + "\x00\x08\x00\x00" + strings.Repeat(emptyPart, 0x80000)
	for name, req := range map[string]kwire.Message{
		"truncated topics":       joinWith("consumer", "\x00\x00"+listsOrders[:8]),
		"negative version":       joinWith("consumer", "\xff\xff"+listsOrders+nullPart),
		"too many partitions":    joinWith("consumer", "\x00\x01"+listsOrders+nullPart+manyPartitions),
		"no room for the prefix": syncWith("\x00\x00" + "\x00\x00\x00\x02" + longest + "\x00\x0ablue.plans" + emptyPart + nullPart),
	} {
		t.Run(name, func(t *testing.T) {
			if atBroker, _, err := relayAsTenant(t, req, 3); err == nil {
				t.Errorf("the broker got %.50q", atBroker)
			}
		})
	}
}
