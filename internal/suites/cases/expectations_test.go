package cases

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// recorder records failures instead of failing the test.
type recorder struct {
	testing.TB
	failures []string
}

func (r *recorder) Errorf(format string, args ...any) {
	r.failures = append(r.failures, fmt.Sprintf(format, args...))
}
func (r *recorder) Error(args ...any)                 { r.Errorf("%s", fmt.Sprint(args...)) }
func (r *recorder) Fatalf(format string, args ...any) { panic(fmt.Sprintf(format, args...)) }
func (r *recorder) Fatal(args ...any)                 { panic(fmt.Sprint(args...)) }

// failuresOf checks the expectations of a case and returns the failures.
func failuresOf(t *testing.T, c Case) string {
	t.Helper()
	r := &recorder{TB: t}
	func() {
		defer func() {
			if p := recover(); p != nil {
				r.Error(p)
			}
		}()

		f := &caseChecker{TB: r, c: c}
		f.check()
		if f.checks == 0 {
			t.Error("nothing was checked")
		}
	}()
	return strings.Join(r.failures, "\n")
}

// Every kind of expectation must cause a failure if it is wrong.
func TestWrongExpectations(t *testing.T) {
	const frame = `"hex": "0000001b001200030000000700056c61622d37000670726f626504302e3100", ` +
		`"message": "ApiVersionsRequest", "version": 3`
	for _, test := range []struct{ expectations, failure string }{
		{
			`{"frames": [{` + frame + `, "header_version": 2, "correlation_id": 7, ` +
				`"value": {"clientSoftwareName": "probe", "clientSoftwareVersion": "0.1"}}]}`,
			"",
		},
		{`{"frames": [{` + frame + `, "header_version": 1, "correlation_id": 7}]}`, "header version 2"},
		{`{"frames": [{` + frame + `, "header_version": 2, "correlation_id": 8}]}`, "correlation id 7"},
		{
			`{"frames": [{` + frame + `, "header_version": 2, "correlation_id": 7, "value": {"clientSoftwareName": "probe"}}]}`,
			"ClientSoftwareVersion: got 0.1",
		},
		{`{"frames": [{` + frame + `, "error": "trailing"}]}`, "error <nil>, want trailing"},
		{`{"frames": [{"hex": "0000001b0012", "message": "ApiVersionsRequest", "version": 3}]}`, "SplitFrame leaves"},
		{`{"request_header_versions": {"3/9": 1}}`, "3/9 has header version 2, want 1"},
		{`{"response_header_versions": {"18/3": 1}}`, "18/3 has header version 0, want 1"},
		{`{"response_header_versions": {"999/3": 1}}`, "unknown API key"},
		{
			`{"uuid_text": {"01020304-0506-0708-090a-0b0c0d0e0f10": "AQIDBAUGBwgJCgsMDQ4PEB"}}`,
			"prints as AQIDBAUGBwgJCgsMDQ4PEA",
		},
		{
			`{"schema_errors": [{"field": {"name": "Bad", "type": "int8", "versions": "0+", "default": "127"}, "mentions": ["Bad"]}]}`,
			"found []",
		},
		{
			`{"schema_errors": [{"field": {"name": "Bad", "type": "int9", "versions": "0+", "default": "128"}, "mentions": ["Bad"]}]}`,
			"found [Holder.json",
		},
		{`{"doubtful_fields": [{"name": "Good", "type": "int8", "versions": "0+"}]}`, "found []"},
		{`{"faulty_files": {"Box.json": {"mentions": ["Lid"]}}}`, "Box.json"},
		{`{"faulty_files": {"Crate.json": {"mentions": ["Crate"]}}}`, "missing schema Crate.json"},
		{`{"unknown_keys": ["listeners"], "versions": {"Box": {}}}`, `no error names "listeners"`},
		{`{"bad_header_versions": [{"value": {}}], "versions": {"Box": {}}}`, "Box.json has no header versions"},
		{`{"distinct_types": ["Box Lid"]}`, `found "type BoxLid struct" 0 times`},
	} {
		c := Case{Schemas: Schemas{
			"Box.json": `{"type": "data", "name": "Box", "validVersions": "0", "flexibleVersions": "0+", "fields": []}`,
		}}
		if err := json.Unmarshal([]byte(test.expectations), &c.Expectations); err != nil {
			t.Fatal(err)
		}

		if got := failuresOf(t, c); !strings.Contains(got, test.failure) || (got == "") != (test.failure == "") {
			t.Errorf("%s\nfails with %q, want %q", test.expectations, got, test.failure)
		}
	}
}
