package proxies_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// laterRecords is the number of records that a client sends to each topic after it has lost one.
const laterRecords = 50

// testRevocation takes one of two topics away from running clients. An ACL on the broker shows what they must keep.
func testRevocation(t *testing.T, admin *kapi.Cluster, broker string) {
	var revoked sync.Map
	allow := func(_ context.Context, _ kreflect.Entity, name string) bool {
		_, isRevoked := revoked.Load(name)
		return !isRevoked
	}
	routes := map[string]struct {
		addr   string
		revoke func(t *testing.T, topic string)
	}{
		"ACL":   {broker, func(t *testing.T, topic string) { denyAlice(t, admin, broker, topic) }},
		"Allow": {startGateway(t, kapi.Gateway{Allow: allow}, broker), func(_ *testing.T, topic string) { revoked.Store(topic, true) }},
	}
	clients := map[string]struct {
		run    func(t *testing.T, addr, name string, revoke func()) (output string)
		groups []string // the ends of their IDs
	}{
		"java":     {loseTopicWithJava, []string{"classic", "consumer", "rejoining"}},
		"franz-go": {loseTopicWithFranzGo, []string{"classic"}},
	}

	for clientName, client := range clients {
		for routeName, route := range routes {
			t.Run(clientName+"/"+routeName, func(t *testing.T) {
				t.Parallel()
				name := clientName + "-" + routeName
				kept, lost := name+"-kept", name+"-lost"
				createTopic(t, admin, kept)
				createTopic(t, admin, lost)

				got := client.run(t, route.addr, name, func() {
					route.revoke(t, lost)
					writePear(t, admin, lost) // a gateway sees a topic of a fetch session only when it has records
				})

				want := "kept acknowledged: 50\nlost refused: 50\n" + strings.Repeat("consumed: 50\ncommit: refused\n", len(client.groups))
				if diff := cmp.Diff(want, got); diff != "" {
					t.Errorf("the output differs (-want +got):\n%s", diff)
				}
				for _, group := range client.groups {
					if diff := cmp.Diff(map[string]int64{kept: 1 + laterRecords}, commitsOf(t, admin, name+"-"+group)); diff != "" {
						t.Errorf("the commits of the group %s differ (-want +got):\n%s", group, diff)
					}
				}
			})
		}
	}
}

// denyAlice returns once the broker applies the new ACL.
func denyAlice(t *testing.T, admin *kapi.Cluster, broker, topic string) {
	_, err := kapi.Ask(t.Context(), admin, &kafka.CreateAclsRequest{Creations: []kafka.CreateAclsRequestAclCreation{{
		ResourceType:        int8(kenum.ResourceTypeTopic),
		ResourceName:        topic,
		ResourcePatternType: int8(kenum.PatternTypeLiteral),
		Principal:           "User:alice",
		Host:                "*",
		Operation:           int8(kenum.ACLOperationAll),
		PermissionType:      int8(kenum.ACLPermissionDeny),
	}}})
	check(t, err)

	config := kapi.Config{SASL: kapi.SASL{Mechanism: "PLAIN", User: "alice", Password: "secret"}}
	alice, err := config.Open(t.Context(), broker)
	check(t, err)
	defer alice.Close()
	check(t, cluster.Within(func() error {
		_, err := kapi.Call(alice, &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{{Name: kwire.StringOf(topic)}}})
		if !errors.Is(err, kerror.TopicAuthorizationFailed.Err()) {
			return fmt.Errorf("alice still gets %v for the topic", err)
		}
		return nil
	}))
}

// commitsOf returns the offsets by topic.
func commitsOf(t *testing.T, admin *kapi.Cluster, group string) map[string]int64 {
	req := kafka.NewOffsetFetchRequest()
	all := kwire.Add(&req.Groups)
	all.GroupId, all.Topics = group, nil
	resp, err := kapi.Ask(t.Context(), admin, req)
	check(t, err)

	commits := map[string]int64{}
	for _, topic := range resp.Groups[0].Topics {
		commits[topic.Name] = topic.Partitions[0].CommittedOffset
	}
	return commits
}

