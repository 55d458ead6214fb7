package plan

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/testing/modeltest"
)

// The name of a single topic gets its own allocation only if no other string would need a second one.
func TestHintForLastName(t *testing.T) {
	const (
		format = `{ "type": "data", "name": "Topics", "validVersions": "0-1", "flexibleVersions": "0+", "fields": [ %s
  { "name": "List", "type": "[]Topic", "versions": "0+", "fields": [
    { "name": "Name", "type": "string", "versions": "0" },
    { "name": "Partitions", "type": "[]Partition", "versions": "0+", "fields": [
      %s { "name": "Index", "type": "int32", "versions": "0+" } ] } ] },
  %s { "name": "Last", "type": "bool", "versions": "0+" } ] }`
		text = `{ "name": "Text", "type": "string", "versions": "0+" },`
	)

	for name, test := range map[string]struct {
		before, inside, after string
		want                  bool
	}{
		"only string":         {want: true},
		"string before":       {before: text, want: true},
		"string inside":       {inside: text},
		"string after":        {after: text},
		"strings after":       {after: `{ "name": "Texts", "type": "[]string", "versions": "0+" },`},
		"in another version":  {after: `{ "name": "Text", "type": "string", "versions": "1+" },`, want: true},
		"tagged string first": {before: `{ "name": "Text", "type": "string", "versions": "0+", "tag": 0, "taggedVersions": "0+" },`},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Message(t, "Topics", fmt.Sprintf(format, test.before, test.inside, test.after))
			list := m.Body.Fields[slices.IndexFunc(m.Body.Fields, (*model.Field).IsStructArray)]

			if got := analyze(m, Options{Decodes: true}).holdsLastString(list); got != test.want {
				t.Errorf("holdsLastString = %t, want %t", got, test.want)
			}
		})
	}
}
