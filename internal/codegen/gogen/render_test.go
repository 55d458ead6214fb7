package gogen

import (
	"strings"
	"testing"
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
