package main

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestJSONErrorsNameTheCharacter(t *testing.T) {
	t.Parallel()
	const schema = `{"type": "data", "name": "Note", "validVersions": "0", "flexibleVersions": "none",
		"fields": [{"name": "Lines", "type": "[]string", "versions": "0+"}]}`
	const envelope = `{"message": "Note", "version": 0, "parts": "body", "body": {"lines": ["€"]}}`

	for name, tt := range map[string]struct{ args, file, text, want string }{
		"body": {
			args: "encode -schemas Note.json -message Note",
			file: "in",
			text: "{\"lines\": [\"€\",\n„b“]}",
			want: "Note v0: line 2: Lines[1]: invalid character '„' ",
		},
		"after_body": {
			args: "encode -schemas Note.json -message Note",
			file: "in",
			text: "{\"lines\": []}\u200b",
			want: `invalid character '\u200b' `,
		},
		"second_envelope": {
			args: "encode -schemas Note.json",
			file: "in",
			text: "\ufeff" + envelope + "\n\ufeff" + envelope,
			want: `line 2: invalid character '\ufeff' `,
		},
		"value": {
			args: "layout -schemas Note.json Note -value",
			file: "in",
			text: `{"lines"： []}`,
			want: "invalid character '：' ",
		},
		"file_of_broker": {
			args: "decode -log",
			file: "quorum-state",
			text: "{\"clusterId\":\"€\",\"leaderId\":–1}",
			want: "invalid JSON: invalid character '–' ",
		},
		"schema": {
			args: "lint",
			file: "Other.json",
			text: "{\ufe0f}",
			want: `found '\ufe0f'`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			writeFile(t, filepath.Join(dir, "Note.json"), schema)
			writeFile(t, filepath.Join(dir, tt.file), tt.text)

			got := outputIn(t, dir, append(strings.Fields(tt.args), tt.file)...)

			if !strings.Contains(got, tt.want) {
				t.Errorf("got %q, want it to contain %q", got, tt.want)
			}
		})
	}
}
