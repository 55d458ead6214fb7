package gogen

import (
	"bytes"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/model"
)

func TestOverrides(t *testing.T) {
	for body, want := range map[string]string{
		"":                       "",
		"\n{{/* nothing */}}\n":  "",
		"{{snake .}} {{json .}}": `group_id "GroupId"`,
	} {
		r, err := newRenderer(map[string]string{"own.tmpl": `{{define "encode absent"}}` + body + "{{end}}"})
		if err != nil {
			t.Fatal(err)
		}
		var got strings.Builder
		if err := r.ExecuteTemplate(&got, "encode absent", "GroupId"); err != nil || got.String() != want {
			t.Errorf("override %q printed %q, %v; want %q", body, &got, err, want)
		}
	}
}

const taggedStruct = `-- Job.json --
{"type": "data", "name": "Job", "validVersions": "0", "flexibleVersions": "0+", "fields": [
	{"name": "Owner", "type": "Owner", "versions": "0+", "taggedVersions": "0+", "tag": 0, "fields": [
		{"name": "Ids", "type": "[]int32", "versions": "0+"}]}]}
`

// firstFile returns the source of the first message in set, generated with an override.
func firstFile(t *testing.T, set *model.Set, override string) []byte {
	t.Helper()
	files, diagnostics, err := Generate(set, Options{Package: "wire", Overrides: map[string]string{"own.tmpl": override}})
	if err != nil || len(diagnostics) > 0 {
		t.Fatal(err, diagnostics)
	}
	return files[0].Content
}

func TestOverrideOfDiffersAppliesInsideStructs(t *testing.T) {
	set := buildSet(t, txtar.Parse([]byte(taggedStruct)))
	const differs = `{{define "differs"}}isSet({{.X}}){{end}}`
	for _, test := range []struct{ override, want string }{
		{differs, "return !(isSet(m.Ids)) &&"},
		{differs + `{{define "is default"}}isUnset({{.X}}){{end}}`, "return isUnset(m.Ids) &&"},
		{"", "return len(m.Ids) == 0 &&"},
	} {
		if source := firstFile(t, set, test.override); !bytes.Contains(source, []byte(test.want)) {
			t.Errorf("override %q: the source lacks %q:\n%s", test.override, test.want, source)
		}
	}
}

func TestCodecComesLastWithOverrides(t *testing.T) {
	const override = `{{define "message"}}
// The slabs.
type {{.SlabsType}} struct{}
{{template "struct functions" .Body}}
{{template "struct" .Body}}
func (m *Job) helper() {} // The user's own.
{{range .Structs}}{{template "struct functions" .}}
{{template "struct" .}}{{end}}{{end}}`
	source := firstFile(t, buildSet(t, txtar.Parse([]byte(taggedStruct))), override)
	rest := string(source)
	for _, want := range []string{
		"type Job struct", "helper() {} // The user's own.", "type JobOwner struct",
		"// The slabs.\ntype ", "*Job) encode(", "*Job) decodeTags(", "defaults.\nfunc (m *JobOwner) isDefault(",
	} {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("%q is missing or out of order:\n%s", want, source)
		}
		rest = after
	}
}
