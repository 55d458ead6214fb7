package messages_test

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/someversions"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// These are parts of OffsetFetch frames for partition 3 of topic "t" in group "g".
const (
	partitionOfT     = "00000001 0001 74 00000001 00000003"
	offsetFetchV1    = "0009 0001 00000007 ffff 0001 67" + partitionOfT
	offsetFetchV2    = "0009 0002 00000007 ffff 0001 67" + partitionOfT
	loadingPartition = partitionOfT + "ffffffffffffffff 0000 000e" // offset -1, no metadata, code 14
)

// Version 1 has no error code for the group, so Kafka fails each requested partition.
func TestGroupErrorReachesOffsetFetchV1(t *testing.T) {
	const loading = kerror.CoordinatorLoadInProgress
	for name, fail := range map[string]func(*kafka.OffsetFetchResponse){
		"in the group": func(resp *kafka.OffsetFetchResponse) { resp.Groups[0].ErrorCode = loading },
		"in a group without topics": func(resp *kafka.OffsetFetchResponse) {
			resp.Groups[0] = kafka.OffsetFetchResponseGroup{GroupId: "g", ErrorCode: loading}
		},
		"at the top": func(resp *kafka.OffsetFetchResponse) { resp.ErrorCode = loading },
		"at the top of too many groups": func(resp *kafka.OffsetFetchResponse) {
			resp.ErrorCode, resp.Groups = loading, append(resp.Groups, resp.Groups[0])
		},
		"at the top without groups": func(resp *kafka.OffsetFetchResponse) {
			*resp = kafka.OffsetFetchResponse{ErrorCode: loading}
		},
	} {
		t.Run(name, func(t *testing.T) {
			var s kapi.Server
			kapi.Handle(&s, func(_ *Header, _ *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
				fail(resp)
				return nil
			})

			WantAnswer(t, &s, offsetFetchV1, "00000007"+loadingPartition)
		})
	}
}

func TestGroupErrorCompletesPartialResponse(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(_ *Header, _ *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
		group := &resp.Groups[0]
		group.ErrorCode = kerror.CoordinatorLoadInProgress
		group.Topics[0].Partitions = group.Topics[0].Partitions[:1]
		return nil
	})

	const twoOfT, loading = "00000001 0001 74 00000002", "ffffffffffffffff 0000 000e"
	WantAnswer(t, &s,
		"0009 0001 00000007 ffff 0001 67"+twoOfT+"00000003 00000004",
		"00000007"+twoOfT+"00000003"+loading+"00000004"+loading)
}

func TestGroupErrorInLegacyOnlyPackage(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(_ *Header, _ *someversions.OffsetFetchRequest, resp *someversions.OffsetFetchResponse) error {
		resp.ErrorCode = kerror.CoordinatorLoadInProgress
		return nil
	})

	WantAnswer(t, &s, offsetFetchV1, "00000007"+loadingPartition)
	WantAnswer(t, &s, offsetFetchV2, "00000007"+loadingPartition+"000e")
}

func TestOldFormKeepsErrors(t *testing.T) {
	const loading, denied = kerror.CoordinatorLoadInProgress, kerror.GroupAuthorizationFailed
	groups := func(code kerror.Code) []kafka.OffsetFetchResponseGroup {
		partitions := []kafka.OffsetFetchResponsePartitions{{PartitionIndex: 3, Metadata: kwire.StringOf("m")}}
		topics := []kafka.OffsetFetchResponseTopics{{Name: "t", Partitions: partitions}}
		return []kafka.OffsetFetchResponseGroup{{ErrorCode: code, Topics: topics}}
	}
	legacyTopics := []kafka.OffsetFetchResponseTopic{
		{Name: "t", Partitions: []kafka.OffsetFetchResponsePartition{{PartitionIndex: 3}}},
	}
	lookup := func(top, coordinator kerror.Code) *kafka.FindCoordinatorResponse {
		return &kafka.FindCoordinatorResponse{
			ErrorCode:    top,
			ErrorMessage: kwire.StringOf("t"),
			Coordinators: []kafka.FindCoordinatorResponseCoordinator{
				{ErrorCode: coordinator, ErrorMessage: kwire.StringOf("c")},
			},
		}
	}
	const (
		unchanged          = partitionOfT + "0000000000000000 0001 6d 0000"
		noThrottle, noNode = "00000000", "00000000 0000 00000000"
	)

	for _, c := range []struct {
		name    string
		m       kwire.Message
		version int16
		want    string
	}{
		{"group in v1", &kafka.OffsetFetchResponse{Groups: groups(loading)}, 1, loadingPartition},
		{"top in v1", &kafka.OffsetFetchResponse{ErrorCode: loading, Groups: groups(0)}, 1, loadingPartition},
		{"legacy in v1", &kafka.OffsetFetchResponse{ErrorCode: loading, Topics: legacyTopics}, 1, loadingPartition},
		{"no error in v1", &kafka.OffsetFetchResponse{Groups: groups(0)}, 1, unchanged},
		{"group in v2", &kafka.OffsetFetchResponse{Groups: groups(loading)}, 2, unchanged + "000e"},
		{"top in v2", &kafka.OffsetFetchResponse{ErrorCode: loading, Groups: groups(0)}, 2, unchanged + "000e"},
		{
			"top and group in v2",
			&kafka.OffsetFetchResponse{ErrorCode: loading, Groups: groups(denied)}, 2, unchanged + "000e",
		},
		{"coordinator", lookup(0, denied), 1, noThrottle + "001e 0001 63" + noNode},
		{"top of a lookup", lookup(loading, 0), 1, noThrottle + "000e 0001 74" + noNode},
		{"top and coordinator differ", lookup(loading, denied), 1, noThrottle + "000e 0001 74" + noNode},
		{"top and coordinator agree", lookup(denied, denied), 1, noThrottle + "001e 0001 63" + noNode},
	} {
		t.Run(c.name, func(t *testing.T) {
			given := kreflect.Clone(c.m)

			got, err := kapi.OldForm(c.m, c.version).Encode(nil, c.version)

			if want := hextest.Bytes(t, c.want); err != nil || !bytes.Equal(got, want) {
				t.Errorf("got %x, %v, want %x", got, err, want)
			}
			if diff := cmp.Diff(given, c.m, cmp.AllowUnexported(kwire.Tags{})); diff != "" {
				t.Errorf("OldForm has changed its argument:\n%s", diff)
			}
		})
	}
}
