package main

import (
	"testing"

	"github.com/kgen-go/kgen/internal/model/prune"
)

// kgen must foretell all changes of these upgrades, without false alarms. The numbers of
// compile errors agree with those of golang.org/x/exp/apidiff, without constructors.
func TestUpgrades(t *testing.T) {
	c, err := newChecker()
	if err != nil {
		t.Fatal(err)
	}

	for _, test := range []struct {
		from, to string
		part     prune.Selection
		errors   int
	}{
		{"2.7.0", "2.8.0", prune.Selection{}, 41},
		{"4.0.0", "4.1.0", prune.Selection{}, 7},
		{"3.9.0", "4.0.0", packages[0], 0},
		{"4.0.0", "4.1.0", packages[3], 0},
		{"4.1.0", "4.2.0", packages[3], 0},
	} {
		r, err := c.tryPart("../work", [2]string{test.from, test.to}, test.part)
		if err != nil {
			t.Fatal(err)
		}

		for _, problem := range r.problems() {
			t.Errorf("%s to %s, %v: %s", test.from, test.to, test.part.Names, problem)
		}
		if len(r.errors) != test.errors {
			t.Errorf("%s to %s, %v: %d compile errors, want %d: %v",
				test.from, test.to, test.part.Names, len(r.errors), test.errors, r.errors)
		}
		t.Logf("%s to %s, %v: %d uses, %d compile errors, %d versions, %d fields with another meaning, advice %s",
			test.from, test.to, test.part.Names, r.uses, len(r.errors), r.versions, len(r.meaning), r.advice)
	}
}

// A report that does not mention a change must count as a problem.
func TestIsForetold(t *testing.T) {
	set, err := load("../work", "4.0.0")
	if err != nil {
		t.Fatal(err)
	}

	for _, test := range []struct {
		name, text string
		want       bool
	}{
		{"FetchRequest.Topics", "source: FetchRequest.Topics: removed (int8, version 0)", true},
		{"FetchRequest.Topics", "source: FetchRequest.TopicsData: removed (int8, version 0)", false},
		{"FetchRequestTopic", "source: FetchRequest: version 3 removed", false},
		{"FetchRequestTopic", "drops: FetchRequest and FetchResponse: removed (versions 0-3)", true},
		{"KeyFetch", "source: GetRequest: renamed, was FetchRequest", true},
		{"KeyFetch", "source: FetchRequest.Topics: removed (int8, version 0)", false},
		{"FetchRequest" + equality, "source: FetchRequest: version 3 removed", false},
		{"FetchRequest" + equality, "source: FetchRequest: == no longer compiles", true},
	} {
		if got := isForetold(test.name, test.text, set); got != test.want {
			t.Errorf("%s in %q: got %v, want %v", test.name, test.text, got, test.want)
		}
	}
}
