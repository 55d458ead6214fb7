package schemas_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/gen/groupcoordinator"
	"github.com/kgen-go/kgen/gen/metadata"
	"github.com/kgen-go/kgen/gen/sharecoordinator"
	"github.com/kgen-go/kgen/gen/storage"
	"github.com/kgen-go/kgen/gen/transactioncoordinator"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
)

// serdeTool runs SerdeTool and returns the columns of each line that it prints.
func serdeTool(t *testing.T, verb string) [][]string {
	t.Helper()
	out, err := java.Output(t.Context(), "256m", "SerdeTool", verb)
	if err != nil {
		t.Fatal(err)
	}
	var lines [][]string
	for line := range strings.Lines(string(out)) {
		lines = append(lines, strings.Split(strings.TrimRight(line, "\r\n"), "\t"))
	}
	return lines
}

// A coordinator has the functions of a package whose records have a key and a
// value.
type coordinator struct {
	newKey, newValue func(key int16) (kwire.Message, error)
	appendKey        func(dst []byte, key kwire.Message) ([]byte, error)
	decodeKey        func(src []byte) (kwire.Message, error)
	appendValue      func(dst []byte, value kwire.Message, version int16) ([]byte, error)
	decodeValue      func(key kwire.Message, src []byte) (kwire.Message, int16, error)
}

var coordinators = map[string]coordinator{
	"groupcoordinator": {groupcoordinator.NewCoordinatorKey, groupcoordinator.NewCoordinatorValue,
		groupcoordinator.AppendKey, groupcoordinator.DecodeKey,
		groupcoordinator.AppendValue, groupcoordinator.DecodeValue},
	"sharecoordinator": {sharecoordinator.NewCoordinatorKey, sharecoordinator.NewCoordinatorValue,
		sharecoordinator.AppendKey, sharecoordinator.DecodeKey,
		sharecoordinator.AppendValue, sharecoordinator.DecodeValue},
	"transactioncoordinator": {transactioncoordinator.NewCoordinatorKey, transactioncoordinator.NewCoordinatorValue,
		func(dst []byte, key kwire.Message) ([]byte, error) {
			return transactioncoordinator.AppendKey(dst, key.(*transactioncoordinator.TransactionLogKey))
		},
		func(src []byte) (kwire.Message, error) { return transactioncoordinator.DecodeKey(src) },
		func(dst []byte, value kwire.Message, version int16) ([]byte, error) {
			return transactioncoordinator.AppendValue(dst, value.(*transactioncoordinator.TransactionLogValue), version)
		},
		func(_ kwire.Message, src []byte) (kwire.Message, int16, error) {
			value, version, err := transactioncoordinator.DecodeValue(src)
			if value == nil {
				return nil, version, err // a nil pointer in an interface would not equal nil
			}
			return value, version, err
		},
	},
}

// A metadataLog has the functions of a package whose records have only a value.
type metadataLog struct {
	new    func(name string) kwire.Message
	append func(dst []byte, record kwire.Message, version int16) ([]byte, error)
	decode func(src []byte) (kwire.Message, int16, error)
}

var metadataLogs = map[string]metadataLog{
	"metadata": {metadata.NewMessage, metadata.AppendRecord, metadata.DecodeRecord},
	"storage":  {storage.NewMessage, storage.AppendRecord, storage.DecodeRecord},
}

// samples returns the keys and values of the records that SerdeTool marks with
// "*".
func samples() (messages map[string]kwire.Message, values map[string]kwire.Message) {
	offset := groupcoordinator.NewOffsetCommitValue()
	offset.Offset, offset.LeaderEpoch, offset.Metadata, offset.CommitTimestamp = 42, 6, "m", 3

	transaction := transactioncoordinator.NewTransactionLogValue()
	transaction.ProducerId = 8
	transaction.TransactionPartitions = []transactioncoordinator.TransactionLogValuePartitionsSchema{
		{Topic: "t", PartitionIds: []int32{2}},
	}

	messages = map[string]kwire.Message{
		"TopicRecord*":       &metadata.TopicRecord{Name: "orders", TopicId: kwire.UUID{7: 1, 15: 2}},
		"OffsetCommitKey*":   &groupcoordinator.OffsetCommitKey{Group: "g", Topic: "t", Partition: 7},
		"TransactionLogKey*": &transactioncoordinator.TransactionLogKey{TransactionalId: "tx"},
	}
	values = map[string]kwire.Message{
		"OffsetCommitKey*":   offset,
		"TransactionLogKey*": transaction,
	}
	return messages, values
}

