package respond

import (
	"encoding/binary"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

type fetched = kafka.FetchResponsePartitionData

func fetchResponse(partitions []fetched) *kafka.FetchResponse {
	return &kafka.FetchResponse{Responses: []kafka.FetchResponseFetchableTopicResponse{{Partitions: slices.Clone(partitions)}}}
}

func wantPartitions(t *testing.T, resp kwire.Message, want []fetched) {
	t.Helper()
	if diff := cmp.Diff(want, resp.(*kafka.FetchResponse).Responses[0].Partitions, cmp.AllowUnexported(kwire.Tags{})); diff != "" {
		t.Errorf("partitions (-want +got):\n%s", diff)
	}
}

func TestCompleteFetchCorrectsOnlyWhatMisleads(t *testing.T) {
	given := []fetched{
		{},
		{ErrorCode: kerror.NotLeaderOrFollower, Records: []byte{}},
		{ErrorCode: kerror.OffsetOutOfRange, HighWatermark: 9, Records: []byte{}},
		{HighWatermark: 9, Records: []byte("batch")},
	}
	own := fetchResponse(given)

	resp, _ := CompleteFetch(own)

	wantPartitions(t, resp, []fetched{
		{Records: []byte{}},
		{ErrorCode: kerror.NotLeaderOrFollower, HighWatermark: -1, Records: []byte{}},
		given[2],
		given[3],
	})
	wantPartitions(t, own, given)
}

func TestCutRecordsFillsTheRoomInACopy(t *testing.T) {
	const size, lengthAt, afterLength = 100, 8, 12
	batch := make([]byte, size)
	binary.BigEndian.PutUint32(batch[lengthAt:], size-afterLength)
	given := []fetched{{Records: slices.Repeat(batch, 3)}}
	own := fetchResponse(given)

	resp := CutRecords(own, 2*size)

	wantPartitions(t, resp, []fetched{{Records: slices.Repeat(batch, 2)}})
	wantPartitions(t, own, given)
}
