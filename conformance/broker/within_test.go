package broker_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire/records"
	"github.com/kgen-go/kgen/schemas"
)

// catalog returns all schema sets of the project.
func catalog(t *testing.T) *layout.Catalog {
	t.Helper()
	c, err := layout.Load(schemas.FS())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// Every record in Kafka's internal topics must be decoded as a message, and so
// must the messages inside its fields, without bytes left over. The test runs
// groups of all types and a producer with a transactional ID, so that the topics
// have all kinds of records.
func TestInternalTopics(t *testing.T) {
	b := theBroker(t)
	c := b.dial(t)
	s := scenario{t, c, c, "opened", "opened-group"}
	topic := b.topic(t, c, s.name)
	s.produceAndFetch(topic)
	s.classicGroup(topic)
	s.consumerGroup()
	s.producerID()
	joinShareAndStreams(t, b.Addr, s.name)

	known := catalog(t)
	wanted := map[string][]string{
		"__consumer_offsets": {
			"OffsetCommitValue", "GroupMetadataValue", "ConsumerProtocolSubscription", "ConsumerProtocolAssignment",
			"ConsumerGroupMemberMetadataValue", "ShareGroupMemberMetadataValue",
			"StreamsGroupMemberMetadataValue", "StreamsGroupTopologyValue",
		},
		"__transaction_state": {"TransactionLogValue"},
		"__share_group_state": {"ShareSnapshotValue"},
		"__cluster_metadata":  {"TopicRecord", "LeaderChangeMessage"},
	}
	for topic, names := range wanted {
		err := cluster.Within(func() error { return decodeTopic(t, known, b.Data, topic, names) })
		if err != nil {
			t.Error(err)
		}
	}
}

// joinShareAndStreams lets one member join a share group and another a streams
// group. The first also initializes the state of the share group.
func joinShareAndStreams(t *testing.T, addr, topic string) {
	t.Helper()
	c, err := kapi.Dial(t.Context(), addr, "test")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()

	const member = "AAAAAAAAAAAAAAAAAAAAAw"
	err = cluster.Within(func() error { // the coordinator needs time to load
		share := kafka.NewShareGroupHeartbeatRequest()
		share.GroupId, share.MemberId, share.SubscribedTopicNames = "opened-share", member, []string{topic}
		if _, err := kapi.Call(c, share); err != nil {
			return err
		}

		streams := kafka.NewStreamsGroupHeartbeatRequest()
		streams.GroupId, streams.MemberId, streams.RebalanceTimeoutMs = "opened-streams", member, 60_000
		streams.ProcessId.Value, streams.ProcessId.Valid = "process", true
		streams.ActiveTasks, streams.StandbyTasks, streams.WarmupTasks =
			[]kafka.StreamsGroupHeartbeatRequestTaskIds{},
			[]kafka.StreamsGroupHeartbeatRequestTaskIds{},
			[]kafka.StreamsGroupHeartbeatRequestTaskIds{}
		streams.ClientTags = []kafka.StreamsGroupHeartbeatRequestKeyValue{}
		streams.Topology = &kafka.StreamsGroupHeartbeatRequestTopology{
			Subtopologies: []kafka.StreamsGroupHeartbeatRequestSubtopology{
				{SubtopologyId: "0", SourceTopics: []string{topic}},
			},
		}
		_, err := kapi.Call(c, streams)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// decodeTopic decodes all records of a topic. It returns an error if one of the
// named messages is missing, because the broker may not have written it yet.
func decodeTopic(t *testing.T, known *layout.Catalog, data, topic string, names []string) error {
	t.Helper()
	segment, err := os.ReadFile(filepath.Join(data, topic+"-0", firstSegment))
	if err != nil {
		return err
	}

	var text bytes.Buffer
	n := 0
	err = layout.ReadSegment(bytes.NewReader(segment), &layout.SegmentReader{
		Batch: func(at int64, batch []byte) error {
			tree := known.Batches(batch, topic, layout.Options{Full: true})
			if !tree.OK() {
				t.Errorf("%s, byte %d: %v %v", topic, at, tree.Fault, tree.RecordFaults)
			}
			n += checkRecords(t, known, batch, topic)
			return tree.WriteText(&text, layout.Palette{})
		},
		Corruption: func(remark string) { t.Errorf("%s: %s", topic, remark) },
		Zeros:      func(int64) {},
	})
	if err != nil {
		return err
	}

	if strings.Contains(text.String(), "not decoded") {
		t.Errorf("%s: some bytes are shown as \"not decoded\"", topic)
	}
	for _, name := range names {
		if !strings.Contains(text.String(), name+" struct") {
			return fmt.Errorf("%s has no %s", topic, name)
		}
	}
	t.Logf("%s: %d records", topic, n)
	return nil
}

// checkRecords checks that the key and value of each record in a batch are
// decoded as messages. It returns the number of records.
func checkRecords(t *testing.T, known *layout.Catalog, batch []byte, topic string) (n int) {
	t.Helper()
	b, _, err := records.ReadBatch(batch, nil)
	if err != nil {
		t.Error(err)
		return 0
	}

	for rec, err := range b.Records() {
		if err != nil {
			t.Error(err)
			break
		}
		n++
		k, v := known.RecordContents(topic, rec.Attributes.IsControl(), rec.Key, rec.Value)
		if (rec.Key != nil && (k == nil || k.Message == nil)) || (rec.Value != nil && (v == nil || v.Message == nil)) {
			t.Errorf("%s, offset %d: not decoded as messages: key %x is %+v, value %x is %+v",
				topic, rec.Offset, rec.Key, k, rec.Value, v)
		}
	}
	return n
}
