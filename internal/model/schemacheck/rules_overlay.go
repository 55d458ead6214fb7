package schemacheck

import (
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/overlay"
	"github.com/kgen-go/kgen/internal/schema"
)

// The IDs of the rules that a stale overlay violates.
const (
	RuleOverlayBehind = "overlay-behind"
	RulePairVersions  = "pair-valid-versions"
)

// overlayRules returns the rules against schemas that are valid alone, but lag behind another one.
func overlayRules() []Rule {
	return []Rule{
		{
			ID: RuleOverlayBehind, Accepted: ByName, message: checkOverlayBehind,
			Purpose: "An overlay must have the highest version and the fields of the schema that it replaces.",
		},
		{
			ID: RulePairVersions, Accepted: ByName, set: checkPairValid,
			Purpose: "The request and the response of an API must have the same validVersions.",
		},
	}
}

// checkOverlayBehind reports each gap separately, so that a comment that allows one does not hide the next.
func checkOverlayBehind(c *checker, m *messageSpec) {
	for _, original := range c.options.Originals[m.file] {
		also := &schema.Related{Path: original.Path, Pos: original.Root.Pos, Note: "declared"}
		for _, gap := range overlay.Gaps(m.file, original, c.usedVersions(m)) {
			what := gap.Versions.Phrase()
			if gap.Field != "" {
				what = fieldPhrase(gap.Field)
			}
			c.reportAlso(gap.Pos, also, "the overlay lacks %s of the schema that it replaces", what)
		}
	}
}

// fieldPhrase names a missing field in a diagnostic. The name may be invalid.
func fieldPhrase(name string) string { return fmt.Sprintf("the field %q", name) }

func checkPairValid(c *checker, messages []*messageSpec) {
	eachPair(messages, func(request, response *messageSpec) {
		usedOf := func(m *messageSpec) model.Versions { return m.valid.Intersect(c.usedVersions(m)) }
		agree := request.valid.Versions == response.valid.Versions || usedOf(request) == usedOf(response)
		if agree || !c.isUsed(request) || !c.isUsed(response) {
			return
		}

		// Report the overlay, because the user can edit it, or else the message with the higher version.
		blamesResponse := response.valid.High > request.valid.High
		if c.isOverlay(request.file) != c.isOverlay(response.file) {
			blamesResponse = c.isOverlay(response.file)
		}
		m, other := request, response
		if blamesResponse {
			m, other = response, request
		}

		c.file = m.file
		c.reportAlso(m.valid.pos, positionIn(other, "declared", other.valid.pos),
			"%s has validVersions %s, but %s has %s", m, m.valid, other, other.valid)
	})
}

func (c *checker) isOverlay(file *schema.File) bool { return len(c.options.Originals[file]) > 0 }

// isUsed reports whether [Options.Only] selects the request or response m.
func (c *checker) isUsed(m *messageSpec) bool {
	only := c.options.Only
	return len(only) == 0 || slices.Contains(only, m.name.value) || slices.Contains(only, m.baseName())
}

// usedVersions returns the range to which [Options.Versions] limits m.
func (c *checker) usedVersions(m *messageSpec) model.Versions {
	for _, name := range []string{m.name.value, m.baseName()} {
		if versions, found := c.options.Versions[name]; found {
			return versions
		}
	}
	return model.Versions{Low: 0, High: model.MaxVersion}
}
