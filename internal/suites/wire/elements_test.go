package wire

import (
	"errors"
	"math"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kwire"
)

func TestMaxElementsCountsAllLists(t *testing.T) {
	partitions := []kafka.FetchRequestPartition{*kafka.NewFetchRequestPartition(), *kafka.NewFetchRequestPartition()}
	fetch := kafka.NewFetchRequest()
	fetch.Topics = []kafka.FetchRequestTopic{{Partitions: partitions}, {Partitions: partitions[:1]}, {}}
	kwire.Add(&fetch.ForgottenTopicsData).Partitions = []int32{1, 2, 3}
	tagged := kafka.NewDescribeGroupsRequest()
	tagged.Groups = []string{"a"}
	tagged.UnknownTags.Set(5, nil)
	tagged.UnknownTags.Set(6, nil)

	tests := []struct {
		name     string
		req      kwire.Message
		version  int16
		elements int
	}{
		{"classic", fetch, 11, 10},
		{"compact", fetch, 12, 10},
		{"unknown tags", tagged, 5, 3},
		{"null", kafka.NewMetadataRequest(), 9, 0},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			frame, err := kafka.AppendRequest(nil, 1, "test", test.req, test.version)
			if err != nil {
				t.Fatal(err)
			}

			for _, limit := range []int{test.elements - 1, test.elements, math.MaxInt} {
				for _, arena := range []*kwire.Arena{nil, new(kwire.Arena)} {
					_, _, err := kafka.DecodeRequestIn(arena, frame[4:], kwire.Lenient|kwire.MaxElements(limit))

					if isOver := test.elements > max(limit, 0); isOver && !errors.Is(err, kwire.ErrTooManyElements) || !isOver && err != nil {
						t.Errorf("%d elements with the limit %d: got the error %v", test.elements, limit, err)
					}
				}
			}
		})
	}
}

func TestMaxElementsRefusesBeforeItAllocates(t *testing.T) {
	frame, err := kafka.AppendRequest(nil, 1, "test", &kafka.DescribeGroupsRequest{Groups: make([]string, 100_000)}, 0)
	if err != nil {
		t.Fatal(err)
	}

	allocated := alloc.Bytes(func() { _, _, err = kafka.DecodeRequestWith(frame[4:], kwire.MaxElements(99_999)) })

	if !errors.Is(err, kwire.ErrTooManyElements) || allocated > 100_000 {
		t.Errorf("got the error %v after allocating %d bytes, want ErrTooManyElements and less than a byte for each element", err, allocated)
	}
}
