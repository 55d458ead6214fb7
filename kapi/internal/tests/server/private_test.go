package server_test

import (
	"context"
	"fmt"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/shapes"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

var twoJobs = []string{"a", "b"}

// A privateOutcome is what one call of Ask leads to.
type privateOutcome struct {
	Attempts int
	Jobs     []string // in the response's lists
	Codes    []string // with their paths
	IsClosed bool     // there is no response
}

// wantOutcome sends req in the given version to a server with that handler.
func wantOutcome[Req kapi.Request[Resp], Resp kwire.Message](t *testing.T, name string, req Req, version int16, handle func(Resp) error, want privateOutcome) {
	RunInBubble(t, name, func(t *testing.T) {
		var got privateOutcome
		s := &kapi.Server{Log: func(error) {}}
		defer s.Close()
		kapi.Handle(s, func(_ *Header, _ Req, resp Resp) error {
			got.Attempts++
			return handle(resp)
		})
		limits := kapi.Versions{kafka.Key(req.Info().APIKey): {Highest: version}}
		c := Must(kapi.Config{Addrs: []string{"memory:1"}, Dial: PipeTo(s), Limits: limits}.Connect(t.Context()))
		defer c.Close()

		resp, err := kapi.Ask(t.Context(), c, req)

		if got.IsClosed = reflect.ValueOf(resp).IsNil(); !got.IsClosed {
			got.Jobs, got.Codes = jobsIn(resp), codesIn(resp)
		}
		if diff := cmp.Diff(want, got); diff != "" || err == nil {
			t.Errorf("Ask returned the error %v, and (-want +got):\n%s", err, diff)
		}
	})
}

func jobsIn(resp kwire.Message) (jobs []string) {
	for _, list := range reflect.ValueOf(resp).Elem().Fields() {
		for i := 0; list.Kind() == reflect.Slice && i < list.Len(); i++ {
			jobs = append(jobs, list.Index(i).FieldByName("Job").String())
		}
	}
	return jobs
}

func codesIn(resp kwire.Message) (codes []string) {
	for e := range kreflect.Errors(resp) {
		codes = append(codes, fmt.Sprint(e.Path, " ", e.Code))
	}
	return codes
}

func TestAskRepeatsNoWorkOfAPrivateAPI(t *testing.T) {
	wantOutcome(t, "failure_in_a_list_of_its_own", &shapes.SplitRequest{Jobs: twoJobs}, 1, func(resp *shapes.SplitResponse) error {
		kwire.Add(&resp.Stored).Job = "a"
		failed := kwire.Add(&resp.Failed)
		failed.Job, failed.ErrorCode = "b", kerror.ThrottlingQuotaExceeded
		return nil
	}, privateOutcome{Attempts: 1, Jobs: twoJobs, Codes: []string{"Failed[0].ErrorCode THROTTLING_QUOTA_EXCEEDED"}})

	wantOutcome(t, "return_inside_the_loop", &shapes.StagedRequest{Jobs: twoJobs}, 2, func(resp *shapes.StagedResponse) error {
		kwire.Add(&resp.Results).Job = "a"
		return kerror.ThrottlingQuotaExceeded.Err()
	}, privateOutcome{Attempts: 1, Codes: []string{"ErrorCode THROTTLING_QUOTA_EXCEEDED"}})
}

func TestReturnedCodeInAPrivateAPI(t *testing.T) {
	refusal := kerror.PolicyViolation.Err()

	wantOutcome(t, "top_level_replaces_the_results", &shapes.StagedRequest{Jobs: twoJobs}, 1,
		func(*shapes.StagedResponse) error { return refusal },
		privateOutcome{Attempts: 1, Codes: []string{"ErrorCode POLICY_VIOLATION"}})

	wantOutcome(t, "without_a_top_level_each_result_fails", &shapes.StagedRequest{Jobs: twoJobs}, 0,
		func(*shapes.StagedResponse) error { return refusal },
		privateOutcome{Attempts: 1, Jobs: twoJobs, Codes: []string{"Results[0].ErrorCode POLICY_VIOLATION", "Results[1].ErrorCode POLICY_VIOLATION"}})

	wantOutcome(t, "results_repeat_a_tag_that_old_clients_skip", &shapes.LayeredRequest{Jobs: []string{"a"}}, 1,
		func(*shapes.LayeredResponse) error { return refusal },
		privateOutcome{Attempts: 1, Jobs: []string{"a"}, Codes: []string{"ErrorCode POLICY_VIOLATION", "Results[0].ErrorCode POLICY_VIOLATION"}})

	wantOutcome(t, "no_result_appears_without_the_code", &shapes.BoxedRequest{Jobs: twoJobs}, 0,
		func(*shapes.BoxedResponse) error { return refusal },
		privateOutcome{Attempts: 1, Codes: []string{"ErrorCode POLICY_VIOLATION"}})
}

func TestCodeOfAnItemThatTheVersionLacks(t *testing.T) {
	failStepOfB := func(code kerror.Code) func(*shapes.StagedResponse) error {
		return func(resp *shapes.StagedResponse) error {
			kwire.Add(&resp.Results).Job = "a"
			kwire.Add(&resp.Results).Job = "b"
			SetCode(resp, "Results.Steps.ErrorCode", code)
			return nil
		}
	}
	staged := &shapes.StagedRequest{Jobs: twoJobs}

	wantOutcome(t, "goes_to_the_top_level", staged, 1, failStepOfB(kerror.PolicyViolation),
		privateOutcome{Attempts: 1, Jobs: twoJobs, Codes: []string{"ErrorCode POLICY_VIOLATION"}})

	wantOutcome(t, "is_not_retriable_there", staged, 1, failStepOfB(kerror.NotCoordinator),
		privateOutcome{Attempts: 1, Jobs: twoJobs, Codes: []string{"ErrorCode UNKNOWN_SERVER_ERROR"}})

	wantOutcome(t, "or_else_closes_the_connection", staged, 0, failStepOfB(kerror.PolicyViolation),
		privateOutcome{Attempts: 1, IsClosed: true})

	wantOutcome(t, "beside_another_failed_item", &shapes.LayeredRequest{Jobs: twoJobs}, 0, func(resp *shapes.LayeredResponse) error {
		resp.Results = []shapes.LayeredResponseResult{
			{Job: "a", ErrorCode: kerror.InvalidRequest},
			{Job: "b", QuotaErrorCode: kerror.PolicyViolation},
		}
		return nil
	}, privateOutcome{Attempts: 1, Jobs: twoJobs, Codes: []string{"ErrorCode POLICY_VIOLATION", "Results[0].ErrorCode INVALID_REQUEST"}})

	wantOutcome(t, "above_one_failed_step_of_two", &shapes.LayeredRequest{Jobs: []string{"a"}}, 0, func(resp *shapes.LayeredResponse) error {
		job := kwire.Add(&resp.Results)
		job.Job, job.QuotaErrorCode = "a", kerror.PolicyViolation
		kwire.Add(&job.Steps)
		kwire.Add(&job.Steps).ErrorCode = kerror.InvalidRequest
		return nil
	}, privateOutcome{Attempts: 1, Jobs: []string{"a"}, Codes: []string{"ErrorCode POLICY_VIOLATION", "Results[0].Steps[1].ErrorCode INVALID_REQUEST"}})

	wantOutcome(t, "in_a_struct_beside_a_failed_item", new(shapes.QueuedRequest), 0, func(resp *shapes.QueuedResponse) error {
		resp.Results = []shapes.QueuedResponseResult{{Job: "a", QuotaErrorCode: kerror.InvalidRequest}}
		resp.Commit.ErrorCode = kerror.PolicyViolation
		return nil
	}, privateOutcome{Attempts: 1, Jobs: []string{"a"}, Codes: []string{"ErrorCode POLICY_VIOLATION", "Results[0].QuotaErrorCode INVALID_REQUEST"}})
}

func TestTopLevelCodeThatTheVersionLacksFailsNoStoredItem(t *testing.T) {
	wantOutcome(t, "closes", &shapes.StagedRequest{Jobs: twoJobs}, 0, func(resp *shapes.StagedResponse) error {
		resp.ErrorCode = kerror.ThrottlingQuotaExceeded
		resp.Results = []shapes.StagedResponseResult{{Job: "a"}, {Job: "b", ErrorCode: resp.ErrorCode}}
		return nil
	}, privateOutcome{Attempts: 1, IsClosed: true})
}

func TestFailAddsOnlyResultsThatGetTheCode(t *testing.T) {
	req := new(shapes.QueuedRequest)
	kwire.Add(&kwire.Add(&req.Queues).Jobs).Job = "a"

	for version, want := range [][]string{0: nil, 1: {"a"}} {
		resp := new(shapes.QueuedResponse)

		kreflect.Fail(resp, req, int16(version), kerror.PolicyViolation)

		if diff := cmp.Diff(want, jobsIn(resp)); diff != "" {
			t.Errorf("version %d (-want +got):\n%s", version, diff)
		}
	}
}

func TestServerAsksForACodeInANewVersion(t *testing.T) {
	s := new(kapi.Server)
	kapi.Handle(s, func(*Header, *shapes.StagedRequest, *shapes.StagedResponse) error {
		return kerror.InvalidRequest.Err()
	})

	err := answerInto(s, new(shapes.StagedRequest), new(shapes.StagedResponse), 0)

	WantErrorText(t, err, "add an ErrorCode to the response, in a new version")
}

func TestTaggedErrorCodeIsAFailureEverywhere(t *testing.T) {
	failure := kerror.PolicyViolation.Err()
	observed := make(chan error, 2)
	observe := func(_ context.Context, stats kapi.RequestStats) {
		if stats.API == "Tagged" {
			observed <- stats.Code.Err()
		}
	}
	s := &kapi.Server{Observe: observe}
	defer s.Close()
	kapi.Handle(s, func(_ *Header, _ *shapes.TaggedRequest, resp *shapes.TaggedResponse) error {
		SetCode(resp, "Results.ErrorCode", kerror.PolicyViolation)
		return nil
	})
	c := Must(kapi.Config{Addrs: []string{"memory:1"}, Dial: PipeTo(s), Observe: observe}.Connect(t.Context()))
	defer c.Close()

	resp, err := kapi.Ask(t.Context(), c, new(shapes.TaggedRequest))

	WantError(t, err, failure)
	WantError(t, kapi.Err(resp), failure)
	WantError(t, <-observed, failure)
	WantError(t, <-observed, failure)
	if diff := cmp.Diff([]string{"Results[0].ErrorCode POLICY_VIOLATION"}, codesIn(resp)); diff != "" {
		t.Errorf("kreflect.Errors (-want +got):\n%s", diff)
	}
}
