package retry

import (
	"io"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/private"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestIsTemporary(t *testing.T) {
	for err, want := range map[error]bool{
		fault.ErrNoBrokers:                                          true,
		fault.ErrMisrouted:                                          true,
		fault.ErrUnreachable:                                        true,
		kerror.CoordinatorNotAvailable.Err():                        true,
		kerror.RequestTimedOut.Err():                                true,
		kerror.UnknownTopicOrPartition.Err():                        false,
		kerror.GroupAuthorizationFailed.Err():                       false,
		fault.Mark(kerror.NotCoordinator.Err(), fault.ErrMalformed): false,
		fault.Mark(io.EOF, fault.ErrNoResponse):                     false,
	} {
		if got := IsTemporary(err); got != want {
			t.Errorf("IsTemporary(%v) = %v, want %v", err, got, want)
		}
	}
}

// responseWith returns the response to req, with a result for each code in the innermost list of a path.
func responseWith(t *testing.T, req kwire.Message, path string, codes []kerror.Code) kwire.Message {
	resp, err := kafka.NewResponse(kafka.Key(req.Info().APIKey))
	if err != nil {
		t.Fatal(err)
	}
	for _, code := range codes {
		v := byname.Body(resp)
		for name := range strings.FieldsSeq(path) {
			list := v.FieldByName(name)
			v = byname.Push(list, byname.NewElement(list))
		}
		v.FieldByName("ErrorCode").SetInt(int64(code))
	}
	return resp
}

func TestAfter(t *testing.T) {
	const ok, partitions = kerror.None, "Topics Partitions"
	type codes = []kerror.Code
	read, change, commit := new(kafka.ListOffsetsRequest), new(kafka.CreateTopicsRequest), new(kafka.OffsetCommitRequest)
	metadata := new(kafka.MetadataRequest)
	deletion := &kafka.AlterUserScramCredentialsRequest{Deletions: make([]kafka.AlterUserScramCredentialsRequestScramCredentialDeletion, 1)}

	for name, test := range map[string]struct {
		req   kwire.Message
		path  string
		codes codes
		want  Kind
	}{
		"a read that timed out":             {read, partitions, codes{ok, kerror.RequestTimedOut}, Full},
		"a read that is denied":             {read, partitions, codes{kerror.TopicAuthorizationFailed}, None},
		"a read with an outdated epoch":     {read, partitions, codes{kerror.FencedLeaderEpoch}, None},
		"a read beside an unknown error":    {read, partitions, codes{kerror.UnknownServerError, kerror.NotLeaderOrFollower}, Full},
		"a leader that lacks the partition": {read, partitions, codes{kerror.UnknownTopicOrPartition}, Full},
		"a rejected change":                 {change, "Topics", codes{kerror.NotController, kerror.InvalidTopicException}, Full},
		"a throttled change":                {change, "Topics", codes{kerror.ThrottlingQuotaExceeded}, Full},
		"a change that is partly done":      {change, "Topics", codes{kerror.NotController, ok}, None},
		"a change that timed out":           {change, "Topics", codes{kerror.NotController, kerror.RequestTimedOut}, None},
		"a change with an unknown error":    {change, "Topics", codes{kerror.NotController, kerror.UnknownServerError}, None},
		"a commit that timed out":           {commit, partitions, codes{ok, kerror.RequestTimedOut}, Extra},
		"a timeout before another code":     {commit, partitions, codes{kerror.RequestTimedOut, kerror.OffsetMetadataTooLarge}, Extra},
		"a commit that may have been lost":  {commit, partitions, codes{kerror.NetworkException}, None},
		"a commit for an unknown topic":     {commit, partitions, codes{kerror.UnknownTopicOrPartition}, None},
		"a deletion that timed out":         {deletion, "Results", codes{kerror.RequestTimedOut}, None},
		"a topic that is being created":     {metadata, "Topics", codes{kerror.LeaderNotAvailable}, Full},
		"a partition without a leader":      {metadata, partitions, codes{kerror.LeaderNotAvailable}, Brief},
		"a partition with a final code":     {metadata, partitions, codes{kerror.TopicAuthorizationFailed}, None},
		"no leader before a final code":     {metadata, partitions, codes{kerror.LeaderNotAvailable, kerror.TopicAuthorizationFailed}, Brief},
		"telemetry that is too early":       {new(kafka.PushTelemetryRequest), "", codes{kerror.ThrottlingQuotaExceeded}, None},
		"telemetry that is rejected":        {new(kafka.GetTelemetrySubscriptionsRequest), "", codes{kerror.NotController}, Full},
		"an election without a candidate": {
			new(kafka.ElectLeadersRequest), "ReplicaElectionResults PartitionResult", codes{kerror.PreferredLeaderNotAvailable}, Brief,
		},
	} {
		t.Run(name, func(t *testing.T) {
			resp := responseWith(t, test.req, test.path, test.codes)

			if got := After(apis.Of(test.req), test.req, resp); got != test.want {
				t.Errorf("got the kind %d, want %d", got, test.want)
			}
		})
	}
}

func TestAfterInAPrivateAPI(t *testing.T) {
	for name, test := range map[string]struct {
		top, item kerror.Code
		want      Kind
	}{
		"not the controller":         {top: kerror.NotController, want: Full},
		"not the coordinator":        {top: kerror.NotCoordinator, want: Full},
		"no coordinator":             {top: kerror.CoordinatorNotAvailable, want: Full},
		"a loading coordinator":      {top: kerror.CoordinatorLoadInProgress, want: Full},
		"throttled":                  {top: kerror.ThrottlingQuotaExceeded, want: None},
		"not the leader":             {top: kerror.NotLeaderOrFollower, want: None},
		"only an item":               {item: kerror.NotCoordinator, want: None},
		"an item that may be stored": {top: kerror.NotCoordinator, item: kerror.RequestTimedOut, want: None},
	} {
		t.Run(name, func(t *testing.T) {
			req := new(private.EnqueueRequest)
			resp := &private.EnqueueResponse{ErrorCode: test.top, Results: []private.EnqueueResponseResult{{ErrorCode: test.item}}}

			if got := After(apis.Of(req), req, resp); got != test.want {
				t.Errorf("got the kind %d, want %d", got, test.want)
			}
		})
	}
}
