package main

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestLooseValuesGiveTheSameResults(t *testing.T) {
	t.Parallel()
	const request = `{"apiKey": 9000, "type": "request", "name": "PutRequest", "validVersions": "0-1", "flexibleVersions": "none",
		"latestVersionUnstable": YES,
		"headerVersions": {"0": ONE,
			"1+": TWO},
		"fields": [{"name": "Items", "type": "[]Item", "versions": "0+", "fields": [
			{"name": "Id", "type": "int32", "versions": "0+", "mapKey": YES},
			{"name": "Size", "type": "int32", "versions": "0+", "mapKey": NO},
			{"name": "Data", "type": "bytes", "versions": "1+", "ignorable": YES,
				"zeroCopy": YES},
			{"name": "Hint", "type": "string", "versions": "1+", "ignorable": NO,
				"zeroCopy": NO}]}]}`
	const response = `{"apiKey": 9000, "type": "response", "name": "PutResponse", "validVersions": "0-1", "flexibleVersions": "none",
		"latestVersionUnstable": NO,
		"fields": [{"name": "ErrorCode", "type": "int16", "versions": "0+"}]}`

	write := func(t *testing.T, dir string, values *strings.Replacer) {
		writeFile(t, filepath.Join(dir, "PutRequest.json"), values.Replace(request))
		writeFile(t, filepath.Join(dir, "PutResponse.json"), values.Replace(response))
	}
	clean := strings.NewReplacer("YES", "true", "NO", "false", "ONE", `"1"`, "TWO", `"2"`)

	// results returns the output of each command, and the generated files.
	results := func(t *testing.T, values *strings.Replacer) map[string]any {
		dir := t.TempDir()
		write(t, filepath.Join(dir, "clean"), clean)
		write(t, filepath.Join(dir, "typed"), values)

		kgen(t, dir, "lint", "typed")
		kgen(t, dir, "generate", "-schemas", "typed,embedded:headers", "-out", "direct")
		kgen(t, dir, "generate", "-schemas", "clean,embedded:headers", "-overlay", "typed", "-out", "overlaid")
		return map[string]any{
			"model":    outputIn(t, dir, "model", "-schemas", "typed"),
			"compare":  outputIn(t, dir, "compare", "clean", "typed"),
			"generate": readFiles(t, filepath.Join(dir, "direct")),
			"overlay":  readFiles(t, filepath.Join(dir, "overlaid")),
		}
	}
	want := results(t, clean)

	for name, flag := range map[string]struct{ yes, no string }{
		"capitalized": {`"True"`, `"False"`},
		"upper_case":  {`"TRUE"`, `"FALSE"`},
		"numbers":     {"1", "0"},
	} {
		t.Run(name, func(t *testing.T) {
			got := results(t, strings.NewReplacer("YES", flag.yes, "NO", flag.no, "ONE", "1", "TWO", "2"))

			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("results (-clean +loose):\n%s", diff)
			}
		})
	}
}
