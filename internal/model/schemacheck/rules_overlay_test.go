package schemacheck

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// ping returns the request or the response of an API. The comment goes above the schema.
func ping(t *testing.T, dir, kind, versions, comment string, fields ...string) *schema.File {
	for i, name := range fields {
		fields[i] = fmt.Sprintf(`{"name": %q, "type": "int8", "versions": "0+"}`, name)
	}
	text := fmt.Sprintf(`// %s
		{"apiKey": 900, "type": %q, "name": "Ping%s", "validVersions": %q, "flexibleVersions": "none", "fields": [%s]}`,
		comment, strings.ToLower(kind), kind, versions, strings.Join(fields, ","))
	return parseSet(t, []txtar.File{{Name: dir + "/Ping" + kind + ".json", Data: []byte(text)}})[0]
}

func TestStaleOverlay(t *testing.T) {
	const (
		allow        = "kgen:allow overlay-behind "
		lacksVersion = "the overlay lacks version 1 of the schema that it replaces"
		lacksA       = `the overlay lacks the field "A" of the schema that it replaces`
		lacksB       = `the overlay lacks the field "B" of the schema that it replaces`
		unpaired     = "message PingResponse has validVersions 0, but message PingRequest has 0-1"
	)
	for name, test := range map[string]struct {
		versions, comment string // of the response's overlay
		fields            []string
		opts              Options
		want              []string
	}{
		"current":          {versions: "0-1", fields: []string{"A", "B", "Mine"}},
		"version":          {versions: "0", fields: []string{"A", "B"}, want: []string{unpaired, lacksVersion}},
		"fields":           {versions: "0-1", want: []string{lacksA, lacksB}},
		"allowed field":    {versions: "0-1", comment: allow + "unused", fields: []string{"A"}},
		"one of two":       {versions: "0-1", comment: allow + "B is unused", want: []string{lacksA}},
		"allowed version":  {versions: "0", comment: allow + "too new", fields: []string{"A", "B"}, want: []string{unpaired}},
		"needless comment": {versions: "0-1", comment: allow + "unused", fields: []string{"A", "B"}, want: []string{"overlay-behind reports nothing here"}},
		"omitted version": {
			versions: "0", comment: allow + "for lint", fields: []string{"A", "B"},
			opts: Options{Versions: map[string]model.Versions{"Ping": {Low: 0, High: 0}}},
		},
		"omitted partner": {
			versions: "0", fields: []string{"A", "B"},
			opts: Options{Only: []string{"PingResponse"}},
			want: []string{lacksVersion},
		},
		"-accept all": {
			versions: "0-1", fields: []string{"A"},
			opts: Options{Accept: Accept{Level: AcceptAll}},
			want: []string{lacksB},
		},
	} {
		t.Run(name, func(t *testing.T) {
			overlay := ping(t, "fork", "Response", test.versions, test.comment, test.fields...)
			test.opts.Originals = map[*schema.File][]*schema.File{overlay: {ping(t, "upstream", "Response", "0-1", "", "A", "B")}}

			_, diagnostics := Build([]*schema.File{ping(t, "upstream", "Request", "0-1", ""), overlay}, test.opts)

			var got []string
			for _, d := range diagnostics {
				problem, _, _ := strings.Cut(d.Message, ";")
				got = append(got, problem)
				if d.Path != overlay.Path || d.Warning != (d.Rule == ruleAllow) {
					t.Errorf("%v: want an error in the overlay", d)
				}
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("diagnostics (-want +got):\n%s", diff)
			}
		})
	}
}
