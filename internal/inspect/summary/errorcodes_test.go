package summary_test

import (
	"fmt"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/summary"
)

// The summary and the line of a call must agree on which fields are error codes.
func TestFieldsThatAreErrorCodes(t *testing.T) {
	tests := []struct {
		field, typ, body string
		want             []int16
	}{
		{"ErrorCode", "int16", "\x00\x1f", []int16{31}},
		{"errorCode", "int16", "\x00\x1f", []int16{31}},
		{"partitionErrorCode", "int16", "\x00\x1f", []int16{31}},
		{"ErrorCode", "int8", "\x1f", []int16{31}},
		{"ErrorCode", "int32", number(31), []int16{31}},
		{"errorCode", "int32", number(31), nil},
		{"terrorCode", "int16", "\x00\x1f", nil},
	}
	for _, test := range tests {
		t.Run(test.field+"_"+test.typ, func(t *testing.T) {
			c := jobCatalog(t, test.field, test.typ)
			s := summary.New(c, func(string) {})
			request := framed("\x03\xe8\x00\x00" + number(1) + "\xff\xff")

			d, err := c.Decode([]byte(test.body), c.Message("JobResponse"), 0, layout.BodyOnly, layout.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if err := s.Call(&capture.Call{
				APIKey:      1000,
				Message:     c.Message("JobRequest"),
				Request:     request,
				RequestSize: len(request),
				Response:    framed(number(1) + test.body),
				Outcome:     capture.Answered,
			}); err != nil {
				t.Fatal(err)
			}

			var counted []int16
			for _, e := range s.Report().Errors {
				counted = append(counted, e.Code)
			}
			if diff := cmp.Diff(test.want, counted); diff != "" {
				t.Errorf("codes in the summary (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(test.want, d.ErrorCodes); diff != "" {
				t.Errorf("codes of the decoded response (-want +got):\n%s", diff)
			}
		})
	}
}

func TestErrorsOfTruncatedResponses(t *testing.T) {
	c := catalog(t)
	start := number(100) + number(1) // the size and the correlation ID
	tests := []struct {
		name, response string
		wholeOnly      bool
		want           []summary.Error
	}{
		{
			name:     "after_the_code",
			response: start + "\x00\x10",
			want:     []summary.Error{{API: "ListGroups", Code: 16, Name: "NOT_COORDINATOR", Count: 1}},
		},
		{name: "within_the_code", response: start + "\xff"},
		{name: "no_error", response: start + "\x00\x00"},
		{name: "whole_only", response: start + "\x00\x10", wholeOnly: true},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			s := summary.New(c, func(text string) { t.Errorf("unexpected note: %s", text) })
			s.WholeOnly = test.wholeOnly

			err := s.Call(&capture.Call{
				APIKey:          16,
				Message:         c.Message("ListGroupsRequest"),
				PartialResponse: []byte(test.response),
				Outcome:         capture.Missing,
			})
			if err != nil {
				t.Fatal(err)
			}

			if diff := cmp.Diff(test.want, s.Report().Errors); diff != "" {
				t.Errorf("errors (-want +got):\n%s", diff)
			}
		})
	}
}

// jobCatalog returns Kafka's schemas and an API whose response has only the given field.
func jobCatalog(t *testing.T, field, typ string) *layout.Catalog {
	t.Helper()
	const common = `"apiKey": 1000, "validVersions": "0", "flexibleVersions": "none"`
	request := fmt.Sprintf(`{"type": "request", "name": "JobRequest", %s, "fields": []}`, common)
	response := fmt.Sprintf(`{"type": "response", "name": "JobResponse", %s,
		"fields": [{"name": %q, "type": %q, "versions": "0+"}]}`, common, field, typ)

	c, err := layout.Load(fstest.MapFS{
		"job/JobRequest.json":  {Data: []byte(request)},
		"job/JobResponse.json": {Data: []byte(response)},
	})
	if err != nil {
		t.Fatal(err)
	}
	c.Sets = append(c.Sets, catalog(t).Sets...)
	return c
}
