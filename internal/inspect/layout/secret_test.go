package layout_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/text/secret"
)

// hiddenFields returns the names of the nodes whose values are redacted.
func hiddenFields(n *layout.Node) (names []string) {
	if n.Value == secret.Placeholder {
		names = append(names, n.Name)
	}
	for _, child := range n.Children {
		names = append(names, hiddenFields(child)...)
	}
	return names
}

// A wrong length can move a secret into another field, and may show only as bytes that are left over.
func TestMalformedMessageHidesAllStringsIfItMayHoldASecret(t *testing.T) {
	const (
		resource = "\x00\x00\x00\x01" + "\x02" + "\x00\x06orders"               // one resource, a topic
		config   = "\x00\x00\x00\x01" + "\x00\x0cretention.ms" + "\x00\x041000" // one configuration
		alter    = resource + config + "\x00"                                   // ValidateOnly
		groups   = "\x00\x00\x00\x01" + "\x00\x07billing"
	)
	all := []string{"ResourceName", "Name", "Value"}

	for name, test := range map[string]struct {
		message, body string
		want          []string
	}{
		"well formed":              {"AlterConfigsRequest", alter, nil},
		"a trailing byte":          {"AlterConfigsRequest", alter + "\x00", all},
		"truncated":                {"AlterConfigsRequest", resource + config, all},
		"no secret, trailing byte": {"DeleteGroupsRequest", groups + "\x00", nil},
	} {
		t.Run(name, func(t *testing.T) {
			catalog := embedded(t)

			d, err := catalog.Decode([]byte(test.body), find(t, catalog, test.message), 0, layout.BodyOnly, layout.Options{HideSecrets: true})
			if err != nil {
				t.Fatal(err)
			}

			got := slices.DeleteFunc(hiddenFields(d.Root), func(name string) bool { return name == "unread" })
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("hidden fields (-want +got):\n%s", diff)
			}
		})
	}
}
