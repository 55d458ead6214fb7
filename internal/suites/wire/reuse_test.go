package wire

import (
	"bytes"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kwire"
)

// Strings of any length must decode correctly, both a single one and several in
// a row. They are copied into chunks of different sizes.
func TestEveryStringLength(t *testing.T) {
	letters := strings.Repeat("abcdefghijklmnopqrstuvwxyz0123456789", 200)
	all := kafka.NewDeleteTopicsRequest()
	for n := 0; n < 6000; n += 1 + n/50 {
		m := kafka.NewDeleteTopicsRequest()
		m.TopicNames = []string{letters[:n]}
		all.TopicNames = append(all.TopicNames, letters[n%36:n%36+n])

		for _, version := range []int16{1, 4} {
			b, err := m.Encode(nil, version)
			if err != nil {
				t.Fatal(err)
			}
			back := kafka.NewDeleteTopicsRequest()
			if err := back.Decode(b, version); err != nil || back.TopicNames[0] != letters[:n] {
				t.Errorf("v%d: a string of %d bytes decodes to %d bytes, %v", version, n, len(back.TopicNames[0]), err)
			}
		}
	}

	b, err := all.Encode(nil, 1)
	if err != nil {
		t.Fatal(err)
	}

	back := kafka.NewDeleteTopicsRequest()
	if err := back.Decode(b, 1); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(all.TopicNames, back.TopicNames); diff != "" {
		t.Errorf("-want +got:\n%.2000s", diff)
	}
}

// brokers returns a response with strings, numbers and nested arrays.
func brokers(t *testing.T) *kafka.MetadataResponse {
	t.Helper()
	m, _ := fill(t, "MetadataResponse", `{
		"brokers": [
			{"nodeId": 1, "host": "a.example", "port": 9092, "rack": "r1"},
			{"nodeId": 2, "host": "b.example", "port": 9092}],
		"clusterId": "cluster", "controllerId": 1,
		"topics": [
			{"name": "first", "partitions": [
				{"partitionIndex": 0, "leaderId": 1, "replicaNodes": [1, 2], "isrNodes": [1, 2], "offlineReplicas": []},
				{"partitionIndex": 1, "leaderId": 2, "replicaNodes": [2, 1], "isrNodes": [2], "offlineReplicas": [1]}]},
			{"name": "second", "isInternal": true, "partitions": [
				{"partitionIndex": 0, "leaderId": 2, "replicaNodes": [2], "isrNodes": [2], "offlineReplicas": []}]}]}`)
	return m.(*kafka.MetadataResponse)
}

// The caller must be able to overwrite the input after Decode, because strings
// are copies. With AliasStrings, strings must refer to the input.
func TestStringsAreCopies(t *testing.T) {
	for _, version := range []int16{7, 12} {
		want := brokers(t)
		b, err := want.Encode(nil, version)
		if err != nil {
			t.Fatal(err)
		}

		copied, aliased := kafka.NewMetadataResponse(), kafka.NewMetadataResponse()
		if err := copied.Decode(b, version); err != nil {
			t.Fatal(err)
		}
		if err := aliased.DecodeWith(b, version, kwire.AliasStrings); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(copied, aliased); diff != "" {
			t.Errorf("v%d: results differ (-Decode +AliasStrings):\n%s", version, diff)
		}

		clear(b)
		if copied.Brokers[0].Host != "a.example" ||
			copied.ClusterId.Value != "cluster" ||
			copied.Topics[1].Name.Value != "second" {
			t.Errorf("v%d: strings changed with the input: %+v", version, copied)
		}
		if aliased.Brokers[0].Host != strings.Repeat("\x00", 9) {
			t.Errorf("v%d: an aliased string is %q, want the zeros in the input", version, aliased.Brokers[0].Host)
		}
	}
}

