package schemacheck

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// JSONSchema must list the same words as the checker. interop/jsonschema tests what it accepts.
func TestJSONSchemaHasTheSameWords(t *testing.T) {
	fieldTypes := model.KindNames()
	for _, name := range model.KindNames() {
		if name != model.Records.String() {
			fieldTypes = append(fieldTypes, "[]"+name)
		}
	}

	const field = "definitions/field/properties"
	tests := []struct {
		name, path string
		want       []string
	}{
		{"message keys", "properties", append([]string{"$schema"}, messageKeys...)},
		{"struct keys", "definitions/struct/properties", structKeys},
		{"field keys", field, fieldKeys},
		{"message types", "properties/type/enum", messageTypes},
		{"listeners", "properties/listeners/items/enum", knownListeners},
		{"entity types", field + "/entityType/enum", append(sortedKeys(entityKinds), "unknown", "null")},
		{"suggested field types", field + "/type/examples", fieldTypes},
		{"accepted field types", field + "/type/pattern", model.KindNames()},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			got := jsonSchemaWords(t, test.path)

			if diff := cmp.Diff(slices.Sorted(slices.Values(test.want)), got); diff != "" {
				t.Errorf("update %s in jsonschema.json (-want +got):\n%s", test.path, diff)
			}
		})
	}
}

// jsonSchemaWords returns the keys of the object, the elements of the array or the words of the
// pattern at a path in JSONSchema, sorted.
func jsonSchemaWords(t *testing.T, path string) []string {
	t.Helper()
	file, diagnostics := schema.Parse("jsonschema.json", "jsonschema.json", []byte(JSONSchema))
	if len(diagnostics) > 0 {
		t.Fatal(diagnostics)
	}

	value := file.Root
	for key := range strings.SplitSeq(path, "/") {
		member := value.Member(key)
		if member == nil {
			t.Fatalf("jsonschema.json has no %s", path)
		}
		value = member.Value
	}

	words := regexp.MustCompile(`[a-z]{3,}\d*`).FindAllString(value.Text, -1)
	for _, member := range value.Members {
		words = append(words, member.Key)
	}
	for _, item := range value.Items {
		words = append(words, item.Text)
	}
	slices.Sort(words)
	return words
}
