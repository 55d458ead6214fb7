package kreflect_test

import (
	"bytes"
	"hash/crc32"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// forRandom calls test with three random messages for every type and version. Each type has
// its own seed, so its values depend neither on the other schemas nor on the -run flag.
func forRandom(t *testing.T, test func(t *testing.T, r *rand.Rand, m kwire.Message, version int16)) {
	t.Helper()
	schemas, err := messages.Schemas()
	if err != nil {
		t.Fatal(err)
	}

	for _, s := range schemas {
		t.Run(s.Name, func(t *testing.T) {
			r := rand.New(rand.NewPCG(12, uint64(crc32.ChecksumIEEE([]byte(s.Name)))))
			for v := s.Valid.Low; v <= s.Valid.High; v++ {
				for range 3 {
					m := messages.New(s.Name)
					randomvalue.Fill(r, m, s, v)
					test(t, r, m, v)
				}
			}
		})
	}
}

func encode(t *testing.T, m kwire.Message, version int16) []byte {
	t.Helper()
	b, err := m.Encode(nil, version)
	if err != nil {
		t.Fatalf("v%d: %v", version, err)
	}
	return b
}

// onlyUnsetSlices reports whether all differences are nil slices in fields that the version
// lacks, such as the Topics of an OffsetFetchRequest in version 8. Loss does not count those.
func onlyUnsetSlices(diff []kreflect.Difference, version int16) bool {
	return !slices.ContainsFunc(diff, func(d kreflect.Difference) bool {
		isSlice := d.Field != nil && (d.Field.Array || d.Field.Kind == kreflect.Bytes)
		return !isSlice || d.A != nil || d.Field.Versions.Contains(version)
	})
}

var sameTags = cmp.Comparer(kwire.Tags.Equal)

// A clone must encode to the same bytes as the original, even after the frame that
// the original was decoded from is overwritten.
func TestClone(t *testing.T) {
	forRandom(t, func(t *testing.T, _ *rand.Rand, m kwire.Message, version int16) {
		wire := encode(t, m, version)
		frame := bytes.Clone(wire)
		if err := m.DecodeWith(frame, version, kwire.AliasStrings); err != nil {
			t.Fatal(err)
		}

		c := kreflect.Clone(m)
		if diff := cmp.Diff(m, c, sameTags); diff != "" {
			t.Fatalf("v%d: the clone differs:\n%s", version, diff)
		}

		for i := range frame {
			frame[i] ^= 0xff
		}
		if got := encode(t, c, version); !bytes.Equal(got, wire) {
			t.Fatalf("v%d: the clone aliases the frame:\ngot  %x\nwant %x", version, got, wire)
		}
	})
}

// An empty string can still point into a larger one, and so keep it from being collected.
func TestCloneKeepsNoInputAliveThroughEmptyString(t *testing.T) {
	input := strings.Repeat("x", 100)
	m := &kafka.HeartbeatRequest{GroupId: input[:0]}

	c := kreflect.Clone(m)

	if reflect.ValueOf(&c.GroupId).Elem().Pointer() == reflect.ValueOf(input).Pointer() {
		t.Error("the clone points into the input")
	}
}

// Equal must be true, and Diff empty, if and only if both messages encode to the
// same bytes.
func TestEqualMeansSameBytes(t *testing.T) {
	schemas, err := messages.Schemas()
	if err != nil {
		t.Fatal(err)
	}
	byName := map[string]int{}
	for i, s := range schemas {
		byName[s.Name] = i
	}

	equal, differ := 0, 0
	forRandom(t, func(t *testing.T, r *rand.Rand, m kwire.Message, version int16) {
		check := func(other kwire.Message) {
			t.Helper()
			want := bytes.Equal(encode(t, m, version), encode(t, other, version))
			if want {
				equal++
			} else {
				differ++
			}

			if got := kreflect.Equal(m, other, version); got != want {
				t.Fatalf("v%d: Equal is %v, but whether the bytes are equal is %v\n%v\n%v",
					version, got, want, m, other)
			}
			if diff := kreflect.Diff(m, other, version); (len(diff) == 0) != want {
				t.Fatalf("v%d: Diff is %v, but whether the bytes are equal is %v", version, diff, want)
			}
		}

		again := messages.New(m.Info().Name)
		if err := again.Decode(encode(t, m, version), version); err != nil {
			t.Fatal(err)
		}
		check(again)

		randomvalue.Fill(r, again, schemas[byName[m.Info().Name]], version)
		check(again)

		fresh, decoded := messages.New(m.Info().Name), messages.New(m.Info().Name)
		if body, err := fresh.Encode(nil, version); err == nil {
			if err := decoded.Decode(body, version); err != nil {
				t.Fatal(err)
			}
			if !kreflect.Equal(fresh, decoded, version) {
				t.Fatalf("v%d: a new message differs after a round trip: %v",
					version, kreflect.Diff(fresh, decoded, version))
			}
		}
	})

	if equal == 0 || differ == 0 {
		t.Errorf("compared %d equal and %d different messages, want some of both", equal, differ)
	}
}

// If Loss is empty for a version, the message must survive a round trip in that
// version. LowestVersion must return the first such version.
func TestLossMatchesEncoding(t *testing.T) {
	lossy := 0
	forRandom(t, func(t *testing.T, _ *rand.Rand, m kwire.Message, version int16) {
		info := m.Info()
		if lost := kreflect.Loss(m, version); len(lost) > 0 {
			t.Fatalf("v%d cannot carry %v, but the message was made for this version", version, lost)
		}

		lowest := info.Highest + 1
		for v := info.Lowest; v <= info.Highest; v++ {
			lost := kreflect.Loss(m, v)
			carries := false
			if body, err := m.Encode(nil, v); err == nil {
				back := messages.New(info.Name)
				if err := back.Decode(body, v); err != nil {
					t.Fatal(err)
				}
				// Compare in the original version, which has the fields that v dropped.
				carries = onlyUnsetSlices(kreflect.Diff(m, back, version), v)
			}

			if len(lost) == 0 && !carries {
				t.Fatalf("v%d as v%d: Loss is empty, but the message differs after a round trip", version, v)
			}
			if len(lost) > 0 {
				lossy++
			}
			for _, l := range lost {
				if l.Field != nil && !l.Null &&
					(l.Field.Versions.Contains(v) || !l.Field.Versions.Contains(int16(l.Lowest))) {
					t.Fatalf("v%d: wrong versions in %v", v, l)
				}
			}
			if len(lost) == 0 {
				lowest = min(lowest, v)
			}
		}

		if got, found := kreflect.LowestVersion(m); !found || got != lowest || got > version {
			t.Fatalf("LowestVersion is %d, %v, want %d", got, found, lowest)
		}
	})

	if lossy == 0 {
		t.Error("no message lost anything, so Loss was not tested")
	}
}
