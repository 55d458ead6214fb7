package messages_test

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/kafkadata/payloads"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// In every request and response, Embedded must find exactly the fields that the
// table in internal/kafkadata/payloads lists for the consumer protocol.
func TestEmbeddedMatchesTable(t *testing.T) {
	var want, got []string
	for _, f := range payloads.Fields {
		isStoredRecord := strings.HasSuffix(f.Message, "Value")
		if strings.HasPrefix(f.Holds, "ConsumerProtocol") && !isStoredRecord {
			want = append(want, f.Message+"."+f.Name+" "+f.Holds)
		}
	}

	for _, key := range kafka.Keys() {
		for _, create := range []func(kafka.Key) (kwire.Message, error){kafka.NewRequest, kafka.NewResponse} {
			m, err := create(key)
			if err != nil {
				continue // kgen supports no version
			}

			fields := map[*byte]string{}
			Fill(reflect.ValueOf(m).Elem(), "", fields)
			for d := range kapi.Embedded(m) {
				inside, _, err := d.Decode()
				if err != nil {
					t.Fatalf("%s: %v", m.Info().Name, err)
				}
				got = append(got, m.Info().Name+"."+fields[&(*d.Bytes)[0]]+" "+inside.Info().Name)
			}
		}
	}

	slices.Sort(want)
	slices.Sort(got)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-table +Embedded:\n%s", diff)
	}
}

// TopicNames must look into the same fields as Embedded.
func TestTopicNamesLikeEmbedded(t *testing.T) {
	tested := 0
	for _, key := range kafka.Keys() {
		for _, create := range []func(kafka.Key) (kwire.Message, error){kafka.NewRequest, kafka.NewResponse} {
			m, err := create(key)
			if err != nil {
				continue // kgen supports no version
			}

			Fill(reflect.ValueOf(m).Elem(), "", map[*byte]string{})
			var want []string
			for d := range kapi.Embedded(m) {
				inside, _, err := d.Decode()
				name := fmt.Sprint("embedded", len(want))
				switch inside := inside.(type) {
				case *kafka.ConsumerProtocolSubscription:
					inside.Topics = []string{name}
				case *kafka.ConsumerProtocolAssignment:
					inside.AssignedPartitions = []kafka.ConsumerProtocolAssignmentTopicPartition{{Topic: name}}
				}
				if err = errors.Join(err, d.Set(inside, 0)); err != nil {
					t.Fatal(err)
				}
				want = append(want, name)
			}
			if len(want) == 0 {
				continue
			}

			tested++
			version := m.Info().HighestStable()
			kreflect.Trim(m, version)
			if got := names(t, frameOf(t, m, version)); !slices.Equal(got, want) {
				t.Errorf("%s: got %q, want %q", m.Info().Name, got, want)
			}
		}
	}

	if tested < 5 {
		t.Errorf("tested only %d messages", tested)
	}
}

func TestTopicNamesReadsSubscriptionOfAFutureVersion(t *testing.T) {
	version, topics, userData, owned, generation, rack, newField := "0009", "00000001 0001 61", "ffffffff", "00000000", "ffffffff", "ffff", "2a"
	data := hextest.Bytes(t, version, topics, userData, owned, generation, rack, newField)
	m := &kafka.JoinGroupRequest{ProtocolType: "consumer", Protocols: []kafka.JoinGroupRequestProtocol{{Metadata: data}}}

	if got := names(t, frameOf(t, m, 5)); !slices.Equal(got, []string{"a"}) {
		t.Errorf("got %q, want the topic a", got)
	}
}

func TestLogShowsEmbedded(t *testing.T) {
	data, err := kwire.AppendVersioned(nil, &kafka.ConsumerProtocolSubscription{Topics: []string{"orders"}}, 0)
	if err != nil {
		t.Fatal(err)
	}
	m := &kafka.JoinGroupRequest{GroupId: "g", ProtocolType: "consumer", Protocols: []kafka.JoinGroupRequestProtocol{
		{Name: "empty"}, {Name: "range", Metadata: data},
	}}

	const want = `{Name: "range", Metadata: ConsumerProtocolSubscription{Topics: ["orders"]}}`
	if got := kapi.Log(Sent(m)).String(); !strings.Contains(got, want) {
		t.Errorf("got  %s\nwant it to contain %s", got, want)
	}

	for _, other := range []*kafka.JoinGroupRequest{
		{ProtocolType: "connect", Protocols: m.Protocols},
		{ProtocolType: "consumer", Protocols: []kafka.JoinGroupRequestProtocol{{Metadata: data[:len(data)-5]}}},
	} {
		got := kapi.Log(Sent(other)).String()
		if strings.Contains(got, "Subscription") || !strings.Contains(got, "bytes)") {
			t.Errorf("got %s, want only the size of Metadata", got)
		}
	}
}

