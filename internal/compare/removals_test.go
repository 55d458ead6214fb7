package compare

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/model"
)

// setOf builds a set from a text such as "Ping 1 0-2 unstable, Lease data 0-1", where 1 is the key of an API.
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
		add(words[0]+"Request", fmt.Sprintf(`"type": "request", "apiKey": %s, "listeners": ["broker"], "latestVersionUnstable": %t`, words[1], len(words) > 3))
		add(words[0]+"Response", `"type": "response", "apiKey": `+words[1])
	}
	return buildSet(t, archive, "")
}

func readList(t *testing.T, text string) (*Removals, error) {
	t.Helper()
	t.Chdir(t.TempDir())
	if err := os.WriteFile("list", []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return ReadRemovals("list")
}

func TestObjections(t *testing.T) {
	tests := []struct {
		name, from, to, list string
		want                 string // a part of the objections; empty if there are none
	}{
		{"oldest", "Ping 1 0-2", "Ping 1 2", "Ping 0-1", ""},
		{"two_lines", "Ping 1 0-2", "Ping 1 2", "Ping 1\nPing 0", ""},
		{"all", "Ping 1 0-2", "Ping 1 none", "Ping 0-2", ""},
		{"replaced", "Ping 1 0", "Ping 1 1", "Ping 0", ""},
		{"earlier_removal", "Ping 1 1", "Ping 1 1-2", "Ping 0", ""},
		{"stored", "Lease data 0-1", "Lease data 1", "Lease 0", ""},
		{"renamed", "Ping 1 0-1", "Echo 1 1", "Echo 0", ""},
		{"unstable_withdrawn", "Ping 1 0-2 unstable", "Ping 1 1", "Ping 0", ""},
		{"reverted_removal", "Ping 1 1", "Ping 1 0-1", "", ""},
		{"key_of_unstable_API", "Ping 1 0 unstable", "Ping 2 0 unstable", "", ""},

		{"all_missing_lines", "Ping 1 0-2, Watch 2 0-1, Lease data 0-1", "Ping 1 2, Watch 2 none, Lease data 1", "Ping 0", "list:\nLease 0\nPing 1\nWatch 0-1"},
		{"API_and_stored_message", "Job 1 0-1, Job data 0", "Job 1 none, Job data none", "Job 0-1", "list:\nJobRequest 0-1"},
		{"former_name", "Ping 1 1", "Echo 1 1", "Ping 0", `list:1: the schemas have no API or stored message "Ping"; correct the name`},
		{"in_advance", "Ping 1 0-2", "Ping 1 1-2", "Ping 0+", "list:1: PingRequest has versions 1-2"},
		{"restored", "Ping 1 none", "Ping 1 0", "Ping 0", "list:1: PingRequest has version 0"},
		{"remedy_for_restored", "Ping 1 none", "Ping 1 0", "Ping 0", "start at a later version"},
		{"restored_at_later_version", "Ping 1 none", "Ping 1 1", "Ping 0", ""},

		{"highest", "Ping 1 0-2", "Ping 1 0-1", "Ping 2", "keep the highest version"},
		{"both_ends", "Ping 1 0-2", "Ping 1 1", "Ping 0\nPing 2", "keep the highest version"},
		{"deleted", "Ping 1 0, Watch 2 0", "Ping 1 0", "Watch 0", "set their validVersions to none"},
		{"left_unstable", "Ping 1 0-2 unstable", "Ping 1 1 unstable", "Ping 0", "remove latestVersionUnstable"},
		{"key_taken", "Ping 1 none", "Purge 1 0", "", "set their validVersions to none"},
		{"key_freed", "Ping 1 0", "Ping 2 none, Purge 1 0", "Ping 0", "keep the key"},
		{"key_freed_with_new_version", "Ping 1 0", "Ping 2 1, Purge 1 0", "Ping 0", "keep the key"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			from, to := setOf(t, test.from), setOf(t, test.to)
			list, err := readList(t, test.list)
			if err != nil {
				t.Fatal(err)
			}

			got := strings.Join(list.Objections(from, to, Sets(from, to)), "\n")

			if !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

func TestReadRemovals(t *testing.T) {
	for name, text := range map[string]string{
		"no_newline": "Ping 0-2",
		"CRLF":       "\r\nPing 0-2 \r\n\r\n",
		"BOM":        "\ufeffPing 0-2\n",
		"UTF-16":     "\xff\xfeP\x00i\x00n\x00g\x00 \x000\x00-\x002\x00\r\x00\n\x00",
		"comments":   "# Caf\xe9\n// Watch 0\n\tPing\t0-2# since March\n",
	} {
		t.Run(name, func(t *testing.T) {
			list, err := readList(t, text)

			if err != nil || len(list.lines) != 1 || list.lines[0].name != "Ping" || list.lines[0].versions != of(0, 2) {
				t.Errorf("got %+v, %v; want Ping 0-2", list, err)
			}
		})
	}
}

func TestReadRemovalsRejectsALine(t *testing.T) {
	for _, line := range []string{"Ping", "Ping none", "Ping 0 1", "Ping 0,1", "Ping 2-0", "Ping v0", "Ping 0Watch 0", "<<<<<<< HEAD"} {
		_, err := readList(t, "Watch 0\n\n"+line)

		if err == nil || !strings.HasPrefix(err.Error(), "list:3: ") {
			t.Errorf("%q: got %v, want an error at list:3", line, err)
		}
	}
}
