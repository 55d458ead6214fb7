package site_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// drag selects with the mouse, and returns the selected text.
func (b *browser) drag(t *testing.T, fromX, fromY, toX, toY float64) string {
	t.Helper()
	b.run(t,
		chromedp.Evaluate[chromedp.Void](`getSelection().removeAllRanges()`),
		chromedp.MouseEvent(chromedp.MousePressed, fromX, fromY, chromedp.ButtonLeft, chromedp.ClickCount(1)),
		chromedp.MouseEvent(chromedp.MouseMoved, fromX+4, fromY, chromedp.ButtonLeft),
		chromedp.MouseEvent(chromedp.MouseMoved, toX, toY, chromedp.ButtonLeft),
		chromedp.MouseEvent(chromedp.MouseReleased, toX, toY, chromedp.ButtonLeft, chromedp.ClickCount(1)))
	return eval[string](t, b, `String(getSelection())`)
}

// The last row of an example is short, and people release the mouse in the space after it.
func TestDragPastTheLastByteSelectsAll(t *testing.T) {
	const size = 43 // of the request, whose last row has 11 bytes
	b := open(t)
	for device, width := range map[string]int64{"laptop": 1280, "narrow window": 390} {
		t.Run(device, func(t *testing.T) {
			b.run(t, chromedp.EmulateViewport(width, 800))
			b.goTo(t, "DeleteRecords.html#v2")
			bytes := shown(".bytes") + `[0].querySelectorAll("b")`
			b.run(t, chromedp.Evaluate[chromedp.Void](bytes+`[0].scrollIntoView({block: "center"})`))
			boxes := eval[[]struct{ Left, Right, Top float64 }](t, b,
				`[...`+bytes+`].map(e => e.getBoundingClientRect().toJSON())`)
			first, last := boxes[0], boxes[size-1]

			for _, past := range []float64{4, 15, 30, 60} {
				selected := b.drag(t, first.Left+1, first.Top+6, last.Right+past, last.Top+6)

				if got := len(strings.Fields(selected)); got != size {
					t.Errorf("a drag to %v pixels past the last byte selects %d bytes, want %d", past, got, size)
				}
			}
		})
	}
	b.checkPages(t)
}