// sameMessage compares messages and treats nil and empty arrays as equal. An
// array that cannot be null may be nil before encoding, and is empty after
// decoding. If the difference matters, the encoded bytes differ.
var sameMessage = cmp.Options{cmp.Comparer(kwire.Tags.Equal), cmpopts.EquateEmpty()}

// Records as brokers store them must have the same bytes as from Kafka's own
// serializers, and must be decoded correctly. The test covers every version of
// every record type.
func TestRecordFrames(t *testing.T) {
	messages, values := samples()
	records := map[string]int{}
	for _, line := range serdeTool(t, "records") {
		set, name := line[0], line[1]
		n, err := strconv.ParseInt(line[2], 10, 16)
		if err != nil {
			t.Fatal(err)
		}
		version, key, value := int16(n), nullableBytes(t, line[3]), nullableBytes(t, line[4])
		records[set]++

		t.Run(fmt.Sprintf("%s/%s/%d", set, name, version), func(t *testing.T) {
			if log, found := metadataLogs[set]; found {
				record := messages[name]
				if record == nil {
					record = log.new(name)
				}
				checkMetadataRecord(t, log, record, version, value)
				return
			}

			c := coordinators[set]
			wantKey, wantValue := messages[name], values[name]
			if wantKey == nil {
				recordType := int16(key[0])<<8 | int16(key[1])
				wantKey, wantValue = must(t)(c.newKey(recordType)), must(t)(c.newValue(recordType))
			}
			checkCoordinatorRecord(t, c, wantKey, wantValue, version, key, value)
		})
	}

	for _, set := range []string{"metadata", "storage", "groupcoordinator", "sharecoordinator", "transactioncoordinator"} {
		t.Logf("%-22s %d records", set, records[set])
		if records[set] == 0 {
			t.Errorf("SerdeTool prints no records of %s", set)
		}
	}
}

func checkMetadataRecord(t *testing.T, log metadataLog, want kwire.Message, version int16, value []byte) {
	t.Helper()
	got, err := log.append(nil, want, version)
	if d := cmp.Diff(value, got); err != nil || d != "" {
		t.Errorf("encoded record, error %v (-Kafka +kgen):\n%s", err, d)
	}

	record, gotVersion, err := log.decode(value)
	if d := cmp.Diff(want, record, sameMessage); err != nil || d != "" || gotVersion != version {
		t.Errorf("decoded record, version %d, error %v (-want +got):\n%s", gotVersion, err, d)
	}
}

// checkCoordinatorRecord compares a record with a key. The version is -1 if the
// record has no value.
func checkCoordinatorRecord(
	t *testing.T, c coordinator, wantKey, wantValue kwire.Message, version int16, key, value []byte,
) {
	t.Helper()
	got, err := c.appendKey(nil, wantKey)
	if d := cmp.Diff(key, got); err != nil || d != "" {
		t.Errorf("encoded key, error %v (-Kafka +kgen):\n%s", err, d)
	}
	decodedKey, err := c.decodeKey(key)
	if d := cmp.Diff(wantKey, decodedKey, sameMessage); err != nil || d != "" {
		t.Fatalf("decoded key, error %v (-want +got):\n%s", err, d)
	}

	if version < 0 {
		wantValue = nil
	} else {
		got, err = c.appendValue(nil, wantValue, version)
		if d := cmp.Diff(value, got); err != nil || d != "" {
			t.Errorf("encoded value, error %v (-Kafka +kgen):\n%s", err, d)
		}
	}
	decoded, gotVersion, err := c.decodeValue(decodedKey, value)
	if d := cmp.Diff(wantValue, decoded, sameMessage); err != nil || d != "" || gotVersion != version {
		t.Errorf("decoded value, version %d, error %v (-want +got):\n%s", gotVersion, err, d)
	}
}

// nullableBytes decodes a hex column of SerdeTool's output, in which "-" means null.
func nullableBytes(t *testing.T, column string) []byte {
	t.Helper()
	if column == "-" {
		return nil
	}
	return hextest.Bytes(t, column)
}

// must returns a function that returns m, and fails the test if there is an
// error.
func must(t *testing.T) func(m kwire.Message, err error) kwire.Message {
	return func(m kwire.Message, err error) kwire.Message {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return m
	}
}
