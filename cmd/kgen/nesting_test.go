package main

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
)

// nestedStructs returns the fields and common structs of a message with 2^60 paths to its innermost struct,
// because each struct has two fields of the next. typ is the format of their type, given its name, and
// versions are those of the field Root.
func nestedStructs(typ, versions string) string {
	const depth = 60
	var structs []string
	for i := range depth {
		next := fmt.Sprintf(typ, fmt.Sprint("S", i+1))
		if i == depth-1 {
			next = `"int8"`
		}
		structs = append(structs, fmt.Sprintf(`{"name": "S%d", "versions": "0+", "fields": [
			{"name": "A", "type": %[2]s, "versions": "0+"}, {"name": "B", "type": %[2]s, "versions": "0+"}]}`, i, next))
	}

	return fmt.Sprintf(`"commonStructs": [%s], "fields": [
		{"name": "Name", "type": "string", "versions": "0+"},
		{"name": "Root", "type": "S0", "versions": %q},
		{"name": "Roots", "type": "[]S0", "versions": "0+"}]`, strings.Join(structs, ","), versions)
}

// A walk that follows every path instead of remembering the structs that it has visited never ends here.
func TestCommonStructsAreNotRevisited(t *testing.T) {
	for name, test := range map[string]struct{ typ, flexible string }{
		"arrays":           {`"[]%s"`, "0+"},
		"structs":          {`"%s"`, "0+"},
		"classic structs":  {`"%s"`, "none"},
		"nullable structs": {`"%s", "nullableVersions": "0+"`, "0+"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			schema := filepath.Join(dir, "Tree.json")
			out := filepath.Join(dir, "wire")
			templates := filepath.Join(dir, "templates")
			writeFile(t, filepath.Join(templates, "message", "MESSAGE.md.tmpl"), "{{.Name}}\n")

			for _, step := range []struct{ valid, want string }{{"0-1", ""}, {"0-2", "Tree differs"}} {
				writeFile(t, schema, fmt.Sprintf(
					`{"type": "data", "name": "Tree", "validVersions": %q, "flexibleVersions": %q, %s}`,
					step.valid, test.flexible, nestedStructs(test.typ, "1+")))

				stdout, stderr, code := runHere("-schemas", schema, "-accept", "struct-expansion",
					"-templates", templates, "-out", out, "-report", "text")
				if code != 0 || !strings.Contains(stdout, step.want) {
					t.Fatalf("generating versions %s: exit code %d, want 0 and a report with %q\n%s%s",
						step.valid, code, step.want, stdout, stderr)
				}
			}
		})
	}

	t.Run("record keys", func(t *testing.T) {
		const format = `{%s, "name": "Tree%s", "validVersions": "0", "flexibleVersions": "none", %s}`
		from, to, fields := t.TempDir(), t.TempDir(), nestedStructs(`"[]%s"`, "0+")
		for _, part := range []string{"Key", "Value"} {
			file, record := "Tree"+part+".json", `"apiKey": 0, "type": "coordinator-`+strings.ToLower(part)+`"`
			writeFile(t, filepath.Join(from, file), fmt.Sprintf(format, `"type": "data"`, part, fields))
			writeFile(t, filepath.Join(to, file), fmt.Sprintf(format, record, part, fields))
		}

		stdout, stderr, code := runHere("compare", "-accept", "struct-expansion", "-breaking", "wire", from, to)
		if code != 0 {
			t.Errorf("kgen compare: exit code %d, want 0\n%s%s", code, stdout, stderr)
		}
	})
}

// runHere runs kgen within the test and returns its output and exit code.
func runHere(args ...string) (stdout, stderr string, code int) {
	var out, err strings.Builder
	code = run(args, strings.NewReader(""), &out, &err)
	return out.String(), err.String(), code
}
