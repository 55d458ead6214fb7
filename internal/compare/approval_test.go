package compare

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/model"
)

// setOf builds a set from a text such as "Ping 1 0-2 unstable, Lease data 0-1", where 1 is the key of an API.
// The API _ has an empty name.
func setOf(t *testing.T, text string) *model.Set {
	t.Helper()
	archive := &txtar.Archive{}
	for item := range strings.SplitSeq(text, ",") {
		words := strings.Fields(item)
		add := func(name, members string) {
			data := fmt.Appendf(nil, `{"name": %q, %s, "validVersions": %q, "flexibleVersions": "0+", "fields": []}`, name, members, words[2])
			archive.Files = append(archive.Files, txtar.File{Name: name + ".json", Data: data})
		}

		if words[1] == "data" {
			add(words[0], `"type": "data"`)
			continue
		}
		api := strings.TrimPrefix(words[0], "_")
		add(api+"Request", fmt.Sprintf(`"type": "request", "apiKey": %s, "listeners": ["broker"], "latestVersionUnstable": %t`, words[1], len(words) > 3))
		add(api+"Response", `"type": "response", "apiKey": `+words[1])
	}
	return buildSet(t, archive, "")
}

// objections returns the objections of a list to the change between two sets, each in the notation of setOf.
// After semicolons, from has its earlier states, the latest first.
func objections(t *testing.T, from, to, list string) []string {
	t.Helper()
	removals, err := ParseRemovals("list", []byte(list))
	if err != nil {
		t.Fatal(err)
	}
	var past []Commit
	for state := range strings.SplitSeq(from, "; ") {
		past = append(past, Commit{Hash: state, Set: setOf(t, state)})
	}
	old, current := past[0].Set, setOf(t, to)
	return removals.Objections(old, current, Sets(old, current), slices.Values(past))
}

func TestListApproves(t *testing.T) {
	tests := []struct{ name, from, to, list string }{
		{"oldest", "Ping 1 0-2", "Ping 1 2", "Ping 0-1"},
		{"two_lines", "Ping 1 0-2", "Ping 1 2", "Ping 1\nPing 0"},
		{"overlapping_lines", "Ping 1 0-4", "Ping 1 4", "Ping 0-2\nPing 1\nPing 2-3"},
		{"all", "Ping 1 0-2", "Ping 1 none", "Ping 0-2"},
		{"open_range", "Lease data 0-1", "Lease data none", "Lease 0+"},
		{"replaced", "Ping 1 0", "Ping 1 1", "Ping 0"},
		{"earlier_removal", "Ping 1 1", "Ping 1 1-2", "Ping 0"},
		{"stored", "Lease data 0-1", "Lease data 1", "Lease 0"},
		{"stored_with_name_of_API", "Job 1 0-3, Job data 0", "Job 1 0-3, Job data none", "Job 0"},
		{"API_with_name_of_stored", "Job 1 0-1", "Job 1 1, Job data 0", "JobRequest 0"},
		{"renamed", "Ping 1 0-1", "Echo 1 1", "Echo 0"},
		{"unstable_withdrawn", "Ping 1 0-2 unstable", "Ping 1 1", "Ping 0"},
		{"reverted_removal", "Ping 1 1; Ping 1 0-1", "Ping 1 0-1", ""},
		{"reverted_and_renamed", "Echo 1 1; Ping 1 0-1", "Echo 1 0-1", ""},
		{"restored_at_later_version", "Ping 1 none; Ping 1 0", "Ping 1 1", "Ping 0"},
		{"unstable_version_returns", "Ping 1 none; Ping 1 0 unstable", "Ping 1 0 unstable", ""},
		{"key_of_unstable_API", "Ping 1 0 unstable", "Ping 2 0 unstable", ""},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			if got := objections(t, test.from, test.to, test.list); len(got) > 0 {
				t.Errorf("got %q, want no objection", got)
			}
		})
	}
}

func TestOneRunNamesEveryMissingLine(t *testing.T) {
	tests := []struct{ name, from, to, list, want string }{
		{"no_list", "Ping 1 0-1, Watch 2 0-3, Peek 3 0-2, Lease data 0-1", "Ping 1 1, Watch 2 2-4, Peek 3 none, Lease data 1", "", "Lease 0\nPeek 0-2\nPing 0\nWatch 0-1"},
		{"partly_listed", "Ping 1 0-2", "Ping 1 2", "Ping 0", "Ping 1"},
		{"gap_between_lines", "Ping 1 0-3", "Ping 1 3", "Ping 0\nPing 2", "Ping 1-2"},
		{"line_of_other_API", "Ping 1 0-1, Watch 2 0-1", "Ping 1 1, Watch 2 1", "Ping 0", "Watch 0"},
		{"gap_before_new_version", "Ping 1 0", "Ping 1 5", "", "Ping 0"},
		{"unstable_version_needs_none", "Ping 1 0-2 unstable", "Ping 1 none", "", "Ping 0-1"},
		{"API_without_a_name", "_ 1 0-1", "_ 1 1", "", "Request 0"},
		{"line_of_stored_message", "Job 1 0-3, Job data 0", "Job 1 none, Job data none", "Job 0-3", "JobRequest 0-3"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			got := objections(t, test.from, test.to, test.list)
			afterPasting := objections(t, test.from, test.to, test.list+"\n"+test.want)

			want := []string{"if no peer or stored data needs these versions, add these lines to list:\n" + test.want}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("objections (-want +got):\n%s", diff)
			}
			if len(afterPasting) > 0 {
				t.Errorf("with those lines: got %q, want no objection", afterPasting)
			}
		})
	}
}

