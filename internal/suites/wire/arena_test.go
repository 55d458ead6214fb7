package wire

import (
	"bytes"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"runtime"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kwire"
)

// An arena must not change the values or the error, whatever it has held before and holds besides.
func FuzzDecodeIn(f *testing.F) {
	messages := committed(f)
	addSeeds(f, messages)

	var arena kwire.Arena
	f.Fuzz(func(t *testing.T, number, above uint16, b []byte) {
		msg, version := pickMessage(messages, number, above)
		allFlags := []kwire.DecodeFlags{0, kwire.Lenient, kwire.AliasStrings}
		got, errs := make([]kwire.Message, len(allFlags)), make([]error, len(allFlags))

		arena.Reset()
		for i, flags := range allFlags {
			got[i] = msg.create()
			errs[i] = got[i].DecodeIn(&arena, b, version, flags)
		}

		for i, flags := range allFlags {
			want := msg.create()
			err := want.DecodeWith(b, version, flags)
			if fmt.Sprint(errs[i]) != fmt.Sprint(err) || err == nil && !isSame(got[i], want, version) {
				t.Errorf("%s v%d (flags %d): %x decodes to\n%+v, %v, want\n%+v, %v",
					msg.model.Name, version, flags, b, got[i], errs[i], want, err)
			}
		}
	})
}

// isSame reports whether two decoded messages are equal. If they have a NaN, only their bytes can be.
func isSame(got, want kwire.Message, version int16) bool {
	if reflect.DeepEqual(got, want) {
		return true
	}
	a, _ := got.Encode(nil, version)
	b, _ := want.Encode(nil, version)
	return hasNaN(reflect.ValueOf(want)) && bytes.Equal(a, b)
}

func hasNaN(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Float64:
		return math.IsNaN(v.Float())
	case reflect.Pointer:
		return hasNaN(v.Elem())
	case reflect.Slice:
		for i := range v.Len() {
			if hasNaN(v.Index(i)) {
				return true
			}
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if hasNaN(v.Field(i)) {
				return true
			}
		}
	}
	return false
}

func TestStringsOutliveReset(t *testing.T) {
	var arena kwire.Arena
	var req kafka.DeleteGroupsRequest
	var got, want []string

	for i := range 2000 { // enough for several chunks
		name := fmt.Sprint("group-", i)
		body := append([]byte{0, 0, 0, 1, 0, byte(len(name))}, name...)
		arena.Reset()
		if err := req.DecodeIn(&arena, body, 0, 0); err != nil {
			t.Fatal(err)
		}
		got, want = append(got, req.GroupsNames[0]), append(want, name)
		clear(body)
	}
	runtime.GC()

	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the kept strings (-want +got):\n%s", diff)
	}
}

// A program that writes to a message after Reset gets wrong values, but decoding must not panic.
func TestWritesAfterResetDoNotCrashDecoding(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, c := range committed(t) {
		for _, version := range []int16{c.model.Valid.Low, c.model.Valid.High} {
			filled := c.create()
			randomvalue.Fill(r, filled, c.model, version)
			body, err := filled.Encode(nil, version)
			if err != nil {
				t.Fatal(err)
			}

			for range 20 {
				var arena kwire.Arena
				stale := c.create()
				if err := stale.DecodeIn(&arena, body, version, 0); err != nil {
					t.Fatalf("%s v%d: %v", c.model.Name, version, err)
				}
				arena.Reset()
				overwriteElements(reflect.ValueOf(stale).Elem(), reflect.ValueOf(filled).Elem())

				_ = c.create().DecodeIn(&arena, body[:r.IntN(len(body)+1)], version, 0)
			}
		}
	}
}

// overwriteElements copies the elements of each list in the struct from to that list in to.
func overwriteElements(to, from reflect.Value) {
	for i := range to.NumField() {
		if list := to.Field(i); list.Kind() == reflect.Slice && list.Type().Elem().Kind() == reflect.Struct {
			reflect.Copy(list, from.Field(i))
		}
	}
}

func TestFramesDecodeIntoTheArenaButHeadersDoNot(t *testing.T) {
	var arena kwire.Arena
	requestHeader, body, err := kafka.DecodeRequestIn(&arena, hextest.Bytes(t, "002a 0000 00000007 00026d65  00000001 000167"), 0)
	if err != nil {
		t.Fatal(err)
	}
	var resp kafka.DeleteGroupsResponse
	responseHeader, err := kafka.DecodeResponseIn(&arena, hextest.Bytes(t, "00000007  00000000 00000001 000167 0000"), &resp, 0, 0)
	if err != nil {
		t.Fatal(err)
	}
	bodies := func() string {
		return body.(*kafka.DeleteGroupsRequest).GroupsNames[0] + "," + resp.Results[0].GroupId
	}

	before := bodies()
	arena.Reset()

	if after := bodies(); before != "g,g" || after != "," {
		t.Errorf("the groups are %q before Reset and %q after it, want g twice and then nothing", before, after)
	}
	if requestHeader.ClientId.Value != "me" || responseHeader.CorrelationId != 7 {
		t.Errorf("after Reset, the headers are %+v and %+v", requestHeader, responseHeader)
	}
}
