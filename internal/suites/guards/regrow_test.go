package guards

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kwire"
)

// produceByID is a version without topic names, which would allocate.
const produceByID = 13

// produceBody returns a Produce request with the given number of partitions in each topic.
func produceBody(t *testing.T, partitions ...int32) []byte {
	t.Helper()
	req := kafka.NewProduceRequest()
	for _, count := range partitions {
		topic := kwire.Add(&req.TopicData)
		for i := range count {
			p := kwire.Add(&topic.PartitionData)
			p.Index, p.Records = count+i, make([]byte, 500)
		}
	}

	body, err := req.Encode(nil, produceByID)
	if err != nil {
		t.Fatal(err)
	}
	return body
}

// docs/generated-code.md quotes this test.
func TestExtendedListReusesReturningArrays(t *testing.T) {
	const version = produceByID
	long, short := produceBody(t, 3, 5, 2), produceBody(t, 1)
	var req, want kafka.ProduceRequest
	if err := want.Decode(long, version); err != nil {
		t.Fatal(err)
	}

	allocations := testing.AllocsPerRun(10, func() {
		for _, body := range [][]byte{short, long} {
			req.TopicData = req.TopicData[:cap(req.TopicData)]
			err := req.Decode(body, version)
			if err != nil {
				t.Fatal(err)
			}
		}
	})

	if allocations != 0 {
		t.Errorf("got %v allocations, want none", allocations)
	}
	if diff := cmp.Diff(want, req); diff != "" {
		t.Errorf("the reused message (-want +got):\n%s", diff)
	}
}

func TestOneGrowingTopicAllocatesLittle(t *testing.T) {
	body := produceBody(t, 12, 1, 1, 1, 1, 1, 1, 1, 1, 1)
	var req kafka.ProduceRequest

	allocated := alloc.MinBytes(func() {
		if err := req.Decode(body, produceByID); err != nil {
			t.Fatal(err)
		}
		req.TopicData[0].PartitionData = nil // the other topics keep their arrays
	})

	if allocated > 1000 {
		t.Errorf("allocated %d bytes for 12 partitions, want at most 1000", allocated)
	}
}
