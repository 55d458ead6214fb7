package respond

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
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

func TestRulesRefuseAMessageWithoutANeededField(t *testing.T) {
	type request[T any] struct {
		kafka.FetchRequest
		Topics []T
	}
	type response[P any] struct {
		kafka.FetchResponse
		Responses []struct{ Partitions []P }
	}
	type onlyInfo struct{ kwire.Message }
	type withoutWait struct {
		kwire.Message
		MinBytes int32
	}
	type withoutMaxBytes struct {
		kwire.Message
		MinBytes, MaxWaitMs int32
	}
	type withoutPartitions struct {
		kafka.FetchResponse
		Responses []struct{ Topic string }
	}
	type withoutRecords struct {
		ErrorCode     kerror.Code
		HighWatermark int64
	}
	type apiVersions[T any] struct {
		kafka.ApiVersionsResponse
		ApiKeys []T
	}
	type unsignedVersion struct {
		ApiKey, MinVersion int16
		MaxVersion         uint16
	}
	req, resp := new(kafka.FetchRequest), new(kafka.FetchResponse)
	versionsReq := new(kafka.ApiVersionsRequest)

	for field, messages := range map[string][2]kwire.Message{
		"MinBytes":      {&onlyInfo{req}, resp},
		"MaxWaitMs":     {&withoutWait{Message: req}, resp},
		"MaxBytes":      {&withoutMaxBytes{Message: req}, resp},
		"TopicId":       {new(request[struct{ Partitions []kafka.FetchRequestPartition }]), resp},
		"Responses":     {req, &onlyInfo{resp}},
		"Partitions":    {req, new(withoutPartitions)},
		"ErrorCode":     {req, new(response[struct{ Records []byte }])},
		"HighWatermark": {req, new(response[struct{ ErrorCode kerror.Code }])},
		"Records":       {req, new(response[withoutRecords])},
		"TopicData":     {&onlyInfo{new(kafka.ProduceRequest)}, new(kafka.ProduceResponse)},
		"ApiKeys":       {versionsReq, &onlyInfo{new(kafka.ApiVersionsResponse)}},
		"ApiKey":        {versionsReq, new(apiVersions[struct{ MinVersion, MaxVersion int16 }])},
		"MinVersion":    {versionsReq, new(apiVersions[struct{ ApiKey, MaxVersion int16 }])},
		"MaxVersion":    {versionsReq, new(apiVersions[unsignedVersion])},
	} {
		t.Run(field, func(t *testing.T) {
			defer func() {
				if got, want := fmt.Sprint(recover()), " lacks Kafka's field "+field; !strings.HasSuffix(got, want) {
					t.Errorf("NewRules panics with %s, want that the message%s", got, want)
				}
			}()
			NewRules(kafka.Key(messages[0].Info().APIKey), messages[0], messages[1])
		})
	}
}
