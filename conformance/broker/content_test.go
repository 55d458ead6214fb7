package broker_test

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/groupcoordinator"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/gen/metadata"
	"github.com/kgen-go/kgen/gen/transactioncoordinator"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// plainRecord compares a record whose key and value are text.
func plainRecord(t *testing.T, rec *records.Record, text string) {
	t.Helper()
	want := ""
	if rec.Key != nil {
		want += " key: " + string(rec.Key)
	}
	if rec.Value != nil {
		want += " payload: " + string(rec.Value)
	}
	if text != want {
		t.Errorf("offset %d: the dump tool prints %q, kgen reads %q", rec.Offset, text, want)
	}
}

// controlMessages has the message in the value of each control record, by the
// name that the dump tool prints before it.
var controlMessages = map[string]func() kwire.Message{
	"LeaderChange":   func() kwire.Message { return kafka.NewLeaderChangeMessage() },
	"SnapshotHeader": func() kwire.Message { return kafka.NewSnapshotHeaderRecord() },
	"SnapshotFooter": func() kwire.Message { return kafka.NewSnapshotFooterRecord() },
	"KRaftVersion":   func() kwire.Message { return kafka.NewKRaftVersionRecord() },
	"KRaftVoters":    func() kwire.Message { return kafka.NewVotersRecord() },
}

// clusterRecord compares a record of the cluster's metadata.
func clusterRecord(t *testing.T, rec *records.Record, text string) {
	t.Helper()
	start := max(0, strings.IndexByte(text, '{'))
	name, value := strings.Trim(text[:start], ": "), text[start:]

	if rec.Attributes.IsControl() {
		newMessage := controlMessages[name]
		if newMessage == nil {
			t.Fatalf("offset %d: unknown control record: %s", rec.Offset, text)
		}
		m := newMessage()
		if err := m.Decode(rec.Value, 0); err != nil {
			t.Errorf("offset %d: %v", rec.Offset, err)
		}
		same(t, rec, m, []byte(value))
		return
	}

	m, version, err := metadata.DecodeRecord(rec.Value)
	if err != nil {
		t.Errorf("offset %d: %v", rec.Offset, err)
		return
	}

	var dump struct {
		Type    string
		Version int16
		Data    json.RawMessage
	}
	if err := json.Unmarshal([]byte(value), &dump); err != nil {
		t.Fatalf("offset %d: %v in %s", rec.Offset, err, text)
	}
	if name := strings.ReplaceAll(dump.Type, "_", ""); !strings.EqualFold(name, m.Info().Name) || dump.Version != version {
		t.Errorf("offset %d: the dump tool reads %s v%d, kgen %s v%d",
			rec.Offset, dump.Type, dump.Version, m.Info().Name, version)
	}
	same(t, rec, m, dump.Data)
}

// A decoder has the functions of a coordinator's package that decode its records.
type decoder struct {
	key   func([]byte) (kwire.Message, error)
	value func(key kwire.Message, value []byte) (kwire.Message, int16, error)
}

// groupRecord compares a record of the topic __consumer_offsets.
func groupRecord(t *testing.T, rec *records.Record, text string) {
	t.Helper()
	if rec.Attributes.IsControl() {
		markerRecord(t, rec, text)
		return
	}
	coordinatorRecord(t, rec, text, decoder{groupcoordinator.DecodeKey, groupcoordinator.DecodeValue})
}

// markerRecord compares the record that ends a transaction, such as one that commits offsets.
func markerRecord(t *testing.T, rec *records.Record, text string) {
	t.Helper()
	marker, err := rec.EndTxnMarker()
	if err != nil {
		t.Fatalf("offset %d: %v", rec.Offset, err)
	}

	outcome := "ABORT"
	if marker.Type == records.Commit {
		outcome = "COMMIT"
	}
	if want := fmt.Sprintf(" endTxnMarker: %s coordinatorEpoch: %d", outcome, marker.CoordinatorEpoch); text != want {
		t.Errorf("offset %d: the dump tool prints %q, kgen reads %q", rec.Offset, text, want)
	}
}

// transactionRecord compares a record of the topic __transaction_state.
func transactionRecord(t *testing.T, rec *records.Record, text string) {
	t.Helper()
	coordinatorRecord(t, rec, text, decoder{
		func(key []byte) (kwire.Message, error) { return transactioncoordinator.DecodeKey(key) },
		func(_ kwire.Message, value []byte) (kwire.Message, int16, error) {
			if value == nil {
				return nil, -1, nil // a nil *TransactionLogValue would not equal nil
			}
			return transactioncoordinator.DecodeValue(value)
		},
	})
}

