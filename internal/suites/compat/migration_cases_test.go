package compat

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// These tests pretend that an older release had other keys than today's schemas.

// verdicts tells, for the item of each problem, whether an upgrade step can excuse it.
func verdicts(problems []problem) map[string]string {
	all := map[string]string{}
	for _, p := range problems {
		all[p.item] = "fails"
		if describe([]problem{p}, map[string]bool{p.item: true}) == "" {
			all[p.item] = "needs a step"
		}
	}
	return all
}

func TestMigrationOfMessages(t *testing.T) {
	const (
		message = "OffsetDeleteRequest"
		start   = "0001" + "67" + "00000001" + "0001" + "74" + "00000001" // group g and topic t, with one partition
		path    = message + ".Topics.Partitions."
	)
	listed := []rename{{path + "Index", "PartitionIndex"}}

	for name, test := range map[string]struct {
		json, bytes string // of the partition
		renames     []rename
		want        map[string]string
	}{
		"listed rename": {
			json:    `{"Index": 7}`,
			bytes:   "00000007",
			renames: listed,
			want:    map[string]string{},
		},
		"renamed twice": {
			json:    `{"Id": 7}`,
			bytes:   "00000007",
			renames: []rename{{path + "Id", "Index"}, listed[0]},
			want:    map[string]string{},
		},
		"unlisted rename": {
			json:  `{"Index": 7}`,
			bytes: "00000007",
			want:  map[string]string{"JSON key " + path + "Index: renamed": "fails"},
		},
		"unlisted rename with the default value": {
			json:  `{"Index": 0}`,
			bytes: "00000000",
			want:  map[string]string{"JSON key " + path + "Index: renamed": "fails"},
		},
		"misspelled new key": {
			json:    `{"Index": 7}`,
			bytes:   "00000007",
			renames: []rename{{path + "Index", "Partition"}},
			want:    map[string]string{"JSON key " + path + "Partition: renamed": "fails"},
		},
		"value does not fit the new key": {
			json:    `{"Index": 4294967296}`,
			bytes:   "0000000100000000",
			renames: listed,
			want:    map[string]string{"JSON of OffsetDeleteRequest v0": "fails"},
		},
		"removal": {
			json:  `{"PartitionIndex": 7, "Force": true}`,
			bytes: "00000007" + "01",
			want:  map[string]string{"JSON key " + path + "Force: removed": "needs a step"},
		},
		"removal beside another change": {
			json:  `{"PartitionIndex": 7, "Force": true}`,
			bytes: "00000008" + "01",
			want: map[string]string{
				"JSON key " + path + "Force: removed": "needs a step",
				"bytes of OffsetDeleteRequest v0":     "needs a step",
			},
		},
		"removal beside an unrelated new field": {
			json:    `{"Force": true}`,
			bytes:   "01",
			renames: []rename{{noOldKey, path + "PartitionIndex"}},
			want: map[string]string{
				"JSON key " + path + "Force: removed": "needs a step",
				"bytes of OffsetDeleteRequest v0":     "needs a step",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			stored := storedMessage{
				Message: message,
				Bytes:   start + test.bytes,
				JSON:    json.RawMessage(`{"GroupId": "g", "Topics": [{"Name": "t", "Partitions": [` + test.json + `]}]}`),
			}

			for _, form := range []jsonForm{firstForm, secondForm} {
				if diff := cmp.Diff(test.want, verdicts(stored.problems(form, test.renames))); diff != "" {
					t.Errorf("form %d (-want +got):\n%s", form, diff)
				}
			}
		})
	}
}

func TestValueUnderTheKeyOfAnotherFieldFails(t *testing.T) {
	for name, key := range map[string]string{
		"another field has taken the name": "GroupInstanceId",
		"wrong new key":                    "Member",
	} {
		t.Run(name, func(t *testing.T) {
			stored := storedMessage{
				Message: "PingRequest",
				Bytes:   "0001" + "67" + "00000007" + "0001" + "6d",
				JSON:    json.RawMessage(`{"GroupId": "g", "GenerationId": 7, "` + key + `": "m"}`),
			}
			listed := []rename{{"PingRequest", "HeartbeatRequest"}, {"HeartbeatRequest.Member", "GroupInstanceId"}}

			got := verdicts(stored.problems(firstForm, listed))

			want := map[string]string{"JSON key HeartbeatRequest.MemberId: not stored": "fails"}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("problems (-want +got):\n%s", diff)
			}
		})
	}
}

func TestMigrationOfDecodeOutput(t *testing.T) {
	call := func(header, body string) string {
		return `{"response":{"body":` + body + `,"header":` + header + `,"message":"HeartbeatResponse","version":0}}` + "\n"
	}
	current := call(`{"correlationId":1}`, `{"errorCode":27}`)
	withTags := call(`{"correlationId":1}`, `{"errorCode":27,"_unknownTaggedFields":[]}`)

	for name, test := range map[string]struct {
		stored, migrated string
		renames          []rename
		want             map[string]string
	}{
		"listed renames": {
			stored:   call(`{"id":1}`, `{"code":27}`),
			migrated: current,
			renames:  []rename{{"ResponseHeader.Id", "CorrelationId"}, {"HeartbeatResponse.Code", "ErrorCode"}},
			want:     map[string]string{},
		},
		"renamed message": {
			stored:   strings.Replace(call(`{"correlationId":1}`, `{"code":27}`), "Heartbeat", "Ping", 1),
			migrated: current,
			renames:  []rename{{"PingResponse", "HeartbeatResponse"}, {"HeartbeatResponse.Code", "ErrorCode"}},
			want:     map[string]string{},
		},
		"unknown tags": {
			stored:   withTags,
			migrated: withTags,
			want:     map[string]string{},
		},
		"unlisted rename": {
			stored:   call(`{"correlationId":1}`, `{"code":27}`),
			migrated: call(`{"correlationId":1}`, `{}`),
			want:     map[string]string{"JSON key HeartbeatResponse.Code: renamed": "fails"},
		},
		"removal": {
			stored:   call(`{"correlationId":1}`, `{"errorCode":27,"hint":"x"}`),
			migrated: current,
			want:     map[string]string{"JSON key HeartbeatResponse.Hint: removed": "needs a step"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "calls.json")
			writeFile(t, path, test.stored)

			_, lost := migrateFiles(t, filepath.Dir(path), test.renames)

			if diff := cmp.Diff(test.migrated, readFile(t, path)); diff != "" {
				t.Errorf("file (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(test.want, verdicts(lost)); diff != "" {
				t.Errorf("problems (-want +got):\n%s", diff)
			}
		})
	}
}
