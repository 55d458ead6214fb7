package kframe_test

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// decode decodes a response in two parts.
func decode[M kwire.Message](t *testing.T, m M, version int16, front, rest []byte) M {
	t.Helper()
	if _, err := kafka.DecodeResponse(slices.Concat(front, rest), m, version); err != nil {
		t.Fatalf("%v\n%x %x", err, front, rest)
	}
	return m
}

// Several fields of a struct must change together, also if they are tagged, missing in
// the frame, or set to their defaults.
func TestReplaceStruct(t *testing.T) {
	type features struct {
		FinalizedFeaturesEpoch int64
		ZkMigrationReady       bool
		ThrottleTimeMs         int32
	}
	s := kframe.Must(kframe.Fields[features](&kafka.ApiVersionsResponse{}, ""))
	values := []features{{-1, false, 0}, {7, false, 1}, {-1, true, 0}, {300, true, 5}}
	for _, before := range values {
		for _, after := range values {
			m := kafka.NewApiVersionsResponse()
			m.FinalizedFeatures = []kafka.ApiVersionsResponseFinalizedFeatureKey{{Name: "f"}} // tag 2, between the others
			m.UnknownTags.Set(9, []byte("unknown"))
			m.FinalizedFeaturesEpoch, m.ZkMigrationReady, m.ThrottleTimeMs = before.FinalizedFeaturesEpoch, before.ZkMigrationReady, before.ThrottleTimeMs
			f := response(t, m, 4)
			front, rest, err := s.Replace(nil, f, func(v *features) {
				if *v != before {
					t.Errorf("got %+v, want %+v", *v, before)
				}
				*v = after
			})
			if err != nil {
				t.Fatal(err)
			}
			m.FinalizedFeaturesEpoch, m.ZkMigrationReady, m.ThrottleTimeMs = after.FinalizedFeaturesEpoch, after.ZkMigrationReady, after.ThrottleTimeMs
			if want := response(t, m, 4).Content; !bytes.Equal(append(front, rest...), want) {
				t.Errorf("%+v changed to %+v:\ngot  %x%x\nwant %x", before, after, front, rest, want)
			}
		}
	}
}

// Changing all values of an entity must be the same as kreflect.Replace.
func TestReplaceEntity(t *testing.T) {
	replaceEntity(t, kreflect.TopicName, func(s string) string { return "prefix-" + s })
	replaceEntity(t, kreflect.TopicResource, func(s string) string { return "" })
	replaceEntity(t, kreflect.BrokerID, func(n int32) int32 { return n ^ 1 })
	replaceEntity(t, kreflect.ProducerID, func(n int64) int64 { return n / 2 })
}

func replaceEntity[T string | int32 | int64](t *testing.T, entity kreflect.Entity, change func(T) T) {
	s := kframe.Must(kframe.Entity[T](entity))
	s = kframe.Join(s, s) // must change each value only once
	forRandom(t, func(m kwire.Message, f kframe.Frame) {
		front, rest, err := s.Replace(nil, f, func(v *T) { *v = change(*v) })
		if err != nil {
			t.Fatal(err)
		}
		kreflect.Replace(m, f.Version, entity, change)
		if want := encode(t, m, f.Version); !bytes.Equal(append(front, rest...), want) {
			t.Fatalf("%T v%d: %s:\ngot  %x%x\nwant %x", m, f.Version, entity, front, rest, want)
		}
	})
}

// A proxy must be able to remove APIs that it does not know, in front of changes.
func TestFilter(t *testing.T) {
	type api struct{ ApiKey, MinVersion, MaxVersion int16 }
	apis := kframe.Must(kframe.Fields[api](&kafka.ApiVersionsResponse{}, "ApiKeys"))
	m := kafka.NewApiVersionsResponse()
	for key := range int16(200) { // enough for a longer count
		m.ApiKeys = append(m.ApiKeys, kafka.ApiVersionsResponseApiVersion{ApiKey: key, MaxVersion: 9})
	}
	front, rest, err := apis.Filter(nil, response(t, m, 3), func(a *api) bool {
		a.MaxVersion = 5
		return a.ApiKey%2 == 0
	})
	if err != nil {
		t.Fatal(err)
	}
	got := decode(t, kafka.NewApiVersionsResponse(), 3, front, rest).ApiKeys
	if len(got) != 100 || got[99].ApiKey != 198 || got[99].MaxVersion != 5 {
		t.Errorf("got %+v", got)
	}
	leader := kframe.Must(kframe.Fields[int32](&kafka.FetchResponse{}, "Responses.Partitions.CurrentLeader.LeaderId"))
	fetch := kafka.NewFetchResponse()
	fetch.Responses = []kafka.FetchResponseFetchableTopicResponse{{Partitions: []kafka.FetchResponsePartitionData{{
		CurrentLeader: &kafka.FetchResponseLeaderIdAndEpoch{LeaderId: 4},
	}}}}
	if _, _, err = leader.Filter(nil, response(t, fetch, 16), func(*int32) bool { return false }); err == nil || !strings.Contains(err.Error(), "not in an array") {
		t.Errorf("removing a leader: got error %v", err)
	}
}

