package kreflect_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
)

// These messages stand for generated ones. They take their versions, 0-4, from Heartbeat.

type cancelRequest struct {
	kafka.HeartbeatRequest
	Retries []cancelJob
	Jobs    []cancelJob
}

type cancelJob struct {
	JobID       int64
	PartitionID int32
}

func (*cancelRequest) SchemaFacts() string {
	return "CancelRequest: Retries []Job 4+ tag0=4+; Jobs []Job 0+\nJob: JobID int64 0+; PartitionID int32 0+"
}

type cancelResponse struct {
	kafka.HeartbeatResponse
	Results []cancelResult
}

type cancelResult struct {
	JobID     int64
	Partition int32
	ErrorCode kerror.Code
}

func (*cancelResponse) SchemaFacts() string {
	return "CancelResponse: Results []Result 0+\nResult: JobID int64 0+; Partition int32 0+; ErrorCode int16 0+"
}

type lookupRequest struct {
	kafka.HeartbeatRequest
	Keys []string
}

func (*lookupRequest) SchemaFacts() string { return "LookupRequest: Keys []string 0+" }

type lookupResponse struct {
	kafka.HeartbeatResponse
	Results []lookupResult
}

type lookupResult struct {
	Zone, Key string
	ErrorCode kerror.Code
}

func (*lookupResponse) SchemaFacts() string {
	return "LookupResponse: Results []Result 0+\nResult: Zone string 4+ tag0=4+; Key string 0+; ErrorCode int16 0+"
}

func TestNameThatEndsInIDIdentifiesAnItem(t *testing.T) {
	req := &cancelRequest{Jobs: []cancelJob{{JobID: 7, PartitionID: 3}}}
	for _, code := range []kerror.Code{kerror.None, kerror.NotController} {
		resp := new(cancelResponse)

		kreflect.Fail(resp, req, 0, code)

		want := []cancelResult{{JobID: 7, Partition: 3, ErrorCode: code}}
		if diff := cmp.Diff(want, resp.Results); diff != "" {
			t.Errorf("results for %v (-want +got):\n%s", code, diff)
		}
	}
}

func TestEarlierTaggedListGetsNoResults(t *testing.T) {
	req := &cancelRequest{Retries: []cancelJob{{JobID: 1}, {JobID: 2}}, Jobs: []cancelJob{{JobID: 7}}}
	resp := new(cancelResponse)

	kreflect.Outline(resp, req, 4)

	if diff := cmp.Diff([]cancelResult{{JobID: 7}}, resp.Results); diff != "" {
		t.Errorf("results (-want +got):\n%s", diff)
	}
}

func TestEarlierTaggedFieldGetsNoKey(t *testing.T) {
	resp := new(lookupResponse)

	kreflect.Outline(resp, &lookupRequest{Keys: []string{"a"}}, 4)

	if diff := cmp.Diff([]lookupResult{{Key: "a"}}, resp.Results); diff != "" {
		t.Errorf("results (-want +got):\n%s", diff)
	}
}
