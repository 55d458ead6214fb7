package releases

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// The table must agree with Kafka's documentation: version 12 of Fetch exists
// since 2.7, and version 13 since 3.1. Kafka 4.0 removed LeaderAndIsr and the
// versions of Fetch below 4.
func TestTable(t *testing.T) {
	if n := Names(); len(n) < 21 || n[0] != "2.3" || n[len(n)-1] < "4.4" {
		t.Errorf("releases are %v", n)
	}

	got := map[string]Range{}
	for _, api := range APIs() {
		for i, release := range Names() {
			got[api.Name+" "+release] = api.Ranges[i]
		}
		if api.Name == "Fetch" && api.Key != 1 {
			t.Errorf("Fetch has key %d", api.Key)
		}
	}

	for where, want := range map[string]Range{
		"Fetch 2.6":        {0, 11},
		"Fetch 2.7":        {0, 12},
		"Fetch 3.0":        {0, 12},
		"Fetch 3.1":        {0, 13},
		"Fetch 4.0":        {4, 17},
		"LeaderAndIsr 3.9": {0, 7},
		"LeaderAndIsr 4.0": None,
		"ShareFetch 3.8":   None,
	} {
		if got[where] != want {
			t.Errorf("%s: %v, want %v", where, got[where], want)
		}
	}
}

func TestParse(t *testing.T) {
	got, err := parse("# c\nAPI key 1.0 1.1\nA 7 - 0-2\n")
	if diff := cmp.Diff([]API{{"A", 7, []Range{None, {0, 2}}}}, got.apis); err != nil || diff != "" {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}

	for text, want := range map[string]string{
		"API key":                    "missing releases",
		"API key 1.0\nA 7 0-1 0-2":   "for 2 releases, want 1",
		"API key 1.0\nA x 0-1":       "invalid syntax",
		"API key 1.0\nA 7 2-1":       "invalid versions",
		"API key 1.0\nA 7 something": "invalid versions",
	} {
		if _, err := parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got error %v, want %q", text, err, want)
		}
	}
}

func TestFirst(t *testing.T) {
	for _, test := range []struct {
		name, api    string
		key, version int16
		want         string
	}{
		{"older than the table", "Metadata", 3, 0, "2.3"},
		{"added later", "Metadata", 3, 12, "3.1"},
		{"under an earlier name", "ListConfigResources", 74, 0, "3.7"},
		{"unknown version", "Metadata", 3, 1000, ""},
		{"private API with Kafka's key", "Private", 3, 0, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := First(test.api, test.key, test.version); got != test.want {
				t.Errorf("First(%q, %d, %d) = %q, want %q", test.api, test.key, test.version, got, test.want)
			}
		})
	}
}

func TestLookupFollowsRenames(t *testing.T) {
	for _, test := range []struct {
		api     string
		key     int16
		release string
		want    Range
	}{
		{"ListOffsets", 2, "2.7", Range{0, 5}},
		{"ListOffset", 2, "2.8", Range{0, 6}},
		{"ElectLeaders", 43, "2.3", Range{0, 0}},
		{"AlterPartition", 56, "2.6", None},
		{"AlterPartition", 56, "3.1", Range{0, 0}},
		{"ListClientMetricsResources", 74, "4.1", Range{0, 1}},
	} {
		got := Lookup(test.api, test.key)[slices.Index(Names(), test.release)]
		if got != test.want {
			t.Errorf("%s in %s has versions %v, want %v", test.api, test.release, got, test.want)
		}
	}
}

func TestLookupIgnoresPrivateAPIs(t *testing.T) {
	for name, key := range map[string]int16{"Private": 2, "ListOffsets": 1000, "Fetch": 2} {
		if got := Lookup(name, key); got != nil {
			t.Errorf("Lookup(%q, %d) = %v, want nil", name, key, got)
		}
	}
}
