package compare

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/model"
)

// requestOf builds a set from a text such as "Ping 0-2 1+". The last word has the versions of the only field.
func requestOf(t *testing.T, text string) *model.Set {
	t.Helper()
	words := strings.Fields(text)
	data := fmt.Appendf(nil, `{"name": "%sRequest", "type": "request", "apiKey": 1, "listeners": ["broker"], "validVersions": %q,
		"flexibleVersions": "0+", "fields": [{"name": "Ttl", "type": "int32", "versions": %q}]}`, words[0], words[1], words[2])
	return buildSet(t, &txtar.Archive{Files: []txtar.File{{Name: words[0] + "Request.json", Data: data}}}, "")
}

func TestRestoredVersionIsComparedWithThePast(t *testing.T) {
	const (
		absent = "absent"    // a commit without the schema, or in which it has errors
		none   = "version 0" // blamed if no commit has that version
	)
	tests := []struct {
		name, to string
		past     []string // the latest first, starting with the old set
		blamed   []string // the commits that the objections name
		read     int      // how many commits are read
	}{
		{"added_version", "Ping 1-2 0+", []string{"Ping 1 0+", "Ping 0-1 1+"}, nil, 0},
		{"same_bytes", "Ping 0-1 1+", []string{"Ping 1 1+", "Ping 0-1 1+", "Ping 0 0+"}, nil, 2},
		{"other_bytes", "Ping 0-1 0+", []string{"Ping 1 0+", "Ping 1 1+", "Ping 0-1 1+"}, []string{"2"}, 3},
		{"renamed", "Echo 0-1 0+", []string{"Echo 1 0+", "Ping 0-1 1+"}, []string{"1"}, 2},
		{"renamed_while_removed", "Echo 0-1 0+", []string{"Echo none 0+", "Ping none 0+", "Ping 0-1 1+"}, []string{"2"}, 3},
		{"two_removals", "Ping 0-2 0+", []string{"Ping 2 0+", "Ping 1-2 1+", "Ping 0-1 1+"}, []string{"2"}, 3},
		{"later_version_was_overridden", "Ping 0-1 0+", []string{"Ping 1 0+", "Ping 0-1 0"}, nil, 2},
		{"behind_errors", "Ping 0-1 0+", []string{"Ping 1 0+", absent, "Ping 0-1 1+"}, []string{"2"}, 3},
		{"added_without_the_version", "Ping 0-1 0+", []string{"Ping 1 0+", absent, absent}, []string{none}, 3},
		{"added_without_any_version", "Ping 0 0+", []string{"Ping none 0+", absent}, []string{none}, 2},
		{"deleted_for_a_while", "Ping 0-1 0+", []string{"Ping none 0+", absent, "Ping 0-1 1+"}, []string{"2"}, 3},
		{"history_skips_the_version", "Ping 0-2 0+", []string{"Ping 2 0+", "Ping 0 0+"}, []string{"version 1"}, 2},
		{"new_version_after_none", "Ping 2 0+", []string{"Ping none 0+", "Ping 0-1 0+"}, nil, 2},
		{"history_ends", "Ping 0-2 0+", []string{"Ping 2 0+", "Ping 1-2 0+"}, []string{none}, 2},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			from, to := requestOf(t, test.past[0]), requestOf(t, test.to)
			read := 0
			past := func(yield func(Commit) bool) {
				for i, state := range test.past {
					commit := Commit{Hash: fmt.Sprint(i), Set: &model.Set{}}
					if state != absent {
						commit.Set = requestOf(t, state)
					}
					read++
					if !yield(commit) {
						return
					}
				}
			}

			var blamed []string
			for _, objection := range new(Removals).Objections(from, to, Sets(from, to), past) {
				hash, _, _ := strings.Cut(strings.TrimPrefix(objection, "compared with commit "), ", from before the removal")
				if _, missing, found := strings.Cut(objection, "found no earlier commit with "); found {
					hash, _, _ = strings.Cut(missing, ",")
				}
				blamed = append(blamed, hash)
			}

			if diff := cmp.Diff(test.blamed, blamed); diff != "" {
				t.Errorf("commits (-want +got):\n%s", diff)
			}
			if read != test.read {
				t.Errorf("read %d commits, want %d", read, test.read)
			}
		})
	}
}

func TestRestyledKeyRestoresNoVersion(t *testing.T) {
	key := func(members string) *model.Set {
		data := []byte(`{"name": "GroupKey", ` + members + `, "flexibleVersions": "none",
			"fields": [{"name": "Group", "type": "string", "versions": "0+"}]}`)
		return buildSet(t, &txtar.Archive{Files: []txtar.File{{Name: "GroupKey.json", Data: data}}}, "")
	}
	from := key(`"type": "data", "validVersions": "3"`)
	to := key(`"type": "coordinator-key", "apiKey": 3, "validVersions": "0"`)
	past := func(func(Commit) bool) { t.Error("the past was read") }

	got := new(Removals).Objections(from, to, Sets(from, to), past)

	if len(got) > 0 {
		t.Errorf("objections = %q, want none", got)
	}
}
