package main

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/groupcoordinator"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// Each group is named for what happens to its commits.
func TestPrintsCurrentOffsets(t *testing.T) {
	p := partition{t: t}
	p.add(commitOf(t, "before-the-start", 1))

	p.add(commitOf(t, "aborted", 4))
	p.addInTransaction(1, commitOf(t, "aborted", 9))
	p.addInTransaction(2, commitOf(t, "committed", 5))
	p.end(1, records.Abort)
	p.end(2, records.Commit)
	p.end(1, records.Commit) // of the producer's next transaction

	p.addInTransaction(3, commitOf(t, "overtaken", 6))
	p.add(commitOf(t, "overtaken", 7))
	p.addInTransaction(3, commitOf(t, "deleted", 8))
	p.add(recordOf(t, keyOf("deleted"), nil, 0))
	p.end(3, records.Commit)

	p.addInTransaction(4, commitOf(t, "open", 1))
	p.add(recordOf(t, &groupcoordinator.LegacyOffsetCommitKey{Group: "legacy", Topic: "t"}, &groupcoordinator.LegacyOffsetCommitValue{Offset: 3}, 0))
	p.add(recordOf(t, &groupcoordinator.ConsumerGroupMetadataKey{GroupId: "no-commit"}, groupcoordinator.NewConsumerGroupMetadataValue(), 0))
	p.add(recordOf(t, &groupcoordinator.GroupMetadataKey{Group: "no-commit"}, nil, 0))
	p.add(records.Record{Key: []byte{0x7f, 0xff}, Value: []byte{0, 0}}) // an unknown type

	broker := fakebroker.NewUnstarted()
	broker.AddTopic(offsetsTopic, 1)
	kapi.Handle(&broker.Server, p.listOffsets)
	kapi.Handle(&broker.Server, p.fetch)
	addr := start(t, broker)

	var out strings.Builder
	check(t, run(t.Context(), &out, addr, false))

	const want = "aborted t 0 4\ncommitted t 0 5\nlegacy t 0 3\novertaken t 0 7\n"
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Errorf("output (-want +got):\n%s", diff)
	}
}

// A partition has lost the records before logStart, and serves one batch for each fetch.
type partition struct {
	t   *testing.T
	log records.Log
}

const logStart = 1

func (p *partition) listOffsets(_ *kapi.RequestHeader, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
	result := &resp.Topics[0].Partitions[0]
	result.Offset = logStart
	if req.Topics[0].Partitions[0].Timestamp == -1 { // the latest offset
		result.Offset = p.log.End()
	}
	return nil
}

func (p *partition) fetch(_ *kapi.RequestHeader, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
	offset := req.Topics[0].Partitions[0].FetchOffset
	if offset < logStart {
		return kerror.OffsetOutOfRange.Err()
	}
	result := &resp.Responses[0].Partitions[0]
	result.HighWatermark, result.Records = p.log.End(), append([]byte{}, p.log.From(offset, 1)...)
	return nil
}

func (p *partition) add(record records.Record) { p.store(nil, record) }

func (p *partition) addInTransaction(producer int64, record records.Record) {
	p.store(&records.BuilderOptions{Transactional: true, Producer: &records.Producer{ID: producer}}, record)
}

func (p *partition) end(producer int64, marker records.ControlType) {
	options := &records.BuilderOptions{
		Control: true, Transactional: true, Producer: &records.Producer{ID: producer, BaseSequence: records.NoSequence},
	}
	p.store(options, records.EndTxnMarker{Type: marker}.Record(0))
}

func (p *partition) store(options *records.BuilderOptions, record records.Record) {
	batch, err := records.Build(options, record)
	check(p.t, err)
	_, err = p.log.Append(batch)
	check(p.t, err)
}

func keyOf(group string) kwire.Message {
	return &groupcoordinator.OffsetCommitKey{Group: group, Topic: "t"}
}

func commitOf(t *testing.T, group string, offset int64) records.Record {
	value := groupcoordinator.NewOffsetCommitValue()
	value.Offset = offset
	return recordOf(t, keyOf(group), value, 3)
}

// recordOf returns a tombstone if value is nil.
func recordOf(t *testing.T, key, value kwire.Message, version int16) (record records.Record) {
	var err error
	record.Key, err = groupcoordinator.AppendKey(nil, key)
	check(t, err)
	if value != nil {
		record.Value, err = groupcoordinator.AppendValue(nil, value, version)
		check(t, err)
	}
	return record
}
