package broker_test

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/examples/client"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// A Fetch response ends with its segment. Here, each segment has a record and its commit
// marker, so a fetch after the record gets only the marker. Sizes decide when a segment
// rolls, not time: two records do not fit in one.
func TestClientReadsTransactionsAcrossSegments(t *testing.T) {
	const segmentBytes = 1 << 20 // the least that Kafka allows
	b := theBroker(t)
	topic := b.topicWithSegments(t, "three-segments", segmentBytes)
	writer := b.newTransactionWriter(t, topic.Name)
	for _, letter := range []string{"a", "b", "c"} {
		writer.write("commit", []string{strings.Repeat(letter, segmentBytes*2/3)})
	}
	b.wantSegments(t, topic.Name, "00000000000000000000.log", "00000000000000000002.log", "00000000000000000004.log")

	c := b.dial(t)
	var got []string
	var offset int64
	for range 4 { // once for each segment, and once at the last marker
		recs, err := c.Fetch(topic, offset)
		must(t, "Fetch", err)
		for _, rec := range recs {
			got = append(got, fmt.Sprintf("%d: %.1s", rec.Offset, rec.Value))
			offset = rec.Offset + 1
		}
	}

	if diff := cmp.Diff([]string{"0: a", "2: b", "4: c"}, got); diff != "" {
		t.Errorf("records (-want +got):\n%s", diff)
	}
}

// topicWithSegments is like topic, but limits the size of the segments.
func (b broker) topicWithSegments(t *testing.T, name string, size int) client.Topic {
	t.Helper()
	req := kafka.NewCreateTopicsRequest()
	topic := kwire.Add(&req.Topics)
	topic.Name, topic.NumPartitions, topic.ReplicationFactor = name, 1, 1
	config := kwire.Add(&topic.Configs)
	config.Name, config.Value = "segment.bytes", kwire.StringOf(fmt.Sprint(size))
	_, err := kapi.Ask(t.Context(), b.connect(t), req)
	must(t, "CreateTopics", err)

	c := b.dial(t)
	return scenario{t: t, Client: c, newest: c, name: name}.find()
}

// wantSegments ends the test unless partition 0 of a topic has exactly these segments.
func (b broker) wantSegments(t *testing.T, topic string, want ...string) {
	t.Helper()
	got, err := fs.Glob(os.DirFS(filepath.Join(b.Data, topic+"-0")), "*.log")
	must(t, "listing the segments", err)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Fatalf("segments (-want +got):\n%s", diff)
	}
}
