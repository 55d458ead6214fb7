package proxies_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// acceptedDifferences has all the ways in which Allow may differ from an ACL. Clients are tested against Kafka, and read
// only the parts of a response in which Kafka puts a refusal. So before you add a row, read how each of them treats it.
//
// A difference has the form "API, request: field: Kafka's value, the gateway's". It must match the whole of a pattern.
var acceptedDifferences = []struct{ pattern, reason string }{
	{`.*ErrorMessage: ".*", null`, "clients have a text of their own for each code"},
	{
		`(\w+Configs|Create\w+|Delete\w+|Describe\w+|ConsumerGroupDescribe|FindCoordinator), both \w+: ` + allowedItemFails,
		"a user has put these names in one call, and gets an error for each",
	},
	{`OffsetFetch, both groups: ` + allowedItemFails, "likewise, because a consumer has only one group"},
	{`OffsetDelete, \w+ topics?: (ErrorCode: NONE, TOPIC_AUTHORIZATION_FAILED|` + onlyKafkaActs + `)`, "likewise, with one error for the call"},
	{`(AddPartitionsToTxn|TxnOffsetCommit), both topics: ` + allowedItemFails, "the producer must abort the transaction anyway"},
	{`DescribeGroups, allowed: .*Member(Metadata|Assignment): .*refused-topic.*, .*allowed-topic.*`, "Kafka shows a refused topic"},
	{`ConsumerGroupDescribe, allowed: .*ErrorCode: TOPIC_AUTHORIZATION_FAILED, NONE`, "Kafka hides the group, and the gateway only the topic"},
	{`(ShareGroupHeartbeat, .*|DeleteTopics, topic ID): \S*ErrorCode: \w+, UNSUPPORTED_VERSION`, "Allow cannot judge an ID"},
	{`Metadata, topic ID: \S+ErrorCode: TOPIC_AUTHORIZATION_FAILED, UNKNOWN_TOPIC_ID`, "either way, the client learns no name"},
	{`OffsetFetch, (refused group|all refused): ` + partitionRepeatsCode, "aiokafka reads only the partitions, and skips records on Kafka"},
}

const (
	onlyKafkaActs    = "changes the broker: yes, no"
	allowedItemFails = `(\w+\[allowed-\w+]\S*ErrorCode: \w+, \w+_AUTHORIZATION_FAILED|` + onlyKafkaActs + `)`

	partitionRepeatsCode = `Topics\[\S+]\S*\.(ErrorCode: absent, GROUP_AUTHORIZATION_FAILED|Committed\w+: absent, -1|` +
		`(Name|PartitionIndex|Metadata): absent, \S+)`
)

// TestRefusalsAreKafkas sends each API that a gateway with Allow offers, in each version, to that gateway and to
// a broker with the same rule in ACLs. It compares the responses, and what the requests do to the broker.
func TestRefusalsAreKafkas(t *testing.T) {
	c, err := cluster.StartWith(1, nil, settings)
	check(t, err)
	t.Cleanup(c.Stop)
	compareRefusals(t, c.Brokers[0].Addr, c.Brokers[0].Internal)
}

// compareRefusals takes a broker's addresses for alice, and for a user with all rights.
func compareRefusals(t *testing.T, secured, unsecured string) {
	refuseAlice(&socket{t: t, addr: unsecured})
	gateway := startGateway(t, kapi.Gateway{
		Allow: func(_ context.Context, _ kreflect.Entity, name string) bool {
			return !strings.HasPrefix(name, refusedPrefix)
		},
		Dial: func(ctx context.Context, addr string) (net.Conn, error) {
			if addr != unsecured {
				return nil, fmt.Errorf("%s is not the test's broker", addr)
			}
			return new(net.Dialer).DialContext(ctx, "tcp", addr)
		},
	}, unsecured)
	offer := (&socket{t: t, addr: gateway}).call(kafka.NewApiVersionsRequest(), 0).(*kafka.ApiVersionsResponse)

	found := make([]map[string][]int16, len(offer.ApiKeys))
	t.Run("APIs", func(t *testing.T) {
		for i, api := range offer.ApiKeys {
			key := kafka.Key(api.ApiKey)
			if key == kafka.KeyApiVersions || key == kafka.KeySaslHandshake || key == kafka.KeySaslAuthenticate {
				continue
			}
			t.Run(key.String(), func(t *testing.T) {
				t.Parallel()
				s := sweep{admin: &socket{t: t, addr: unsecured}, kafka: logInAlice(t, secured), gateway: &socket{t: t, addr: gateway}}
				lowest := max(api.MinVersion, newRequest(key).Info().Lowest) // Produce advertises more
				found[i] = s.differences(key, lowest, api.MaxVersion)
			})
		}
	})
	checkAccepted(t, found)
}

