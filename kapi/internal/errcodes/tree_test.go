package errcodes

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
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
