package compare

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/model"
)

// lampWith returns a message with fields such as "Lag int32 0+, Dimmed bool 1+".
func lampWith(t *testing.T, versions, fields string) *model.Set {
	t.Helper()
	var objects []string
	for field := range strings.SplitSeq(fields, ",") {
		words := strings.Fields(field)
		objects = append(objects, fmt.Sprintf(`{"name": %q, "type": %q, "versions": %q}`, words[0], words[1], words[2]))
	}
	return buildText(t, fmt.Sprintf(`{"type": "request", "apiKey": 900, "name": "LampRequest", "listeners": ["broker"],
		"validVersions": %q, "flexibleVersions": "none", "fields": [%s]}`, versions, strings.Join(objects, ",")))
}

func TestNameReusedInUnstableVersion(t *testing.T) {
	tests := []struct {
		name, from, to string
		wantWire       bool
	}{
		{"wider type", "Lag int32 0+", "OldLag int32 0, Lag int64 1+", false},
		{"same type and listed first", "Lag int32 0+", "Lag int32 1+, OldLag int32 0", false},
		{"reverted", "OldLag int32 0, Lag int64 1+", "Lag int32 0+", false},
		{"stable field changes too", "Lag int32 0+", "OldLag int16 0, Lag int64 1+", true},
		{"stable field is gone", "Lag int32 0+", "Lag int32 1+", true},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			from, to := lampWith(t, "0-1", test.from), lampWith(t, "0-1", test.to)
			from.Messages[0].Unstable, to.Messages[0].Unstable = true, true

			diffs := Sets(from, to)

			if got := slices.ContainsFunc(diffs, func(d Difference) bool { return d.Class == Wire }); got != test.wantWire {
				t.Errorf("wire change = %t, want %t:\n%s", got, test.wantWire, lines(diffs))
			}
		})
	}
}

func TestRenameInUnstableVersion(t *testing.T) {
	from, to := lampWith(t, "0-1", "Lag int32 1+"), lampWith(t, "0-1", "Delay int32 1+")
	from.Messages[0].Unstable, to.Messages[0].Unstable = true, true

	diffs := Sets(from, to)

	if len(diffs) != 1 || diffs[0].Kind != Name {
		t.Errorf("want only a rename:\n%s", lines(diffs))
	}
}

func TestSuccessorsOfLostField(t *testing.T) {
	tests := []struct {
		name, to string
		want     []string
	}{
		{"one takes the name", "OldLag int32 0, Dimmed bool 1+, Lag int64 1+", []string{"Lag"}},
		{"none takes the name", "Lag int32 0, Dimmed bool 1+, Delay int64 1+", []string{"Dimmed", "Delay"}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			var got []string
			for _, d := range Sets(lampWith(t, "0", "Lag int32 0+"), lampWith(t, "0-1", test.to)) {
				if d.Lost != nil {
					got = append(got, d.Lost.Instead...)
				}
			}

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("Instead differs (-want +got):\n%s", diff)
			}
		})
	}
}
