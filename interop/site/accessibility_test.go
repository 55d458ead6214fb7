package site_test

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// styleOf returns a computed property of the first visible element that matches a selector.
func styleOf(t *testing.T, b *browser, selector, property string) string {
	t.Helper()
	return eval[string](t, b, "getComputedStyle("+shown(selector)+"[0])."+property)
}

// What a background says must survive a contrast theme, a printer and color blindness.
func TestMeaningfulColors(t *testing.T) {
	b := open(t)
	call(t, b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "forced-colors", Value: "active"}},
	})
	b.goTo(t, "DeleteRecords.html")

	b.hover(t, shown(".bytes b")+"[0]")

	ground := eval[string](t, b, "getComputedStyle(document.body).backgroundColor")
	for _, selector := range []string{".bytes .on", ".tree .on", ".bytes .c-rpc-header", ".legend span", "[aria-current]"} {
		if styleOf(t, b, selector, "backgroundColor") == ground {
			t.Errorf("with forced colors, %s has the background of the page", selector)
		}
		if styleOf(t, b, selector, "printColorAdjust") != "exact" {
			t.Errorf("%s is printed without its background", selector)
		}
	}
	if styleOf(t, b, ".bytes .c-tagged-fields", "textDecorationLine") == "none" {
		t.Error("only the color distinguishes tagged fields")
	}
	b.checkPages(t)
}

// On a phone, only the table of versions may scroll sideways, and the keyboard must reach it.
func TestSidewaysScrolling(t *testing.T) {
	b := open(t)
	b.run(t, chromedp.EmulateViewport(375, 667))
	b.goTo(t, "Fetch.html")

	b.run(t, chromedp.Evaluate[chromedp.Void](`document.querySelector("details").open = true`))

	wide := eval[[]string](t, b, shown("pre, .wide")+`
		.filter(e => e.scrollWidth > e.clientWidth && !e.matches("[tabindex]:has(.matrix)"))
		.map(e => e.id || e.firstChild.className)`)
	if len(wide) > 0 {
		t.Errorf("these parts scroll sideways: %q", wide)
	}
	b.checkPages(t)
}

// On a phone, "Response:" must stay on the line of its links.
func TestSectionLabels(t *testing.T) {
	b := open(t)
	b.run(t, chromedp.EmulateViewport(375, 667))

	b.goTo(t, "DeleteRecords.html")

	if eval[bool](t, b, shown(".sections span")+".some(e => e.getClientRects().length > 1)") {
		t.Error("the links of a message are split across lines")
	}
	b.checkPages(t)
}

// Paper is white, even if the reader prefers dark colors.
func TestPrintsInLightColors(t *testing.T) {
	b := open(t)
	call(t, b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Media:    "print",
		Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: "dark"}},
	})

	b.goTo(t, "DeleteRecords.html")

	if got := eval[string](t, b, "getComputedStyle(document.body).backgroundColor"); got != "rgb(255, 255, 255)" {
		t.Errorf("the page has the colors for a background of %s, want white", got)
	}
	b.checkPages(t)
}
