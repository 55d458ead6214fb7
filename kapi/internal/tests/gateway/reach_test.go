package gateway_test

import (
	"context"
	"fmt"
	"maps"
	"net"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/neighbor"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// The tests in this file fail when Kafka gets a new API, version or field, until somebody classifies it in these tables.

// withOnlyIDs has the versions that a gateway hides from code that would check names.
const withOnlyIDs = `
	Produce:13 Fetch:13-18 OffsetCommit:10 OffsetFetch:10 TxnOffsetCommit:6
	ShareFetch:1-2 ShareAcknowledge:1-2 AlterPartition:2-3 AssignReplicasToDirs:0
	InitializeShareGroupState:0 ReadShareGroupState:0 WriteShareGroupState:0-1 DeleteShareGroupState:0
	ReadShareGroupStateSummary:0-1`

// unconfinable has the further versions that Allow and Tenant hide, by reason.
var unconfinable = map[string]string{
	"patterns, wildcards or pages": `
		ListTransactions:2 DescribeAcls:1-3 CreateAcls:1-3 DeleteAcls:1-3 DescribeTopicPartitions:0 ListConfigResources:0-1`,
	"share groups and streams groups": `
		ShareGroupDescribe:1 DescribeShareGroupOffsets:0-1 AlterShareGroupOffsets:0 DeleteShareGroupOffsets:0
		StreamsGroupHeartbeat:0-1 StreamsGroupDescribe:0-1 StreamsGroupTopologyDescriptionUpdate:0`,
	"the cluster's resources": `
		AlterReplicaLogDirs:1-2 DescribeLogDirs:1-5 ElectLeaders:0-2 AlterPartitionReassignments:0-1
		ListPartitionReassignments:0 DescribeClientQuotas:0-1 AlterClientQuotas:0-1 UpdateFeatures:0-2 DescribeQuorum:0-2
		UnregisterBroker:0 UnregisterController:0 AddRaftVoter:0-1 RemoveRaftVoter:0
		GetTelemetrySubscriptions:0 PushTelemetry:0`,
	"other users": `
		CreateDelegationToken:1-3 RenewDelegationToken:1-2 ExpireDelegationToken:1-2 DescribeDelegationToken:1-3
		DescribeUserScramCredentials:0 AlterUserScramCredentials:0`,
	"only for brokers": `
		AddPartitionsToTxn:4-5 WriteTxnMarkers:1-2 Vote:0-2 BeginQuorumEpoch:0-1 EndQuorumEpoch:0-1 Envelope:0
		FetchSnapshot:0-1 BrokerRegistration:0-4 BrokerHeartbeat:0-2 AllocateProducerIds:0 ControllerRegistration:0
		UpdateRaftVoter:0`,
}

// inertFields has the strings, bytes and IDs in the other versions that give no access to a topic, group or
// transaction. An entry is the end of a path that starts with the API.
var inertFields = map[string]string{
	"about the cluster or the client": `
		ClusterId SnapshotId Host Rack RackId ClientId ClientHost`,
	"one of Kafka's keywords": `
		ProtocolType ProtocolName ProtocolData Protocols.Name ServerAssignor AssignorName GroupState GroupType StatesFilter
		TypesFilter TransactionState StateFilters UnknownStateFilters ConfigurationKeys Configs.Name Synonyms.Name Documentation`,
	"has a meaning only within what is named beside it": `
		MemberId GroupInstanceId InstanceId Leader GenerationId Reason CommittedMetadata Partitions.Metadata Configs.Value
		Synonyms.Value ErrorMessage BatchIndexErrorMessage ProducerId V3AndBelowProducerId
		CreateTopics.Topics.TopicId DeleteTopics.Responses.TopicId
		ConsumerGroupDescribe.Groups.Members.Assignment.TopicPartitions.TopicId
		ConsumerGroupDescribe.Groups.Members.TargetAssignment.TopicPartitions.TopicId`,
	"follows from a subscription, which has passed the policy": `
		ConsumerGroupHeartbeat.TopicPartitions.TopicId ConsumerGroupHeartbeat.Assignment.TopicPartitions.TopicId
		ShareGroupHeartbeat.Assignment.TopicPartitions.TopicId ConsumerGroupDescribe.Groups.Members.SubscribedTopicRegex`,
	"the response has its name": `
		Metadata.Topics.TopicId`,
}

// guardedFields has those that do give access, and for which the gateway has code other than that for names.
const guardedFields = `
	Fetch.SessionId DeleteTopics.Topics.TopicId ConsumerGroupHeartbeat.SubscribedTopicRegex
	JoinGroup.Protocols.Metadata JoinGroup.Members.Metadata SyncGroup.Assignments.Assignment SyncGroup.Assignment
	DescribeGroups.Groups.Members.MemberMetadata DescribeGroups.Groups.Members.MemberAssignment`

func entriesOf(table map[string]string) []string {
	return strings.Fields(strings.Join(slices.Collect(maps.Values(table)), " "))
}

// entryFor returns the entry that matches a field, or "".
func entryFor(entries []string, key kafka.Key, s neighbor.Slot) string {
	path := "." + key.String() + "." + s.Path
	for _, entry := range entries {
		if before, matches := strings.CutSuffix(path, entry); matches && strings.HasSuffix(before, ".") {
			return entry
		}
	}
	return ""
}

// A pipedGateway is a gateway in front of a scripted broker, without any port.
type pipedGateway struct {
	server *kapi.Server
	log    *ServerLog
	conn   net.Conn // nil until the next request
}

// newPipedGateway returns a gateway whose broker has all our versions, and otherwise responds with respond.
func newPipedGateway(t *testing.T, g kapi.Gateway, respond func(h *Header, req kwire.Message) kwire.Message) *pipedGateway {
	p := &pipedGateway{server: &kapi.Server{OptionalSASL: true}}
	p.log = LogOf(p.server)
	g.Addrs = []string{"memory:0"}
	g.Dial = scriptedBroker(func(_ string, frame []byte) []byte {
		h, req, err := kafka.DecodeRequest(frame)
		if Must(h, err).RequestApiKey != int16(kafka.KeyApiVersions) {
			return Must(kafka.AppendResponse(nil, h.CorrelationId, respond(h, req), h.RequestApiVersion))
		}

		resp := kafka.NewApiVersionsResponse()
		for key, r := range kapi.Ours() {
			resp.ApiKeys = append(resp.ApiKeys, kafka.ApiVersionsResponseApiVersion{ApiKey: int16(key), MinVersion: r.Lowest, MaxVersion: r.Highest})
		}
		return Must(kafka.AppendResponse(nil, h.CorrelationId, resp, h.RequestApiVersion))
	})
	if err := p.server.Forward(g); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.server.Close() })
	return p
}

