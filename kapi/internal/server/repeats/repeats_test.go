package repeats

import (
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

func TestLimitIsExactForAnyPartitionNumbers(t *testing.T) {
	var sameLowBits []int32
	for i := range int32(100) {
		sameLowBits = append(sameLowBits, (i-50)<<20)
	}
	type byValue struct {
		_ int
		kafka.OffsetFetchRequest
	}
	type byPointer struct{ *kafka.OffsetFetchRequest }

	for name, test := range map[string]struct {
		partitions []int32
		isRefused  bool
	}{
		"each_once":        {sameLowBits, false},
		"each_ten_times":   {slices.Repeat(sameLowBits, 10), false},
		"one_eleven_times": {append(slices.Repeat(sameLowBits, 10), -1<<20), true},
		"one_256_times":    {make([]int32, 256), true},
	} {
		t.Run(name, func(t *testing.T) {
			req := kafka.NewOffsetFetchRequest()
			kwire.Add(&kwire.Add(&req.Groups).Topics).PartitionIndexes = test.partitions

			for _, m := range []kwire.Message{req, &byValue{OffsetFetchRequest: *req}, &byPointer{req}} {
				if err := Check(m); (err != nil) != test.isRefused {
					t.Errorf("Check(%T) = %v, want an error: %t", m, err, test.isRefused)
				}
			}
		})
	}
}
