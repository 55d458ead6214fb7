package gogen

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/testing/modeltest"
	"github.com/kgen-go/kgen/internal/testing/randomschema"
)

// TestNoEmptyLineAtTheEndsOfBlocks: generated blocks must not start or end with
// an empty line. Templates easily add one, and gofmt does not remove it.
func TestNoEmptyLineAtTheEndsOfBlocks(t *testing.T) {
	stray := regexp.MustCompile(`(?m)^.*[{(]\n\n.*$|^.*\n\n\t*[})].*$`)
	var archive txtar.Archive
	for number := range 100 {
		s := randomschema.New(randomschema.DefaultSeed, number)
		archive.Files = append(archive.Files, txtar.File{Name: s.Name + ".json", Data: s.Text})
	}
	set := modeltest.Set(t, &archive)

	for _, f := range generate(t, set, BothSides) {
		for _, found := range stray.FindAllString(string(f.Content), -1) {
			t.Errorf("%s:\n%s", f.Name, found)
		}
	}
}

func TestEmptyLinesBetweenSteps(t *testing.T) {
	const (
		name  = `{"name": "Name", "type": "string", "versions": "0+"}`
		note  = `{"name": "Note", "type": "string", "versions": "0+"}`
		id    = `{"name": "Id", "type": "int32", "versions": "0+"}`
		epoch = `{"name": "Epoch", "type": "int32", "versions": "0+"}`
		items = `{"name": "Items", "type": "[]Item", "versions": "0+", "fields": [` + name + `]}`
	)
	fromVersion1 := func(field string) string { return strings.ReplaceAll(field, "0+", "1+") }

	for _, test := range []struct {
		name   string
		fields []string
		method string
		want   []string // the first line of each paragraph
	}{
		{
			name:   "short steps stay together",
			fields: []string{id, name, note},
			method: "encode",
			want:   []string{"b = codec.AppendInt32(b, m.Id)"},
		},
		{
			name:   "a run stands alone",
			fields: []string{name, id, epoch},
			method: "encode",
			want: []string{
				`b = append(e.ClassicStringLen(b, len(m.Name), "Name"), m.Name...)`,
				"b = codec.Extend(b, 8)",
				"return b",
			},
		},
		{
			name:   "a run that is read with calls is short",
			fields: []string{id, epoch, name},
			method: "decode",
			want:   []string{`m.Id, i = d.Int32(b, i, "Id")`},
		},
		{
			name:   "an array of structs stands alone",
			fields: []string{id, items},
			method: "encode",
			want: []string{
				"b = codec.AppendInt32(b, m.Id)",
				"b = codec.AppendClassicLen(b, len(m.Items))",
				"return b",
			},
		},
		{
			name:   "so does the if statement around it",
			fields: []string{id, fromVersion1(items)},
			method: "decode",
			want:   []string{`m.Id, i = d.Int32(b, i, "Id")`, "if version >= 1 {", "return i"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			set := modeltest.Set(t, txtar.Parse([]byte(`-- Job.json --
{"type": "data", "name": "Job", "validVersions": "0-1", "flexibleVersions": "none",
 "fields": [`+strings.Join(test.fields, ",")+"]}")))

			source := string(generate(t, set, BothSides)[0].Content)

			if diff := cmp.Diff(test.want, paragraphStarts(source, "(m *Job) "+test.method+"(")); diff != "" {
				t.Errorf("-want +got:\n%s\n%s", diff, source)
			}
		})
	}
}

// paragraphStarts returns the first line of each paragraph in the function whose declaration contains the text.
func paragraphStarts(source, declaration string) []string {
	_, body, _ := strings.Cut(source, declaration)
	_, body, _ = strings.Cut(body, "\n")
	body, _, _ = strings.Cut(body, "\n}\n")

	var starts []string
	for paragraph := range strings.SplitSeq(body, "\n\n") {
		first, _, _ := strings.Cut(paragraph, "\n")
		starts = append(starts, strings.TrimSpace(first))
	}
	return starts
}
