package site_test

import (
	"encoding/hex"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/kgen-go/kgen/gen/kafka"
)

// hiddenMark is an expression that says which marked element a reader cannot see, or is "". Of a
// field with many bytes, only the first must be in view.
const hiddenMark = `(() => {
	const isInView = (e) => {
		const r = e.getBoundingClientRect();
		return e.contains(document.elementFromPoint(r.left + r.width / 2, r.top + Math.min(r.height / 2, 8)));
	};
	const line = document.querySelector(".tree .on"), bytes = [...document.querySelectorAll(".bytes .on")];
	if (!line) return "no line is marked";
	const name = line.querySelector("b").textContent;
	if (!isInView(line)) return "the line of " + name + " is hidden";
	if (bytes.length !== Number(line.dataset.l)) return "the bytes of " + name + " are not marked";
	return (bytes.length > 32 ? bytes.slice(0, 1) : bytes).every(isInView) ? "" : "bytes of " + name + " are hidden";
})()`

// The bytes of a field must be in view together with its line, however long the tree and the message are.
func TestMarkedBytesAreInView(t *testing.T) {
	long, err := kafka.AppendRequest(nil, 1, "client", produceRequest(batchOf(t, 2, 600)), 13)
	if err != nil {
		t.Fatal(err)
	}
	b := open(t)

	for name, load := range map[string]func(*testing.T){
		"page of an API": func(t *testing.T) { b.goTo(t, "Produce.html#v13") },
		"decoder": func(t *testing.T) {
			b.decoder(t, "")
			b.submit(t, form{pasted: hex.EncodeToString(long), parts: "frame"})
		},
	} {
		for device, width := range map[string]int64{"laptop": 1280, "phone": 390} {
			t.Run(name+" on a "+device, func(t *testing.T) {
				b.run(t, chromedp.EmulateViewport(width, 800))
				load(t)
				checkEachLineInView(t, b)
			})
		}
	}
	b.checkPages(t)
}

// checkEachLineInView goes down the first tree with the pointer, and up again with the keyboard.
func checkEachLineInView(t *testing.T, b *browser) {
	lines := shown(".tree") + "[0].children"
	count := eval[int](t, b, lines+".length")
	if count < 40 {
		t.Fatalf("the tree has %d lines, want enough to fill the window", count)
	}

	for i := range count {
		b.hover(t, fmt.Sprintf("%s[%d]", lines, i))
		if hidden := eval[string](t, b, hiddenMark); hidden != "" {
			t.Fatalf("with the pointer on line %d, %s", i, hidden)
		}
	}

	b.run(t,
		chromedp.MouseEvent(chromedp.MouseMoved, 0, 0),
		chromedp.Evaluate[chromedp.Void](fmt.Sprintf("%s[%d].focus()", lines, count-1)))
	for i := count - 2; i >= 0; i-- {
		b.run(t, chromedp.KeyEvent(kb.ArrowUp))
		if hidden := eval[string](t, b, hiddenMark); hidden != "" {
			t.Fatalf("with the focus on line %d, %s", i, hidden)
		}
	}
}