// exchange returns the response to a frame. After an error, the next frame gets a new connection.
func (p *pipedGateway) exchange(frame []byte) ([]byte, error) {
	if p.conn == nil {
		p.conn = Must(PipeTo(p.server)(context.Background(), ""))
		p.conn.SetDeadline(time.Now().Add(5 * time.Minute))
	}
	p.conn.Write(frame)
	response, err := kwire.ReadFrame(p.conn, nil, 1<<20)
	if err != nil {
		p.conn.Close()
		p.conn = nil
	}
	return response, err
}

// call exchanges req for resp, which have the fields of their version.
func (p *pipedGateway) call(req, resp kwire.Message, version int16) error {
	frame, err := p.exchange(Must(kafka.AppendRequest(nil, 7, "shop", req, version)))
	if err == nil {
		_, err = kafka.DecodeResponse(frame, resp, version)
	}
	return err
}

func (p *pipedGateway) offered() kapi.Versions {
	resp := kafka.NewApiVersionsResponse()
	Must(resp, p.call(kafka.NewApiVersionsRequest(), resp, 0))
	return ListedVersions(resp)
}

// wantHidden compares the versions that the gateway does not offer with those in the tables.
func (p *pipedGateway) wantHidden(t *testing.T, tables ...string) {
	t.Helper()
	offered, hidden := p.offered(), []string{}
	for key, r := range kapi.Ours() {
		if shown, isShown := offered[key]; isShown {
			r.Lowest = shown.Highest + 1
		}
		if r.Lowest == r.Highest {
			hidden = append(hidden, fmt.Sprintf("%v:%d", key, r.Lowest))
		} else if r.Lowest < r.Highest {
			hidden = append(hidden, fmt.Sprintf("%v:%d-%d", key, r.Lowest, r.Highest))
		}
	}

	want := strings.Fields(strings.Join(tables, " "))
	slices.Sort(want)
	slices.Sort(hidden)
	if diff := cmp.Diff(want, hidden); diff != "" {
		t.Errorf("the hidden versions differ; list a new one in this file, or check it and add it to confinable (-want +got):\n%s", diff)
	}
}

