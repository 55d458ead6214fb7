package history

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/schema"
)

func TestRestore(t *testing.T) {
	const (
		withID   = `{"name": "Topics", "fields": [{"name": "TopicId"}]}`
		withName = `{"name": "Topics", "fields": [{"name": "TopicName"}, {"name": "TopicId"}]}`
	)
	for _, test := range []struct {
		name           string
		key            int
		valid, fields  string
		wantValid      string
		wantTopicNames int
		wantWarning    string
	}{
		{"Kafka 4", 56, "2-3", withID, "0-3", 1, ""},
		{"Kafka 3", 56, "0-3", withName, "0-3", 1, ""},
		{"fork that kept the field", 56, "1-3", withName, "0-3", 1, ""},
		{"private API with the same name", 900, "2-3", withID, "2-3", 0, ""},
		{"removed API", 56, "none", "", "none", 0, ""},
		{"malformed versions", 56, "2+", withID, "2+", 0, ""},
		{"more versions dropped", 56, "3-4", withID, "3-4", 0, "the history ends at 1"},
		{"parent renamed", 56, "2-3", `{"name": "Other"}, 7`, "2-3", 0, "no field Topics"},
		{"common struct", 56, "2-3", `{"name": "Topics"}`, "2-3", 0, "Topics declares no fields"},
	} {
		t.Run(test.name, func(t *testing.T) {
			const format = `{"name": "AlterPartitionRequest", "apiKey": %d, "validVersions": %q, "fields": [%s]}`
			file, _ := schema.Parse("a.json", "a.json", fmt.Appendf(nil, format, test.key, test.valid, test.fields))

			warnings := Restore([]*schema.File{file})

			if got := text(file.Root, "validVersions"); got != test.wantValid {
				t.Errorf("validVersions = %s, want %s", got, test.wantValid)
			}
			if got := strings.Count(file.Format(), `"TopicName"`); got != test.wantTopicNames {
				t.Errorf("%d TopicName fields, want %d", got, test.wantTopicNames)
			}
			warned := len(warnings) > 0
			if warned != (test.wantWarning != "") || !strings.Contains(fmt.Sprint(warnings), test.wantWarning) {
				t.Errorf("warnings = %v, want %q", warnings, test.wantWarning)
			}
		})
	}
}
