package gotype

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/testing/modeltest"
)

// TestNameClashes: names that would be declared twice in the package must be
// reported, with the position of the first declaration if that is in a schema.
// Each type also declares its constructor.
func TestNameClashes(t *testing.T) {
	data := func(name, fields string) string {
		return fmt.Sprintf(`-- %s.json --
{ "type": "data", "name": %q, "validVersions": "0", "flexibleVersions": "none", "fields": [%s] }
`, name, name, fields)
	}
	api := func(kind string) string {
		return fmt.Sprintf(`-- Ping%s.json --
{ "name": "Ping%s", "type": %q, "apiKey": 1, "validVersions": "0", "flexibleVersions": "none", "fields": [] }
`, kind, kind, strings.ToLower(kind))
	}

	const removedRequest = `-- PingRequest.json --
{ "name": "PingRequest", "type": "request", "apiKey": 1, "validVersions": "none" }
`
	item := `{ "name": "Items", "type": "[]Item", "versions": "0", ` +
		`"fields": [ { "name": "N", "type": "int8", "versions": "0" } ] }`
	for _, test := range []struct {
		schemas string
		want    []string
	}{
		{data("Orders", ""), nil},
		{data("Keys", ""),
			[]string{"Keys.json:1:27: Go name Keys of message Keys is already used by registry.go [go-name-clash]"}},
		{data("Message", ""),
			[]string{"Message.json:1:27: Go name NewMessage of message Message is already used by registry.go [go-name-clash]"}},
		{data("Pair", item) + data("PairItem", ""),
			[]string{"PairItem.json:1:27: Go name PairItem of message PairItem is already used by struct Item of Pair " +
				"(declared at Pair.json:1:123) [go-name-clash]"}},
		{data("NewPair", "") + data("Pair", ""),
			[]string{"Pair.json:1:27: Go name NewPair of message Pair is already used by message NewPair " +
				"(declared at NewPair.json:1:27) [go-name-clash]"}},
		{data("KeyPing", "") + api("Request") + api("Response"),
			[]string{"PingRequest.json:1:11: Go name KeyPing of the API key of PingRequest is already used by message KeyPing " +
				"(declared at KeyPing.json:1:27) [go-name-clash]"}},
		{"-- Keys.json --\n{ \"type\": \"data\", \"name\": \"Keys\", \"validVersions\": \"none\" }\n", nil}, // no code is generated for it
		{data("KeyPing", "") + removedRequest,
			[]string{"PingRequest.json:1:11: Go name KeyPing of the API key of PingRequest is already used by message KeyPing " +
				"(declared at KeyPing.json:1:27) [go-name-clash]"}},
		{data("AB", "") + data("Ab", ""),
			[]string{"Ab.json:1:27: file ab.go of message Ab is already used by message AB [go-file-clash]"}},
		{data("Doc", ""),
			[]string{"Doc.json:1:27: file doc.go of message Doc is already used by the package documentation [go-file-clash]"}},
		{data("Registry", ""),
			[]string{"Registry.json:1:27: file registry.go of message Registry is already used by the registry [go-file-clash]"}},
		{data("Facts", ""),
			[]string{"Facts.json:1:27: file facts.go of message Facts is already used by the schema metadata [go-file-clash]"}},
	} {
		var got []string
		for _, f := range CheckNames(modeltest.Set(t, txtar.Parse([]byte(test.schemas)))) {
			got = append(got, f.String())
		}
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("-want +got:\n%s", diff)
		}
	}
}
