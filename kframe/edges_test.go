package kframe_test

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// If all fields of a tagged struct get their defaults, it must be omitted, as by Encode.
func TestReplaceByDefaultStruct(t *testing.T) {
	leaders := kframe.Must(kframe.Fields[int32](&kafka.FetchResponse{}, "Responses.Partitions.CurrentLeader.LeaderId"))
	fetch := func(leader *kafka.FetchResponseLeaderIdAndEpoch) kframe.Frame {
		m := kafka.NewFetchResponse()
		m.Responses = []kafka.FetchResponseFetchableTopicResponse{{
			Partitions: []kafka.FetchResponsePartitionData{{CurrentLeader: leader}},
		}}
		return response(t, m, 16)
	}

	for _, epoch := range []int32{-1, 3} { // the default is -1
		want := fetch(nil)
		if epoch != -1 {
			want = fetch(&kafka.FetchResponseLeaderIdAndEpoch{LeaderId: -1, LeaderEpoch: epoch})
		}
		f := fetch(&kafka.FetchResponseLeaderIdAndEpoch{LeaderId: 4, LeaderEpoch: epoch})

		front, rest, err := leaders.Replace(nil, f, func(id *int32) { *id = -1 })
		if got := slices.Concat(front, rest); err != nil || !bytes.Equal(got, want.Content) {
			t.Errorf("epoch %d: got %x, %v, want %x", epoch, got, err, want.Content)
		}
	}
}

// A NullString with a Value must be valid, as for Encode.
func TestReplaceByInvalidNullString(t *testing.T) {
	f := response(t, metadata(), 12)
	racks := kframe.Must(kframe.Fields[kwire.NullString](f.Message, "Brokers.Rack"))
	invalid := kwire.NullString{Value: "r"}
	if _, _, err := racks.Replace(nil, f,
		func(s *kwire.NullString) { *s = invalid }); !errors.Is(err, kwire.ErrNullNotAllowed) {
		t.Errorf("got error %v, want ErrNullNotAllowed", err)
	}
}

// emptyItems is a response whose items have no fields before version 1.
type emptyItems struct {
	kwire.Message
	Items []struct{ Number int32 }
	After int32
}

func (*emptyItems) Info() kwire.Info {
	return kwire.Info{
		Name:           "ItemsResponse",
		Kind:           kwire.KindResponse,
		APIKey:         1000,
		Highest:        1,
		FirstFlexible:  2,
		HeaderVersions: "\x00",
	}
}

func (*emptyItems) SetDefaults() {}

func (*emptyItems) SchemaFacts() string {
	return "\nItemsResponse: Items []Item 0+; After int32 0+\nItem: Number int32 1+"
}

// There must be one value for each element, also if the elements have no bytes. They can
// be removed.
func TestElementsWithoutBytes(t *testing.T) {
	m := &emptyItems{}
	values := kframe.Join(
		kframe.Must(kframe.Fields[int32](m, "Items.Number")),
		kframe.Must(kframe.Fields[int32](m, "After")),
	)
	f := kframe.Frame{Message: m, Content: []byte("\x00\x00\x00\x09\x00\x00\x00\x03\x00\x00\x00\x07")}
	if got, want := all(t, values, f), []int32{0, 0, 0, 7}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}

	n := 0
	front, rest, err := values.Filter(nil, f, func(v *int32) bool {
		n++
		if *v == 7 {
			*v = 8
		}
		return n == 1 || n == 4
	})
	if got, want := slices.Concat(front, rest),
		[]byte("\x00\x00\x00\x09\x00\x00\x00\x01\x00\x00\x00\x08"); err != nil || !bytes.Equal(got, want) {
		t.Errorf("two elements removed: got %x, %v, want %x", got, err, want)
	}
}

// nestedEmptyItems has several arrays of the items in emptyItems.
type nestedEmptyItems struct {
	kwire.Message
	Lists []struct{ Items []struct{ Number int32 } }
}

func (*nestedEmptyItems) Info() kwire.Info {
	return kwire.Info{Name: "Nested", Kind: kwire.KindData, Highest: 1, FirstFlexible: 2}
}

func (*nestedEmptyItems) SetDefaults() {}