// Bytes and records must refer to the input. Appending to them must not
// overwrite it.
func TestBytesReferToInput(t *testing.T) {
	for _, version := range []int16{3, 9} {
		m, _ := fill(t, "ProduceRequest", `{"topicData": [{"name": "t", "partitionData": [
			{"records": "hex:0102"}, {"index": 1, "records": "hex:0304"}]}]}`)
		b, err := m.Encode(nil, version)
		if err != nil {
			t.Fatal(err)
		}
		before := bytes.Clone(b)

		back := kafka.NewProduceRequest()
		if err := back.Decode(b, version); err != nil {
			t.Fatal(err)
		}
		records := back.TopicData[0].PartitionData[0].Records

		_ = append(records, 0xff)
		if !bytes.Equal(b, before) {
			t.Errorf("v%d: appending to a field changed the input", version)
		}

		records[0] = 0x11
		if bytes.Equal(b, before) {
			t.Errorf("v%d: records are a copy, want a part of the input", version)
		}
	}
}

func TestDecodeLeavesOldArraysAlone(t *testing.T) {
	const version = 12
	want, m := brokers(t), brokers(t)
	body, err := want.Encode(nil, version)
	if err != nil {
		t.Fatal(err)
	}
	kept := m.Topics[0].Partitions
	kept[1].IsrNodes = kept[1].ReplicaNodes
	kept[1].ReplicaNodes[0] = 77

	if err := m.Decode(body, version); err != nil {
		t.Fatal(err)
	}

	if diff := cmp.Diff(want.Topics, m.Topics, cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("the decoded topics (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]int32{77, 1}, kept[1].IsrNodes); diff != "" {
		t.Errorf("the kept replicas (-want +got):\n%s", diff)
	}
}

// Decoding the same message with a used arena must not allocate. The same
// applies to encoding into a buffer that is large enough.
func TestReuseStopsAllocating(t *testing.T) {
	for _, version := range []int16{7, 12} {
		want := brokers(t)
		b, err := want.Encode(nil, version)
		if err != nil {
			t.Fatal(err)
		}
		if len(b) != cap(b) {
			t.Errorf("v%d: Encode(nil) returns %d bytes with capacity %d, want the exact capacity",
				version, len(b), cap(b))
		}

		var arena kwire.Arena
		m := kafka.NewMetadataResponse()
		decode := func() {
			arena.Reset()
			if err := m.DecodeIn(&arena, b, version, 0); err != nil {
				t.Fatal(err)
			}
		}
		if n := testing.AllocsPerRun(20, decode); n > 0 {
			t.Errorf("v%d: decoding again allocates %v times", version, n)
		}

		buffer := make([]byte, 0, len(b))
		encode := func() {
			if buffer, err = m.Encode(buffer[:0], version); err != nil {
				t.Fatal(err)
			}
		}
		if n := testing.AllocsPerRun(20, encode); n > 0 {
			t.Errorf("v%d: encoding into a buffer allocates %v times", version, n)
		}
	}
}

func TestArenaStopsAllocatingForEveryMessage(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, c := range committed(t) {
		for version := c.model.Valid.Low; version <= c.model.Valid.High; version++ {
			filled := c.create()
			randomvalue.Fill(r, filled, c.model, version)
			dropUnknownTags(reflect.ValueOf(filled))
			input, err := filled.Encode(nil, version)
			if err != nil {
				t.Fatal(err)
			}

			var arena kwire.Arena
			m := c.create()
			allocs := testing.AllocsPerRun(20, func() {
				arena.Reset()
				err = m.DecodeIn(&arena, input, version, kwire.AliasStrings)
			})
			if allocs > 0 || err != nil {
				t.Errorf("%s v%d: decoding again allocates %v times, error %v", c.model.Name, version, allocs, err)
			}
		}
	}
}

func dropUnknownTags(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		dropUnknownTags(v.Elem())
	case reflect.Slice:
		for i := range v.Len() {
			dropUnknownTags(v.Index(i))
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[kwire.Tags]() {
			v.SetZero()
			return
		}
		for i := range v.NumField() {
			dropUnknownTags(v.Field(i))
		}
	}
}
