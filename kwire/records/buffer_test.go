package records

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/alloc"
)

// labeled returns n records with headers. All their bytes depend on label.
func labeled(label string, n int) []Record {
	recs := make([]Record, n)
	for i := range recs {
		text := fmt.Appendf(nil, "%s %d;", label, i)
		recs[i] = Record{
			Offset:    int64(i),
			Timestamp: 1,
			Key:       text,
			Value:     bytes.Repeat(text, 9),
			Headers:   []Header{{"id", text}, {label, nil}},
		}
	}
	return recs
}

func buildWith(t *testing.T, codec Codec, recs []Record) []byte {
	t.Helper()
	for i := range recs {
		recs[i].Attributes = Attributes(codec)
	}
	batch, err := Build(&BuilderOptions{Codec: codec}, recs...)
	if err != nil {
		t.Fatal(err)
	}
	return batch
}

func TestBufferHoldsWholeBatch(t *testing.T) {
	options := &Options{Buffer: new(Buffer)}
	for _, n := range []int{3, 1000, 1, 700} {
		for _, codec := range codecs {
			want := labeled(codec.String(), n)
			if got, err := collect(buildWith(t, codec, want), options); err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%v, %d records: got other records, error %v", codec, n, err)
			}
		}
	}
}

func TestBufferWithMessageSets(t *testing.T) {
	options := &Options{Buffer: new(Buffer)}
	var values [][]byte
	for _, want := range []string{"first", "other"} {
		set, err := AppendMessages(nil, 1, Snappy, 0, []Record{{Value: []byte(want)}})
		if err != nil {
			t.Fatal(err)
		}

		got, err := collect(set, options)
		if err != nil || len(got) != 1 || string(got[0].Value) != want {
			t.Fatalf("got %v, %v; want the value %q", got, err, want)
		}
		values = append(values, got[0].Value)
	}

	if &values[0][0] != &values[1][0] {
		t.Error("the second message did not reuse the Buffer")
	}
}

func TestNestedLoopLeavesBufferAlone(t *testing.T) {
	for _, codec := range codecs {
		options := &Options{Buffer: new(Buffer)}
		outer, inner := labeled("outer", 5), labeled("inner", 5)
		innerBatch := buildWith(t, codec, inner)

		var got []Record
		for rec, err := range Iterate(buildWith(t, codec, outer), options) {
			if err != nil {
				t.Fatal(err)
			}
			if nested, err := collect(innerBatch, options); err != nil || !reflect.DeepEqual(nested, inner) {
				t.Errorf("%v: inner loop: got %v, %v", codec, nested, err)
			}
			got = append(got, rec)
		}

		if !reflect.DeepEqual(got, outer) {
			t.Errorf("%v: outer loop: got %v", codec, got)
		}
	}
}

// Pooled memory must not end up in a Buffer, where a record that is kept too long would
// show what other goroutines read.
func TestBufferSharesNoMemory(t *testing.T) {
	for _, codec := range codecs {
		want := labeled("mine", 50)
		kept, err := collect(buildWith(t, codec, want), &Options{Buffer: new(Buffer)})
		if err != nil {
			t.Fatal(err)
		}

		other := buildWith(t, codec, labeled("your", 50))
		_, defaultErr := collect(other, nil)
		_, bufferErr := collect(other, &Options{Buffer: new(Buffer)})
		if _, err := CheckProduce(other); err != nil || defaultErr != nil || bufferErr != nil {
			t.Fatal(err, defaultErr, bufferErr)
		}

		if !reflect.DeepEqual(kept, want) {
			t.Errorf("%v: other readers changed the records", codec)
		}
	}
}

func TestAlternatingHeaderKeys(t *testing.T) {
	options := &Options{Buffer: new(Buffer)} // shared, so it starts with the keys of the previous case
	for _, test := range []struct {
		keys, perRecord int
		mayAllocate     bool
	}{
		{2, 1, false},
		{40, 3, true},
		{16, 1, false},
		{16, 3, false},
		{5, 16, false},
		{17, 1, true},
		{3, 2, false},
	} {
		recs := make([]Record, 100)
		for i := range recs {
			for j := range test.perRecord {
				key := fmt.Sprintf("key %d of %d", (i+j)%test.keys, test.keys)
				recs[i].Headers = append(recs[i].Headers, Header{Key: key})
			}
		}
		batch := buildWith(t, None, recs)

		n := testing.AllocsPerRun(3, func() {
			for rec, err := range Iterate(batch, options) {
				want := recs[rec.Offset].Headers
				if err != nil || !slices.EqualFunc(rec.Headers, want, func(a, b Header) bool {
					return a.Key == b.Key
				}) {
					t.Fatalf("%+v: record %d has the wrong header keys, error %v", test, rec.Offset, err)
				}
			}
		})
		if n > 0 && !test.mayAllocate {
			t.Errorf("%+v: %v allocations", test, n)
		}
	}
}

func TestReusingDoesNotAllocate(t *testing.T) {
	if alloc.Race {
		t.Skip("the race detector makes pools drop items")
	}

	for _, codec := range codecs {
		batch := buildWith(t, codec, labeled("a", 1000))
		batches, options := slices.Concat(batch, batch), &Options{Buffer: new(Buffer)}
		read := func() {
			for _, err := range Iterate(batches, options) {
				if err != nil {
					t.Fatal(err)
				}
			}
			for range Iterate(batches, options) {
				break // must free the Buffer too
			}
		}
		check := func() {
			if _, err := CheckProduce(batch); err != nil {
				t.Fatal(err)
			}
		}

		for name, f := range map[string]func(){"Iterate": read, "CheckProduce": check} {
			f() // grows the buffers
			if n := alloc.MinPerRun(5, f); n != 0 {
				t.Errorf("%s, %v: %v allocations", name, codec, n)
			}
		}
	}
}
