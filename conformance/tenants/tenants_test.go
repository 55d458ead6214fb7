// Package tenants_test runs Java and librdkafka as two tenants of examples/tenants, in front of two brokers with SASL.
package tenants_test

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/conformance/internal/python"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

const settings = `
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT,BROKER:PLAINTEXT
sasl.enabled.mechanisms=PLAIN
listener.name.plaintext.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_red="rose" user_blue="sky";
group.consumer.heartbeat.interval.ms=200
group.consumer.min.heartbeat.interval.ms=200
`

const brokers, restarts = 2, 2

// Both tenants use the same names for a topic, three groups and a transactional ID. Each also has a topic of its own.
func TestTenantsOutlastRestarts(t *testing.T) {
	packages := python.Install(t, "../librdkafka/testdata/requirements.txt")
	c, err := cluster.StartWith(brokers, nil, settings)
	check(t, err)
	t.Cleanup(c.Stop)
	admin, err := kapi.Connect(t.Context(), c.Brokers[0].Internal, "admin")
	check(t, err)
	defer admin.Close()
	createTopics(t, admin, "red.orders", "red.roses", "blue.orders", "blue.skies", "shared")

	g := newGateway(t, c.Brokers[0].Addr)
	g.start()
	defer g.kill()
	g.bootstrap().lead(true)
	ctx, cancel := context.WithTimeout(t.Context(), 3*cluster.Patience)
	defer cancel()
	javaClient, err := java.Command(ctx, "128m", "TenantTool", g.bootstrap().addr, "red", "rose")
	check(t, err)
	red := startProgram(t, "java", javaClient)
	blue := startProgram(t, "librdkafka", packages.Command(ctx, "testdata/tenant.py", g.bootstrap().addr, "blue", "sky"))

	awaitProgress(t, []*program{red, blue}, "acknowledged", "classic", "consumer")
	for range restarts {
		g.kill()
		g.start()
		awaitProgress(t, []*program{red, blue}, "acknowledged") // without help from a client that bootstraps
		g.bootstrap().lead(true)
		awaitProgress(t, []*program{red, blue}, "classic", "consumer")
	}
	red.finish()
	blue.finish()

	for user, p := range map[string]*program{"red": red, "blue": blue} {
		checkRecords(t, user, p, storedValues(t, admin, user+".orders"))
		wantSame(t, "the groups that "+user+" lists", []string{"classic", "consumer", "marks"}, p.values("group"))
	}
	wantSame(t, "the topics that red lists", []string{"orders", "roses"}, red.values("topic"))
	wantSame(t, "the topics that blue lists", []string{"orders", "skies"}, blue.values("topic"))
	wantSame(t, "the transactions that red lists", []string{"writer"}, red.values("transaction"))
	wantSame(t, "the brokers' groups", []string{
		"blue.classic classic", "blue.consumer consumer", "blue.marks classic",
		"red.classic classic", "red.consumer consumer", "red.marks classic",
	}, groupsOf(t, admin))
}

// checkRecords compares what a tenant has been told with how often its log has each value.
func checkRecords(t *testing.T, user string, p *program, stored map[string]int) {
	acknowledged := p.values("acknowledged")
	for _, value := range acknowledged {
		if stored[value] != 1 {
			t.Errorf("the acknowledged record %s is stored %d times", value, stored[value])
		}
	}
	for value := range stored {
		if !strings.HasPrefix(value, user+"-") {
			t.Errorf("the log of %s has the record %s", user, value)
		}
	}
	if len(stored) == len(acknowledged) {
		t.Errorf("the log of %s has no aborted record", user)
	}

	for _, group := range []string{"classic", "consumer"} {
		read := slices.Compact(slices.Sorted(slices.Values(p.values(group)))) // a group can repeat what it has not committed
		wantSame(t, "the records in the group "+group+" of "+user, acknowledged, read)
	}
	t.Logf("%s: %d acknowledged and %d aborted records", user, len(acknowledged), len(stored)-len(acknowledged))
}

// createTopics creates topics with a partition on each broker, and waits until those serve them.
func createTopics(t *testing.T, admin *kapi.Cluster, names ...string) {
	req := kafka.NewCreateTopicsRequest()
	for _, name := range names {
		topic := kwire.Add(&req.Topics)
		topic.Name, topic.NumPartitions, topic.ReplicationFactor = name, -1, -1
		for partition := range int32(brokers) {
			a := kwire.Add(&topic.Assignments)
			a.PartitionIndex, a.BrokerIds = partition, []int32{partition + 1}
		}
	}
	_, err := kapi.Ask(t.Context(), admin, req)
	check(t, err)
	check(t, cluster.AwaitTopics(t.Context(), admin, names...))
}

// storedValues counts each value in a topic, even in aborted transactions.
func storedValues(t *testing.T, admin *kapi.Cluster, topic string) map[string]int {
	counts := map[string]int{}
	for partition := range int32(brokers) {
		reader := admin.Reader(topic, partition)
		for rec, err := range records.Scan(0, func(offset int64) ([]byte, error) { return reader.Fetch(t.Context(), offset) }) {
			check(t, err)
			counts[string(rec.Value)]++
		}
	}
	return counts
}

// groupsOf returns the ID and the protocol of each group.
func groupsOf(t *testing.T, admin *kapi.Cluster) []string {
	responses, err := kapi.AskAll(t.Context(), admin, kafka.NewListGroupsRequest())
	check(t, err)
	var groups []string
	for resp := range maps.Values(responses) {
		for _, group := range resp.Groups {
			groups = append(groups, group.GroupId+" "+strings.ToLower(group.GroupType))
		}
	}
	return groups
}

// wantSame compares two lists in any order.
func wantSame(t *testing.T, what string, want, got []string) {
	t.Helper()
	if diff := cmp.Diff(slices.Sorted(slices.Values(want)), slices.Sorted(slices.Values(got))); diff != "" {
		t.Errorf("%s differ (-want +got):\n%s", what, diff)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