func checkAccepted(t *testing.T, found []map[string][]int16) {
	all := map[string][]int16{}
	for _, ofAPI := range found {
		maps.Copy(all, ofAPI)
	}

	left := maps.Clone(all)
	for _, accepted := range acceptedDifferences {
		pattern := regexp.MustCompile("^(" + accepted.pattern + ")$")
		maps.DeleteFunc(left, func(difference string, _ []int16) bool { return pattern.MatchString(difference) })
		if !slices.ContainsFunc(slices.Collect(maps.Keys(all)), pattern.MatchString) {
			t.Errorf("no difference matches %s, so remove it", accepted.pattern)
		}
	}
	for _, difference := range slices.Sorted(maps.Keys(left)) {
		t.Errorf("%s, in the versions %v", difference, left[difference])
	}
}

// refuseAlice returns once alice may use all names but those with refusedPrefix, and Kafka's internal topics.
func refuseAlice(admin *socket) {
	req := kafka.NewCreateAclsRequest()
	add := func(permission kenum.ACLPermission, resource kenum.ResourceType, pattern kenum.PatternType, name string) {
		req.Creations = append(req.Creations, kafka.CreateAclsRequestAclCreation{
			ResourceType: int8(resource), ResourceName: name, ResourcePatternType: int8(pattern),
			Principal: "User:alice", Host: "*", Operation: int8(kenum.ACLOperationAll), PermissionType: int8(permission),
		})
	}
	for _, resource := range []kenum.ResourceType{kenum.ResourceTypeTopic, kenum.ResourceTypeGroup, kenum.ResourceTypeTransactionalId} {
		add(kenum.ACLPermissionAllow, resource, kenum.PatternTypeLiteral, "*")
		add(kenum.ACLPermissionDeny, resource, kenum.PatternTypePrefixed, refusedPrefix)
	}
	add(kenum.ACLPermissionDeny, kenum.ResourceTypeTopic, kenum.PatternTypePrefixed, "__")
	add(kenum.ACLPermissionDeny, kenum.ResourceTypeCluster, kenum.PatternTypeLiteral, "kafka-cluster") // its rights cover all names

	admin.insist(req, 3)
	admin.awaitMetadata()
}

func logInAlice(t *testing.T, addr string) *socket {
	s := &socket{t: t, addr: addr}
	check(t, kapi.Err(s.call(&kafka.SaslHandshakeRequest{Mechanism: "PLAIN"}, 1)))
	check(t, kapi.Err(s.call(&kafka.SaslAuthenticateRequest{AuthBytes: []byte("\x00alice\x00secret")}, 1)))
	return s
}

// A sweep compares the two routes to a broker for one API.
type sweep struct {
	admin, kafka, gateway *socket
	world                 *world // nil once a request has changed it
}

// differences returns the versions in which each difference occurs.
func (s *sweep) differences(key kafka.Key, lowest, highest int16) map[string][]int16 {
	found, requests := map[string][]int16{}, 0
	for version := lowest; version <= highest; version++ {
		for _, v := range variantsOf(key, version) {
			requests++
			got, gotChanges := s.send(s.gateway, v)
			want, wantChanges := s.send(s.kafka, v)

			differences := want.differences(got)
			if len(wantChanges) > 0 && len(gotChanges) == 0 {
				differences = append(differences, onlyKafkaActs)
			} else {
				differences = append(differences, wantChanges.differences(gotChanges)...)
			}
			for _, d := range differences {
				d = fmt.Sprintf("%v, %s: %s", key, v.name, d)
				found[d] = append(found[d], version)
			}
		}
	}
	s.admin.t.Logf("compared %d requests in the versions %d to %d", requests, lowest, highest)
	return found
}

// send returns the fields of the response, and those of the broker's state that the request has changed.
func (s *sweep) send(route *socket, v variant) (resp, changes fields) {
	if s.world == nil {
		s.world = newWorld(s.admin, v.key)
	}
	w := s.world

	resp = w.fieldsOf(route.call(v.request(w), v.version), v.version)
	if slices.Contains(servedByController, v.key) {
		s.admin.awaitMetadata()
	}

	changes = w.describe(s.admin)
	for path := range w.state {
		changes[path] = cmp.Or(changes[path], "gone")
	}
	maps.DeleteFunc(changes, func(path, value string) bool { return value == w.state[path] })
	if len(changes) > 0 {
		s.world = nil
	}
	return resp, changes
}

var servedByController = []kafka.Key{
	kafka.KeyCreateTopics, kafka.KeyDeleteTopics, kafka.KeyCreatePartitions, kafka.KeyAlterConfigs, kafka.KeyIncrementalAlterConfigs,
}

func newRequest(key kafka.Key) kwire.Message {
	req, _ := kafka.NewRequest(key)
	return req
}
