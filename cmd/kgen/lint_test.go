package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The lint command that the guide recommends for CI must reject half of a new version.
func TestGuideLintsIncompleteVersions(t *testing.T) {
	guide, err := os.ReadFile("../../docs/guide/schemas.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(guide), "## Change a protocol safely")
	command := regexp.MustCompile(`(?m)^go tool kgen (lint .*) schemas\r?$`).FindStringSubmatch(section)
	if command == nil {
		t.Fatal(`docs/guide/schemas.md has no lint command under "Change a protocol safely"`)
	}

	const schema = `{"apiKey": 1000, "type": %q, "name": "Put%s", "validVersions": %q, "flexibleVersions": "0+",
		"fields": [{"name": "Key", "type": "string", "versions": %q}]}`
	for name, test := range map[string]struct {
		request, response, field string // versions
		want                     int
	}{
		"a complete version":       {"0-1", "0-1", "1+", 0},
		"only the request has it":  {"0-1", "0", "0+", 1},
		"only the response has it": {"0", "0-1", "0+", 1},
		"only a field has it":      {"0", "0", "1+", 1},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			for kind, versions := range map[string]string{"Request": test.request, "Response": test.response} {
				text := fmt.Sprintf(schema, strings.ToLower(kind), kind, versions, test.field)
				if err := os.WriteFile(filepath.Join(dir, "Put"+kind+".json"), []byte(text), 0o644); err != nil {
					t.Fatal(err)
				}
			}

			var out strings.Builder
			if got := run(append(strings.Fields(command[1]), dir), nil, &out, &out); got != test.want {
				t.Errorf("kgen %s exits with %d, want %d; output:\n%s", command[1], got, test.want, &out)
			}
		})
	}
}

func TestLintNamesAnInvisibleCharacter(t *testing.T) {
	dir := t.TempDir()
	writeTree(t, dir, map[string]string{"Note.json": "{\ufe0f}"})

	got := outputIn(t, dir, "lint", "Note.json")

	if want := `found '\ufe0f'`; !strings.Contains(got, want) {
		t.Errorf("got %q, want it to contain %q", got, want)
	}
}
