package bench

import (
	"reflect"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/interop/bench/datapath"
	"github.com/kgen-go/kgen/kwire/records"
)

func BenchmarkConsume(b *testing.B) {
	eachClient(b, func(b *testing.B, w datapath.Workload, c datapath.Client) {
		if c.Consume == nil {
			b.SkipNow()
		}

		consume := c.Consume(w)
		wholeCycles(b, func() (err error) {
			sizeSink, err = consume()
			return err
		})
	})
}

func BenchmarkProduce(b *testing.B) {
	eachClient(b, func(b *testing.B, w datapath.Workload, c datapath.Client) {
		if c.Produce == nil {
			b.SkipNow()
		}
		produce := c.Produce(w)
		shortSample(b, func() (err error) {
			buffersSink, err = produce()
			return err
		})
		b.ReportMetric(float64(len(slices.Concat(buffersSink...))), "frame-bytes") // weaker compression would be faster
	})
}

// eachClient runs all clients on a workload one after the other, so that changes in the speed
// of the machine affect them equally. The version in the names is the magic of the batches.
func eachClient(b *testing.B, f func(*testing.B, datapath.Workload, datapath.Client)) {
	order := inOrder(b, clients)
	for _, w := range datapath.Workloads(datapath.Codecs...) {
		for _, c := range order {
			b.Run(w.String()+"/v=2/codec="+c.Name, func(b *testing.B) { f(b, w, c) })
		}
	}
	buffersSink = nil
}

// Every client must do all the work, also when it reuses its buffers.
func TestDataPath(t *testing.T) {
	for _, w := range datapath.Workloads(datapath.Codecs...) {
		for _, c := range clients {
			t.Run(w.String()+"/"+c.Name, func(t *testing.T) {
				if c.Consume != nil {
					checkConsumed(t, w, twice(t, c.Consume(w)))
				}
				if c.Produce != nil {
					checkProduced(t, w, slices.Concat(twice(t, c.Produce(w))...))
				}
			})
		}
	}
}

// twice returns the result of the second call of op.
func twice[T any](t *testing.T, op func() (T, error)) (result T) {
	t.Helper()
	for range 2 {
		var err error
		if result, err = op(); err != nil {
			t.Fatal(err)
		}
	}
	return result
}

func checkConsumed(t *testing.T, w datapath.Workload, got int) {
	t.Helper()
	want := 0
	for i := range datapath.Partitions {
		for _, rec := range w.Records(i) {
			want += len(rec.Key) + len(rec.Value)
			for _, h := range rec.Headers {
				want += len(h.Key) + len(h.Value)
			}
		}
	}

	if got != want {
		t.Errorf("consumed %d bytes, want %d", got, want)
	}
}

func checkProduced(t *testing.T, w datapath.Workload, frame []byte) {
	t.Helper()
	_, req, err := kafka.DecodeRequest(frame[4:])
	if err != nil {
		t.Fatal(err)
	}
	partitions := req.(*kafka.ProduceRequest).TopicData[0].PartitionData
	if len(partitions) != datapath.Partitions {
		t.Fatalf("produced to %d partitions, want %d", len(partitions), datapath.Partitions)
	}

	for _, p := range partitions {
		var got []records.Record
		for rec, err := range records.Iterate(p.Records, nil) {
			if err != nil || rec.Attributes.Codec() != w.Codec {
				t.Fatalf("partition %d: codec %v, error %v", p.Index, rec.Attributes.Codec(), err)
			}
			rec.Attributes = 0
			got = append(got, rec)
		}
		if want := w.Records(int(p.Index)); !reflect.DeepEqual(want, got) {
			t.Errorf("partition %d (-want +got):\n%.2000s", p.Index, cmp.Diff(want, got))
		}
	}
}
