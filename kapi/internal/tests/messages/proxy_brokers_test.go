package messages_test

import (
	"errors"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// brokersIn returns all structs with a host and a port that belong to a node. The id
// of the node is in the same struct or in the one around it.
func brokersIn(v reflect.Value, id reflect.Value) (list []kapi.Broker) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			return brokersIn(v.Elem(), id)
		}
	case reflect.Slice:
		for i := range v.Len() {
			list = append(list, brokersIn(v.Index(i), id)...)
		}
	case reflect.Struct:
		for _, name := range []string{"NodeId", "BrokerId", "LeaderId"} {
			if f := v.FieldByName(name); f.IsValid() {
				id = f
			}
		}

		host, port := v.FieldByName("Host"), v.FieldByName("Port")
		if id.IsValid() && host.IsValid() && host.String() != "" {
			b := kapi.Broker{ID: int32(id.Int()), Host: host.String()}
			if port.CanInt() {
				b.Port = int32(port.Int())
			} else {
				b.Port = int32(port.Uint())
			}
			return []kapi.Broker{b}
		}

		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() && v.Type() != reflect.TypeFor[kwire.Tags]() {
				list = append(list, brokersIn(v.Field(i), id)...)
			}
		}
	}
	return list
}

// Brokers must find the addresses of all brokers in all responses, and those of no controller.
func TestBrokers(t *testing.T) {
	namesControllers := []kafka.Key{
		kafka.KeyVote, kafka.KeyBeginQuorumEpoch, kafka.KeyEndQuorumEpoch,
		kafka.KeyDescribeQuorum, kafka.KeyFetchSnapshot, kafka.KeyUpdateRaftVoter,
	}
	r := rand.New(rand.NewPCG(5, 6))
	responses := map[string]bool{}
	for _, key := range kafka.Keys() {
		m, err := kafka.NewResponse(key)
		if err != nil {
			continue // an API without versions
		}

		schema := messages.Schema(m.Info().Name)
		for version := m.Info().Lowest; version <= m.Info().Highest; version++ {
			for range 20 {
				randomvalue.Fill(r, m, schema, version)
				b, err := kafka.AppendResponse(nil, 1, m, version)
				if err != nil {
					t.Fatal(err)
				}
				f, err := kapi.ResponseFrame(b[4:], key, version)
				if err != nil {
					t.Fatal(err)
				}

				var got []kapi.Broker
				for b, err := range kapi.Brokers().All(f) {
					if err != nil {
						t.Fatal(err)
					}
					got = append(got, b)
				}

				want := brokersIn(reflect.ValueOf(m), reflect.Value{})
				if slices.Contains(namesControllers, key) {
					want = nil
				}
				if !slices.Equal(got, want) {
					t.Fatalf("%s v%d: got %v, want %v", m.Info().Name, version, got, want)
				}
				if len(got) > 0 {
					responses[m.Info().Name] = true
				}
			}
		}
	}

	if len(responses) != 7 {
		t.Errorf("brokers in %d responses, want 7: %v", len(responses), responses)
	}
}

// frameOf encodes a message.
func frameOf(t *testing.T, m kwire.Message, version int16) kframe.Frame {
	t.Helper()
	var b []byte
	var err error
	if m.Info().Kind == kwire.KindRequest {
		b, err = kafka.AppendRequest(nil, 1, "client", m, version)
	} else {
		b, err = kafka.AppendResponse(nil, 1, m, version)
	}
	if err != nil {
		t.Fatal(err)
	}
	return kframe.Frame{Message: m, Version: version, Content: b[4:]}
}

