package layouts_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/suites/layouts"
)

// A difference between a layout and generated code must be reported with its field and offset.
// Each case edits the layout, which has the same effect as the opposite fault in both the encoder and the decoder.
func TestFaultsAreNamed(t *testing.T) {
	const correct = `
RequestHeader versions=1-2 flexible=2+
	request_api_key int16
	request_api_version int16
	correlation_id int32
	client_id string null classic
ResponseHeader versions=0-1 flexible=1+
	correlation_id int32
MetadataRequest key=3 versions=10 flexible header2
	topics []struct null
		topic_id uuid
		name string null
	allow_auto_topic_creation bool
	include_cluster_authorized_operations bool
	include_topic_authorized_operations bool
CreateTopicsResponse key=19 versions=5 flexible header1
	throttle_time_ms int32
	topics []struct
		name string
		error_code int16
		error_message string null
		num_partitions int32
		replication_factor int16
		configs []struct null
			name string
			value string null
			read_only bool
			config_source int8
			is_sensitive bool
		topic_config_error_code int16 tag=0
`
	for _, test := range []struct {
		name    string
		message string
		edits   []string // pairs of old and new text
		want    []string
	}{
		{
			name:    "swapped numbers",
			message: "CreateTopicsResponse",
			edits:   []string{"\terror_code", "\treplication_factor", "\treplication_factor", "\terror_code"},
			want: []string{
				"encoding: topics[0].replication_factor at offset 20 is",
				"decoding: topics[0].replication_factor at offset 20 is",
			},
		},
		{
			name:    "swapped booleans",
			message: "MetadataRequest",
			edits: []string{
				"allow_auto_topic_creation", "include_topic_authorized_operations",
				"include_topic_authorized_operations", "allow_auto_topic_creation",
			},
			want: []string{`frame "distinct 2"`, "encoding: include_topic_authorized_operations at offset 67 is [01], want [00]"},
		},
		{
			name:    "a field that the version lacks",
			message: "CreateTopicsResponse",
			edits:   []string{"\tthrottle_time_ms int32\n", ""},
			want:    []string{"ThrottleTimeMs is not in this version, but changes the byte at offset 9"},
		},
		{
			name:    "a field that generated code lacks",
			message: "CreateTopicsResponse",
			edits:   []string{"throttle_time_ms", "delay"},
			want:    []string{"delay at offset 9 is missing from kafka.CreateTopicsResponse"},
		},
		{
			name:    "a narrower number",
			message: "CreateTopicsResponse",
			edits:   []string{"throttle_time_ms int32", "throttle_time_ms int16"},
			want:    []string{"throttle_time_ms at offset 9 has Go type int32"},
		},
		{
			name:    "another tag",
			message: "CreateTopicsResponse",
			edits:   []string{"tag=0", "tag=1"},
			want: []string{
				"encoding: topics[0].topic_config_error_code (tag) at offset 70 is [00], want [01]",
				"decoding: topics[0].topic_config_error_code at offset 72 is 0, want",
			},
		},
		{
			name:    "null where generated code has none",
			message: "CreateTopicsResponse",
			edits:   []string{"\ttopics []struct\n", "\ttopics []struct null\n"},
			want:    []string{`frame "nulls"`, "encoding: topics (length) at offset 13 is [01], want [00]"},
		},
		{
			name:    "another header version",
			message: "CreateTopicsResponse",
			edits:   []string{"flexible header1", "flexible header0"},
			want:    []string{"header: Info has header version 1, want 0", "throttle_time_ms at offset 8 is"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if err := checkOnlyVersion(t, correct, test.message); err != nil {
				t.Fatalf("without the edit: %v", err)
			}

			err := checkOnlyVersion(t, strings.NewReplacer(test.edits...).Replace(correct), test.message)
			for _, want := range test.want {
				if err == nil || !strings.Contains(err.Error(), want) {
					t.Errorf("got %v\nwant an error with %q", err, want)
				}
			}
		})
	}
}

// checkOnlyVersion checks a message that has one version in text.
func checkOnlyVersion(t *testing.T, text, name string) error {
	t.Helper()
	all := parse(t, text)
	m := all[slices.IndexFunc(all, func(m *layouts.Message) bool { return m.Name == name })]
	return checkLayout(all, m, m.Versions.From)
}
