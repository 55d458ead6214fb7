package godoc

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/testing/modeltest"
)

func omitsNothing(*model.Field) bool { return false }

// allComments returns the comments of all structs, constructors and fields of m.
func allComments(m *model.Message) string {
	w := NewWriter(m, Options{Omits: omitsNothing, HasKenum: true})
	var b strings.Builder
	for _, s := range m.LiveStructs() {
		b.WriteString(w.Struct(s) + w.Constructor(s))
		for _, f := range s.LiveFields() {
			b.WriteString(w.Field(f))
		}
	}
	return b.String()
}

// The first case is the example in the package comment.
func TestFieldCommentSaysWhetherEncodeOmitsIt(t *testing.T) {
	m := modeltest.Message(t, "Member", `{"type": "data", "name": "Member", "validVersions": "0-4", "flexibleVersions": "none", "fields": [
		{"name": "Rack", "type": "string", "versions": "3+", "nullableVersions": "3+", "default": "null", "about": "The rack of the member."}]}`)

	for name, test := range map[string]struct {
		omits bool
		note  string
	}{
		"refused": {omits: false, note: "Versions 3+, can be null, default null."},
		"omitted": {omits: true, note: "Versions 3+ (silently omitted in others), can be null, default null."},
	} {
		t.Run(name, func(t *testing.T) {
			w := NewWriter(m, Options{Omits: func(*model.Field) bool { return test.omits }})

			got := w.Field(m.Body.Fields[0])

			if diff := cmp.Diff("\t// The rack of the member.\n\t//\n\t// "+test.note+"\n", got); diff != "" {
				t.Errorf("comment (-want +got):\n%s", diff)
			}
		})
	}
}

func TestFieldTableHasGoNames(t *testing.T) {
	m := modeltest.Message(t, "Ping", `{"type": "data", "name": "Ping", "validVersions": "0-3", "flexibleVersions": "2+", "fields": [
		{"name": "topics", "type": "[]Topic", "versions": "0+", "fields": [{"name": "Name", "type": "string", "versions": "0+"}]},
		{"name": "Info", "type": "Details", "versions": "2+", "nullableVersions": "3+", "fields": []}]}`)
	const table = `
// 	field   versions  wire type
// 	Topics  0+        []PingTopic
// 	Info_   2+        PingDetails, nullable 3+
`

	got := NewWriter(m, Options{Omits: omitsNothing}).Struct(m.Body)

	if !strings.HasSuffix(got, table) {
		t.Errorf("the comment does not end with the table:%s\n%s", table, got)
	}
}

func TestPrivateSchemasGetNoKafkaNotes(t *testing.T) {
	const (
		replica = `"name": "ReplicaId", "type": "int32"`
		topics  = `"name": "Topics", "type": "[]Topic", "nullableVersions": "0+",
			"fields": [{"name": "Id", "type": "int8", "versions": "0+"}]`
	)

	note := regexp.MustCompile(`kenum|must still set|which means`)
	for _, test := range []struct {
		api   string
		key   int
		field string
		want  bool
	}{
		{"ListOffsets", 2, replica, true},
		{"ListOffsets", 1000, replica, false},
		{"ListOffsets", 2, `"name": "ReplicaId", "type": "uuid"`, false},
		{"Produce", 0, `"name": "Acks", "type": "int16"`, true},
		{"Produce", 1000, `"name": "Acks", "type": "int16"`, false},
		{"Produce", 0, `"name": "Acks", "type": "bool"`, false},
		{"InitProducerId", 22, `"name": "TransactionalId", "type": "string"`, false},
		{"Metadata", 3, topics, true},
		{"Metadata", 1000, topics, false},
	} {
		text := fmt.Sprintf(`{"type": "request", "name": "%sRequest", "apiKey": %d, "listeners": ["broker"],
			"validVersions": "0", "flexibleVersions": "0+", "fields": [{"versions": "0+", %s}]}`,
			test.api, test.key, test.field)
		m := modeltest.Message(t, test.api+"Request", text)

		if got := note.MatchString(allComments(m)); got != test.want {
			t.Errorf("%s with key %d and field {%s}: has a note = %v, want %v",
				test.api, test.key, test.field, got, test.want)
		}
	}
}

func TestCorrectionFollowsTheDescription(t *testing.T) {
	const corrected = "The original.\n\t//\n\t// Kafka 4.4 rejects an ID"
	for name, test := range map[string]struct {
		defaultID string
		want      bool
	}{
		"zero UUID":    {"AAAAAAAAAAAAAAAAAAAAAA", true},
		"another UUID": {"AAAAAAAAAAAAAAAAAAAAAQ", false},
	} {
		t.Run(name, func(t *testing.T) {
			text := fmt.Sprintf(`{"type": "request", "name": "MetadataRequest", "apiKey": 3, "listeners": ["broker"],
				"validVersions": "12", "flexibleVersions": "0+", "fields": [{"name": "Topics", "type": "[]Topic", "versions": "0+",
				"fields": [{"name": "TopicId", "type": "uuid", "versions": "0+", "default": %q, "about": "The original."}]}]}`,
				test.defaultID)
			m := modeltest.Message(t, "MetadataRequest", text)

			if got := strings.Contains(allComments(m), corrected); got != test.want {
				t.Errorf("the comments contain %q: %v, want %v", corrected, got, test.want)
			}
		})
	}
}
