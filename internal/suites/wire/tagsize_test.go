package wire

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A proxy that renames topics with kframe relies on this. Kafka ignores the size, and so
// reads the topics that a selection skips as part of the field.
func TestFetchRejectsWrongTagSizeInPartition(t *testing.T) {
	fields := taggedFieldsOfFetchPartition(t)
	if len(fields) == 0 {
		t.Fatal("a partition has no tagged field")
	}

	for _, f := range fields {
		for version := range new(kafka.FetchRequest).Info().Highest + 1 {
			if !f.Tagged.Contains(version) {
				continue
			}

			before, value, after := fetchAround(t, f, version)
			for name, test := range map[string]struct {
				size   int
				ending []byte // for a reader that trusts the size
				want   error
			}{
				"correct":              {size: len(value)},
				"zero":                 {size: 0, want: kwire.ErrShortBuffer},
				"too small":            {size: len(value) - 1, want: kwire.ErrShortBuffer},
				"too large":            {size: len(value) + 1, want: kwire.ErrTagSize},
				"hides the next topic": {size: len(value) + len(after), ending: after, want: kwire.ErrTagSize},
			} {
				t.Run(fmt.Sprintf("%s/v%d/%s", f.Name, version, name), func(t *testing.T) {
					frame := slices.Concat(before, []byte{byte(test.size)}, value, after, test.ending)

					_, _, err := kafka.DecodeRequest(frame)

					if !errors.Is(err, test.want) {
						t.Errorf("got %v, want %v", err, test.want)
					}
				})
			}
		}
	}
}

func taggedFieldsOfFetchPartition(t *testing.T) []*kreflect.Field {
	t.Helper()
	m, err := kreflect.Of(new(kafka.FetchRequest))
	if err != nil {
		t.Fatal(err)
	}

	partition := m.Body.Field("Topics").Struct.Field("Partitions").Struct
	return slices.DeleteFunc(slices.Clone(partition.Fields), func(f *kreflect.Field) bool { return f.Tag < 0 })
}

// fetchAround encodes a request for two topics, with the tagged field f in the partition of the first.
// It returns the bytes before the size of f, the value of f, and the bytes after that value.
func fetchAround(t *testing.T, f *kreflect.Field, version int16) (before, value, after []byte) {
	t.Helper()
	req := kafka.NewFetchRequest()
	for _, id := range []kwire.UUID{{1}, {2}} {
		topic := kwire.Add(&req.Topics)
		topic.TopicId = id
		kwire.Add(&topic.Partitions)
	}

	switch field := reflect.ValueOf(&req.Topics[0].Partitions[0]).Elem().FieldByName(f.GoName); f.Kind {
	case kreflect.UUID:
		value = bytes.Repeat([]byte{0x55}, 16)
		field.Set(reflect.ValueOf(kwire.UUID(value)))
	case kreflect.Int64:
		value = bytes.Repeat([]byte{0x55}, 8)
		field.SetInt(0x5555_5555_5555_5555)
	default:
		t.Fatalf("no value for %s, which has the type %s", f.Name, f.Type())
	}

	frame, err := kafka.AppendRequest(nil, 1, "c", req, version)
	if err != nil {
		t.Fatal(err)
	}
	before, after, found := bytes.Cut(content(t, frame), slices.Concat([]byte{byte(len(value))}, value))
	if !found {
		t.Fatalf("the frame lacks %s: %x", f.Name, frame)
	}
	return before, value, after
}