// eachVersion calls f for each version of each API that a policy can see.
func eachVersion(versions kapi.Versions, f func(key kafka.Key, version int16)) {
	for _, key := range slices.Sorted(maps.Keys(versions)) {
		if key == kafka.KeyApiVersions || key == kafka.KeySaslHandshake || key == kafka.KeySaslAuthenticate {
			continue
		}
		for version := versions[key].Lowest; version <= versions[key].Highest; version++ {
			f(key, version)
		}
	}
}

func tenantRed(context.Context) string { return "red" }

func allowAllButBlue(_ context.Context, _ kreflect.Entity, name string) bool {
	return !strings.HasPrefix(name, "blue.")
}

func inspectNothing(context.Context, *Header, kwire.Message) (func(kwire.Message) error, error) {
	return nil, nil
}

func TestGatewayHidesOnlyClassifiedVersions(t *testing.T) {
	confined := append(entriesOf(unconfinable), withOnlyIDs)
	for name, c := range map[string]struct {
		gateway kapi.Gateway
		hidden  []string
	}{
		"no policy":             {},
		"Inspect":               {kapi.Gateway{Inspect: inspectNothing}, []string{withOnlyIDs}},
		"Inspect with TopicIDs": {kapi.Gateway{Inspect: inspectNothing, TopicIDs: true}, nil},
		"Allow":                 {kapi.Gateway{Allow: allowAllButBlue}, confined},
		"Tenant":                {kapi.Gateway{Tenant: tenantRed}, confined},
	} {
		t.Run(name, func(t *testing.T) { newPipedGateway(t, c.gateway, nil).wantHidden(t, c.hidden...) })
	}
}

// unnamedSlots returns the strings, bytes and IDs in a version of m that kapi.Names does not yield.
func unnamedSlots(m kwire.Message, version int16) (slots []neighbor.Slot) {
	for s := range neighbor.Slots(neighbor.Fill(m, version, neighbor.Names{}), version) {
		isNumber := strings.HasSuffix(s.GoName, "Id") && s.Entity != kreflect.BrokerID
		if isNumber || s.Kind == kreflect.String || s.Kind == kreflect.Bytes || s.Kind == kreflect.UUID {
			slots = append(slots, s)
		}
		if s.GoName != "ProtocolType" {
			s.SetText(s.Path)
		}
	}
	for _, name := range kapi.Names(m, version) {
		slots = slices.DeleteFunc(slots, func(s neighbor.Slot) bool { return s.Path == name })
	}
	return slots
}

func TestEveryFieldThatTenantsUseIsClassified(t *testing.T) {
	entries := append(entriesOf(inertFields), strings.Fields(guardedFields)...)
	used := map[string]bool{}

	eachVersion(newPipedGateway(t, kapi.Gateway{Tenant: tenantRed}, nil).offered(), func(key kafka.Key, version int16) {
		for _, m := range []kwire.Message{Must(kafka.NewRequest(key)), Must(kafka.NewResponse(key))} {
			for _, s := range unnamedSlots(m, version) {
				entry := entryFor(entries, key, s)
				if used[entry] = true; entry == "" {
					t.Errorf("%s v%d: give %s an entity, or list it in this file", m.Info().Name, version, s.Path)
				}
			}
		}
	})

	for _, entry := range entries {
		if !used[entry] {
			t.Errorf("%s matches no field", entry)
		}
	}
}

// Inspect sees the other APIs too, and relies on Names.
func TestNamesMissesNoFieldThatSoundsLikeName(t *testing.T) {
	soundsLikeName := regexp.MustCompile(`(Topic|Group|Transactional)s?\.?(Names?|Ids?)?$`)

	eachVersion(kapi.Ours(), func(key kafka.Key, version int16) {
		for _, m := range []kwire.Message{Must(kafka.NewRequest(key)), Must(kafka.NewResponse(key))} {
			for _, s := range unnamedSlots(m, version) {
				if s.Kind == kreflect.String && soundsLikeName.MatchString(s.Path) {
					t.Errorf("%s v%d: Names misses %s", m.Info().Name, version, s.Path)
				}
			}
		}
	})
}