// TopicNames must find the topics in ACLs and skip other resources, and the name that
// means all topics.
func TestTopicNames(t *testing.T) {
	acls := &kafka.CreateAclsRequest{Creations: []kafka.CreateAclsRequestAclCreation{
		{ResourceType: 2, ResourceName: "a"},
		{ResourceType: 3, ResourceName: "group"},
		{ResourceType: 2, ResourceName: "*"},
	}}
	topics := &kafka.DeleteTopicsRequest{TopicNames: []string{"b", "c"}}

	var got []string
	for _, f := range []kframe.Frame{frameOf(t, acls, 2), frameOf(t, topics, 5)} {
		for name, err := range kapi.TopicNames().All(f) {
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, name)
		}
	}

	if want := []string{"a", "b", "c"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TopicNames must find and change the topics that members of consumer groups exchange. It
// must leave other data as it is.
func TestTopicNamesOfMembers(t *testing.T) {
	subscription, err := kwire.AppendVersioned(nil, &kafka.ConsumerProtocolSubscription{
		Topics:          []string{"a", "b"},
		OwnedPartitions: []kafka.ConsumerProtocolSubscriptionTopicPartition{{Topic: "c"}},
	}, 1)
	if err != nil {
		t.Fatal(err)
	}
	assignment, err := kwire.AppendVersioned(nil, &kafka.ConsumerProtocolAssignment{
		AssignedPartitions: []kafka.ConsumerProtocolAssignmentTopicPartition{{Topic: "d"}},
	}, 0)
	if err != nil {
		t.Fatal(err)
	}

	join := &kafka.JoinGroupRequest{ProtocolType: "consumer", Protocols: []kafka.JoinGroupRequestProtocol{
		{Name: "range", Metadata: subscription},
		{Name: "other", Metadata: []byte{0, 0, 9}},
		{Name: "truncated", Metadata: []byte{0}},
	}}
	connect := &kafka.JoinGroupRequest{ProtocolType: "connect", Protocols: join.Protocols}
	groups := &kafka.DescribeGroupsResponse{Groups: []kafka.DescribeGroupsResponseDescribedGroup{{
		ProtocolType: "consumer",
		Members: []kafka.DescribeGroupsResponseDescribedGroupMember{
			{MemberMetadata: subscription, MemberAssignment: assignment},
			{},
		},
	}}}

	for _, test := range []struct {
		m       kwire.Message
		version int16
		want    []string
	}{
		{join, 5, []string{"a", "b", "c"}},
		{join, 9, []string{"a", "b", "c"}},
		{connect, 9, nil},
		{
			&kafka.JoinGroupResponse{
				ProtocolName: kwire.StringOf("range"),
				Members:      []kafka.JoinGroupResponseMember{{Metadata: subscription}},
			},
			5,
			[]string{"a", "b", "c"},
		},
		{
			&kafka.SyncGroupRequest{Assignments: []kafka.SyncGroupRequestAssignment{{Assignment: assignment}}},
			3,
			[]string{"d"},
		},
		{&kafka.SyncGroupResponse{Assignment: assignment}, 5, []string{"d"}},
		{groups, 5, []string{"a", "b", "c", "d"}},
	} {
		f := frameOf(t, test.m, test.version)
		content := f.Content
		if got := names(t, f); !slices.Equal(got, test.want) {
			t.Errorf("%T v%d: got %q, want %q", test.m, test.version, got, test.want)
		}

		front, rest, err := kapi.TopicNames().Replace([]byte("before"), f, func(name *string) {
			*name = "tenant-" + *name
		})
		if err != nil {
			t.Fatal(err)
		}
		f.Content = slices.Concat(front, rest)[len("before"):]
		for i, name := range names(t, f) {
			if name != "tenant-"+test.want[i] {
				t.Errorf("%T v%d: got %q after the change", test.m, test.version, name)
			}
		}

		stream, err := kapi.TopicNames().Stream(test.m, test.version)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for piece := range slices.Chunk(content, 10) {
			for name, err := range stream.Next(piece) {
				if err != nil {
					t.Fatal(err)
				}
				got = append(got, name)
			}
		}
		if !slices.Equal(got, test.want) || !stream.Done() {
			t.Errorf("%T v%d in pieces: got %q, want %q", test.m, test.version, got, test.want)
		}
	}
}

// kafka-go labels its subscriptions version 1, but omits the owned partitions.
func TestTopicNamesOfShortSubscription(t *testing.T) {
	const (
		orders  = "\x00\x00\x00\x01" + "\x00\x06orders"
		renamed = "\x00\x00\x00\x01" + "\x00\x08a-orders"
		null    = "\xff\xff\xff\xff"
		data    = "\x00\x00\x00\x02hi"
	)
	carriers := func(subscription string) []kwire.Message {
		b := []byte(subscription)
		return []kwire.Message{
			&kafka.JoinGroupRequest{
				ProtocolType: "consumer",
				Protocols:    []kafka.JoinGroupRequestProtocol{{Metadata: b}},
			},
			&kafka.JoinGroupResponse{
				ProtocolName: kwire.StringOf("range"),
				Members:      []kafka.JoinGroupResponseMember{{Metadata: b}},
			},
			&kafka.DescribeGroupsResponse{Groups: []kafka.DescribeGroupsResponseDescribedGroup{{
				ProtocolType: "consumer",
				Members:      []kafka.DescribeGroupsResponseDescribedGroupMember{{MemberMetadata: b}},
			}}},
		}
	}

	for _, test := range []struct {
		name, version, rest string
		skipped             bool
	}{
		{"null user data", "\x00\x01", null, false},
		{"user data", "\x00\x01", data, false},
		{"future version", "\x00\x63", data, false},
		{"no user data", "\x00\x01", "", true},
		{"truncated user data", "\x00\x01", data[:5], true},
		{"truncated owned partitions", "\x00\x01", null + "\x00\x00", true},
		{"negative version", "\xff\xff", null, true},
	} {
		before := test.version + orders + test.rest
		after := test.version + renamed + test.rest
		wantNames := []string{"orders"}
		if test.skipped {
			after, wantNames = before, nil
		}

		for i, m := range carriers(before) {
			f := frameOf(t, m, 5)
			if got := names(t, f); !slices.Equal(got, wantNames) {
				t.Errorf("%s in %T: got %q, want %q", test.name, m, got, wantNames)
			}

			front, rest, err := kapi.TopicNames().Replace(nil, f, func(name *string) { *name = "a-" + *name })
			got, want := slices.Concat(front, rest), frameOf(t, carriers(after)[i], 5).Content
			if err != nil || !slices.Equal(got, want) {
				t.Errorf("%s in %T: Replace = %q, %v, want %q", test.name, m, got, err, want)
			}
		}

		if _, err := kwire.DecodeVersioned([]byte(before), kafka.NewConsumerProtocolSubscription()); err == nil {
			t.Errorf("%s: DecodeVersioned succeeded, want an error", test.name)
		}
	}
}

func names(t *testing.T, f kframe.Frame) (list []string) {
	t.Helper()
	for name, err := range kapi.TopicNames().All(f) {
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, name)
	}
	return list
}

