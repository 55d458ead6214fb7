package broker_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/kwire/records"
)

const firstSegment = "00000000000000000000.log"

// Every batch and record in the broker's files must be read as Kafka's dump tool
// reads it.
func TestStored(t *testing.T) {
	b := theBroker(t)
	c := b.dial(t)
	for n := range 2 { // creates records of groups, transactions and metadata
		s := scenario{t, c, c, fmt.Sprintf("stored-%d", n), fmt.Sprintf("stored-group-%d", n)}
		s.topic()
	}

	topic := b.topic(t, c, "stored")
	s := scenario{t, c, c, topic.Name, "stored-group"}
	s.produceAndFetch(topic)
	if err := c.CommitOffset(s.group, nil, topic, 7, "größe"); err != nil {
		t.Fatal(err)
	}

	checkpoints, err := filepath.Glob(filepath.Join(b.Data, "__cluster_metadata-0", "*.checkpoint"))
	if err != nil || len(checkpoints) == 0 {
		t.Fatalf("found no snapshot of the metadata: %v, %v", checkpoints, err)
	}

	const metadata, offsets, transactions, plain = "--cluster-metadata-decoder", "--offsets-decoder", "--transaction-log-decoder", "--print-data-log"
	compareWithDump(t, filepath.Join(b.Data, "__cluster_metadata-0", firstSegment), metadata, clusterRecord)
	compareWithDump(t, checkpoints[0], metadata, clusterRecord)
	compareWithDump(t, filepath.Join(b.Data, "__consumer_offsets-0", firstSegment), offsets, groupRecord)
	compareWithDump(t, filepath.Join(b.Data, "__transaction_state-0", firstSegment), transactions, transactionRecord)
	compareWithDump(t, filepath.Join(b.Data, topic.Name+"-0", firstSegment), plain, plainRecord)
}

// compareWithDump compares the batches and records of a file with the lines that
// the dump tool prints. For each record, it passes the rest of the line, after
// offset, sizes and so on, to the function content.
func compareWithDump(t *testing.T, path, decoder string, content func(t *testing.T, rec *records.Record, text string)) {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}

	// The dump may have more records than data, because the broker is running.
	lines := slices.Collect(strings.Lines(kafkaTool(t, nil, "org.apache.kafka.tools.DumpLogSegments", decoder, "--files", path)))
	next := 2 // after the two lines of the heading
	line := func() string {
		if next >= len(lines) {
			t.Fatalf("%s: the dump ends after %d lines", path, next)
		}
		next++
		return strings.TrimSuffix(lines[next-1], "\n")
	}

	position, count := 0, 0
	for batch, err := range records.NewReader(data, nil).Batches() {
		if err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		if got, want := line(), batchLine(batch, position); got != want {
			t.Errorf("%s: different batch\nthe dump tool prints %s\nkgen reads %s", path, got, want)
		}
		position += batch.Size()

		index := int32(0)
		for rec, err := range batch.Records() {
			if err != nil {
				t.Fatalf("%s: %v", path, err)
			}
			text, found := strings.CutPrefix(line(), recordLine(batch, &rec, index))
			if !found {
				t.Errorf("%s: different record\nthe dump tool prints %s\nkgen reads %s",
					path, text, recordLine(batch, &rec, index))
			}
			content(t, &rec, text)
			index++
			count++
		}
	}

	if position != len(data) || count == 0 {
		t.Errorf("%s: read %d records in %d of %d bytes, want all bytes and at least one record",
			path, count, position, len(data))
	}
	t.Logf("%s: %d records in %d bytes",
		filepath.Join(filepath.Base(filepath.Dir(path)), filepath.Base(path)), count, position)
}

// batchLine returns the line that the dump tool prints for a batch.
func batchLine(b *records.Batch, position int) string {
	lastSequence := int32(records.NoSequence)
	if b.BaseSequence != records.NoSequence {
		lastSequence = b.BaseSequence + b.LastOffsetDelta
	}
	horizon := "OptionalLong.empty"
	if ms, found := b.DeleteHorizon(); found {
		horizon = fmt.Sprintf("OptionalLong[%d]", ms)
	}

	return fmt.Sprintf("baseOffset: %d lastOffset: %d count: %d baseSequence: %d lastSequence: %d producerId: %d "+
		"producerEpoch: %d partitionLeaderEpoch: %d isTransactional: %v isControl: %v deleteHorizonMs: %s position: %d "+
		"%s: %d size: %d magic: %d compresscodec: %v crc: %d isvalid: true",
		b.BaseOffset, b.LastOffset(), b.Count, b.BaseSequence, lastSequence, b.ProducerID,
		b.ProducerEpoch, b.LeaderEpoch, b.Attributes.IsTransactional(), b.Attributes.IsControl(), horizon, position,
		timestampType(b.Attributes), b.MaxTimestamp, b.Size(), b.Magic, b.Attributes.Codec(), b.CRC)
}

// recordLine returns the line that the dump tool prints for a record, up to its
// key and value.
func recordLine(b *records.Batch, rec *records.Record, index int32) string {
	sequence := int32(records.NoSequence)
	if b.BaseSequence != records.NoSequence {
		sequence = b.BaseSequence + index
	}
	keys := make([]string, len(rec.Headers))
	for i, h := range rec.Headers {
		keys[i] = h.Key
	}

	return fmt.Sprintf("| offset: %d %s: %d keySize: %d valueSize: %d sequence: %d headerKeys: [%s]",
		rec.Offset, timestampType(rec.Attributes), rec.Timestamp, size(rec.Key), size(rec.Value),
		sequence, strings.Join(keys, ","))
}

func timestampType(a records.Attributes) string {
	if a.IsLogAppendTime() {
		return "LogAppendTime"
	}
	return "CreateTime"
}

func size(b []byte) int {
	if b == nil {
		return -1
	}
	return len(b)
}
