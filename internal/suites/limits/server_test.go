package limits

import (
	"math/bits"
	"runtime"
	"strconv"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// The page warns that a handler can multiply the figure for kapi.Server, by making
// the server build a second response.
func TestMemoryOfSecondResponse(t *testing.T) {
	if alloc.Race {
		t.Skip("the race detector allocates, too")
	}
	stated, err := strconv.ParseFloat(table(t, "Reader")["`kapi.Server`"][1], 64)
	if err != nil {
		t.Fatal(err)
	}

	var refusing, describing kapi.Server
	kapi.Handle(&refusing, refuseGroups)
	kapi.Handle(&describing, explainGroups)
	kapi.Handle(&describing, describeStreamsGroups)
	emptyIDs := make([]string, megabyte/64)

	for name, test := range map[string]struct {
		server      *kapi.Server
		req         kwire.Message
		version     int16
		least, most float64 // multiples of the stated figure
	}{
		"KafkaError": {
			server:  &refusing,
			req:     &kafka.StreamsGroupDescribeRequest{GroupIds: emptyIDs},
			version: 0,
			least:   1,
			most:    2,
		},
		"FieldNotInVersion": {
			server:  &describing,
			req:     &kafka.DescribeGroupsRequest{Groups: emptyIDs},
			version: 5,
			least:   1.5,
			most:    3,
		},
		"FieldNotInVersionOfLargeResult": {
			server:  &describing,
			req:     &kafka.StreamsGroupDescribeRequest{GroupIds: emptyIDs},
			version: 0,
			least:   2,
			most:    4.5,
		},
	} {
		t.Run(name, func(t *testing.T) {
			frame, err := kafka.AppendRequest(nil, 0, "", test.req, test.version)
			if err != nil {
				t.Fatal(err)
			}
			runtime.GC()
			runtime.GC() // the second collection empties the pools, which is the worst case

			allocated := float64(alloc.Bytes(func() { _, err = test.server.Answer(frame[4:]) })) / float64(len(frame))
			if err != nil {
				t.Fatal(err)
			}

			t.Logf("%.1f bytes allocated for each byte", allocated)
			if most := test.most * stated; allocated > most {
				t.Errorf("%.1f bytes allocated for each byte, want at most %.0f", allocated, most)
			}
			// Systems with 32-bit ints need less.
			if least := test.least * stated; bits.UintSize == 64 && allocated < least {
				t.Errorf("only %.1f bytes allocated for each byte, but the page implies more than %.0f", allocated, least)
			}
		})
	}
}

func refuseGroups(*kapi.RequestHeader, *kafka.StreamsGroupDescribeRequest, *kafka.StreamsGroupDescribeResponse) error {
	return kerror.GroupAuthorizationFailed.Err()
}

// explainGroups sets ErrorMessage, which versions before 6 lack.
func explainGroups(_ *kapi.RequestHeader, _ *kafka.DescribeGroupsRequest, resp *kafka.DescribeGroupsResponse) error {
	for i := range resp.Groups {
		resp.Groups[i].ErrorCode = kerror.GroupIdNotFound
		resp.Groups[i].ErrorMessage = kwire.StringOf("no such group")
	}
	return nil
}

// describeStreamsGroups sets two fields that version 0 lacks.
func describeStreamsGroups(_ *kapi.RequestHeader, _ *kafka.StreamsGroupDescribeRequest, resp *kafka.StreamsGroupDescribeResponse) error {
	for i := range resp.Groups {
		resp.Groups[i].AssignorName = kwire.StringOf("sticky")
		resp.Groups[i].TopologyDescriptionStatus = 1
	}
	return nil
}
