package errcodes

import (
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A Fetch response has a code of its own from version 7.
func TestWhatAVersionShows(t *testing.T) {
	const failure = kerror.NotController
	type view struct {
		Tally   Tally
		Sent    Outcome
		Omitted kerror.Code
	}

	for name, test := range map[string]struct {
		top        kerror.Code
		partitions []kerror.Code
		version    int16
		want       view
	}{
		"success":         {partitions: []kerror.Code{0, 0}, version: 7, want: view{Tally{0, 2}, Outcome{HasSuccess: true}, 0}},
		"one_fails":       {partitions: []kerror.Code{0, failure}, version: 6, want: view{Tally{1, 1}, Outcome{true, true}, 0}},
		"all_fails":       {top: failure, partitions: []kerror.Code{0, 0}, version: 7, want: view{Tally{1, 0}, Outcome{HasFailure: true}, 0}},
		"code_is_omitted": {top: failure, partitions: []kerror.Code{0}, version: 6, want: view{Tally{1, 0}, Outcome{HasSuccess: true}, failure}},
		"another_is_sent": {top: failure, partitions: []kerror.Code{failure}, version: 6, want: view{Tally{1, 0}, Outcome{HasFailure: true}, 0}},
	} {
		t.Run(name, func(t *testing.T) {
			var topic kafka.FetchResponseFetchableTopicResponse
			for _, code := range test.partitions {
				topic.Partitions = append(topic.Partitions, kafka.FetchResponsePartitionData{ErrorCode: code})
			}
			resp := &kafka.FetchResponse{ErrorCode: test.top, Responses: []kafka.FetchResponseFetchableTopicResponse{topic}}

			tree := TreeOf(resp)
			got := view{TallyOf(resp), tree.SentIn(resp, test.version), tree.OmittedCode(resp, test.version)}

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("view (-want +got):\n%s", diff)
			}
		})
	}
}

// The message of FindCoordinator is empty by default, and version 0 lacks it.
func TestOnlyEmptyMessagesOfFailuresAreVisited(t *testing.T) {
	for name, test := range map[string]struct {
		code    kerror.Code
		message kwire.NullString
		version int16
		want    int
	}{
		"empty":          {kerror.NotCoordinator, kwire.StringOf(""), 4, 1},
		"text":           {kerror.NotCoordinator, kwire.StringOf("moved"), 4, 0},
		"null":           {kerror.NotCoordinator, kwire.NullString{}, 4, 0},
		"success":        {kerror.None, kwire.StringOf(""), 4, 0},
		"not_in_version": {kerror.NotCoordinator, kwire.StringOf(""), 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			resp := &kafka.FindCoordinatorResponse{Coordinators: []kafka.FindCoordinatorResponseCoordinator{
				{ErrorCode: test.code, ErrorMessage: test.message},
			}}

			got := 0
			TreeOf(resp).EachEmptyMessage(byname.Body(resp), test.version, func(reflect.Value) { got++ })

			if got != test.want {
				t.Errorf("visited %d messages, want %d", got, test.want)
			}
		})
	}
}

// Version 3 has neither the list of transactions nor the codes in it.
func TestOmittedCodeIsFoundInAnyResult(t *testing.T) {
	for position := range 8 {
		resp := &kafka.AddPartitionsToTxnResponse{ResultsByTransaction: make([]kafka.AddPartitionsToTxnResponseResult, 2)}
		for i := range resp.ResultsByTransaction {
			for range 2 {
				topic := kwire.Add(&resp.ResultsByTransaction[i].TopicResults)
				topic.ResultsByPartition = make([]kafka.AddPartitionsToTxnResponsePartitionResult, 2)
			}
		}
		topic := &resp.ResultsByTransaction[position/4].TopicResults[position/2%2]
		topic.ResultsByPartition[position%2].PartitionErrorCode = kerror.NotController

		if got := TreeOf(resp).OmittedCode(resp, 3); got != kerror.NotController {
			t.Errorf("partition %d: the omitted code is %v, want %v", position, got, kerror.NotController)
		}
	}
}
