package client_test

import (
	"encoding/json"
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// parseRequest returns a request of an API with the fields in a JSON object, and defaults in the others.
func parseRequest(api, fields string) kwire.Message {
	req := kafka.NewMessage(api + "Request")
	if err := json.Unmarshal([]byte("{"+fields+"}"), req); err != nil {
		panic(err)
	}
	return req
}

// A requestRecorder is a network that keeps the last request of one API.
type requestRecorder struct {
	*network
	last atomic.Pointer[kwire.Message]
}

func recordRequests(api string) *requestRecorder {
	r := &requestRecorder{network: newNetwork()}
	for i := range r.brokers {
		req := kafka.NewMessage(api + "Request")
		HandleAny(&r.brokers[i], req, func(_ *Header, req, resp kwire.Message) error {
			kept := kreflect.Clone(req)
			r.last.Store(&kept)
			if versions, ok := resp.(*kafka.ApiVersionsResponse); ok {
				versions.ApiKeys = []kafka.ApiVersionsResponseApiVersion{{ApiKey: int16(kafka.KeyApiVersions), MaxVersion: 3}}
			}
			return nil
		})
	}
	return r
}

func responseTo(req kwire.Message) kwire.Message {
	return Must(kafka.NewResponse(kafka.Key(req.Info().APIKey)))
}

// sendWithRules sends req with DoContext if Ask cannot send it.
func sendWithRules(t *testing.T, c *kapi.Cluster, req kwire.Message) error {
	conn := Must(c.Broker(t.Context(), 0))
	switch req := req.(type) {
	case *kafka.ProduceRequest:
		return ErrOf(kapi.DoContext(t.Context(), conn, req))
	case *kafka.FetchRequest:
		return ErrOf(kapi.DoContext(t.Context(), conn, req))
	case *kafka.ShareFetchRequest:
		return ErrOf(kapi.DoContext(t.Context(), conn, req))
	}
	return ErrOf(AskAny(t.Context(), c, req))
}

const (
	someTopicID = `"TopicId": "AQAAAAAAAAAAAAAAAAAAAA"`
	anyACL      = `"ResourceTypeFilter": 1, "PatternTypeFilter": 1, "Operation": 1, "PermissionType": 1`
)

func TestHarmfulDefaultsAreFilledIn(t *testing.T) {
	for _, test := range []struct{ api, given, sent string }{
		{"Produce", `"Acks": -1`, `"Acks": -1, "TimeoutMs": 27000`},
		{"Produce", `"Acks": -1, "TimeoutMs": 5`, `"Acks": -1, "TimeoutMs": 5`},
		{
			"Fetch",
			`"Topics": [{` + someTopicID + `, "Partitions": [{"PartitionMaxBytes": 5}, {"Partition": 1}]}]`,
			`"Topics": [{` + someTopicID + `, "Partitions": [{"PartitionMaxBytes": 5}, {"Partition": 1, "PartitionMaxBytes": 1048576}]}]`,
		},
		{"ShareFetch", `"MaxRecords": 500`, `"MaxRecords": 500, "BatchSize": 500`},
		{"ShareFetch", `"MaxRecords": 500, "BatchSize": 5`, `"MaxRecords": 500, "BatchSize": 5`},
		{"ShareFetch", `"IsRenewAck": true`, `"IsRenewAck": true`},
		{"ListOffsets", ``, `"ReplicaId": -1`},
		{"ListOffsets", `"ReplicaId": -2`, `"ReplicaId": -2`},
		{"Metadata", `"Topics": [{"Name": "typo"}]`, `"Topics": [{"Name": "typo"}], "AllowAutoTopicCreation": false`},
		{"DeleteRecords", ``, `"TimeoutMs": 27000`},
		{"DeleteTopics", `"Topics": [{"Name": "t"}]`, `"Topics": [{"Name": "t"}], "TimeoutMs": 27000`},
		{
			"CreatePartitions",
			`"Topics": [{"Name": "t", "Assignments": []}, {"Name": "u", "Assignments": [{"BrokerIds": [1]}]}]`,
			`"Topics": [{"Name": "t", "Assignments": null}, {"Name": "u", "Assignments": [{"BrokerIds": [1]}]}], "TimeoutMs": 27000`,
		},
		{"JoinGroup", `"SessionTimeoutMs": 9`, `"SessionTimeoutMs": 9, "RebalanceTimeoutMs": 9`},
		{"JoinGroup", `"SessionTimeoutMs": 9, "RebalanceTimeoutMs": 0`, `"SessionTimeoutMs": 9, "RebalanceTimeoutMs": 9`},
		{"ApiVersions", `"ClientSoftwareName": "app"`, `"ClientSoftwareName": "app", "ClientSoftwareVersion": "1"`},
		{"ApiVersions", `"ClientSoftwareVersion": "2"`, `"ClientSoftwareName": "kgen", "ClientSoftwareVersion": "2"`},
		{"CreateDelegationToken", `"OwnerPrincipalName": "ann"`, `"OwnerPrincipalName": "ann", "OwnerPrincipalType": "User"`},
		{"CreateDelegationToken", ``, ``},
		{
			"CreateDelegationToken",
			`"OwnerPrincipalName": "ann", "OwnerPrincipalType": "Group"`,
			`"OwnerPrincipalName": "ann", "OwnerPrincipalType": "Group"`,
		},
	} {
		t.Run(test.api, func(t *testing.T) {
			r := recordRequests(test.api)
			c := r.connect(t, 0)
			req := parseRequest(test.api, test.given)

			if test.api == "Metadata" || test.api == "ApiVersions" { // these brokers cannot list each other
				Must(AskAny(t.Context(), c, req))
			} else if err := sendWithRules(t, c, req); err != nil {
				t.Fatal(err)
			}

			wantSameRequest(t, *r.last.Load(), parseRequest(test.api, test.sent))
			wantSameRequest(t, req, parseRequest(test.api, test.given))
		})
	}
}

func wantSameRequest(t *testing.T, got, want kwire.Message) {
	t.Helper()
	if !kreflect.Equal(got, want, want.Info().Highest) {
		t.Errorf("got request\n%+v\nwant\n%+v", got, want)
	}
}

func TestHarmfulValuesAreRefused(t *testing.T) {
	subscription := &kafka.ConsumerProtocolSubscription{Topics: []string{"t"}}
	bare := string(Must(json.Marshal(Must(subscription.Encode(nil, 1)))))
	versioned := string(Must(json.Marshal(Must(kwire.AppendVersioned(nil, subscription, 1)))))
	versionZero := string(Must(json.Marshal(Must(kwire.AppendVersioned(nil, subscription, 0)))))
	const (
		first, second = `{"Records": ""}`, `{"Index": 1, "Records": ""}`
		commit        = `"Topics": [{"Name": "t", "Partitions": [{"CommittedOffset": 0}, {"CommittedOffset": -1}]}]`
		filter        = anyACL + `, "ResourceNameFilter": null, "PrincipalFilter": "User:app"`
	)

	for _, test := range []struct{ api, given, want string }{
		{"Produce", `"TopicData": [{"Name": "t", "PartitionData": [` + first + `, ` + second + `, ` + first + `]}]`, "listed twice"},
		{"Produce", `"TopicData": [{"Name": "t", "PartitionData": [` + first + `]}, {"Name": "t", ` + someTopicID + `, "PartitionData": [` + first + `]}]`, "listed twice"},
		{"Produce", `"TopicData": [{` + someTopicID + `, "PartitionData": [` + first + `]}, {"Name": "t", ` + someTopicID + `, "PartitionData": [` + first + `]}]`, "listed twice"},
		{"Produce", `"Acks": 1, "TopicData": [{"Name": "t", "PartitionData": [` + first + `, ` + second + `]}, {"Name": "u", "PartitionData": [` + first + `]}]`, ""},
		{"Produce", `"TopicData": [{"Name": "t", "PartitionData": [` + first + `, ` + first + `]}]`, "listed twice"},
		{"Produce", `"TopicData": [{"Name": "t", "PartitionData": [{"Records": null}]}]`, "Records: Kafka never responds to nil"},
		{"Fetch", `"ReplicaId": 0`, "FetchRequest: ReplicaId: 0 acknowledges records on behalf of broker 0"},
		{"Fetch", `"ReplicaState": {"ReplicaId": 0, "ReplicaEpoch": 1}`, ""},
		{"DeleteRecords", `"Topics": [{"Name": "t", "Partitions": [{"Offset": -1}]}]`, "Offset: -1 means no offset"},
		{"OffsetCommit", commit, "CommittedOffset: a negative offset"},
		{"TxnOffsetCommit", commit, "CommittedOffset: a negative offset"},
		{"OffsetFetch", `"Groups": [{"GroupId": "g0", "Topics": []}]`, "Groups.Topics: an empty list selects no offsets"},
		{"OffsetFetch", `"GroupId": "g0"`, "Topics: an empty list selects no offsets"},
		{"OffsetFetch", `"Groups": [{"GroupId": "g0", "Topics": null}]`, ""},
		{"JoinGroup", `"ProtocolType": "consumer", "Protocols": [{"Metadata": ` + bare + `}]`, "kwire.AppendVersioned"},
		{"JoinGroup", `"ProtocolType": "consumer", "Protocols": [{"Metadata": ` + versioned + `}]`, ""},
		{"JoinGroup", `"ProtocolType": "consumer", "Protocols": [{"Metadata": ` + versionZero + `}]`, ""},
		{"JoinGroup", `"ProtocolType": "consumer", "Protocols": [{"Metadata": "AAA="}]`, ""},
		{"JoinGroup", `"ProtocolType": "connect", "Protocols": [{"Metadata": ` + bare + `}]`, ""},
		{"SyncGroup", `"ProtocolType": "consumer", "Assignments": [{"Assignment": ` + bare + `}]`, "kwire.AppendVersioned"},
		{"CreateAcls", `"Creations": [{"ResourceType": 2, "ResourcePatternType": 3, "PermissionType": 3}]`, "Creations.Operation: 0 means UNKNOWN"},
		{"CreateAcls", `"Creations": [{"ResourceType": 2, "ResourcePatternType": 0}]`, "ResourcePatternType: 0 means UNKNOWN"},
		{"DescribeAcls", `"ResourceTypeFilter": 1, "PatternTypeFilter": 0`, "PatternTypeFilter: 0 means UNKNOWN"},
		{"DescribeAcls", ``, "ResourceTypeFilter: 0 means UNKNOWN"},
		{"DescribeAcls", filter, `HostFilter: "" matches no ACL`},
		{"DeleteAcls", `"Filters": [{` + filter + `, "HostFilter": ""}]`, `Filters.HostFilter: "" matches no ACL`},
		{"DeleteAcls", `"Filters": [{` + filter + `, "HostFilter": null}]`, ""},
	} {
		t.Run(test.api, func(t *testing.T) {
			r := recordRequests(test.api)

			err := sendWithRules(t, r.connect(t, 0), parseRequest(test.api, test.given))

			if sent := r.last.Load() != nil; sent != (test.want == "") {
				t.Errorf("{%s}: sent is %v, with error %v", test.given, sent, err)
			}
			if test.want != "" {
				WantErrorText(t, err, test.want)
			}
		})
	}
}

func TestAskAllAppliesRules(t *testing.T) {
	r := recordRequests("DescribeAcls")

	_, err := kapi.AskAll(t.Context(), r.connect(t, 0), kafka.NewDescribeAclsRequest())

	WantErrorText(t, err, "0 means UNKNOWN")
}

func TestRoundTripAppliesNoRules(t *testing.T) {
	for api, given := range map[string]string{
		"Produce": `"Acks": 1, "TopicData": [{` + someTopicID + `, "PartitionData": [{"Records": null}, {"Records": null}]}]`,
		"Fetch":   `"ReplicaId": 0`,
	} {
		r := recordRequests(api)
		conn := Must(r.connect(t, 0).Broker(t.Context(), 0))
		conn.Limits = kapi.Versions{kafka.KeyFetch: {Highest: 14}}
		req := parseRequest(api, given)

		WantError(t, conn.RoundTrip(req, responseTo(req)), nil)

		wantSameRequest(t, *r.last.Load(), req)
	}
}

func TestAskSendsMetadataThatCannotForbidCreation(t *testing.T) {
	c := newNetwork().connect(t, 0)
	c.Limits = kapi.Versions{kafka.KeyMetadata: {Highest: 3}}
	req := kafka.NewMetadataRequest()
	kwire.Add(&req.Topics).Name = kwire.StringOf("t")

	resp, err := kapi.Ask(t.Context(), c, req)

	if err != nil || len(resp.Topics) != 1 {
		t.Errorf("got %v, %v, want one topic", resp, err)
	}
}

func BenchmarkRulesOfProduce(b *testing.B) {
	for _, partitions := range []int32{1, 200} {
		req := &kafka.ProduceRequest{TimeoutMs: 1}
		topic := kwire.Add(&req.TopicData)
		topic.Name = "t"
		for i := range partitions {
			topic.PartitionData = append(topic.PartitionData, kafka.ProduceRequestPartitionProduceData{Index: i, Records: []byte{}})
		}

		b.Run(fmt.Sprint("partitions=", partitions), func(b *testing.B) {
			for b.Loop() {
				kapi.DoContext(b.Context(), new(kapi.Conn), req) // fails after the rules, for lack of a connection
			}
		})
	}
}
