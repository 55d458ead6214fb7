package kapi_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/private"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// refusingServer returns a server whose handlers all return a wrapped POLICY_VIOLATION.
func refusingServer() *kapi.Server {
	s := new(kapi.Server)
	refuse[*private.PutRequest](s)
	refuse[*private.LocateRequest](s)
	refuse[*private.LockRequest](s)
	refuse[*kafka.DeleteGroupsRequest](s)
	refuse[*kafka.DescribeLogDirsRequest](s)
	return s
}

func refuse[Req kapi.Request[Resp], Resp kwire.Message](s *kapi.Server) {
	kapi.Handle(s, func(*header, Req, Resp) error {
		return fmt.Errorf("refused: %w", kerror.PolicyViolation.Err())
	})
}

func TestWarningAboutLostCode(t *testing.T) {
	tests := []struct {
		name     string
		req      kwire.Message
		versions []int16 // of successive requests
		about    string  // the response that the warning names; empty for no warning
	}{
		{"no code", &private.PutRequest{}, []int16{1, 1, 2}, "PutResponse v1"},
		{"codes only for what was not requested", &private.LocateRequest{}, []int16{0}, "LocateResponse v0"},
		{"old client after a new one", &private.LocateRequest{}, []int16{1, 0}, "LocateResponse v0"},
		{"code for the request", &private.LocateRequest{}, []int16{1}, ""},
		{"code for each item", &private.LockRequest{Keys: []string{"k"}}, []int16{0}, ""},
		{"code for each of no items", &private.LockRequest{}, []int16{0}, ""},
		{"tagged code", &private.LockRequest{}, []int16{1}, ""},
		{"Kafka without items", &kafka.DeleteGroupsRequest{}, []int16{2}, ""},
		{"Kafka before the code was added", &kafka.DescribeLogDirsRequest{}, []int16{2}, ""},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			out, s := captureLog(t), refusingServer()

			for _, version := range test.versions {
				frame := must(private.AppendRequest(nil, 1, "", test.req, version))
				must(s.Answer(frame[4:]))
			}

			logged := out.String()
			want := "returned POLICY_VIOLATION, but " + test.about + " has no ErrorCode"
			switch {
			case test.about == "" && logged != "":
				t.Errorf("Answer logged %q, want no warning", logged)
			case test.about != "" && (!strings.Contains(logged, want) || strings.Count(logged, "\n") != 1):
				t.Errorf("Answer logged %q, want one warning with %q", logged, want)
			}
		})
	}
}

// Looking for a place for the code must not change the response.
func TestFailedPrivateResponseKeepsItsCodes(t *testing.T) {
	req := &private.LockRequest{Keys: []string{"a", "b"}}

	got := must(refusingServer().Answer(frameToAnswer(req, 0)))

	want := []byte{
		0, 0, 0, 13, // size
		0, 0, 0, 1, 0, // correlation ID, no tags
		3,        // two results
		0, 44, 0, // POLICY_VIOLATION, no tags
		0, 44, 0,
		0, // no tags
	}
	if !bytes.Equal(got, want) {
		t.Errorf("Answer = %v, want %v", got, want)
	}
}

// The last two cases follow the advice in the warning.
func TestFailingRequestWhoseResponseHasNoCode(t *testing.T) {
	refusal := kerror.PolicyViolation.Err()
	tests := []struct {
		name          string
		returned      error
		label         string // that the client gets
		warns, closes bool
	}{
		{name: "Kafka error", returned: refusal, label: "", warns: true},
		{name: "own status field", returned: nil, label: "refused"},
		{name: "other error", returned: fmt.Errorf("not wrapped: %v", refusal), closes: true},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			out, n := captureLog(t), newNetwork()
			var passedToLog error
			n.brokers[0].Log = func(err error) { passedToLog = err }
			on(n, func(_ int32, _ *private.PutRequest, resp *private.PutResponse) error {
				resp.Label = "refused"
				return test.returned
			})
			conn := must(n.connect(t, 0).Broker(t.Context(), 0))

			resp, err := kapi.Call(conn, new(private.PutRequest))

			if (err != nil) != test.closes || (passedToLog != nil) != test.closes {
				t.Fatalf("Call returned %v and Log got %v, want errors = %v", err, passedToLog, test.closes)
			}
			if err == nil && resp.Label != test.label {
				t.Errorf("Label = %q, want %q", resp.Label, test.label)
			}
			if warned := out.Len() > 0; warned != test.warns {
				t.Errorf("the server logged %q, want a warning = %v", out, test.warns)
			}
		})
	}
}