func coordinatorRecord(t *testing.T, rec *records.Record, text string, decode decoder) {
	t.Helper()
	keyText, valueText, found := strings.Cut(strings.TrimPrefix(text, " key: "), " payload: ")
	if !found {
		t.Fatalf("offset %d: missing key or payload in the dump: %s", rec.Offset, text)
	}

	key, err := decode.key(rec.Key)
	if err != nil {
		t.Errorf("offset %d: %v", rec.Offset, err)
		return
	}

	var dump struct {
		Type, Version string
		Data          json.RawMessage
	}
	if err := json.Unmarshal([]byte(keyText), &dump); err != nil {
		t.Fatalf("offset %d: %v in %s", rec.Offset, err, text)
	}
	if dump.Type != fmt.Sprint(key.Info().APIKey) {
		t.Errorf("offset %d: the dump tool reads a key of type %s, kgen %d", rec.Offset, dump.Type, key.Info().APIKey)
	}
	same(t, rec, key, dump.Data)

	value, version, err := decode.value(key, rec.Value)
	if err != nil {
		t.Errorf("offset %d: %v", rec.Offset, err)
		return
	}
	if value == nil {
		if valueText != "<DELETE>" {
			t.Errorf("offset %d: the dump tool prints %s, kgen reads a deletion", rec.Offset, valueText)
		}
		return
	}

	if err := json.Unmarshal([]byte(valueText), &dump); err != nil {
		t.Fatalf("offset %d: %v in %s", rec.Offset, err, text)
	}
	if dump.Version != fmt.Sprint(version) {
		t.Errorf("offset %d: the dump tool reads a value of v%s, kgen v%d", rec.Offset, dump.Version, version)
	}

	switch value := value.(type) {
	case *groupcoordinator.GroupMetadataValue:
		dump.Data = members(t, value, dump.Data)
	case *transactioncoordinator.TransactionLogValue:
		dump.Data = withStatusNumber(dump.Data)
	}
	same(t, rec, value, dump.Data)
}

// withStatusNumber replaces the name that the dump tool prints for the status of a
// transaction with its ID in Kafka's TransactionState.
func withStatusNumber(dump []byte) []byte {
	const key = `"transactionStatus":`
	for id, name := range []string{
		"Empty", "Ongoing", "PrepareCommit", "PrepareAbort", "CompleteCommit", "CompleteAbort", "Dead", "PrepareEpochFence",
	} {
		dump = bytes.Replace(dump, fmt.Appendf(nil, key+"%q", name), fmt.Appendf(nil, key+"%d", id), 1)
	}
	return dump
}

// members compares the subscriptions and assignments of a group's members. The
// schema has them as bytes, but the dump tool decodes them. members returns the
// dump with the bytes instead of the decoded values.
func members(t *testing.T, group *groupcoordinator.GroupMetadataValue, dump json.RawMessage) json.RawMessage {
	t.Helper()
	var object map[string]any
	d := json.NewDecoder(bytes.NewReader(dump))
	d.UseNumber() // a float64 cannot hold every int64
	if err := d.Decode(&object); err != nil {
		t.Fatal(err)
	}

	list, _ := object["members"].([]any)
	if len(list) != len(group.Members) {
		t.Fatalf("kgen reads %d members, the dump tool %d", len(group.Members), len(list))
	}
	for i, m := range group.Members {
		member := list[i].(map[string]any)
		consumerData(t, member, "subscription", m.Subscription, kafka.NewConsumerProtocolSubscription())
		consumerData(t, member, "assignment", m.Assignment, kafka.NewConsumerProtocolAssignment())
	}

	text, err := json.Marshal(object)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func consumerData(t *testing.T, member map[string]any, field string, data []byte, m kwire.Message) {
	t.Helper()
	if len(data) < 2 {
		t.Fatalf("the %s has %d bytes, too few for a version", field, len(data))
	}
	if err := m.Decode(data[2:], int16(binary.BigEndian.Uint16(data))); err != nil {
		t.Error(err)
	}

	text, err := json.Marshal(member[field])
	if err != nil {
		t.Fatal(err)
	}
	same(t, &records.Record{}, m, text)
	member[field] = base64.StdEncoding.EncodeToString(data)
}

// same compares a message with a value in the JSON of Kafka's tools.
func same(t *testing.T, rec *records.Record, m kwire.Message, text []byte) {
	t.Helper()
	want, err := value.FromPartialJSON(messages.Schema(m.Info().Name), text)
	if err != nil {
		t.Fatalf("offset %d: %v in %s", rec.Offset, err, text)
	}
	for _, difference := range values.Compare(m, want) {
		t.Errorf("offset %d: %s: %s", rec.Offset, m.Info().Name, difference)
	}
}