// Fields that a version does not have must be treated as by Encode.
func TestReplaceMissingField(t *testing.T) {
	type rack struct {
		Host string
		Rack kwire.NullString // ignorable, since version 1
	}
	racks := kframe.Must(kframe.Fields[rack](&kafka.MetadataResponse{}, "Brokers"))
	brokers := kafka.NewMetadataResponse()
	brokers.Brokers = metadata().Brokers[:1]
	front, rest, err := racks.Replace(nil, response(t, brokers, 0), func(r *rack) { *r = rack{"new", kwire.StringOf("r")} })
	if err != nil {
		t.Fatal(err)
	}
	if m := decode(t, kafka.NewMetadataResponse(), 0, front, rest); m.Brokers[0].Host != "new" {
		t.Errorf("got %+v", m)
	}
	ids := kframe.Must(kframe.Fields[kwire.UUID](&kafka.MetadataResponse{}, "Topics.TopicId"))
	topics := kafka.NewMetadataResponse()
	topics.Topics = []kafka.MetadataResponseTopic{{Name: kwire.StringOf("t"), TopicAuthorizedOperations: -1 << 31}}
	if _, _, err := ids.Replace(nil, response(t, topics, 9), func(id *kwire.UUID) { id[0]++ }); err != nil {
		t.Errorf("TopicId is ignorable, got %v", err)
	}
	authorized := kframe.Must(kframe.Fields[int32](&kafka.MetadataResponse{}, "Topics.TopicAuthorizedOperations"))
	front, rest, err = authorized.Replace(nil, response(t, topics, 7), func(n *int32) { *n = 1 })
	if !errors.Is(err, kwire.ErrFieldNotInVersion) || front != nil || rest != nil {
		t.Errorf("got %x, %x, %v, want ErrFieldNotInVersion", front, rest, err)
	}
}

// Values that the message cannot contain must be an error.
func TestReplaceErrors(t *testing.T) {
	f := response(t, metadata(), 12)
	type partition struct {
		Name string
		Port int64 `kafka:"PartitionIndex"`
	}
	partitions := kframe.Must(kframe.Fields[partition](f.Message, "Topics.Partitions"))
	hosts := kframe.Must(kframe.Fields[string](f.Message, "Brokers.Host"))
	nulls := kframe.Must(kframe.Fields[kwire.NullString](f.Message, "Brokers.Host"))
	replace := func(change func(*partition)) error { return third(partitions.Replace(nil, f, change)) }
	for want, err := range map[string]error{
		"Name: the field belongs to an enclosing struct": replace(func(p *partition) { p.Name = "x" }),
		"PartitionIndex: the value is out of range":      replace(func(p *partition) { p.Port = 1 << 40 }),
		"Host: null not allowed":                         third(nulls.Replace(nil, f, func(s *kwire.NullString) { s.Valid, s.Value = false, "" })),
		"Host: bad length":                               third(hosts.Replace(nil, f, func(s *string) { *s = strings.Repeat("x", kwire.MaxStringLen+1) })),
	} {
		if err == nil || !strings.Contains(err.Error(), "MetadataResponse v12: "+want) {
			t.Errorf("got error %v, want %q", err, want)
		}
	}
}

func third(_, _ []byte, err error) error { return err }

// Replace must not change the frame of the caller, and its result can use the same
// buffer.
func TestReplaceMemory(t *testing.T) {
	f := response(t, metadata(), 12)
	before := slices.Clone(f.Content)
	hosts := kframe.Must(kframe.Fields[[]byte](f.Message, "Brokers.Host"))
	front, rest, err := hosts.Replace(nil, f, func(host *[]byte) { (*host)[0] = 'x' })
	if err != nil || !bytes.Equal(f.Content, before) {
		t.Errorf("the frame has changed: %v", err)
	}
	if m := decode(t, kafka.NewMetadataResponse(), 12, front, rest); m.Brokers[0].Host != "x" {
		t.Errorf("got host %q", m.Brokers[0].Host)
	}
	front, rest, err = hosts.Replace(f.Content[:0], f, func(host *[]byte) { *host = []byte("a longer name") })
	if err != nil {
		t.Fatal(err)
	}
	if m := decode(t, kafka.NewMetadataResponse(), 12, front, rest); m.Brokers[1].Host != "a longer name" || len(m.Topics) != 2 {
		t.Errorf("in the same buffer: got %+v", m)
	}
	if alloc.Race {
		return // sync.Pool drops items at random under the race detector
	}
	n := 0
	if allocs := testing.AllocsPerRun(20, func() {
		for host := range hosts.All(f) {
			n += len(host)
		}
	}); allocs > 0 || n == 0 {
		t.Errorf("%v allocations to read the hosts", allocs)
	}
	buf := make([]byte, 0, 2*len(before))
	if n := testing.AllocsPerRun(20, func() {
		front, _, _ = hosts.Replace(buf, f, func(host *[]byte) { *host = before[:9] })
	}); n > 0 || len(front) == 0 {
		t.Errorf("%v allocations for %d bytes", n, len(front))
	}
}
