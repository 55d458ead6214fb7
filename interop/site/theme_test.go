package site_test

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// preferScheme makes the system light or dark.
func (b *browser) preferScheme(t *testing.T, scheme string) {
	t.Helper()
	call(t, b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}},
	})
}

// chooseTheme chooses a theme in the menu of a page of the manual, and waits for its stylesheets.
func (b *browser) chooseTheme(t *testing.T, theme string) {
	t.Helper()
	b.run(t,
		chromedp.Evaluate[chromedp.Void](`document.getElementById("mdbook-theme-`+theme+`").click()`),
		chromedp.Poll[chromedp.Void](`[...document.querySelectorAll("link[rel=stylesheet]")].every(e => e.disabled || e.sheet)`,
			chromedp.WithPollingTimeout(patience)))
}

// checkContrast checks that the visible elements that match a selector have WCAG's contrast for text.
func checkContrast(t *testing.T, b *browser, selector string) {
	t.Helper()
	if eval[int](t, b, shown(selector)+".length") == 0 {
		t.Fatalf("nothing matches %s", selector)
	}

	faint := eval[[]string](t, b, `(() => {
		for (const animation of document.getAnimations()) animation.finish();
		const luminance = (color) => {
			const [r, g, b] = color.match(/[\d.]+/g).map(v => v / 255)
				.map(v => v <= 0.04045 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4);
			return 0.2126 * r + 0.7152 * g + 0.0722 * b;
		};
		const ground = (e) => {
			const color = getComputedStyle(e).backgroundColor;
			return color === "rgba(0, 0, 0, 0)" ? ground(e.parentElement) : color;
		};
		return [...new Set(`+shown(selector)+`.flatMap(e => {
			const colors = [getComputedStyle(e).color, ground(e)], [a, b] = colors.map(c => luminance(c) + 0.05);
			const ratio = Math.max(a / b, b / a);
			return ratio >= 4.5 ? [] : [colors.join(" on ") + " has " + ratio.toFixed(2)];
		}))];
	})()`)
	if len(faint) > 0 {
		t.Errorf("%s needs a contrast of 4.5, but %q", selector, faint)
	}
}

// Each theme must be legible, and reach the pages of the protocol, even if the system prefers the opposite.
func TestThemes(t *testing.T) {
	b := openManual(t)

	for _, c := range []struct{ theme, system, want string }{
		{"light", "dark", "light"},
		{"rust", "dark", "light"},
		{"ayu", "light", "dark"},
		{"coal", "light", "dark"},
		{"navy", "light", "dark"},
		{"default_theme", "light", "light"},
	} {
		t.Run(c.theme, func(t *testing.T) {
			b.preferScheme(t, c.system)
			b.goTo(t, "docs/tutorial.html")

			b.chooseTheme(t, c.theme)

			checkContrast(t, b, "main a, main a code")
			checkContrast(t, b, "#mdbook-sidebar a")
			checkContrast(t, b, ".hljs-addition, .hljs-deletion")

			b.searchManual(t, "tenants")
			checkContrast(t, b, "#mdbook-searchresults-header")

			b.goTo(t, "protocol/DeleteRecords.html")
			background := eval[string](t, b, "getComputedStyle(document.body).backgroundColor")
			if isLight := background == "rgb(255, 255, 255)"; isLight != (c.want == "light") {
				t.Errorf("the page of an API has the background %s, want a %s one", background, c.want)
			}
			checkContrast(t, b, "a")
		})
	}
	b.checkPages(t)
}