func loseTopicWithJava(t *testing.T, addr, name string, revoke func()) string {
	tool := startTool(t, "RevocationTool", addr, name, fmt.Sprint(laterRecords))
	tool.awaitLine(t)
	revoke()
	tool.endInput()
	return tool.rest(t)
}

// loseTopicWithFranzGo does what RevocationTool.java does.
func loseTopicWithFranzGo(t *testing.T, addr, name string, revoke func()) string {
	ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
	defer cancel()
	c := newFranzClients(t, addr, name)
	c.produce(ctx, 1)
	for count := 0; count < 2; {
		fetches := c.consumer.PollFetches(ctx)
		check(t, fetches.Err())
		count += fetches.NumRecords()
	}

	revoke()

	for isRefused := false; !isRefused; {
		_, isRefused = c.poll(ctx)
	}
	output := c.produce(ctx, laterRecords)
	var consumed []*kgo.Record
	for len(consumed) < laterRecords {
		records, _ := c.poll(ctx)
		consumed = append(consumed, records...)
	}
	err := c.consumer.CommitRecords(ctx, append(consumed, &kgo.Record{Topic: c.lost, LeaderEpoch: -1})...)
	return output + fmt.Sprintf("consumed: %d\ncommit: %s\n", len(consumed), outcomeOf(err))
}

// franzClients has a separate producer, which would otherwise learn of the refusal from the consumer's metadata.
type franzClients struct {
	t                  *testing.T
	producer, consumer *kgo.Client
	kept, lost         string
}

func newFranzClients(t *testing.T, addr, name string) *franzClients {
	connect := func(options ...kgo.Opt) *kgo.Client {
		login := plain.Auth{User: "alice", Pass: "secret"}.AsMechanism()
		client, err := kgo.NewClient(append(options, kgo.SeedBrokers(addr), kgo.SASL(login))...)
		check(t, err)
		t.Cleanup(client.Close)
		return client
	}
	kept, lost := name+"-kept", name+"-lost"
	return &franzClients{
		t:        t,
		producer: connect(kgo.ManualFlushing()),
		consumer: connect(kgo.ConsumerGroup(name+"-classic"), kgo.ConsumeTopics(kept, lost), kgo.DisableAutoCommit()),
		kept:     kept,
		lost:     lost,
	}
}

// produce sends both topics in one request, and counts the outcomes of the records.
func (c *franzClients) produce(ctx context.Context, records int) (output string) {
	outcomes := make(chan string, 2*records)
	for range records {
		for role, topic := range map[string]string{"kept": c.kept, "lost": c.lost} {
			c.producer.Produce(ctx, &kgo.Record{Topic: topic}, func(_ *kgo.Record, err error) { outcomes <- role + " " + outcomeOf(err) })
		}
	}
	check(c.t, c.producer.Flush(ctx))

	counts := map[string]int{}
	for range 2 * records {
		counts[<-outcomes]++
	}
	for _, outcome := range slices.Sorted(maps.Keys(counts)) {
		output += fmt.Sprintf("%s: %d\n", outcome, counts[outcome])
	}
	return output
}

// poll returns the next records of the kept topic, and whether the other has been refused.
func (c *franzClients) poll(ctx context.Context) (kept []*kgo.Record, isRefused bool) {
	fetches := c.consumer.PollFetches(ctx)
	for _, failure := range fetches.Errors() {
		if failure.Topic != c.lost || !errors.Is(failure.Err, kerr.TopicAuthorizationFailed) {
			c.t.Fatalf("fetching %q: %v", failure.Topic, failure.Err)
		}
		isRefused = true
	}
	return slices.DeleteFunc(fetches.Records(), func(r *kgo.Record) bool { return r.Topic != c.kept }), isRefused
}

func outcomeOf(err error) string {
	switch {
	case err == nil:
		return "acknowledged"
	case errors.Is(err, kerr.TopicAuthorizationFailed):
		return "refused"
	}
	return err.Error()
}