func (*nestedEmptyItems) SchemaFacts() string {
	return "\nNested: Lists []List 0+\nList: Items []Item 0+\nItem: Number int32 1+"
}

// Each list claims as many items as there are bytes left, 2n(n-1) in total for n lists.
func TestElementsWithoutBytesAreLimited(t *testing.T) {
	numbers := kframe.Must(kframe.Fields[int32](&nestedEmptyItems{}, "Lists.Items.Number"))
	read := func(lists uint32) ([]int32, error) {
		content := binary.BigEndian.AppendUint32(nil, lists)
		for left := lists; left > 0; left-- {
			content = binary.BigEndian.AppendUint32(content, 4*(left-1))
		}
		return streamed(t, numbers, kframe.Frame{Message: &nestedEmptyItems{}, Content: content}, 7)
	}

	if got, err := read(1000); len(got) > 1<<20 || !errors.Is(err, kwire.ErrBadLength) {
		t.Errorf("1000 lists: got %d values, %v, want ErrBadLength", len(got), err)
	}
	if got, err := read(10); len(got) != 180 || err != nil {
		t.Errorf("10 lists: got %d values, %v, want 180", len(got), err)
	}
}

// The frame can end after the last value, but not where changes depend on the rest.
func TestReplaceTruncated(t *testing.T) {
	f := response(t, metadata(), 12)
	ids := kframe.Must(kframe.Fields[int32](f.Message, "Brokers.NodeId"))
	end := bytes.Index(f.Content, []byte{0, 0, 0, 2}) + 4 // of the last node ID
	start := kframe.Frame{Message: f.Message, Version: f.Version, Content: f.Content[:end]}
	next := func(id *int32) { *id += 10 }

	front, rest, err := ids.Replace(nil, start, next)
	if err != nil {
		t.Fatal(err)
	}
	m := decode(t, kafka.NewMetadataResponse(), 12, front, slices.Concat(rest, f.Content[end:]))
	if m.Brokers[0].NodeId != 11 || m.Brokers[1].NodeId != 12 {
		t.Errorf("got %+v", m.Brokers)
	}

	if _, _, err := ids.Filter(nil, start,
		func(id *int32) bool { return *id == 1 }); !errors.Is(err, kwire.ErrShortBuffer) {
		t.Errorf("removing an incomplete broker: got error %v, want ErrShortBuffer", err)
	}

	brokers := metadata()
	brokers.Topics = nil
	old := response(t, brokers, 0) // brokers end with a port of four bytes
	old.Content = old.Content[:bytes.Index(old.Content, []byte("\x00\x01b"))+5]
	hosts := kframe.Must(kframe.Fields[string](f.Message, "Brokers.Host"))
	if _, _, err := hosts.Filter(nil, old,
		func(host *string) bool { return *host == "a" }); !errors.Is(err, kwire.ErrShortBuffer) {
		t.Errorf("removing a broker with half a port: got error %v, want ErrShortBuffer", err)
	}

	start.Content = slices.Concat(f.Content[:9], bytes.Repeat([]byte{0xff}, 9))
	if _, _, err := ids.Replace(nil, start, next); !errors.Is(err, kwire.ErrBadVarint) {
		t.Errorf("invalid: got error %v, want ErrBadVarint", err)
	}

	f.Version = 99
	if _, _, err := ids.Replace(nil, f, next); !errors.Is(err, kwire.ErrUnsupportedVersion) {
		t.Errorf("version 99: got error %v, want ErrUnsupportedVersion", err)
	}
	if _, err := ids.Stream(f.Message, f.Version); !errors.Is(err, kwire.ErrUnsupportedVersion) {
		t.Errorf("a stream of version 99: got error %v, want ErrUnsupportedVersion", err)
	}
}

