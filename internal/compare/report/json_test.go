package report

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/prune"
)

// jsonOf returns the first line of JSON about a field of a report on schemas.
func jsonOf(t *testing.T, r *Report, message, field string) jsonDifference {
	t.Helper()
	for _, l := range r.jsonLines {
		if d := l.(jsonDifference); d.Message == message && d.Field == field {
			return d
		}
	}
	t.Fatalf("no line about %s.%s", message, field)
	return jsonDifference{}
}

func TestJSONHasTheAdviceOfTheSummary(t *testing.T) {
	from := pingPackage(t, "0", `{"name": "Key", "type": "int32", "versions": "0+", "default": "-1"}`)
	to := pingPackage(t, "0-1", `{"name": "Key", "type": "int32", "versions": "0", "default": "-1"},
		{"name": "Id", "type": "int64", "versions": "1+", "default": "5"}`)
	selection := prune.Selection{Versions: map[string]model.Versions{"Pong": {Low: 1, High: 2}}}

	r := reportOn(from, to, Options{Selection: selection})

	for _, test := range []struct{ message, field, want string }{
		{"PingRequest", "Key", "; set them only in the versions shown, and set Id only in later ones: "},
		{"PingRequest", "Key", "PingRequest.Key (only in version 0; must be -1 in the others)"},
		{"PingRequest", "Key", "replace your -versions with: -versions Ping=0,Pong=1-2"},
		{"PingResponse", "Key", "PingResponse.Key (only in version 0; decodes as -1 in the others)"},
		{"PingRequest", "Id", setDefaults + ": PingRequest{Id: 5}"},
	} {
		if got := jsonOf(t, r, test.message, test.field).Explanation; !strings.Contains(got, test.want) {
			t.Errorf("%s.%s: got %q, want it to contain %q", test.message, test.field, got, test.want)
		}
	}
}

func TestSuccessorMustLast(t *testing.T) {
	from := packageOf(t, request("Ping", 901, "0", `"fields": [{"name": "Key", "type": "int32", "versions": "0+"}]`))

	for name, test := range map[string]struct {
		versions, unstable string
		wantInstead        []string
		wantAdvice         bool
	}{
		"in the latest version":             {"0-1", "false", []string{"LongKey"}, true},
		"only in an earlier version":        {"0-2", "false", nil, false},
		"only in the latest stable version": {"0-2", "true", []string{"LongKey"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			to := packageOf(t, request("Ping", 901, test.versions, `"latestVersionUnstable": `+test.unstable+`, "fields": [
				{"name": "Key", "type": "int32", "versions": "0"},
				{"name": "LongKey", "type": "int64", "versions": "1"}]`))

			got := jsonOf(t, reportOn(from, to, Options{}), "PingRequest", "Key")

			if d := cmp.Diff(test.wantInstead, got.Instead); d != "" {
				t.Errorf("instead (-want +got):\n%s", d)
			}
			if strings.Contains(got.Explanation, "LongKey") != test.wantAdvice {
				t.Errorf("got %q, want a mention of LongKey: %t", got.Explanation, test.wantAdvice)
			}
		})
	}
}

// Otherwise the output would grow with the square of the number of APIs.
func TestJSONPinsOnlyTheAPIOfItsField(t *testing.T) {
	const fields = `"fields": [{"name": "Key", "type": "int32", "versions": "0"}]`
	from := packageOf(t, request("Ping", 901, "0", fields), request("Pong", 902, "0", fields))
	to := packageOf(t, request("Ping", 901, "0-1", fields), request("Pong", 902, "0-1", fields))

	got := jsonOf(t, reportOn(from, to, Options{}), "PingRequest", "Key").Explanation

	if want := ": -versions Ping=0"; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want it to end with %q", got, want)
	}
}

func TestJSONPinKeepsTheOldVersionsOfAResponse(t *testing.T) {
	const fields = `"fields": [{"name": "Key", "type": "int32", "versions": "0-3"}]`
	from := packageOf(t, request("Ping", 901, "3", fields), response("Ping", 901, "0-3", ""))
	to := packageOf(t, request("Ping", 901, "3-4", fields), response("Ping", 901, "0-4", ""))
	selection := prune.Selection{Versions: map[string]model.Versions{"PingRequest": {Low: 3, High: model.MaxVersion}}}

	got := jsonOf(t, reportOn(from, to, Options{Selection: selection}), "PingRequest", "Key").Explanation

	if want := ": -versions Ping=0-3,PingRequest=3"; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want it to end with %q", got, want)
	}
}

func TestJSONNamesMembersOfOtherTypes(t *testing.T) {
	pkg := packageOf(t, request("Ping", 901, "0", `"fields": []`))
	removed := compare.Difference{
		Kind:     upgrade.GoRemoved,
		Class:    compare.Source,
		API:      upgrade.WholePackage,
		Message:  "Client",
		Field:    "Poke",
		Versions: model.None,
		Old:      &compare.Location{Path: "client.go", Value: "func()"},
	}

	r := New(pkg, pkg, []compare.Difference{removed}, Options{})

	if got, want := jsonOf(t, r, "Client", "Poke").Go, "Client.Poke"; got != want {
		t.Errorf("Go name = %q, want %q", got, want)
	}
}