func TestEmbedded(t *testing.T) {
	sub := hextest.Bytes(t, "0000", "00000001", "0001 61", "ffffffff")
	count := func(m kwire.Message) (n int) {
		theirs := Sent(m)
		defer Convert(m, theirs)
		for d := range kapi.Embedded(theirs) {
			inner, version, err := d.Decode()
			if err != nil {
				t.Fatal(err)
			}
			if inner == nil {
				continue
			}

			n++
			if s, ok := inner.(*kafka.ConsumerProtocolSubscription); ok {
				s.Topics[0] = "bc"
				if err := d.Set(s, version); err != nil {
					t.Fatal(err)
				}
			}
		}
		return n
	}

	join := &kafka.JoinGroupRequest{
		ProtocolType: "consumer",
		Protocols:    []kafka.JoinGroupRequestProtocol{{Metadata: sub}, {Metadata: sub}},
	}
	if n := count(join); n != 2 {
		t.Errorf("found %d subscriptions, want 2", n)
	}
	want := hextest.Bytes(t, "0000", "00000001", "0002 6263", "ffffffff")
	if !bytes.Equal(join.Protocols[1].Metadata, want) {
		t.Errorf("got %x, want %x", join.Protocols[1].Metadata, want)
	}

	for _, c := range []struct {
		m    kwire.Message
		want int
	}{
		{&kafka.JoinGroupRequest{
			ProtocolType: "connect",
			Protocols:    []kafka.JoinGroupRequestProtocol{{Metadata: []byte("other")}},
		}, 0},
		{&kafka.JoinGroupResponse{Members: []kafka.JoinGroupResponseMember{{Metadata: sub}}}, 1},
		{&kafka.SyncGroupRequest{
			Assignments: []kafka.SyncGroupRequestAssignment{
				{Assignment: hextest.Bytes(t, "0000 00000000 ffffffff")},
			},
		}, 1},
		{&kafka.SyncGroupResponse{}, 0},
		{&kafka.DescribeGroupsResponse{Groups: []kafka.DescribeGroupsResponseDescribedGroup{{
			ProtocolType: "consumer",
			Members: []kafka.DescribeGroupsResponseDescribedGroupMember{{
				MemberMetadata:   sub,
				MemberAssignment: hextest.Bytes(t, "0000 00000000 ffffffff"),
			}},
		}}}, 2},
		{kafka.NewFetchRequest(), 0},
	} {
		if n := count(c.m); n != c.want {
			t.Errorf("%s: found %d messages, want %d", c.m.Info().Name, n, c.want)
		}
	}

	for range kapi.Embedded((*kafka.JoinGroupResponse)(nil)) {
		t.Error("found data in a nil message")
	}
}

func TestEmbeddedPathsExist(t *testing.T) {
	for _, f := range payloads.Fields {
		fields := messages.Schema(f.Message).Body.Fields
		for name := range strings.SplitSeq(strings.TrimPrefix(f.Path+"."+f.Name, "."), ".") {
			i := slices.IndexFunc(fields, func(field *model.Field) bool { return field.Name == name })
			if i < 0 {
				t.Fatalf("%+v: no field %s", f, name)
			}
			if s := fields[i].Type.Inner(); s != nil {
				fields = s.Fields
			}
		}
	}
}

func TestEmbeddedStopsAtBreak(t *testing.T) {
	group := kafka.DescribeGroupsResponseDescribedGroup{ProtocolType: "consumer"}
	group.Members = make([]kafka.DescribeGroupsResponseDescribedGroupMember, 2)

	for range kapi.Embedded(&kafka.DescribeGroupsResponse{Groups: []kafka.DescribeGroupsResponseDescribedGroup{group, group}}) {
		break // which panics if Embedded goes on
	}
}
