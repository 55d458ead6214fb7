package main

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/cmd/internal/clitest"
)

const linesSchema = `{"type": "data", "name": "Note", "validVersions": "0", "flexibleVersions": "none",
	"fields": [{"name": "Lines", "type": "[]string", "versions": "0+"}]}`

func TestJSONErrorsNameTheCharacter(t *testing.T) {
	t.Parallel()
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
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			clitest.WriteFile(t, filepath.Join(dir, "Note.json"), linesSchema)
			clitest.WriteFile(t, filepath.Join(dir, tt.file), tt.text)

			got := clitest.OutputIn(t, dir, append(strings.Fields(tt.args), tt.file)...)

			if !strings.Contains(got, tt.want) {
				t.Errorf("got %q, want it to contain %q", got, tt.want)
			}
		})
	}
}

func TestJSONErrorsNameTheLine(t *testing.T) {
	t.Parallel()
	const envelope = `{"message": "Note", "version": 0, "parts": "body", "body": `

	// Each text has its mistake on line 2.
	mistakes := map[string]string{
		"unclosed_string":   "{\"lines\": [\n\"a,\n\"b\"]}",
		"unclosed_key":      "{\n\"lines: [\n]}",
		"windows_line_ends": "{\"lines\": [\r\n\"a,\r\n\"b\"]}",
		"last_backslash":    "{\"lines\": [\n\"a\\\n\"]}",
		"short_escape":      "{\"lines\": [\n\"C:\\u\"\n,\n\"b\"]}",
		"short_literal":     "{\"lines\":\nnul\n}",
		"first_character":   "{\"lines\": [\n'a']}",
		"truncated":         "{\"lines\": [\n\"a\"\n\n",
		"truncated_string":  "{\"lines\": [\n\"a",
	}
	commands := map[string]struct{ args, prefix, want string }{
		"envelope":        {"encode -schemas Note.json", envelope, "line 2: "},
		"second_envelope": {"encode -schemas Note.json", envelope + "{\"lines\": []}}\n" + envelope, "line 3: "},
		"body":            {"encode -schemas Note.json -message Note", "", "line 2: "},
		"value":           {"layout -schemas Note.json Note -value", "", "line 2: "},
	}
	for name, command := range commands {
		for mistake, text := range mistakes {
			t.Run(name+"/"+mistake, func(t *testing.T) {
				dir := t.TempDir()
				clitest.WriteFile(t, filepath.Join(dir, "Note.json"), linesSchema)
				clitest.WriteFile(t, filepath.Join(dir, "in"), command.prefix+text)

				got := clitest.OutputIn(t, dir, append(strings.Fields(command.args), "in")...)

				if !strings.Contains(got, command.want) {
					t.Errorf("got %q, want it to contain %q", got, command.want)
				}
			})
		}
	}
}
