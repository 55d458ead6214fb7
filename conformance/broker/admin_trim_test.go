package broker_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

const trimPartitions = 3

// The command trim of examples/admin must delete the records that all named groups have consumed, and no others.
func TestAdminDeletesConsumedRecords(t *testing.T) {
	b := theBroker(t)
	c := b.connect(t)
	program := buildAdmin(t)

	// Each case describes the second of two groups. The first has these commits.
	firstCommits := []int64{90, 20, 100}
	for name, test := range map[string]struct {
		commits    []int64
		isOpen     bool // partition 0 ends with one more record, in an open transaction
		wantError  string
		join       func(t *testing.T, group, topic string) (leave func())
		wantStarts []int64
	}{
		"all-committed":           {commits: []int64{10, 80, 100}, wantStarts: []int64{10, 20, 100}},
		"partly-committed":        {commits: []int64{10, 0}, wantStarts: []int64{10, 0, 0}},
		"running-with-commits":    {commits: []int64{5, 6, 7}, join: b.joinConsumerGroup, wantStarts: []int64{5, 6, 7}},
		"classic-without-commit":  {join: b.joinClassicGroup, wantStarts: []int64{0, 0, 0}},
		"consumer-without-commit": {join: b.joinConsumerGroup, wantStarts: []int64{0, 0, 0}},
		"unknown-group":           {wantStarts: []int64{0, 0, 0}},
		"open-transaction":        {commits: []int64{101, 80, 50}, isOpen: true, wantStarts: []int64{90, 20, 50}},
		"beyond-end": {
			commits:    []int64{10, 101, 100},
			wantError:  "group trim-beyond-end-second has committed offset 101, but trim-beyond-end-1 ends at 100",
			wantStarts: []int64{0, 0, 0},
		},
	} {
		t.Run(name, func(t *testing.T) {
			topic := "trim-" + name
			first, second := topic+"-first", topic+"-second"
			fillTrimTopic(t, c, topic)
			if test.isOpen {
				abort := b.openTransaction(t, c, topic)
				defer abort()
			}
			commitEach(t, c, first, topic, firstCommits)
			commitEach(t, c, second, topic, test.commits)
			if test.join != nil {
				leave := test.join(t, second, topic)
				defer leave()
			}

			out, err := exec.CommandContext(t.Context(), program, b.Addr, "trim", topic, first, second).CombinedOutput()

			if (err != nil) != (test.wantError != "") || !strings.Contains(string(out), test.wantError) {
				t.Errorf("the program printed %q (%v), want the error %q", out, err, test.wantError)
			}
			if diff := cmp.Diff(test.wantStarts, startOffsets(t, c, topic)); diff != "" {
				t.Errorf("first offsets (-want +got):\n%s", diff)
			}
		})
	}
}

// The command delete-offsets of examples/admin must delete a group's commits, unless a member still reads the topic.
func TestAdminDeletesOffsets(t *testing.T) {
	const topic = "delete-offsets"
	b := theBroker(t)
	c := b.connect(t)
	program := buildAdmin(t)
	fillTrimTopic(t, c, topic)

	for protocol, join := range map[string]func(*testing.T, string, string) func(){
		"classic":  b.joinClassicGroup,
		"consumer": b.joinConsumerGroup,
	} {
		t.Run(protocol, func(t *testing.T) {
			group := "retired-" + protocol
			commitEach(t, c, group, topic, []int64{1, 2, 3})
			leave := join(t, group, topic)

			out, err := exec.CommandContext(t.Context(), program, b.Addr, "delete-offsets", group, topic).CombinedOutput()

			if err == nil || !strings.Contains(string(out), "GROUP_SUBSCRIBED_TO_TOPIC") {
				t.Errorf("with a member, the program printed %q (%v), want GROUP_SUBSCRIBED_TO_TOPIC", out, err)
			}
			if lag, want := run(t, ".", program, b.Addr, "lag", group), topic+"-2: committed 3, end 100, lag 97"; !strings.Contains(lag, want) {
				t.Errorf("with a member, lag printed %q, want %q", lag, want)
			}

			leave()
			run(t, ".", program, b.Addr, "delete-offsets", group, topic+":0,2")

			if diff := cmp.Diff(map[int32]int64{1: 2}, committedOffsets(t, c, group)); diff != "" {
				t.Errorf("offsets without members (-want +got):\n%s", diff)
			}
		})
	}
}

// fillTrimTopic creates a topic with 100 records in each partition.
func fillTrimTopic(t *testing.T, c *kapi.Cluster, topic string) {
	create := createTopic(topic, trimPartitions, 1)
	create.Topics[0].Configs = nil // with a retention time, the broker would delete the records itself
	_, err := kapi.Ask(t.Context(), c, create)
	must(t, "CreateTopics", err)

	timestamps := make([]int64, 100)
	for partition := range int32(trimPartitions) {
		_, err := c.Produce(t.Context(), topic, partition, batchOf(t, nil, 1, timestamps...))
		must(t, "Produce", err)
	}
}

// openTransaction appends a record to partition 0, and leaves its transaction open.
func (b broker) openTransaction(t *testing.T, c *kapi.Cluster, topic string) (abort func()) {
	fence := initProducerID(kwire.StringOf(topic))
	producer, err := kapi.Ask(t.Context(), c, fence)
	must(t, "InitProducerId", err)

	options := &records.BuilderOptions{
		Producer:      &records.Producer{ID: producer.ProducerId, Epoch: producer.ProducerEpoch},
		Transactional: true,
	}
	req := kafka.NewProduceRequest()
	req.TransactionalId, req.Acks, req.TimeoutMs = fence.TransactionalId, -1, 10_000
	data := kwire.Add(&req.TopicData)
	data.Name = topic
	kwire.Add(&data.PartitionData).Records = batchOf(t, options, 1, 0)

	conn, err := kapi.Dial(t.Context(), b.Addr, "test")
	must(t, "Dial", err)
	defer conn.Close()
	resp, err := kapi.DoContext(t.Context(), conn, req)
	must(t, "Produce", err)
	must(t, "Produce", kapi.Err(resp))

	return func() {
		_, err := kapi.Ask(t.Context(), c, fence)
		must(t, "aborting the transaction", err)
	}
}

// commitEach commits offsets[i] in partition i.
func commitEach(t *testing.T, c *kapi.Cluster, group, topic string, offsets []int64) {
	for partition, offset := range offsets {
		req := commitOffset(topic, noID, int32(partition), "")
		req.GroupId = group
		req.Topics[0].Partitions[0].CommittedOffset = offset

		_, err := kapi.Ask(t.Context(), c, req)
		must(t, "OffsetCommit", err)
	}
}

func startOffsets(t *testing.T, c *kapi.Cluster, topic string) []int64 {
	var offsets []int64
	for partition := range int32(trimPartitions) {
		resp, err := kapi.Ask(t.Context(), c, listOffsetsRequest(topic, partition, int64(kenum.OffsetSpecEarliest)))
		must(t, "ListOffsets", err)
		offsets = append(offsets, resp.Topics[0].Partitions[0].Offset)
	}
	return offsets
}
