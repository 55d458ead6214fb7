package broker_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

const (
	resetTopic = "admin-reset"
	resetTime  = "2024-05-06T07:08:09.500Z"
)

// resetPartitions has one batch for each partition: the timestamps of its records, in
// milliseconds after resetTime.
var resetPartitions = [][]int64{
	{-2, -1, 0, 1}, // a record at that very time
	{-1, 1},        // the time falls between two records
	{-3, -2, -1},   // no later record
	{1, 2},         // no earlier record
	{-1, 5, -2, 0}, // out of order
	{},             // no record
}

// The command reset of examples/admin must commit the offsets that Kafka's own tool commits.
func TestAdminResetsOffsets(t *testing.T) {
	b := theBroker(t)
	c := b.connect(t)
	fillResetTopic(t, c)
	program := buildAdmin(t)

	kafkaTool(t, nil, "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
		"--bootstrap-server", b.Addr, "--group", "reset-by-kafka", "--topic", resetTopic,
		"--reset-offsets", "--to-datetime", resetTime, "--execute", "--timeout", fmt.Sprint(cluster.Patience.Milliseconds()))
	want := committedOffsets(t, c, "reset-by-kafka")
	if len(want) != len(resetPartitions) {
		t.Fatalf("Kafka's tool committed %v, want an offset for each partition", want)
	}

	for protocol, join := range map[string]func(*testing.T, string, string) func(){
		"classic":  b.joinClassicGroup,
		"consumer": b.joinConsumerGroup,
	} {
		t.Run(protocol, func(t *testing.T) {
			group := "reset-" + protocol
			run(t, ".", program, b.Addr, "reset", group, resetTopic, "2000-01-01T00:00:00Z")
			before := committedOffsets(t, c, group)
			leave := join(t, group, resetTopic)

			out, err := exec.CommandContext(t.Context(), program, b.Addr, "reset", group, resetTopic, resetTime).CombinedOutput()

			if err == nil || !strings.Contains(string(out), "has members") {
				t.Errorf("with a member, the program returned %v and printed\n%swant a failure that names the cause", err, out)
			}
			if diff := cmp.Diff(before, committedOffsets(t, c, group)); diff != "" {
				t.Errorf("offsets with a member (-before +after):\n%s", diff)
			}

			leave()
			run(t, ".", program, b.Addr, "reset", group, resetTopic, resetTime)

			if diff := cmp.Diff(want, committedOffsets(t, c, group)); diff != "" {
				t.Errorf("offsets without members (-Kafka +example):\n%s", diff)
			}
		})
	}
}

// buildAdmin builds examples/admin, and returns the path of the program.
func buildAdmin(t *testing.T) string {
	program := filepath.Join(t.TempDir(), "admin.exe")
	run(t, "../../examples/admin", "go", "build", "-o", program, ".") // in the main module
	return program
}

func fillResetTopic(t *testing.T, c *kapi.Cluster) {
	create := createTopic(resetTopic, int32(len(resetPartitions)), 1)
	create.Topics[0].Configs = []kafka.CreateTopicsRequestCreatableTopicConfig{
		{Name: "retention.ms", Value: kwire.StringOf("-1")},
	}
	_, err := kapi.Ask(t.Context(), c, create)
	must(t, "CreateTopics", err)

	at, err := time.Parse(time.RFC3339, resetTime)
	must(t, "parsing the time", err)
	for partition, deltas := range resetPartitions {
		var timestamps []int64
		for _, delta := range deltas {
			timestamps = append(timestamps, at.UnixMilli()+delta)
		}
		if len(timestamps) > 0 {
			_, err := c.Produce(t.Context(), resetTopic, int32(partition), batchOf(t, nil, 1, timestamps...))
			must(t, "Produce", err)
		}
	}
}

// committedOffsets returns, by partition, the offsets of a group that reads one topic.
func committedOffsets(t *testing.T, c *kapi.Cluster, group string) map[int32]int64 {
	t.Helper()
	req := kafka.NewOffsetFetchRequest()
	g := kwire.Add(&req.Groups)
	g.GroupId, g.Topics = group, nil
	resp, err := kapi.Ask(t.Context(), c, req)
	must(t, "OffsetFetch", err)

	offsets := map[int32]int64{}
	for _, topic := range resp.Groups[0].Topics {
		for _, p := range topic.Partitions {
			offsets[p.PartitionIndex] = p.CommittedOffset
		}
	}
	return offsets
}

func (b broker) joinClassicGroup(t *testing.T, group, topic string) (leave func()) {
	c := b.dial(t)
	joined, err := c.JoinGroup(group, topic)
	must(t, "JoinGroup", err)
	_, err = c.SyncGroup(group, joined, topic)
	must(t, "SyncGroup", err)

	return func() { must(t, "LeaveGroup", c.LeaveGroup(group, joined.MemberId)) }
}

func (b broker) joinConsumerGroup(t *testing.T, group, topic string) (leave func()) {
	c := b.dial(t)
	_, err := c.ConsumerHeartbeat(group, "member", 0, topic)
	must(t, "joining", err)

	return func() {
		_, err := c.ConsumerHeartbeat(group, "member", -1)
		must(t, "leaving", err)
	}
}