func TestListRefuses(t *testing.T) {
	tests := []struct {
		name, from, to, list string
		want                 string // a part of the first objection
	}{
		{"former_name", "Ping 1 1", "Echo 1 1", "Ping 0", `list:1: the schemas have no API or stored message "Ping"; correct the name, or delete the line`},
		{"in_advance", "Ping 1 0-2", "Ping 1 1-2", "Ping 0+", "list:1: Ping has versions 1-2,"},
		{"restored", "Ping 1 none", "Ping 1 0", "# 2027\nPing 0", "list:2: Ping has version 0, which this line lists as removed; start at a later version"},
		{"line_passes_to_stored_message", "Job 1 1", "Job 1 1, Job data 1", "Job 0", "list:1: Job is now the name of a stored message; list the API as JobRequest"},

		{"highest", "Ping 1 0-2", "Ping 1 0-1", "Ping 2", "keep the highest version"},
		{"both_ends", "Ping 1 0-2", "Ping 1 1", "Ping 0\nPing 2", "keep the highest version"},
		{"deleted", "Ping 1 0, Watch 2 0", "Ping 1 0", "", "set their validVersions to none"},
		{"made_unstable", "Ping 1 0-1", "Ping 1 0-1 unstable", "", "remove latestVersionUnstable"},
		{"left_unstable", "Ping 1 0-2 unstable", "Ping 1 0-1 unstable", "", "remove latestVersionUnstable"},
		{"left_unstable_with_removal", "Ping 1 0-2 unstable", "Ping 1 1 unstable", "Ping 0", "remove latestVersionUnstable"},

		{"restored_without_history", "Ping 1 2", "Ping 1 1-2", "", "found no earlier commit with version 1,"},
		{"restored_without_highest", "Ping 1 none; Ping 1 0-1", "Ping 1 0", "Ping 1", "keep the highest version"},
		{"restored_below_highest", "Ping 1 none; Ping 1 1; Ping 1 0", "Ping 1 0", "Ping 1", "keep the highest version"},
		{"restored_as_unstable", "Ping 1 none; Ping 1 0", "Ping 1 0 unstable", "", "remove latestVersionUnstable"},

		{"key_taken", "Ping 1 none", "Purge 1 0", "", "set their validVersions to none"},
		{"key_freed", "Ping 1 0", "Ping 2 none, Purge 1 0", "Ping 0", "keep the key"},
		{"key_freed_later", "Ping 1 none", "Ping 2 none, Purge 1 0", "Ping 0", "keep the key"},
		{"key_freed_with_new_version", "Ping 1 0", "Ping 2 1, Purge 1 0", "Ping 0", "keep the key"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			got := objections(t, test.from, test.to, test.list)

			if len(got) == 0 || !strings.Contains(got[0], test.want) {
				t.Errorf("got %q, want an objection with %q", got, test.want)
			}
		})
	}
}

func TestChangedFieldIsRefusedWithARemedy(t *testing.T) {
	const (
		count = `{"name": "Count", "type": "int32", "versions": "0+"}`
		trace = `{"name": "Trace", "type": "int32", "versions": "0+", "taggedVersions": "0+", "tag": 0, "default": "1"}`
	)
	lease := func(versions, fields string) *model.Set {
		data := fmt.Appendf(nil, `{"name": "Lease", "type": "data", "validVersions": %q, "flexibleVersions": "0+", "fields": [%s]}`, versions, fields)
		return buildSet(t, &txtar.Archive{Files: []txtar.File{{Name: "Lease.json", Data: data}}}, "")
	}
	list, err := ParseRemovals("list", []byte("Lease 0"))
	if err != nil {
		t.Fatal(err)
	}

	tests := []struct{ name, fields, want string }{
		{
			name:   "type",
			fields: strings.Replace(count, "int32", "int64", 1) + "," + trace,
			want:   "cannot approve Lease.Count: type int64, was int32; leave the existing versions as they were, and make the change in a new version",
		},
		{
			name:   "default",
			fields: count + "," + strings.Replace(trace, `"1"`, `"2"`, 1),
			want:   "cannot approve Lease.Trace: default 2, was 1; keep the default, and add another field in a new version",
		},
		{
			name:   "tag",
			fields: count,
			want:   "cannot approve Lease.Trace: tag removed: 0; keep the field and its tag, under any name",
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			from, to := lease("0-1", count+","+trace), lease("1", test.fields)

			got := list.Objections(from, to, Sets(from, to), nil)

			if diff := cmp.Diff([]string{test.want}, got); diff != "" {
				t.Errorf("objections (-want +got):\n%s", diff)
			}
		})
	}
}
