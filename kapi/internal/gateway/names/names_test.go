package names

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func addPrefix(_ kreflect.Entity, name string) (string, bool) { return "red." + name, true }

func cutPrefix(_ kreflect.Entity, name string) (string, bool) { return strings.CutPrefix(name, "red.") }

// renameOrders changes one name, and keeps all others.
func renameOrders(_ kreflect.Entity, name string) (string, bool) {
	return strings.ReplaceAll(name, "orders", "ORDERS"), true
}

func TestRenameChangesOnlyItsCopy(t *testing.T) {
	const null = "\xff\xff\xff\xff"
	join := func(subscription string) kwire.Message {
		return &kafka.JoinGroupRequest{ProtocolType: "consumer", Protocols: []kafka.JoinGroupRequestProtocol{{Metadata: []byte(subscription)}}}
	}
	subscribe := func(first string) kwire.Message {
		return join("\x00\x00" + "\x00\x00\x00\x02" + "\x00\x06" + first + "\x00\x01b" + null)
	}
	page := func(topic string) kwire.Message {
		return &kafka.DescribeTopicPartitionsRequest{Cursor: &kafka.DescribeTopicPartitionsRequestCursor{TopicName: topic}}
	}
	find := func(group string) kwire.Message {
		return &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{group}}
	}
	unusualNull := join("\x00\x00" + "\x00\x00\x00\x01\x00\x01b" + "\xff\x00\x00\x00")

	for name, test := range map[string]struct{ given, want kwire.Message }{
		"first_of_two_topics": {subscribe("orders"), subscribe("ORDERS")},
		"behind_a_pointer":    {page("orders"), page("ORDERS")},
		"current_fields":      {find("orders"), find("ORDERS")},
		"half_a_version":      {join("\x00"), join("\x00")},
		"no_name_changes":     {unusualNull, unusualNull},
	} {
		t.Run(name, func(t *testing.T) {
			m, tags := kreflect.Clone(test.given), cmp.AllowUnexported(kwire.Tags{})

			got, err := Rename(m, m, 0, renameOrders)

			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(test.want, got, tags); diff != "" {
				t.Errorf("the copy (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(test.given, m, tags); diff != "" {
				t.Errorf("the input (-before +after):\n%s", diff)
			}
		})
	}
}

func TestRenameFailsRatherThanLetANamePass(t *testing.T) {
	manyPartitions := "\x00\x08\x00\x00" + strings.Repeat("\x00\x00\x00\x00", 0x80000)
	assignment := []byte("\x00\x00" + "\x00\x00\x00\x01\x00\x01a" + manyPartitions + "\xff\xff\xff\xff")

	for name, test := range map[string]struct {
		m    kwire.Message
		want error // nil for any
	}{
		"name_outside_a_list":      {m: &kafka.HeartbeatRequest{GroupId: "blue.g"}},
		"too_many_for_its_version": {&kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"red.a", "red.b"}}, kwire.ErrFieldNotInVersion},
		"assignment_too_large_to_read": {
			&kafka.SyncGroupRequest{GroupId: "red.g", Assignments: []kafka.SyncGroupRequestAssignment{{Assignment: assignment}}},
			kwire.ErrTooManyElements,
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Rename(test.m, test.m, 0, cutPrefix)

			if err == nil || test.want != nil && !errors.Is(err, test.want) {
				t.Errorf("got %v, want a failure (%v)", err, test.want)
			}
		})
	}
}

// thereAndBack returns a member's data after it has got a prefix and lost it again.
func thereAndBack(data []byte) ([]byte, error) {
	var m kwire.Message = &kafka.SyncGroupResponse{Assignment: data}
	for _, rename := range []Func{addPrefix, cutPrefix} {
		var err error
		if m, err = Rename(m, new(kafka.SyncGroupRequest), 3, rename); err != nil {
			return nil, err
		}
	}
	return m.(*kafka.SyncGroupResponse).Assignment, nil
}

