// Package proxies_test runs kafka-python, librdkafka and kapi against a real broker,
// through examples/proxy and the proxies in docs/proxy.md.
package proxies_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/cluster"
	"github.com/kgen-go/kgen/conformance/python"
	"github.com/kgen-go/kgen/examples/proxy"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/proxytest"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

const settings = `
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT,BROKER:PLAINTEXT
sasl.enabled.mechanisms=PLAIN
listener.name.plaintext.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="secret";
group.consumer.heartbeat.interval.ms=200
group.consumer.min.heartbeat.interval.ms=200
`

func TestProxies(t *testing.T) {
	guide := filepath.Join(t.TempDir(), "guide.exe")
	proxytest.Go(t, "../..", "serve", "build", "-o", guide)
	c, err := cluster.StartWith(1, nil, settings)
	check(t, err)
	t.Cleanup(c.Stop)
	broker := c.Brokers[0]
	admin, err := kapi.Connect(t.Context(), broker.Internal, "admin")
	check(t, err)
	defer admin.Close()

	t.Run("clients", func(t *testing.T) {
		packages := python.Install(t, "testdata/requirements.txt")
		for _, p := range []struct{ name, prefix, addr string }{
			{"example", "", startExample(t, broker.Addr, "")},
			{"example-prefix", "shop.", startExample(t, broker.Addr, "shop.")},
			{"guide", "", startGuide(t, guide, broker.Addr, "")},
			{"guide-tenant", "green.", startGuide(t, guide, broker.Addr, "green")},
		} {
			for _, client := range []string{"kafka-python", "librdkafka", "librdkafka-kip848"} {
				t.Run(p.name+"/"+client, func(t *testing.T) {
					t.Parallel()
					topic := p.name + "-" + client
					createTopic(t, admin, p.prefix+topic)
					packages.Run(t, "testdata/clients.py", client, p.addr, topic)
					checkCompressed(t, admin, p.prefix+topic)
				})
			}
		}
	})
	t.Run("tenant", func(t *testing.T) { testTenant(t, admin, startGuide(t, guide, broker.Internal, "red")) })
}

func checkCompressed(t *testing.T, admin *kapi.Cluster, topic string) {
	stored, err := admin.Fetch(t.Context(), topic, 0, 0)
	check(t, err)
	batch, _, err := records.ReadBatch(stored, nil)
	check(t, err)
	if codec := batch.Attributes.Codec(); codec != records.Gzip {
		t.Errorf("the broker stored %d bytes with codec %v, want gzip", batch.Size(), codec)
	}
}

// testTenant checks that tenant red pages through its own topics only, can describe the
// quorum, and cannot delete another tenant's topic.
func testTenant(t *testing.T, admin *kapi.Cluster, addr string) {
	for _, topic := range []string{"blue.a", "blue.b", "red.a", "red.b", "white.a"} {
		createTopic(t, admin, topic)
	}
	conn, err := kapi.Dial(t.Context(), addr, "red")
	check(t, err)
	defer conn.Close()

	var topics []string
	page := &kafka.DescribeTopicPartitionsRequest{ResponsePartitionLimit: 1}
	for range 10 {
		resp, err := kapi.Call(conn, page)
		check(t, err)
		for _, topic := range resp.Topics {
			topics = append(topics, topic.Name.Value)
		}
		if resp.NextCursor == nil {
			break
		}
		page.Cursor = (*kafka.DescribeTopicPartitionsRequestCursor)(resp.NextCursor)
	}
	if !slices.Equal(topics, []string{"a", "b"}) {
		t.Errorf("the tenant lists %q, want a and b", topics)
	}

	quorum, err := kapi.Call(conn, &kafka.DescribeQuorumRequest{Topics: []kafka.DescribeQuorumRequestTopicData{{
		TopicName: "__cluster_metadata", Partitions: []kafka.DescribeQuorumRequestPartitionData{{}},
	}}})
	if err != nil || len(quorum.Topics) != 1 || quorum.Topics[0].Partitions[0].LeaderId != 1 {
		t.Errorf("DescribeQuorum = %+v, %v, want leader 1", quorum, err)
	}

	deleted, err := kapi.Do(conn, &kafka.DeleteTopicsRequest{TopicNames: []string{"blue.a"}, TimeoutMs: 60_000})
	if err != nil || deleted.Responses[0].ErrorCode != kerror.UnknownTopicOrPartition {
		t.Errorf("deleting another tenant's topic = %+v, %v, want UNKNOWN_TOPIC_OR_PARTITION", deleted, err)
	}
}

func createTopic(t *testing.T, admin *kapi.Cluster, name string) {
	req := kafka.NewCreateTopicsRequest()
	req.Topics = []kafka.CreateTopicsRequestCreatableTopic{{Name: name, NumPartitions: 1, ReplicationFactor: 1}}
	_, err := kapi.Ask(t.Context(), admin, req)
	check(t, err)
	check(t, cluster.Within(func() error {
		_, err := admin.Fetch(t.Context(), name, 0, 0)
		return err
	}))
}

func startExample(t *testing.T, broker, prefix string) string {
	p := &proxy.Proxy{Prefix: prefix}
	t.Cleanup(p.Close)
	addr, err := p.Listen(broker)
	check(t, err)
	return addr.String()
}

func startGuide(t *testing.T, program, broker, tenant string) (addr string) {
	var log strings.Builder
	cmd := exec.CommandContext(t.Context(), program, broker, tenant)
	cmd.Stderr = &log
	out, err := cmd.StdoutPipe()
	check(t, err)
	check(t, cmd.Start())
	t.Cleanup(func() {
		cmd.Wait()
		if t.Failed() {
			t.Logf("proxy for tenant %q:\n%s", tenant, &log)
		}
	})
	_, err = fmt.Fscanln(out, &addr)
	check(t, err)
	return addr
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
