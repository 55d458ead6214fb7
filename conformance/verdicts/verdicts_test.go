// Package verdicts_test checks the findings of kgen compare and kgen lint for
// all Kafka releases since 2.3. The expected findings are lists in this
// package. Maven downloads the jars on the first run.
package verdicts_test

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/jars"
	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// broken lists the message versions whose bytes have changed between two
// releases. The versions marked as unstable could change, because the older
// release had declared them with latestVersionUnstable.
//
// The list was made with a separate program, which shares no code with kgen: it
// reads the schemas and writes out the layout of each version.
var broken = map[string][]string{
	"2.3.0 to 2.4.0": {"RequestHeader v0"},
	"2.7.0 to 2.8.0": {"EndQuorumEpochRequest v0", "LeaderChangeMessage v0"},
	"2.8.0 to 3.0.0": {"LeaderChangeMessage v0"},
	"3.6.0 to 3.7.0": {"ConsumerGroupHeartbeatRequest v0, unstable", "ConsumerGroupHeartbeatResponse v0, unstable"},
	"3.7.0 to 3.8.0": {"ConsumerGroupDescribeResponse v0, unstable"},
	"4.0.0 to 4.1.0": {"ReadShareGroupStateSummaryResponse v0, unstable"},
}

// Package compare must find exactly the known changes of bytes between each
// release and the next one.
func TestCompare(t *testing.T) {
	releases := jars.Releases()
	got := map[string][]string{}
	old := load(t, releases[0])
	for i, release := range releases[1:] {
		next := load(t, release)
		pair := releases[i] + " to " + release
		changes := map[string]bool{}
		classes := map[compare.Class]int{}
		for _, v := range compare.Verdicts(compare.Sets(old, next)) {
			classes[v.Class]++
			for _, f := range v.Findings {
				for version := f.Versions.Low; version <= f.Versions.High; version++ {
					text := fmt.Sprintf("%s v%d", f.Message, version)
					if f.Unstable {
						text += ", unstable"
					}
					changes[text] = true
				}
			}
		}
		if len(changes) > 0 {
			got[pair] = slices.Sorted(maps.Keys(changes))
		}
		var summary string
		for _, class := range compare.Classes() {
			summary += fmt.Sprintf(" %3d %s", classes[class], class)
		}
		t.Logf("%s:%s  %v", pair, summary, got[pair])
		old = next
	}
	if d := cmp.Diff(broken, got); d != "" {
		t.Errorf("message versions whose bytes change (-known +found):\n%s", d)
	}
}

// expectedRules lists the rules that some releases break. lint reports them
// only as warnings, because Kafka's own generator accepts these schemas.
var expectedRules = []string{"flexible-versions-missing", "header-version-missing", "json-extra-bracket", "json-repeated-key", "tagged-struct-versions"}

// expectedFindings lists all other warnings, by file and rule. Each of them is
// correct.
var expectedFindings = []string{
	// The field belongs to version 0, which the message no longer has.
	"ShareFetchRequest.json field-never-valid",
	// Only in 4.1, the first release with streams groups.
	"StreamsGroupDescribeResponse.json common-struct-unused",
	// The default should be null, but Kafka's classes start with an empty
	// struct or list.
	"ConsumerGroupCurrentMemberAssignmentValue.json default-json-null",
	"ConsumerGroupMemberMetadataValue.json default-json-null",
	"StreamsGroupCurrentMemberAssignmentValue.json default-json-null",
	"StreamsGroupMetadataValue.json default-json-null",
}

// lint must report exactly the expected findings for the schemas of all releases.
func TestLint(t *testing.T) {
	releases := jars.Releases()
	found := map[string]bool{}
	messages := 0
	lint := func(artifact, release string) {
		set, findings := read(t, artifact, release)
		for _, f := range append(findings, gogen.CheckNames(set)...) {
			switch finding := path.Base(f.Path) + " " + f.Rule; {
			case !f.Warning:
				t.Errorf("%s", f)
			case slices.Contains(expectedRules, f.Rule):
			case slices.Contains(expectedFindings, finding):
				found[finding] = true
			default:
				t.Errorf("unexpected finding: %s", f)
			}
		}
		messages += len(set.Messages)
	}
	for _, release := range releases {
		lint("kafka-clients", release)
	}
	for _, set := range jars.Sets()[1:] {
		lint(set.Artifact, releases[len(releases)-1])
	}
	for _, finding := range expectedFindings {
		if !found[finding] {
			t.Errorf("missing finding: %s", finding)
		}
	}
	t.Logf("checked %d messages", messages)
}

// read reads the schemas in a jar. It returns the valid ones and all findings.
func read(t *testing.T, artifact, release string) (*model.Set, []schema.Finding) {
	t.Helper()
	jar, err := jars.Fetch("../work", artifact, release)
	if err != nil {
		t.Fatal(err)
	}
	files, findings, err := schema.Load([]string{jar}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return model.BuildSound(files, findings, model.Options{})
}

func load(t *testing.T, release string) *model.Set {
	t.Helper()
	set, findings := read(t, "kafka-clients", release)
	if schema.HasErrors(findings) {
		t.Fatal(findings)
	}
	return set
}
