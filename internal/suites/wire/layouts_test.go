package wire

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"os"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
)

// The smallest instance of each message in the table of layouts must encode to the
// documented bytes, and decode from them.
func TestLayouts(t *testing.T) {
	// The documents that the table is based on are not in this repository.
	t.Run("documents", func(t *testing.T) {
		dir := os.Getenv("KGEN_SEEDS")
		if dir == "" {
			t.Skip("needs KGEN_SEEDS, a directory of documents to compare the table with")
		}
		checkDocuments(t, dir)
	})

	forEachLayout(t, func(t *testing.T, l frameLayout) {
		smallest, _ := fill(t, l.name, l.smallest)
		documented := l.documentedFrame(t)

		t.Run("encode", func(t *testing.T) {
			l.compareFrames(t, documented, l.encode(t, smallest))
		})

		t.Run("decode", func(t *testing.T) {
			decode := l.decodeResponse
			if smallest.Info().Kind == kwire.KindRequest {
				decode = l.decodeRequest
			}
			if diff := cmp.Diff(smallest, decode(t, documented)); diff != "" {
				t.Errorf("body (-want +got):\n%s", diff)
			}
		})

		t.Run("header version", func(t *testing.T) {
			if got := smallest.Info().HeaderVersion(l.version); got != l.headerVersion {
				t.Errorf("HeaderVersion(%d) = %d, want %d", l.version, got, l.headerVersion)
			}
		})
	})
}

// A number in a field must change only the bytes at the documented offset.
// The zeros of the smallest instance would not reveal swapped fields.
func TestLayoutPlaces(t *testing.T) {
	// The bytes all differ, and the first has the sign bit.
	pattern := []byte{0x81, 0x22, 0x43, 0x64, 0x85, 0x26, 0x47, 0x68}

	forEachLayout(t, func(t *testing.T, l frameLayout) {
		// Each subtest compares the whole frame, so one wrong byte would fail those of all fields.
		smallest, _ := fill(t, l.name, l.smallest)
		if !bytes.Equal(l.encode(t, smallest), l.documentedFrame(t)) {
			t.Skip("the smallest frame is already wrong; see TestLayouts")
		}

		for _, leaf := range l.leaves {
			if !leaf.isIntegerField() {
				continue
			}
			t.Run(leaf.testName(), func(t *testing.T) {
				want := l.documentedFrame(t)
				copy(want[leaf.offset:], pattern[:leaf.length])

				m, _ := fill(t, l.name, l.smallest)
				unusedBits := 64 - 8*leaf.length
				field(t, m, leaf.path).SetInt(int64(binary.BigEndian.Uint64(pattern)) >> unusedBits)

				l.compareFrames(t, want, l.encode(t, m))
			})
		}
	})
}

// forEachLayout runs test in subtests with names such as DeleteRecordsRequest/v2.
func forEachLayout(t *testing.T, test func(*testing.T, frameLayout)) {
	for _, l := range layouts {
		t.Run(fmt.Sprintf("%s/v%d", l.name, l.version), func(t *testing.T) { test(t, l) })
	}
}

// documentedFrame joins the bytes of the leaves, and checks their offsets and lengths.
func (l frameLayout) documentedFrame(t *testing.T) []byte {
	t.Helper()
	var frame []byte
	for _, leaf := range l.leaves {
		b := hextest.Bytes(t, leaf.bytes)
		if len(b) != leaf.length || len(frame) != leaf.offset {
			t.Fatalf("invalid table: %s has %d bytes at offset %d", leaf.path, len(b), len(frame))
		}
		frame = append(frame, b...)
	}

	if len(frame) != l.size {
		t.Fatalf("invalid table: the leaves have %d bytes, want %d", len(frame), l.size)
	}
	return frame
}

// compareFrames reports the leaves in which two frames differ.
func (l frameLayout) compareFrames(t *testing.T, want, got []byte) {
	t.Helper()
	if len(got) != len(want) {
		t.Errorf("the frame has %d bytes, want %d; equal bytes can hide where they are missing or added", len(got), len(want))
	}
	if diff := cmp.Diff(l.annotate(want), l.annotate(got)); diff != "" {
		t.Errorf("frame (-want +got):\n%s", diff)
	}
}

// annotate splits a frame at the documented offsets, into lines such as "TimeoutMs at 32: 00000000".
func (l frameLayout) annotate(frame []byte) []string {
	var lines []string
	for _, leaf := range l.leaves {
		n := min(leaf.length, len(frame))
		lines = append(lines, fmt.Sprintf("%s at %d: %x", leaf.path, leaf.offset, frame[:n]))
		frame = frame[n:]
	}

	if len(frame) > 0 {
		lines = append(lines, fmt.Sprintf("trailing bytes: %x", frame))
	}
	return lines
}

// encode returns m as a whole frame, with correlation ID 0 and an empty client ID.
func (l frameLayout) encode(t *testing.T, m kwire.Message) []byte {
	t.Helper()
	var frame []byte
	var err error
	if m.Info().Kind == kwire.KindRequest {
		frame, err = kafka.AppendRequest(nil, 0, "", m, l.version)
	} else {
		frame, err = kafka.AppendResponse(nil, 0, m, l.version)
	}
	if err != nil {
		t.Fatal(err)
	}
	return frame
}

// decodeRequest checks the header of a request's frame, and returns the body.
func (l frameLayout) decodeRequest(t *testing.T, frame []byte) kwire.Message {
	t.Helper()
	header, body, err := kafka.DecodeRequest(content(t, frame))
	if err != nil {
		t.Fatal(err)
	}

	want := &kafka.RequestHeader{
		RequestApiKey:     kafka.NewMessage(l.name).Info().APIKey,
		RequestApiVersion: l.version,
		ClientId:          kwire.StringOf(""),
	}
	if diff := cmp.Diff(want, header); diff != "" {
		t.Errorf("header (-want +got):\n%s", diff)
	}
	return body
}

// decodeResponse checks the header of a response's frame, and returns the body.
func (l frameLayout) decodeResponse(t *testing.T, frame []byte) kwire.Message {
	t.Helper()
	body := kafka.NewMessage(l.name)
	header, err := kafka.DecodeResponse(content(t, frame), body, l.version)
	if err != nil {
		t.Fatal(err)
	}

	if diff := cmp.Diff(&kafka.ResponseHeader{CorrelationId: 0}, header); diff != "" {
		t.Errorf("header (-want +got):\n%s", diff)
	}
	return body
}

// testName returns the path in the form Topics.0.Name, because go test -run reads [0] as a character class.
func (l leaf) testName() string { return strings.NewReplacer("[", ".", "]", "").Replace(l.path) }

// isIntegerField reports whether the leaf is an integer field of the message's body.
func (l leaf) isIntegerField() bool {
	inBody := l.path != "frame.size" && !strings.HasPrefix(l.path, "header.")
	isArrayLength := strings.HasSuffix(l.path, ".length")
	return inBody && !isArrayLength && strings.HasPrefix(l.kind, "int")
}

// field returns the field with the given path, such as "Topics[0].Name".
func field(t *testing.T, m kwire.Message, path string) reflect.Value {
	t.Helper()
	v := reflect.ValueOf(m).Elem()
	for step := range strings.SplitSeq(path, ".") {
		name, index, isElement := strings.Cut(strings.TrimSuffix(step, "]"), "[")
		v = v.FieldByName(name)
		if !v.IsValid() {
			t.Fatalf("unknown field %s", path)
		}

		if isElement {
			i, err := strconv.Atoi(index)
			if err != nil {
				t.Fatal(err)
			}
			v = v.Index(i)
		}
	}
	return v
}
