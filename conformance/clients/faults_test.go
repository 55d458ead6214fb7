package clients

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// connect connects a new client. The context must leave time for addresses that do
// not answer.
func connect(ctx context.Context, t *testing.T, addrs ...string) *kapi.Cluster {
	t.Helper()
	c, err := kapi.Config{Addrs: addrs, ClientID: "kapi"}.Connect(ctx)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

// topics returns the names of all topics in the form of ClientTool.
func topics(ctx context.Context, c *kapi.Cluster) (string, error) {
	metadata, err := c.Metadata(ctx)
	if err != nil {
		return "", err
	}

	var names []string
	for _, t := range metadata.Topics {
		if !t.IsInternal {
			names = append(names, t.Name.Value)
		}
	}
	slices.Sort(names)
	return "[" + strings.Join(names, ", ") + "]", nil
}

// If a broker accepts connections but does not answer, clients must use another one.
func testSilentBroker(t *testing.T, relays []*relay, java func(string) string) {
	old := connect(t.Context(), t, relays[0].addr, relays[1].addr)
	relays[0].with(silent, func() {
		old.Timeout = 200 * time.Millisecond
		if _, err := old.Metadata(t.Context()); !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("the broker is silent: got error %v, want a timeout", err)
		}

		old.Timeout = 0
		got, err := topics(t.Context(), old)
		command := fmt.Sprintf("bootstrap.servers=%s,%s request.timeout.ms=1000 topics", relays[0].addr, relays[1].addr)
		same(t, java, command, got, err)

		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		got, err = topics(t.Context(), connect(ctx, t, relays[0].addr, relays[1].addr))
		same(t, java, command, got, err)
	})
}

// Some brokers and proxies reset the connection if a client sends a new version of
// ApiVersions. kapi then tries lower versions. Kafka's clients do not, and fail.
func testReset(t *testing.T, r *relay, java func(string) string) {
	for _, first := range []int16{4, 1} {
		reset := func(client *net.TCPConn, h *kafka.RequestHeader) bool {
			if kafka.Key(h.RequestApiKey) != kafka.KeyApiVersions || h.RequestApiVersion < first {
				return false
			}
			client.SetLinger(0)
			client.Close()
			return true
		}

		r.with(reset, func() {
			if _, err := topics(t.Context(), connect(t.Context(), t, r.addr)); err != nil {
				t.Errorf("reset at ApiVersions %d: %v", first, err)
			}
			command := "bootstrap.servers=" + r.addr + " request.timeout.ms=500 default.api.timeout.ms=1000 topics"
			if got := java(command); got != "TimeoutException" {
				t.Errorf("reset at ApiVersions %d: Kafka's client returns %s, so compare kapi with it", first, got)
			}
		})
	}
}

// While a cluster starts or stops, its metadata can be without brokers. Clients must
// then ask again.
func testNoBrokers(t *testing.T, r *relay, java func(string) string) {
	var left atomic.Int32 // the number of responses without brokers
	empty := func(client *net.TCPConn, h *kafka.RequestHeader) bool {
		if kafka.Key(h.RequestApiKey) != kafka.KeyMetadata || left.Add(-1) < 0 {
			return false
		}
		frame, err := kafka.AppendResponse(nil, h.CorrelationId, kafka.NewMetadataResponse(), h.RequestApiVersion)
		if err != nil {
			t.Error(err)
		}
		client.Write(frame)
		return true
	}

	r.with(empty, func() {
		left.Store(2)
		create := kafka.NewCreateTopicsRequest()
		create.Topics = []kafka.CreateTopicsRequestCreatableTopic{
			{Name: "kapi", NumPartitions: 1, ReplicationFactor: 1},
		}
		_, err := kapi.Ask(t.Context(), connect(t.Context(), t, r.addr), create)
		if err != nil || left.Load() > 0 {
			t.Errorf("kapi: got error %v, and did not ask again for %d responses", err, left.Load())
		}

		left.Store(2)
		if got := java("bootstrap.servers=" + r.addr + " create java"); got != "java=created" || left.Load() > 0 {
			t.Errorf("Kafka's client: got %s, and did not ask again for %d responses", got, left.Load())
		}
	})
}

