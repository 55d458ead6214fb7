package gogen

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"
)

// codecOf returns the generated code for the one message in schema, from its Encode method on.
func codecOf(t *testing.T, schema string) string {
	t.Helper()
	archive := &txtar.Archive{Files: []txtar.File{{Name: "Message.json", Data: []byte(schema)}}}
	_, code, found := strings.Cut(string(generate(t, buildSet(t, archive), BothSides)[0].Content), ") Encode(")
	if !found {
		t.Fatal("no Encode method")
	}
	return code
}

func TestCodecDoesNotDependOnName(t *testing.T) {
	for api, kind := range map[string]string{
		"Produce":       "Request",
		"Fetch":         "Response",
		"Heartbeat":     "Request",
		"ShareFetch":    "Request",
		"DeleteRecords": "Request",
	} {
		schema, err := os.ReadFile("../../../schemas/kafka/" + api + kind + ".json")
		if err != nil {
			t.Fatal(err)
		}

		// Private names start in lower case, and gofmt's line breaks depend on the length.
		from, to := api[1:], api[1:len(api)-1]+"q"
		renamed := codecOf(t, strings.ReplaceAll(string(schema), from, to))
		if diff := cmp.Diff(codecOf(t, string(schema)), strings.ReplaceAll(renamed, to, from)); diff != "" {
			t.Errorf("%s%s (-original +renamed):\n%s", api, kind, diff)
		}
	}
}

// The name of a single topic gets its own allocation only if no other string would need a second one.
func TestHintForLastName(t *testing.T) {
	const (
		format = `{ "type": "data", "name": "Topics", "validVersions": "0-1", "flexibleVersions": "0+", "fields": [ %s
  { "name": "List", "type": "[]Topic", "versions": "0+", "fields": [
    { "name": "Name", "type": "string", "versions": "0" },
    { "name": "Partitions", "type": "[]Partition", "versions": "0+", "fields": [
      %s { "name": "Index", "type": "int32", "versions": "0+" } ] } ] },
  %s { "name": "Last", "type": "bool", "versions": "0+" } ] }`
		text = `{ "name": "Text", "type": "string", "versions": "0+" },`
	)

	for name, test := range map[string]struct {
		before, inside, after string
		want                  bool
	}{
		"only string":         {want: true},
		"string before":       {before: text, want: true},
		"string inside":       {inside: text},
		"string after":        {after: text},
		"strings after":       {after: `{ "name": "Texts", "type": "[]string", "versions": "0+" },`},
		"in another version":  {after: `{ "name": "Text", "type": "string", "versions": "1+" },`, want: true},
		"tagged string first": {before: `{ "name": "Text", "type": "string", "versions": "0+", "tag": 0, "taggedVersions": "0+" },`},
	} {
		code := codecOf(t, fmt.Sprintf(format, test.before, test.inside, test.after))
		if got := strings.Contains(code, "ExpectTopics"); got != test.want {
			t.Errorf("%s: calls ExpectTopics = %v, want %v", name, got, test.want)
		}
	}
}
