package gotype

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/testing/modeltest"
)

func TestNamesOf(t *testing.T) {
	m := modeltest.Set(t, txtar.Parse([]byte(`-- LongList.json --
{ "type": "data", "name": "LongList", "validVersions": "0", "flexibleVersions": "none", "fields": [
  { "name": "items", "type": "[]Item", "versions": "0", "fields": [ { "name": "N", "type": "int8", "versions": "0" } ] } ] }
`))).Messages[0]

	names, field := Of(m), m.Body.Fields[0]
	got := []string{
		names.NameOf(m.Body),
		names.NameOf(m.Structs[0]),
		FieldName(field.Name),
		names.FieldType(field),
		FileName(m.Name),
	}
	if diff := cmp.Diff([]string{"LongList", "LongListItem", "Items", "[]LongListItem", "long_list.go"}, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

func TestHasDefaults(t *testing.T) {
	const format = `{"type": "data", "name": "Job", "validVersions": "0", "flexibleVersions": "none", "fields": [
		{"name": "Owner", "versions": "0+", %s, "fields": [{"name": "Id", "type": "int8", "versions": "0+", "default": %d}]}]}`

	for name, test := range map[string]struct {
		owner string
		id    int
		want  bool
	}{
		"all zero":             {owner: `"type": "Owner"`},
		"in a struct by value": {owner: `"type": "Owner"`, id: -1, want: true},
		"in an array":          {owner: `"type": "[]Owner"`, id: -1},
		"in a null struct":     {owner: `"type": "Owner", "nullableVersions": "0+", "default": "null"`, id: -1},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Message(t, "Job", fmt.Sprintf(format, test.owner, test.id))

			if got := Of(m).HasDefaults(m.Body); got != test.want {
				t.Errorf("HasDefaults = %t, want %t", got, test.want)
			}
		})
	}
}