// Appending to a []byte must not change the other fields of a T.
func TestReplaceByAppending(t *testing.T) {
	type bytesOf struct{ Host, Rack []byte }
	m := metadata()
	brokers := kframe.Must(kframe.Fields[bytesOf](m, "Brokers"))
	front, rest, err := brokers.Replace(nil, response(t, m, 12), func(b *bytesOf) {
		b.Host = append(b.Host, "-new"...)
	})
	if err != nil {
		t.Fatal(err)
	}

	m.Brokers[0].Host, m.Brokers[1].Host = "a-new", "b-new"
	if got, want := slices.Concat(front, rest), response(t, m, 12).Content; !bytes.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Copy must not write the start of a T before the rest of it is known. If the buffer is
// too small for that, this is an error.
func TestCopyStructs(t *testing.T) {
	m := kafka.NewMetadataResponse()
	for i := range 5 {
		m.Brokers = append(m.Brokers, kafka.MetadataResponseBroker{
			NodeId: int32(i),
			Host:   "host",
			Port:   9092,
			Rack:   kwire.StringOf(strings.Repeat("r", 20*i)),
		})
	}
	content := response(t, m, 12).Content

	for i := range m.Brokers {
		m.Brokers[i].NodeId += 100
		m.Brokers[i].Port = 1
	}

	type broker struct {
		NodeId int32
		Host   []byte
		Port   int32
		Rack   []byte
	}
	brokers := kframe.Must(kframe.Fields[broker](m, "Brokers"))
	change := func(b *broker) {
		if string(b.Host) != "host" {
			t.Errorf("got host %q", b.Host)
		}
		b.NodeId, b.Port = b.NodeId+100, 1
	}

	// The last broker has 4+5+4+81 bytes.
	if copied := copyThrough(t, brokers, content, m, 12, 4+5+4+81, change, response(t, m, 12).Content); copied == 0 {
		t.Error("nothing was copied")
	}
}

// copyThrough copies a frame through buffers of all sizes, and returns how often this was
// possible. It must be possible if the buffer is larger than needed.
func copyThrough[T any](t *testing.T, s *kframe.Selection[T], content []byte, m kwire.Message, version int16,
	needed int, change func(*T), want []byte) (copied int) {
	t.Helper()
	for size := 16; size <= len(content)+4; size++ {
		var in, out bytes.Buffer
		if err := kwire.WriteFrame(&in, content); err != nil {
			t.Fatal(err)
		}

		err := s.Copy(&out, bufio.NewReaderSize(&in, size), m, version, change)
		switch {
		case err != nil && size <= needed && strings.Contains(err.Error(), "too far apart"):
		case err != nil || !bytes.Equal(out.Bytes()[4:], want):
			t.Errorf("buffer of %d bytes: got %x, %v, want %x", size, out.Bytes(), err, want)
		default:
			copied++
		}
	}
	return copied
}

// Values from structs around the selected one are copies, so they need no space in the
// buffer.
func TestCopyAround(t *testing.T) {
	type partition struct {
		Name           string
		PartitionIndex int32
	}
	m := kafka.NewMetadataResponse()
	m.Topics = []kafka.MetadataResponseTopic{{
		Name:       kwire.StringOf("t"),
		Partitions: make([]kafka.MetadataResponsePartition, 10),
	}}
	content := response(t, m, 12).Content
	for i := range m.Topics[0].Partitions {
		m.Topics[0].Partitions[i].PartitionIndex = int32(i + 1)
	}

	// TopicId and IsInternal are skipped together with the length after them.
	next := int32(0)
	change := func(p *partition) {
		next = next%10 + 1
		p.PartitionIndex = next
	}
	copyThrough(t, kframe.Must(kframe.Fields[partition](m, "Topics.Partitions")),
		content, m, 12, 17, change, response(t, m, 12).Content)
}

// settings has a tagged struct with a float. The expected bytes of its test come from
// Kafka's encoding: each tagged field has its tag, size and content.
type settings struct {
	kwire.Message
	Name  string
	Limit struct {
		Rate float64
		Unit string
	}
	Note   kwire.NullString
	Weight float64
}

func (*settings) Info() kwire.Info { return kwire.Info{Name: "Settings", Kind: kwire.KindData} }

func (s *settings) SetDefaults() { s.Note = kwire.StringOf("n") }

func (*settings) SchemaFacts() string {
	return "\nSettings: Name string 0+; Limit Limit 0+ tag0=0+; Note string 0+ null=0+ tag1=0+; Weight float64 0+ tag2=0+\nLimit: Rate float64 0+; Unit string 0+"
}

// If a change gives a tagged struct its default, the struct must be omitted, and otherwise
// not. -0.0 is the default, too, because it equals 0.0.
func TestReplaceFloatByDefault(t *testing.T) {
	rates := kframe.Must(kframe.Fields[float64](&settings{}, "Limit.Rate"))
	const (
		noTags       = "\x02a\x00"
		rate1        = "\x02a\x01\x00\x0a\x3f\xf0\x00\x00\x00\x00\x00\x00\x01\x00"
		rate2        = "\x02a\x01\x00\x0a\x40\x00\x00\x00\x00\x00\x00\x00\x01\x00"
		rate1PerHour = "\x02a\x01\x00\x0b\x3f\xf0\x00\x00\x00\x00\x00\x00\x02h\x00"
		rate0PerHour = "\x02a\x01\x00\x0b\x80\x00\x00\x00\x00\x00\x00\x00\x02h\x00"
		rate0        = "\x02a\x01\x00\x0a\x00\x00\x00\x00\x00\x00\x00\x00\x01\x00"
	)

	for _, test := range []struct {
		before string
		rate   float64
		want   string
	}{
		{rate1, 0, noTags},
		{rate1, 2, rate2},
		{rate1, math.Copysign(0, -1), noTags},
		{rate1PerHour, math.Copysign(0, -1), rate0PerHour},
		{rate0, 1, rate1},
		{rate0, 0, rate0}, // not changed
	} {
		front, rest, err := rates.Replace(nil, kframe.Frame{Message: &settings{}, Content: []byte(test.before)},
			func(r *float64) { *r = test.rate })
		if got := slices.Concat(front, rest); err != nil || string(got) != test.want {
			t.Errorf("%x with rate %v: got %x, %v, want %x", test.before, test.rate, got, err, test.want)
		}
	}

	// The rest shows whether the struct has the default.
	f := kframe.Frame{Message: &settings{}, Content: []byte(rate1[:13])}
	if _, _, err := rates.Replace(nil, f, func(r *float64) { *r = 0 }); !errors.Is(err, kwire.ErrShortBuffer) {
		t.Errorf("truncated: got error %v, want ErrShortBuffer", err)
	}

	// A change before the struct must not omit it.
	texts := kframe.Join(
		kframe.Must(kframe.Fields[string](&settings{}, "Name")),
		kframe.Must(kframe.Fields[string](&settings{}, "Limit.Unit")),
	)
	front, rest, err := texts.Replace(nil, kframe.Frame{Message: &settings{}, Content: []byte(rate0)}, func(s *string) {
		if *s == "a" {
			*s = "b"
		}
	})
	if got, want := slices.Concat(front, rest), "\x02b"+rate0[2:]; err != nil || string(got) != want {
		t.Errorf("another name: got %x, %v, want %x", got, err, want)
	}
}

// A tagged field whose default is not null must be omitted for the default, not for null.
func TestReplaceTaggedNull(t *testing.T) {
	notes := kframe.Must(kframe.Fields[kwire.NullString](&settings{}, "Note"))
	values := map[string]kwire.NullString{
		"\x02a\x00":              kwire.StringOf("n"),
		"\x02a\x01\x01\x01\x00":  {},
		"\x02a\x01\x01\x01\x01":  kwire.StringOf(""),
		"\x02a\x01\x01\x02\x02o": kwire.StringOf("o"),
	}

	for before, value := range values {
		for want, note := range values {
			front, rest, err := notes.Replace(nil, kframe.Frame{Message: &settings{}, Content: []byte(before)},
				func(s *kwire.NullString) {
					if *s != value {
						t.Errorf("%x: got %v, want %v", before, *s, value)
					}
					*s = note
				})
			if got := slices.Concat(front, rest); err != nil || string(got) != want {
				t.Errorf("%v instead of %v: got %x, %v, want %x", note, value, got, err, want)
			}
		}
	}
}

// Several tagged fields can be inserted at the same place, and each one only once, even if
// two selections change it.
func TestReplaceTags(t *testing.T) {
	type features struct {
		FinalizedFeaturesEpoch int64
		ZkMigrationReady       bool
	}
	s := kframe.Must(kframe.Fields[features](&kafka.ApiVersionsResponse{}, ""))
	s = kframe.Join(s, s)
	without, with := kafka.NewApiVersionsResponse(), kafka.NewApiVersionsResponse()
	with.FinalizedFeaturesEpoch, with.ZkMigrationReady = 7, true

	for _, test := range []struct{ before, after *kafka.ApiVersionsResponse }{
		{without, with},
		{with, without},
		{with, with},
	} {
		front, rest, err := s.Replace(nil, response(t, test.before, 4), func(f *features) {
			*f = features{test.after.FinalizedFeaturesEpoch, test.after.ZkMigrationReady}
		})
		if got, want := slices.Concat(front, rest), response(t, test.after, 4).Content; err != nil ||
			!bytes.Equal(got, want) {
			t.Errorf("got %x, %v, want %x", got, err, want)
		}
	}
}

// The index of an element cannot be changed.
func TestReplaceIndex(t *testing.T) {
	type indexed struct {
		I    int `kafka:"#Brokers"`
		Host string
	}
	f := response(t, metadata(), 12)
	front, rest, err := kframe.Must(kframe.Fields[indexed](f.Message, "Brokers")).Replace(nil, f, func(b *indexed) {
		b.I += 5
	})
	if got := slices.Concat(front, rest); err != nil || !bytes.Equal(got, f.Content) {
		t.Errorf("got %x, %v, want %x", got, err, f.Content)
	}
}

// After the size of the frame has been written, a tagged field stays even if it gets the
// default. One that is missing stays missing.
func TestCopyTaggedDefault(t *testing.T) {
	type tags struct {
		Note   string
		Weight float64
	}
	s := kframe.Must(kframe.Fields[tags](&settings{}, ""))
	name := "\x91\x4e" + strings.Repeat("a", 10_000)
	var in, out bytes.Buffer
	if err := kwire.WriteFrame(&in, []byte(name+"\x01\x01\x02\x02o")); err != nil {
		t.Fatal(err)
	}

	err := s.Copy(&out, bufio.NewReaderSize(&in, 100), &settings{}, 0, func(v *tags) {
		*v = tags{"n", math.Copysign(0, -1)}
	})
	if want := name + "\x01\x01\x02\x02n"; err != nil || string(out.Bytes()[4:]) != want {
		t.Errorf("got %x, %v, want %x", out.Bytes(), err, want)
	}
}

// pairs has the same fields in two structs. In version 0 it is empty.
type pairs struct {
	kwire.Message
	Name  string
	A, B  int32
	Items []struct{ A, B int32 }
}

func (*pairs) Info() kwire.Info {
	return kwire.Info{Name: "Pairs", Kind: kwire.KindData, Highest: 1, FirstFlexible: 2}
}

func (*pairs) SetDefaults() {}

func (*pairs) SchemaFacts() string {
	return "\nPairs: Name string 1+; A int32 1+; Items []Item 1+; B int32 1+\nItem: A int32 1+; B int32 1+"
}

// While the last field of a T is not known, Copy must keep the changes to the structs
// between its fields.
func TestCopyNestedStructs(t *testing.T) {
	type pair struct{ A, B int32 }
	s := kframe.Join(
		kframe.Must(kframe.Fields[pair](&pairs{}, "")),
		kframe.Must(kframe.Fields[pair](&pairs{}, "Items")),
	)
	frame := func(add byte) []byte {
		b := append([]byte{0, 0, 0, 120, 0, 110}, strings.Repeat("n", 110)...)
		b = append(b, 0, 0, 0, 1+add, 0, 0, 0, 2)
		b = append(b, 0, 0, 0, 3+add, 0, 0, 0, 4+add, 0, 0, 0, 5+add, 0, 0, 0, 6+add)
		b = append(b, 0, 0, 0, 2+add)
		b[3] = byte(len(b) - 4)
		return b
	}

	for size := 28; size < 150; size++ { // the values have 28 bytes
		var out bytes.Buffer
		r := bufio.NewReaderSize(bytes.NewReader(frame(0)), 16)
		if err := s.Copy(io.Discard, r, &pairs{}, 1, func(*pair) {}); err == nil {
			t.Error("the values fit into 16 bytes") // the error must not affect the next call
		}

		r = bufio.NewReaderSize(bytes.NewReader(frame(0)), size)
		if err := s.Copy(&out, r, &pairs{}, 1, func(p *pair) { *p = pair{p.A + 16, p.B + 16} }); err != nil ||
			!bytes.Equal(out.Bytes(), frame(16)) {
			t.Errorf("buffer of %d bytes: got %x, %v, want %x", size, out.Bytes(), err, frame(16))
		}
	}

	front, rest, err := s.Replace(make([]byte, 0, 9), kframe.Frame{Message: &pairs{}}, func(*pair) {})
	if err != nil || len(front)+len(rest) > 0 {
		t.Errorf("without bytes: got %x, %x, %v", front, rest, err)
	}
}

// If an element of a tagged array is removed, the size of the tagged field must not contain
// earlier changes to the element.
func TestFilterChangedElement(t *testing.T) {
	m := kafka.NewFetchResponse()
	m.NodeEndpoints = []kafka.FetchResponseNodeEndpoint{
		{NodeId: 1, Host: "a", Rack: kwire.StringOf("r")},
		{NodeId: 2, Host: "b", Rack: kwire.StringOf("s")},
	}
	s := kframe.Join(
		kframe.Must(kframe.Fields[string](m, "NodeEndpoints.Host")),
		kframe.Must(kframe.Fields[string](m, "NodeEndpoints.Rack")),
	)

	front, rest, err := s.Filter(nil, response(t, m, 16), func(v *string) bool {
		*v += strings.Repeat("x", 200)
		return (*v)[0] != 'r'
	})

	m.NodeEndpoints = m.NodeEndpoints[1:]
	m.NodeEndpoints[0].Host += strings.Repeat("x", 200)
	m.NodeEndpoints[0].Rack.Value += strings.Repeat("x", 200)
	if got, want := slices.Concat(front, rest), response(t, m, 16).Content; err != nil || !bytes.Equal(got, want) {
		t.Errorf("got %x, %v, want %x", got, err, want)
	}
}

// A Stream must report an invalid frame once, and ignore what follows the last value.
func TestStreamEnds(t *testing.T) {
	f := response(t, metadata(), 12)
	ids := kframe.Must(kframe.Fields[int32](f.Message, "Brokers.NodeId"))
	for _, invalid := range []bool{false, true} {
		stream, err := ids.Stream(f.Message, f.Version)
		if err != nil {
			t.Fatal(err)
		}
		content := f.Content
		if invalid {
			content = slices.Concat(content[:9], bytes.Repeat([]byte{0xff}, 9))
		}

		var got []int32
		var errs []error
		for range 2 {
			for id, err := range stream.Next(content) {
				got = append(got, id)
				if err != nil {
					errs = append(errs, err)
				}
			}
			if !stream.Done() {
				t.Errorf("invalid: %v: not done", invalid)
			}
		}

		switch {
		case invalid && (len(errs) != 1 || !errors.Is(errs[0], kwire.ErrBadVarint)):
			t.Errorf("got errors %v, want one ErrBadVarint", errs)
		case !invalid && (len(errs) > 0 || !slices.Equal(got, []int32{1, 2})):
			t.Errorf("got %v, %v, want 1 and 2", got, errs)
		}
	}
}

// A Stream must keep the bytes of a T until the rest of it arrives.
func TestStreamKeepsBytes(t *testing.T) {
	type address struct {
		Host []byte
		Port int32
	}
	f := response(t, metadata(), 12)
	addresses := kframe.Must(kframe.Fields[address](f.Message, "Brokers"))

	for size := range 12 {
		stream, err := addresses.Stream(f.Message, f.Version)
		if err != nil {
			t.Fatal(err)
		}

		got := ""
		for piece := range slices.Chunk(f.Content, size+1) {
			piece = slices.Clone(piece)
			for a, err := range stream.Next(piece) {
				if err != nil {
					t.Fatal(err)
				}
				got += string(a.Host)
			}
			clear(piece)
		}

		if got != "ab" {
			t.Errorf("pieces of %d bytes: got the hosts %q, want a and b", size+1, got)
		}
	}
}
