package site_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// A link to a section must move the focus and add to the history, but keep the version.
func TestSectionLinks(t *testing.T) {
	b := open(t)
	b.goTo(t, "DeleteRecords.html#v1")
	entries := eval[int](t, b, "history.length")

	b.run(t,
		chromedp.Evaluate[chromedp.Void](`document.querySelector(".sections a").focus()`),
		chromedp.KeyEvent(kb.Enter))

	if id := eval[string](t, b, "document.activeElement.id"); id != "DeleteRecordsRequest-fields" {
		t.Errorf("the focus is on %q, want the heading of the fields", id)
	}
	if got := eval[int](t, b, "history.length"); got != entries+1 {
		t.Errorf("the history has %d entries, want %d", got, entries+1)
	}
	if id := eval[string](t, b, shown(".version")+"[0].id"); id != "v1" {
		t.Errorf("the page shows %s, want v1", id)
	}
	b.checkPages(t)
}

// The bytes must leave the shortcuts for Back and Forward to the browser.
func TestBrowserShortcuts(t *testing.T) {
	b := open(t)
	b.goTo(t, "DeleteRecords.html")

	for _, modifier := range []string{"altKey", "metaKey"} {
		event := `new KeyboardEvent("keydown", {key: "ArrowLeft", bubbles: true, cancelable: true, ` + modifier + `: true})`
		if !eval[bool](t, b, shown(".bytes b")+"[1].dispatchEvent("+event+")") {
			t.Errorf("the page cancels ArrowLeft with %s", modifier)
		}
	}
	b.checkPages(t)
}

// A click with a modifier opens a tab or a window, so the page must not handle it.
func TestModifiedClicks(t *testing.T) {
	b := open(t)
	b.goTo(t, "DeleteRecords.html")
	b.run(t, chromedp.Evaluate[chromedp.Void](`addEventListener("click", (e) => {
		window.handled = e.defaultPrevented;
		e.preventDefault();
	})`))

	for _, modifier := range []string{"altKey", "ctrlKey", "metaKey", "shiftKey"} {
		event := `new MouseEvent("click", {bubbles: true, cancelable: true, ` + modifier + `: true})`
		if eval[bool](t, b, shown(".sections a")+"[0].dispatchEvent("+event+"), window.handled") {
			t.Errorf("the page cancels a click with %s", modifier)
		}
	}
	b.checkPages(t)
}