func TestFrames(t *testing.T) {
	f, err := kapi.RequestFrame(frameOf(t, kafka.NewMetadataRequest(), 9).Content)
	if _, isMetadata := f.Message.(*kafka.MetadataRequest); !isMetadata || f.Version != 9 || err != nil {
		t.Errorf("got %T v%d, %v", f.Message, f.Version, err)
	}

	if _, err := kapi.RequestFrame([]byte{0, 3, 0}); !errors.Is(err, kwire.ErrShortBuffer) {
		t.Errorf("3 bytes: got error %v", err)
	}
	for _, key := range []kafka.Key{-1, 999} {
		if _, err := kapi.ResponseFrame(nil, key, 0); !errors.Is(err, kwire.ErrUnknownKey) {
			t.Errorf("key %d: got error %v", key, err)
		}
	}

	b, err := kafka.AppendResponse(nil, 1, &kafka.ApiVersionsResponse{ErrorCode: kerror.UnsupportedVersion}, 0)
	if err != nil {
		t.Fatal(err)
	}
	if f, err := kapi.ResponseFrame(b[4:], kafka.KeyApiVersions, 4); f.Version != 0 || err != nil {
		t.Errorf("ApiVersions with error UNSUPPORTED_VERSION: got version %d, %v", f.Version, err)
	}
}
