package gogen

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/model"
)

// boxesWithInk has bytes in a struct inside an array, and an array without bytes.
const boxesWithInk = `
	{"name": "Boxes", "type": "[]Box", "versions": "0+", "fields": [
		{"name": "Lid", "type": "Lid", "versions": "0+", "fields": [
			{"name": "Ink", "type": "bytes", "versions": "0+"}]},
		{"name": "Sides", "type": "[]Side", "versions": "0+", "fields": [
			{"name": "Width", "type": "int32", "versions": "0+"}]}]}`

// packRequest returns a set with a request that has the fields and common structs.
func packRequest(t *testing.T, fields string, common ...string) *model.Set {
	t.Helper()
	const archive = `-- PackRequest.json --
{"type": "request", "apiKey": 1000, "name": "PackRequest", "validVersions": "1", "flexibleVersions": "0+",
 "fields": [%s], "commonStructs": [%s]}
-- PackResponse.json --
{"type": "response", "apiKey": 1000, "name": "PackResponse", "validVersions": "1", "flexibleVersions": "0+", "fields": []}
`
	return buildSet(t, txtar.Parse(fmt.Appendf(nil, archive, fields, strings.Join(common, ","))))
}

func TestStructsWithDropInput(t *testing.T) {
	method := regexp.MustCompile(`(?m)^func \(m \*(\w+)\) dropInput\(`)
	pathToInk := []string{"PackRequest", "PackRequestBox", "PackRequestLid"}

	for _, test := range []struct {
		name   string
		fields string
		side   Side
		want   []string
	}{
		{name: "bytes inside an array", fields: boxesWithInk, want: pathToInk},
		{name: "side that decodes", fields: boxesWithInk, side: ServerSide, want: pathToInk},
		{name: "side that only encodes", fields: boxesWithInk, side: ClientSide},
		{
			name:   "array of bytes",
			fields: `{"name": "Keys", "type": "[]bytes", "versions": "0+"}`,
			want:   []string{"PackRequest"},
		},
		{
			name: "bytes outside arrays",
			fields: `{"name": "Names", "type": "[]string", "versions": "0+"},
				{"name": "Data", "type": "records", "versions": "0+"},
				{"name": "Lid", "type": "Lid", "versions": "0+", "fields": [
					{"name": "Ink", "type": "bytes", "versions": "0+"}]}`,
		},
		{
			name: "bytes in no valid version",
			fields: `{"name": "Boxes", "type": "[]Box", "versions": "0+", "fields": [
				{"name": "Size", "type": "int32", "versions": "0+"},
				{"name": "Ink", "type": "bytes", "versions": "0"}]}`,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			source := string(generate(t, packRequest(t, test.fields), test.side)[0].Content)

			var got []string
			for _, match := range method.FindAllStringSubmatch(source, -1) {
				got = append(got, match[1])
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("structs with dropInput (-want +got):\n%s", diff)
			}
			if called := strings.Contains(source, ".dropInput()"); called != (test.want != nil) {
				t.Errorf("the source calls dropInput: %t, want %t", called, !called)
			}
		})
	}
}

func TestDropInputSkipsFieldsInNoValidVersion(t *testing.T) {
	set := packRequest(t, `{"name": "Boxes", "type": "[]Box", "versions": "0+", "fields": [
		{"name": "Paint", "type": "bytes", "versions": "0+"},
		{"name": "Ink", "type": "bytes", "versions": "0"}]}`)

	source := string(generate(t, set, BothSides)[0].Content)

	method := regexp.MustCompile(`(?s)PackRequestBox\) dropInput\(.*?\n}`).FindString(source)
	if !strings.Contains(method, "m.Paint") || strings.Contains(method, "m.Ink") {
		t.Errorf("dropInput must clear only Paint:\n%s", method)
	}
}

// Each level has two arrays of the next, so 2^12 paths lead to the bytes.
func TestDropInputGrowsWithTheSchema(t *testing.T) {
	const levels = 12
	twoArrays := func(level int) string {
		return fmt.Sprintf(`{"name": "Left", "type": "[]Level%d", "versions": "0+"},
			{"name": "Right", "type": "[]Level%[1]d", "versions": "0+"}`, level)
	}
	var common []string
	for level := 1; level <= levels; level++ {
		fields := twoArrays(level + 1)
		if level == levels {
			fields = `{"name": "Ink", "type": "bytes", "versions": "0+"}`
		}
		common = append(common, fmt.Sprintf(`{"name": "Level%d", "versions": "0+", "fields": [%s]}`, level, fields))
	}

	source := string(generate(t, packRequest(t, twoArrays(1), common...), BothSides)[0].Content)

	if got := strings.Count(source, "list[j].dropInput()"); got != 2*levels {
		t.Errorf("the source has %d loops that call dropInput, want %d", got, 2*levels)
	}
}

// A released copy of "struct functions" does not declare the method, so nothing may call it.
func TestNoDropInputWithOverrides(t *testing.T) {
	for _, name := range []string{"struct functions", "decode body", "getters"} {
		t.Run(name, func(t *testing.T) {
			source := string(firstFile(t, packRequest(t, boxesWithInk), `{{define "`+name+`"}}{{end}}`))

			if strings.Contains(source, "dropInput") {
				t.Errorf("the source mentions dropInput:\n%s", source)
			}
		})
	}
}
