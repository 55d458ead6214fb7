package client_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/history"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func TestFailureOfLegacyRequestIsListedOnce(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
		resp.Groups[0].Topics[0].Partitions[0].ErrorCode = kerror.TopicAuthorizationFailed
		return nil
	})
	fetch := &kafka.OffsetFetchRequest{
		GroupId: "g1",
		Topics:  []kafka.OffsetFetchRequestTopic{{Name: "t", PartitionIndexes: []int32{0}}},
	}
	conn := Must(n.connect(t, 0).Broker(t.Context(), 1))

	offsets := Must(kapi.DoContext(t.Context(), conn, fetch))

	WantError(t, offsets.Topics[0].Partitions[0].ErrorCode.Err(), kerror.TopicAuthorizationFailed.Err())
	WantError(t, offsets.Groups[0].Topics[0].Partitions[0].ErrorCode.Err(), kerror.TopicAuthorizationFailed.Err())
	if failures := slices.Collect(kreflect.Errors(offsets)); len(failures) != 1 {
		t.Errorf("kreflect.Errors yields %v, want one failure", failures)
	}
	if err := kapi.Err(offsets); err == nil || strings.Contains(err.Error(), "also") {
		t.Errorf("Err returns %v, want one failure", err)
	}
}

// In the legacy fields, this literal requests all topics of the group with the empty ID.
func TestLegacyOffsetFetchIsNotSentAsEmptyList(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *kafka.OffsetFetchRequest, *kafka.OffsetFetchResponse) error { return nil })
	WantError(t, ErrOf(kapi.Ask(t.Context(), n.connect(t, 0), &kafka.OffsetFetchRequest{})), kwire.ErrFieldNotInVersion)
}

func TestListOffsetsV0(t *testing.T) {
	n := newNetwork()
	on(n, func(node int32, req *history.ListOffsetsRequest, resp *history.ListOffsetsResponse) error {
		if p := req.Topics[0].Partitions[0]; p.MaxNumOffsets == 1 && p.Timestamp == -1 {
			resp.Topics[0].Partitions[0].Offset = int64(40 + node)
		}
		return nil
	})

	const partition = "00000001 000174 00000001 00000000"
	WantAnswer(t, &n.brokers[0], "0002 0000 00000007 ffff ffffffff"+partition+"ffffffffffffffff 00000001",
		"00000007"+partition+"0000 00000001 0000000000000028")

	c := n.connect(t, 0)
	req := &history.ListOffsetsRequest{Topics: []history.ListOffsetsRequestTopic{{
		Name:       "t",
		Partitions: []history.ListOffsetsRequestPartition{{PartitionIndex: 1, Timestamp: -1}, {Timestamp: 5}},
	}}}

	for version := range int16(2) {
		c.Limits = kapi.Versions{kafka.KeyListOffsets: {Highest: version}}
		got := Must(kapi.Ask(t.Context(), c, req)).Topics[0].Partitions
		if got[0].Offset != 41 || got[1].Offset != -1 || len(got[1].OldStyleOffsets) > 0 {
			t.Errorf("v%d: got %+v, want offset 41 and no offset", version, got)
		}
	}
}

// With -omit-absent, Encode would drop these values without an error.
func TestOmitAbsentKeepsMeaning(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *history.CreateTopicsRequest, *history.CreateTopicsResponse) error { return nil })
	c := n.connect(t, 0)

	legacy := Must(kapi.Ask(t.Context(), c, &history.FindCoordinatorRequest{Key: "g2"}))
	if legacy.Coordinators[0].Port != 2 {
		t.Errorf("legacy field: got %+v, want broker 2", legacy)
	}

	c.Limits = kapi.Versions{kafka.KeyFindCoordinator: {Highest: 3}, kafka.KeyCreateTopics: {}}
	two := &history.FindCoordinatorRequest{CoordinatorKeys: []string{"g1", "g2"}}
	WantError(t, ErrOf(kapi.Do(Must(c.Any(t.Context())), two)), kwire.ErrFieldNotInVersion)
	got := Must(kapi.Ask(t.Context(), c, two)).Coordinators
	if len(got) != 2 || got[1].Key != "g2" || got[1].Port != 2 {
		t.Errorf("two keys: got %+v", got)
	}

	_, err := kapi.Ask(t.Context(), c, &history.CreateTopicsRequest{ValidateOnly: true})
	WantErrorText(t, err, "ValidateOnly needs version 1")
}