// A gateway must restore the bytes of any member's data, even if they only look like a consumer's.
func FuzzMemberData(f *testing.F) {
	const topics = "\x00\x00" + "\x00\x00\x00\x01\x00\x01a\x00\x00\x00\x00"
	f.Add([]byte(topics + "\xff\xff\xff\xff" + "rest"))
	f.Add([]byte(topics + "\xff\x00\x00\x00"))
	f.Add([]byte("\x7f\xff\x00\x00\x00\x01"))
	f.Fuzz(func(t *testing.T, data []byte) {
		original := slices.Clone(data)

		got, err := thereAndBack(data)
		if err != nil {
			return
		}

		isRestored := func(before, after byte) bool { return after == before || after == 0xff } // any negative length becomes -1
		if !slices.EqualFunc(original, got, isRestored) || !slices.Equal(data, original) {
			t.Errorf("%x has become %x, and the input is now %x", original, got, data)
		}
	})
}

func TestRenameRemovesElementsFromItsCopy(t *testing.T) {
	metadata := func(names ...string) *kafka.MetadataResponse {
		m := new(kafka.MetadataResponse)
		for _, name := range names {
			m.Topics = append(m.Topics, kafka.MetadataResponseTopic{
				Name:       kwire.NullString{Value: name, Valid: name != ""},
				Partitions: make([]kafka.MetadataResponsePartition, len(strings.TrimPrefix(name, "red."))),
			})
		}
		return m
	}
	type embedsValue struct {
		Note string
		kafka.MetadataResponse
	}
	type embedsPointer struct {
		Note string
		*kafka.MetadataResponse
	}
	given, want := []string{"blue.a", "red.bb", "", "blue.c", "red.d", "blue.e"}, []string{"bb", "", "d"}

	for name, wrap := range map[string]func(*kafka.MetadataResponse) kwire.Message{
		"plain":            func(m *kafka.MetadataResponse) kwire.Message { return m },
		"embedded_value":   func(m *kafka.MetadataResponse) kwire.Message { return &embedsValue{"note", *m} },
		"embedded_pointer": func(m *kafka.MetadataResponse) kwire.Message { return &embedsPointer{"note", m} },
	} {
		t.Run(name, func(t *testing.T) {
			m, tags := wrap(metadata(given...)), cmp.AllowUnexported(kwire.Tags{})

			got, err := Rename(m, new(kafka.MetadataRequest), 12, cutPrefix)

			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(wrap(metadata(want...)), got, tags); diff != "" {
				t.Errorf("the copy (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(wrap(metadata(given...)), m, tags); diff != "" {
				t.Errorf("the input (-before +after):\n%s", diff)
			}
		})
	}
}

func TestMarkDecidesOverTheResourceTypeOfAFork(t *testing.T) {
	type request struct {
		ResourceTypeText   string
		ResourceNameText   string
		ResourceTypeNumber int8
		ResourceNameNumber string
	}
	schema := &kreflect.Struct{Fields: []*kreflect.Field{
		{GoName: "ResourceTypeText", Kind: kreflect.String},
		{GoName: "ResourceNameText", Kind: kreflect.String, Entity: kreflect.TopicName},
		{GoName: "ResourceTypeNumber", Kind: kreflect.Int8},
		{GoName: "ResourceNameNumber", Kind: kreflect.String, Entity: kreflect.TopicName},
	}}
	const ownType = 100
	got := request{"queue", "orders", ownType, "orders"}

	r := renamer{rename: renameOrders}
	r.fields(reflect.ValueOf(&got).Elem(), findPlaces(reflect.TypeOf(got), schema, false))

	if diff := cmp.Diff(request{"queue", "ORDERS", ownType, "ORDERS"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestRenameFindsResourcesOfAFork(t *testing.T) {
	type request struct {
		ResourceTypeList   int8
		ResourceNameList   []string
		ResourceNameMarked string
	}
	versions := kreflect.Versions{Low: 0, High: 0}
	schema := &kreflect.Struct{Fields: []*kreflect.Field{
		{GoName: "ResourceTypeList", Kind: kreflect.Int8, Versions: versions},
		{GoName: "ResourceNameList", Kind: kreflect.String, Versions: versions, Array: true},
		{GoName: "ResourceNameMarked", Kind: kreflect.String, Versions: versions, Entity: kreflect.TopicName},
	}}
	const topic = 2
	got := request{topic, []string{"orders"}, "orders"}

	r := renamer{rename: renameOrders}
	r.fields(reflect.ValueOf(&got).Elem(), findPlaces(reflect.TypeOf(got), schema, false))

	if diff := cmp.Diff(request{topic, []string{"ORDERS"}, "ORDERS"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
