package traffic

import (
	"bytes"
	"fmt"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

func mustLoad(t testing.TB) []Frame {
	t.Helper()
	frames, err := Load()
	if err != nil {
		t.Fatal(err)
	}
	return frames
}

func mustDecode(t testing.TB, f Frame) kwire.Message {
	t.Helper()
	m, err := f.decode()
	if err != nil {
		t.Fatalf("%s: %v", f.Client, err)
	}
	return m
}

func TestEveryFrameEncodesToItsRecordedBytes(t *testing.T) {
	frames := mustLoad(t)
	reused := map[int]kwire.Message{}
	for i, slot := range Slots(frames) {
		f := frames[i]
		m := mustDecode(t, f)
		if err := encodesTo(m, f.Body, f.Version); err != nil {
			t.Fatalf("frame %d, new message: %v", i, err)
		}

		if reused[slot] == nil {
			reused[slot] = m
		}
		if err := roundTrip(reused[slot], f.Body, f.Version); err != nil {
			t.Fatalf("frame %d, reused message: %v", i, err)
		}

		var header kwire.Message = kafka.NewResponseHeader()
		if f.IsRequest {
			header = kafka.NewRequestHeader()
		}
		if err := roundTrip(header, f.Header, m.Info().HeaderVersion(f.Version)); err != nil {
			t.Fatalf("frame %d: %v", i, err)
		}
	}
}

func roundTrip(m kwire.Message, recorded []byte, version int16) error {
	if err := m.Decode(recorded, version); err != nil {
		return err
	}
	return encodesTo(m, recorded, version)
}

func encodesTo(m kwire.Message, want []byte, version int16) error {
	got, err := m.Encode(nil, version)
	if err != nil {
		return err
	}
	if !bytes.Equal(got, want) {
		return fmt.Errorf("%s v%d (-want +got):\n%s", m.Info().Name, version, cmp.Diff(want, got))
	}
	return nil
}

func TestClientsAndRatesHaveEqualWeight(t *testing.T) {
	byRate := map[int]int{100: 500, 1000: 500}
	want := map[string]map[int]int{"Java": byRate, "librdkafka": byRate, "franz-go": byRate, "sarama": byRate}

	got := map[string]map[int]int{}
	for _, f := range mustLoad(t) {
		if got[f.Client] == nil {
			got[f.Client] = map[int]int{}
		}
		got[f.Client][f.Rate]++
	}

	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("number of frames (-want +got):\n%s", diff)
	}
}

func TestSampleNamesNoHost(t *testing.T) {
	for i, f := range mustLoad(t) {
		for address := range kapi.Addresses(mustDecode(t, f)) {
			if host := *address.Host; host != "127.0.0.1" {
				t.Errorf("frame %d names the host %q", i, host)
			}
		}
	}
}

func TestOnlyFramesOfOneConnectionAndTypeShareASlot(t *testing.T) {
	frames := []Frame{{}, {Client: "Java"}, {Rate: 1}, {Connection: 1}, {IsRequest: true}, {Key: 1}, {Key: 1, Version: 1}, {}}

	if diff := cmp.Diff([]int{0, 1, 2, 3, 4, 5, 5, 0}, Slots(frames)); diff != "" {
		t.Errorf("Slots (-want +got):\n%s", diff)
	}
}

func TestPartitionsOfAllTopicsCount(t *testing.T) {
	var fetch kafka.FetchRequest
	kwire.Add(&kwire.Add(&fetch.Topics).Partitions)
	kwire.Add(&kwire.Add(&fetch.Topics).Partitions)
	kwire.Add(&fetch.ForgottenTopicsData).Partitions = []int32{4, 5, 6}
	var produce kafka.ProduceRequest
	kwire.Add(&kwire.Add(&produce.TopicData).PartitionData)

	for name, test := range map[string]struct {
		message any
		want    int
	}{
		"Fetch":     {fetch, 5},
		"Produce":   {produce, 1},
		"Heartbeat": {kafka.HeartbeatRequest{}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			if got := partitions(reflect.ValueOf(test.message)); got != test.want {
				t.Errorf("partitions = %d, want %d", got, test.want)
			}
		})
	}
}
