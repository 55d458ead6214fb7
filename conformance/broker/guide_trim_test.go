package broker_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/pageedit"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
)

const trimPartitions = 3

// The program in docs/admin.md must delete the records that all named groups have consumed, and no others.
func TestGuideDeletesConsumedRecords(t *testing.T) {
	b := theBroker(t)
	c := b.connect(t)
	program := b.buildTrim(t)

	// Each case describes the second of two groups. The first has these commits.
	firstCommits := []int64{90, 20, 100}
	for name, test := range map[string]struct {
		commits    []int64
		join       func(t *testing.T, group, topic string) (leave func())
		wantStarts []int64
	}{
		"all-committed":           {commits: []int64{10, 80, 100}, wantStarts: []int64{10, 20, 100}},
		"partly-committed":        {commits: []int64{10, 0}, wantStarts: []int64{10, 0, 0}},
		"running-with-commits":    {commits: []int64{5, 6, 7}, join: b.joinConsumerGroup, wantStarts: []int64{5, 6, 7}},
		"classic-without-commit":  {join: b.joinClassicGroup, wantStarts: []int64{0, 0, 0}},
		"consumer-without-commit": {join: b.joinConsumerGroup, wantStarts: []int64{0, 0, 0}},
		"unknown-group":           {wantStarts: []int64{0, 0, 0}},
	} {
		t.Run(name, func(t *testing.T) {
			topic := "trim-" + name
			first, second := topic+"-first", topic+"-second"
			fillTrimTopic(t, c, topic)
			commitEach(t, c, first, topic, firstCommits)
			commitEach(t, c, second, topic, test.commits)
			if test.join != nil {
				leave := test.join(t, second, topic)
				defer leave()
			}

			run(t, ".", program, topic, first, second)

			if diff := cmp.Diff(test.wantStarts, startOffsets(t, c, topic)); diff != "" {
				t.Errorf("first offsets (-want +got):\n%s", diff)
			}
		})
	}
}

// buildTrim follows the guide, and returns the path of the program. Unlike the guide's,
// that program takes the topic as its first argument, and covers three partitions.
func (b broker) buildTrim(t *testing.T) string {
	const header = "--- trim/main.go\n"
	hunks := strings.TrimPrefix(fencedBlock(t, "admin.md", "diff", header), header)
	edited, err := pageedit.ApplyHunks(goBlock(t, "admin.md", "// trim/main.go"), hunks)
	must(t, "editing the program", err)

	source := mustReplace(t, edited, `os.Args[1:], "orders", []int32{0}`, `os.Args[2:], os.Args[1], []int32{0, 1, 2}`)
	return b.buildProgram(t, source, goBlock(t, "admin.md", "// trim/consumed.go"))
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
