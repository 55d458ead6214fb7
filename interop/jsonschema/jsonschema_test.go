// Package jsonschema tests the output of "kgen lint -json-schema" with a real validator.
package jsonschema

import (
	"encoding/json"
	"io/fs"
	"maps"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/testing/randomschema"
	"github.com/kgen-go/kgen/schemas"
)

func TestAcceptsValidSchemas(t *testing.T) {
	validator := compile(t)
	texts := map[string][]byte{}
	names, err := fs.Glob(schemas.FS(), "*/*.json")
	if len(names) == 0 {
		t.Fatalf("found no built-in schemas (%v)", err)
	}
	for _, name := range names {
		texts[name], err = fs.ReadFile(schemas.FS(), name)
		check(t, err)
	}
	for number := range 500 {
		random := randomschema.New(randomschema.DefaultSeed, number)
		texts[random.Name] = random.Text
	}

	for name, text := range texts {
		if err := validator.Validate(plain(parse(t, text).Root)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// sample has every key. As in kgen, null stands for a missing one.
const sample = `{ "apiKey": 1, "type": "request", "name": "ARequest", "listeners": null, "validVersions": "0-1",
  "flexibleVersions": "0+", "deprecatedVersions": null, "headerVersions": null, "latestVersionUnstable": null,
  "fields": [
    { "name": "Text", "type": "string", "versions": "0+", "nullableVersions": null, "flexibleVersions": null,
      "default": "", "ignorable": null, "mapKey": null, "zeroCopy": null, "entityType": null, "about": null },
    { "name": "Tagged", "type": "Box", "taggedVersions": "1+", "tag": 0 }
  ],
  "commonStructs": [{ "name": "Box", "versions": "0+", "deprecatedVersions": null, "fields": [] }] }`

// Whichever key gets whichever value, the validator may object only if kgen does.
func TestAcceptsLooseValues(t *testing.T) {
	validator := compile(t)
	message := plain(parse(t, []byte(sample)).Root).(map[string]any)
	fields, structs := message["fields"].([]any), message["commonStructs"].([]any)
	values := []any{
		"True", "TRUE", "False", "FALSE", 1, map[string]any{"0+": 2},
		nil, true, "false", 0, -1, 1.5, "0", "+0", "", " ", "none", " 1+ ", "00-01", "0-32767", " [] int8 ", "records",
		"broker", "unknown", []any{}, map[string]any{"0+": "2"}, map[string]any{"name": "A", "type": "bool", "versions": 0},
	}

	accepted := 0
	for _, object := range []any{message, fields[0], fields[1], structs[0]} {
		object := object.(map[string]any)
		for key, original := range maps.Clone(object) {
			for _, value := range values {
				object[key] = value
				text, err := json.Marshal(message)
				check(t, err)
				_, diagnostics := schemacheck.Build([]*schema.File{parse(t, text)}, schemacheck.Options{Partial: true})
				if len(diagnostics) > 0 {
					continue
				}

				accepted++
				if err := validator.Validate(message); err != nil {
					t.Errorf("kgen accepts %#v for %s, but: %v", value, key, err)
				}
			}
			object[key] = original
		}
	}
	if accepted < 100 {
		t.Errorf("kgen accepts only %d variants of the sample, want 100 or more", accepted)
	}
}

func TestRejectsCommonErrors(t *testing.T) {
	validator := compile(t)
	check(t, validator.Validate(plain(parse(t, []byte(sample)).Root)))

	tests := []struct{ name, old, new string }{
		{"missing key", `"validVersions": "0-1",`, ``},
		{"unknown field key", `"mapKey"`, `"mapkey"`},
		{"unknown message key", `"listeners"`, `"listener"`},
		{"unknown struct key", `"fields": []`, `"field": []`},
		{"listener", `"listeners": null`, `"listeners": ["brokers"]`},
		{"entity type", `"entityType": null`, `"entityType": "topic"`},
		{"field type", `"string"`, `"int23"`},
		{"integer without a size", `"string"`, `"int"`},
		{"range without an end", `"versions": "0+"`, `"versions": "1-"`},
		{"field name", `"Text"`, `"wait_ms"`},
		{"open validVersions", `"0-1"`, `"0+"`},
		{"closed taggedVersions", `"1+"`, `"1-2"`},
		{"flag", `"ignorable": null`, `"ignorable": "yes"`},
		{"empty flag", `"ignorable": null`, `"ignorable": ""`},
		{"number as a flag", `"ignorable": null`, `"ignorable": 2`},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			file := parse(t, []byte(strings.Replace(sample, test.old, test.new, 1)))

			if validator.Validate(plain(file.Root)) == nil {
				t.Errorf("the validator accepts %#q in place of %#q", test.new, test.old)
			}
		})
	}
}

// compile also checks the JSON Schema against the validator's built-in copy of draft 7.
func compile(t *testing.T) *jsonschema.Schema {
	t.Helper()
	document, err := jsonschema.UnmarshalJSON(strings.NewReader(schemacheck.JSONSchema))
	check(t, err)
	compiler := jsonschema.NewCompiler()
	check(t, compiler.AddResource("urn:kgen:schema", document))
	validator, err := compiler.Compile("urn:kgen:schema")
	check(t, err)
	return validator
}

func parse(t *testing.T, text []byte) *schema.File {
	t.Helper()
	file, diagnostics := schema.Parse("ARequest.json", "ARequest.json", text)
	if file == nil {
		t.Fatal(diagnostics)
	}
	return file
}

// plain converts a syntax tree to the types of encoding/json, which cannot read comments.
func plain(v *schema.Value) any {
	switch v.Kind {
	case schema.Object:
		members := map[string]any{}
		for _, member := range v.Members {
			members[member.Key] = plain(member.Value)
		}
		return members
	case schema.Array:
		items := []any{}
		for _, item := range v.Items {
			items = append(items, plain(item))
		}
		return items
	case schema.String:
		return v.Text
	case schema.Number:
		return json.Number(v.Text)
	case schema.Bool:
		return v.Text == "true"
	}
	return nil
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