// If the address of a broker leads to another one, the broker there answers with
// REBOOTSTRAP_REQUIRED. Clients must then look up the addresses again. Kafka's
// consumer asks for this check, but its admin client does not.
func testMisrouted(t *testing.T, c *kapi.Cluster, relays []*relay, java func(string) string) {
	createTopic(t, c, "misrouted", nil)
	fill(t, c, "misrouted", 1, 1)
	leader := leaderOf(t, c, "misrouted")
	other := relays[leader%3]

	relays[leader-1].misroute(other.broker)
	found, err := read(t, connect(t.Context(), t, other.addr), "misrouted")
	relays[leader-1].misroute(other.broker)
	same(t, java, "bootstrap.servers="+other.addr+" read misrouted 1", found, err)
}

// If a broker stops, others take over its partitions, groups and tasks. Clients must
// find them, although they remember the stopped one.
func testStoppedBroker(t *testing.T, c *kapi.Cluster, brokers *cluster.Cluster, relays []*relay, java func(string) string) {
	create := kafka.NewCreateTopicsRequest()
	create.Topics = []kafka.CreateTopicsRequestCreatableTopic{{Name: "kept", NumPartitions: 1, ReplicationFactor: 3}}
	if _, err := kapi.Ask(t.Context(), c, create); err != nil {
		t.Fatal(err)
	}
	leader := leaderOf(t, c, "kept")
	fill(t, c, "kept", 1, 1)

	var groups []string
	for i := range 8 {
		groups = append(groups, fmt.Sprint("group", i))
	}
	describe := func() error {
		_, err := kapi.Ask(t.Context(), c, &kafka.DescribeGroupsRequest{Groups: groups})
		return err
	}
	if err := describe(); err != nil {
		t.Fatal(err)
	}

	relays[leader-1].stopped.Store(true)
	brokers.Brokers[leader-1].Exit()
	fill(t, c, "kept", 1, 1)
	if err := describe(); err != nil {
		t.Errorf("groups: %v", err)
	}

	found, err := read(t, c, "kept")
	viaSurvivor := func(command string) string {
		return java("bootstrap.servers=" + relays[leader%3].addr + " " + command)
	}
	same(t, viaSurvivor, "read kept 2", found, err)
	testSplitByLeader(t, c, viaSurvivor, 1)
}

// A new member of a group waits for the others, up to their rebalance timeout. This
// can take longer than the timeout for other requests.
func testRebalance(t *testing.T, addr string, java func(string) string) {
	const rebalance = 5 * time.Second // also the time that a member has to send SyncGroup

	// join adds a member that then ignores the group. It returns the time that the
	// member has waited.
	join := func(group string, timeout time.Duration) time.Duration {
		c := connect(t.Context(), t, addr)
		subscription, err := kwire.AppendVersioned(nil, &kafka.ConsumerProtocolSubscription{Topics: []string{"t"}}, 1)
		if err != nil {
			t.Fatal(err)
		}

		req := kafka.NewJoinGroupRequest()
		req.GroupId, req.ProtocolType, req.SessionTimeoutMs, req.RebalanceTimeoutMs = group, "consumer", 30_000, int32(rebalance.Milliseconds())
		req.Protocols = []kafka.JoinGroupRequestProtocol{{Name: "range", Metadata: subscription}}
		resp, err := kapi.Ask(t.Context(), c, req)
		if !errors.Is(err, kerror.MemberIdRequired.Err()) {
			t.Fatalf("got error %v, want a member id", err)
		}

		req.MemberId = resp.MemberId
		c.Timeout = timeout
		start := time.Now()
		resp, err = kapi.Ask(t.Context(), c, req)
		if err != nil {
			t.Fatalf("joining group %s: %v", group, err)
		}
		waited := time.Since(start)

		c.Timeout = 0
		if _, err := kapi.Ask(t.Context(), c, &kafka.SyncGroupRequest{
			GroupId:      group,
			GenerationId: resp.GenerationId,
			MemberId:     resp.MemberId,
			ProtocolType: resp.ProtocolType,
			ProtocolName: resp.ProtocolName,
		}); err != nil {
			t.Fatal(err)
		}
		return waited
	}

	const timeout = 3 * time.Second
	join("slow1", 0)
	if waited := join("slow1", timeout); waited < timeout {
		t.Errorf("kapi has waited only %v", waited)
	}

	join("slow2", 0)
	start := time.Now()
	command := fmt.Sprintf("group.id=slow2 group.protocol=classic max.poll.interval.ms=%d request.timeout.ms=%d join t",
		rebalance.Milliseconds(), timeout.Milliseconds())
	if got, waited := java(command), time.Since(start); got != "[t-0]" || waited < timeout {
		t.Errorf("Kafka's consumer gets the partitions %s after %v, want [t-0] after more than %v",
			got, waited, timeout)
	}
}

