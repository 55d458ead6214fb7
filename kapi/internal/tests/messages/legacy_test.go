package messages_test

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// The bytes in old versions come from the description of the protocol in
// Kafka's documentation.
func TestForms(t *testing.T) {
	group := *kafka.NewOffsetFetchRequestGroup()
	group.GroupId = "g"
	group.Topics = []kafka.OffsetFetchRequestTopics{{Name: "t", PartitionIndexes: []int32{3}}}
	all := group
	all.Topics = nil

	for _, c := range []struct {
		m       kwire.Message
		version int16
		wire    []byte
	}{
		{&kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"g"}}, 0, hextest.Bytes(t, "0001 67")},
		{
			&kafka.FindCoordinatorRequest{KeyType: 1, CoordinatorKeys: []string{"x"}},
			2,
			hextest.Bytes(t, "0001 78", "01"),
		},
		{
			&kafka.FindCoordinatorResponse{Coordinators: []kafka.FindCoordinatorResponseCoordinator{
				{NodeId: 2, Host: "h", Port: 9092, ErrorMessage: kwire.StringOf("")},
			}},
			0,
			hextest.Bytes(t, "0000", "00000002", "0001 68", "00002384"),
		},
		{
			&kafka.OffsetFetchRequest{Groups: []kafka.OffsetFetchRequestGroup{group}},
			1,
			hextest.Bytes(t, "0001 67", "00000001", "0001 74", "00000001 00000003"),
		},
		{
			&kafka.OffsetFetchRequest{Groups: []kafka.OffsetFetchRequestGroup{all}},
			2,
			hextest.Bytes(t, "0001 67", "ffffffff"),
		},
		{
			&kafka.OffsetFetchResponse{Groups: []kafka.OffsetFetchResponseGroup{{
				ErrorCode: 14,
				Topics: []kafka.OffsetFetchResponseTopics{{
					Name: "t",
					Partitions: []kafka.OffsetFetchResponsePartitions{{
						PartitionIndex:       3,
						CommittedOffset:      7,
						CommittedLeaderEpoch: -1,
						Metadata:             kwire.StringOf("m"),
						ErrorCode:            5,
					}},
				}},
			}}},
			2,
			hextest.Bytes(t, "00000001", "0001 74",
				"00000001", "00000003", "0000000000000007", "0001 6d", "0005", "000e"),
		},
		{
			&kafka.DeleteTopicsRequest{
				TimeoutMs: 5,
				Topics:    []kafka.DeleteTopicsRequestDeleteTopicState{{Name: kwire.StringOf("t")}},
			},
			1,
			hextest.Bytes(t, "00000001", "0001 74", "00000005"),
		},
		{
			&kafka.LeaveGroupRequest{GroupId: "g", Members: []kafka.LeaveGroupRequestMemberIdentity{{MemberId: "m"}}},
			0,
			hextest.Bytes(t, "0001 67", "0001 6d"),
		},
		{&kafka.ListConfigResourcesRequest{ResourceTypes: []int8{16}}, 0, hextest.Bytes(t, "00")},
	} {
		t.Run(fmt.Sprintf("%s/v%d", c.m.Info().Name, c.version), func(t *testing.T) {
			m := Sent(c.m)
			given := kreflect.Clone(m)
			wire, err := kapi.OldForm(m, c.version).Encode(nil, c.version)
			if err != nil || !bytes.Equal(wire, c.wire) {
				t.Errorf("got %x, %v, want %x", wire, err, c.wire)
			}
			if diff := cmp.Diff(given, m, cmp.AllowUnexported(kwire.Tags{})); diff != "" {
				t.Errorf("OldForm has changed its argument:\n%s", diff)
			}

			want := Received(c.m)
			back := kreflect.Clone(want)
			if err := back.Decode(c.wire, c.version); err != nil {
				t.Fatal(err)
			}
			kapi.NewForm(back, c.version)
			if diff := cmp.Diff(want, back, cmp.AllowUnexported(kwire.Tags{}), cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("decoded (-want +got):\n%s", diff)
			}

			if newest := m.Info().HighestStable(); kapi.OldForm(m, newest) != m {
				t.Errorf("OldForm has changed the newest version, %d", newest)
			}
		})
	}

	left := &kafka.LeaveGroupResponse{Members: []kafka.LeaveGroupResponseMemberResponse{{MemberId: "m", ErrorCode: 25}}}
	if wire, err := kapi.OldForm(Sent(left), 0).Encode(nil, 0); err != nil || string(wire) != "\x00\x19" {
		t.Errorf("LeaveGroupResponse v0: got %x, %v, want 0019", wire, err)
	}
}

// After NewForm, a new version must be able to carry the message. Unknown tagged fields
// stay in their struct.
func TestNewFormIsComplete(t *testing.T) {
	m := kafka.NewOffsetFetchRequest()
	m.UnknownTags.Set(7, []byte("x"))
	kapi.NewForm(m, 7)
	if _, err := m.Encode(nil, 8); m.UnknownTags.Len() != 1 || m.Groups[0].UnknownTags.Len() != 0 || err != nil {
		t.Errorf("got %+v, %v, want a valid request with the tagged field", m, err)
	}
}

// OldForm must not write into the memory of its argument.
func TestOldFormCopies(t *testing.T) {
	names := []string{"", "mine"}
	m := &kafka.DeleteTopicsRequest{
		TopicNames: names[:1],
		Topics:     []kafka.DeleteTopicsRequestDeleteTopicState{{Name: kwire.StringOf("a")}},
	}
	kapi.OldForm(m, 1)
	if names[1] != "mine" {
		t.Errorf("OldForm has written %q into the memory behind TopicNames", names[1])
	}
}

