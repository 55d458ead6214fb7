package plan

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/testing/modeltest"
)

// A sender may omit a tagged field. If the width counted it, Decode would reject a valid array as too long for its input.
func TestMinWidthOmitsTaggedFields(t *testing.T) {
	const (
		format = `{"type": "data", "name": "Box", "validVersions": "0-2", "flexibleVersions": "1+", "fields": [
			{"name": "Index", "type": "int32", "versions": "0+"},
			{"name": "Size", "type": "int64", %s}]}`
		untagged    = `"versions": "0+"`
		tagged      = `"versions": "1+", "tag": 0, "taggedVersions": "1+"`
		taggedFrom2 = `"versions": "0+", "tag": 0, "taggedVersions": "2+"`

		index, size, tagSection = 4, 8, 1
	)

	for name, test := range map[string]struct {
		keys      string // of Size
		low, high int16
		want      int
	}{
		"untagged and classic":    {keys: untagged, low: 0, high: 0, want: index + size},
		"untagged and flexible":   {keys: untagged, low: 1, high: 2, want: index + size + tagSection},
		"tagged":                  {keys: tagged, low: 1, high: 2, want: index + tagSection},
		"tagged only later":       {keys: taggedFrom2, low: 1, high: 1, want: index + size + tagSection},
		"tagged in some versions": {keys: taggedFrom2, low: 0, high: 2, want: index + tagSection},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Message(t, "Box", fmt.Sprintf(format, test.keys))

			got := analyze(m, Options{Decodes: true}).minWidth(m.Body, model.Versions{Low: test.low, High: test.high})

			if got != test.want {
				t.Errorf("minWidth = %d, want %d", got, test.want)
			}
		})
	}
}
