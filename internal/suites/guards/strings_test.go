package guards

import (
	"bytes"
	"runtime"
	"strings"
	"testing"
	"weak"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

func encode(t *testing.T, m kwire.Message, version int16) []byte {
	t.Helper()
	data, err := m.Encode(nil, version)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func decodeInto(t *testing.T, m kwire.Message, data []byte, version int16) {
	t.Helper()
	if err := m.Decode(data, version); err != nil {
		t.Fatal(err)
	}
}

// The strings of a message share allocations. They must survive both a change of the
// input and the next Decode, whether the input is short or long.
func TestRetainedStringsNeverChange(t *testing.T) {
	fetch := func(text string) *kafka.FetchRequest {
		m := kafka.NewFetchRequest()
		m.ClusterId, m.RackId = kwire.StringOf(text+"c"), text+"r"
		m.Topics = []kafka.FetchRequestTopic{{Topic: text, Partitions: make([]kafka.FetchRequestPartition, 1)}}
		return m
	}

	const version = 12
	for n := range 130 {
		text := strings.Repeat("a", n)
		var m kafka.FetchRequest
		input := encode(t, fetch(text), version)
		decodeInto(t, &m, input, version)
		got := [...]string{m.Topics[0].Topic, m.RackId, m.ClusterId.Value}

		clear(input)
		decodeInto(t, &m, encode(t, fetch(strings.ToUpper(text)), version), version)

		if want := [...]string{text, text + "r", text + "c"}; got != want {
			t.Errorf("retained %q, want %q", got, want)
		}
		if want := strings.ToUpper(text); m.Topics[0].Topic != want {
			t.Errorf("the second topic is %q, want %q", m.Topics[0].Topic, want)
		}
	}
}

// A plain Decode must replace a string that an earlier call with AliasStrings left pointing
// into the same buffer, although the two are equal.
func TestDecodeCopiesStringsThatAliasItsInput(t *testing.T) {
	for _, text := range []string{"short", strings.Repeat("long", 100)} {
		heartbeat := kafka.NewHeartbeatRequest()
		heartbeat.GroupId, heartbeat.GroupInstanceId = text, kwire.StringOf(text)
		fetch := kafka.NewFetchRequest()
		fetch.ClusterId = kwire.StringOf(text)  // tagged
		fetch.RackId = strings.Repeat("r", 300) // too long to be copied as a whole
		heartbeat.MemberId = fetch.RackId

		for _, test := range []struct {
			want    kwire.Message
			version int16
		}{
			{heartbeat, 3},
			{heartbeat, 4},
			{fetch, 12},
			{&kafka.DeleteGroupsRequest{GroupsNames: []string{text}}, 0},
		} {
			input := encode(t, test.want, test.version)
			m := kafka.NewMessage(test.want.Info().Name)
			if err := m.DecodeWith(input, test.version, kwire.AliasStrings); err != nil {
				t.Fatal(err)
			}

			decodeInto(t, m, input, test.version)
			clear(input)

			if !bytes.Equal(encode(t, m, test.version), encode(t, test.want, test.version)) {
				t.Errorf("v%d: clearing the input changed the message to %#v", test.version, m)
			}
		}
	}
}

// Programs keep topic names as map keys, long after they have dropped the message. A name
// must therefore not share an allocation with anything that has pointers.
func TestTopicNameDoesNotRetainOtherData(t *testing.T) {
	const version = 8
	commit := func(partitions int) *kafka.OffsetCommitResponse {
		return &kafka.OffsetCommitResponse{Topics: []kafka.OffsetCommitResponseTopic{{
			Name:       "orders",
			Partitions: make([]kafka.OffsetCommitResponsePartition, partitions),
		}}}
	}

	t.Run("input", func(t *testing.T) {
		sent := kafka.NewProduceRequest()
		topic := kwire.Add(&sent.TopicData)
		topic.Name = "orders"
		kwire.Add(&topic.PartitionData).Records = []byte("aliases the input")
		buffer := append(make([]byte, 0, 1<<20), encode(t, sent, version)...)
		m := new(kafka.ProduceRequest)
		decodeInto(t, m, buffer, version)
		wantCollected(t, weak.Make(&buffer[0]), m.TopicData[0].Name)
	})

	t.Run("later contents", func(t *testing.T) {
		m := new(kafka.OffsetCommitResponse)
		decodeInto(t, m, encode(t, commit(1), version), version)
		decodeInto(t, m, encode(t, commit(1000), version), version)
		wantCollected(t, weak.Make(&m.Topics[0].Partitions[0]), m.Topics[0].Name)
	})
}

func wantCollected[T any](t *testing.T, data weak.Pointer[T], name string) {
	t.Helper()
	runtime.GC()
	if data.Value() != nil {
		t.Errorf("the name %q keeps the data alive", name)
	}
	runtime.KeepAlive(name)
}