// If the old fields cannot hold a value, Encode must return an error. It would do so without any
// conversion, so each case also has a similar message that fits.
func TestOldFormLosesNothing(t *testing.T) {
	fetch := func(groups int) kwire.Message {
		m := kafka.NewOffsetFetchRequest()
		for range groups {
			kwire.Add(&m.Groups).GroupId = "g"
		}
		return m
	}
	deleteTopic := func(topic kafka.DeleteTopicsRequestDeleteTopicState) kwire.Message {
		return &kafka.DeleteTopicsRequest{Topics: []kafka.DeleteTopicsRequestDeleteTopicState{topic}}
	}
	leave := func(member kafka.LeaveGroupRequestMemberIdentity) kwire.Message {
		return &kafka.LeaveGroupRequest{Members: []kafka.LeaveGroupRequestMemberIdentity{member}}
	}

	for name, c := range map[string]struct{ fits, refused kwire.Message }{
		"second key": {
			fits:    &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"a"}},
			refused: &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"a", "b"}},
		},
		"second group": {fits: fetch(1), refused: fetch(2)},
		"topic without a name": {
			fits:    deleteTopic(kafka.DeleteTopicsRequestDeleteTopicState{Name: kwire.StringOf("t")}),
			refused: deleteTopic(kafka.DeleteTopicsRequestDeleteTopicState{TopicId: kwire.UUID{1}}),
		},
		"second member": {
			fits:    leave(kafka.LeaveGroupRequestMemberIdentity{MemberId: "m"}),
			refused: &kafka.LeaveGroupRequest{Members: []kafka.LeaveGroupRequestMemberIdentity{{MemberId: "m"}, {MemberId: "n"}}},
		},
		"static member": {
			fits:    leave(kafka.LeaveGroupRequestMemberIdentity{MemberId: "m"}),
			refused: leave(kafka.LeaveGroupRequestMemberIdentity{GroupInstanceId: kwire.StringOf("i")}),
		},
	} {
		t.Run(name, func(t *testing.T) {
			WantError(t, ErrOf(kapi.OldForm(Sent(c.fits), 2).Encode(nil, 2)), nil)
			WantError(t, ErrOf(kapi.OldForm(Sent(c.refused), 2).Encode(nil, 2)), kwire.ErrFieldNotInVersion)
		})
	}
}

// A proxy must be able to send an old request in a new version, with its unknown tags.
func TestNewFormInNewVersion(t *testing.T) {
	group := *kafka.NewOffsetFetchRequestGroup()
	group.GroupId = "g"
	group.Topics = []kafka.OffsetFetchRequestTopics{{Name: "t", PartitionIndexes: []int32{3}}}
	m := kafka.NewOffsetFetchRequest()
	m.Groups = []kafka.OffsetFetchRequestGroup{group}
	m.UnknownTags.Set(9, []byte("tag"))

	old, err := kapi.OldForm(m, 7).Encode(nil, 7)
	if err != nil {
		t.Fatal(err)
	}
	want, err := m.Encode(nil, 8)
	if err != nil {
		t.Fatal(err)
	}

	decoded := kafka.NewOffsetFetchRequest()
	if err := decoded.Decode(old, 7); err != nil {
		t.Fatal(err)
	}
	kapi.NewForm(decoded, 7)
	if got, err := decoded.Encode(nil, 8); err != nil || !bytes.Equal(got, want) {
		t.Errorf("got %x, %v, want %x", got, err, want)
	}
}

// OldForm must not change the memory after a list in its argument.
func TestOldFormMemory(t *testing.T) {
	names := []string{"a", "not deleted"}
	m := &kafka.DeleteTopicsRequest{
		TopicNames: names[:1],
		Topics:     []kafka.DeleteTopicsRequestDeleteTopicState{{Name: kwire.StringOf("b")}},
	}
	kapi.OldForm(m, 5)
	if names[1] != "not deleted" {
		t.Errorf("got %q", names)
	}
}

func TestConversionKeepsUnknownTags(t *testing.T) {
	const topic = "0274 01 01 0901ff" // "t", no partitions, tag 9
	wire := hextest.Bytes(t, "0267 02", topic, "00")
	req := kafka.NewOffsetFetchRequest()
	WantError(t, req.Decode(wire, 6), nil)

	kapi.NewForm(req, 6)
	if got := Must(kapi.OldForm(req, 6).Encode(nil, 6)); !bytes.Equal(got, wire) {
		t.Errorf("got %x, want %x", got, wire)
	}
}

// Kafka lists only client metrics in version 0, and the response has no field for the type.
func TestListConfigResourcesV0RequestsClientMetrics(t *testing.T) {
	var s kapi.Server
	var types []int8
	kapi.Handle(&s, func(_ *Header, req *kafka.ListConfigResourcesRequest, _ *kafka.ListConfigResourcesResponse) error {
		types = req.ResourceTypes
		return nil
	})

	WantAnswer(t, &s, "004a 0000 00000007 ffff 00"+"00", "00000007 00"+"00000000 0000 01 00")

	if diff := cmp.Diff([]int8{16}, types); diff != "" {
		t.Errorf("ResourceTypes (-want +got):\n%s", diff)
	}
}