// sentByBoth lists the requests that the other subtests of TestCluster always send with
// both clients.
var sentByBoth = []kafka.Key{
	kafka.KeyAddPartitionsToTxn,
	kafka.KeyApiVersions,
	kafka.KeyCreateTopics,
	kafka.KeyDeleteRecords,
	kafka.KeyDeleteTopics,
	kafka.KeyDescribeConfigs,
	kafka.KeyDescribeGroups,
	kafka.KeyDescribeLogDirs,
	kafka.KeyDescribeProducers,
	kafka.KeyDescribeTopicPartitions,
	kafka.KeyEndTxn,
	kafka.KeyFetch,
	kafka.KeyFindCoordinator,
	kafka.KeyInitProducerId,
	kafka.KeyJoinGroup,
	kafka.KeyListGroups,
	kafka.KeyListOffsets,
	kafka.KeyMetadata,
	kafka.KeyProduce,
	kafka.KeySyncGroup,
}

// A request must have the version that Kafka's clients choose for it. This can be
// lower than the highest common version: new versions of AddPartitionsToTxn are only
// for brokers.
func testVersions(t *testing.T, c *kapi.Cluster, relays []*relay) {
	ours, theirs := map[kafka.Key]int16{}, map[kafka.Key]int16{}
	for _, r := range relays {
		r.highest("kapi", ours)
		r.highest("java", theirs)
	}

	conn, err := c.Any(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	highestCommon := map[kafka.Key]int16{}
	for key, client := range kapi.Ours() {
		broker, isOffered := conn.Versions()[key]
		if highest := min(client.Highest, broker.Highest); isOffered && highest >= max(client.Lowest, broker.Lowest) {
			highestCommon[key] = highest
		}
	}

	for _, key := range sentByBoth {
		_, byKapi := ours[key]
		_, byJava := theirs[key]
		if !byKapi || !byJava {
			t.Errorf("%s: sent by kapi: %t, by Kafka's client: %t; want both", key, byKapi, byJava)
		}
	}

	// Kafka's consumer sends names, and so a lower version, while it does not know the id
	// of a topic. The tests give kapi the id.
	withNames := map[kafka.Key]int16{kafka.KeyOffsetCommit: 9, kafka.KeyOffsetFetch: 9}
	for key, java := range theirs {
		want := java
		if last, hasNames := withNames[key]; hasNames && java == last {
			want = highestCommon[key]
		}
		if got, sent := ours[key]; sent && got != want {
			t.Errorf("%s: kapi sends version %d, want %d; Kafka's client sends %d", key, got, want, java)
		}
	}

	if got, highest := ours[kafka.KeyAddPartitionsToTxn], highestCommon[kafka.KeyAddPartitionsToTxn]; got != 3 || highest <= 3 {
		t.Errorf("AddPartitionsToTxn: sent in version %d, highest common version %d; want 3 and more", got, highest)
	}

	for key := range highestCommon {
		req, err := kafka.NewRequest(key)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := conn.Version(req); err != nil {
			t.Errorf("a version is common, but cannot be used: %v", err)
		}
	}
}
