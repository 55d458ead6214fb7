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
		for device, width := range map[string]int64{"laptop": 1280, "phone": 320} {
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

// Keys scroll other lines under a resting pointer. The mark must follow the focus until the pointer moves.
func TestKeyboardWinsOverRestingPointer(t *testing.T) {
	b := open(t)
	b.run(t, chromedp.EmulateViewport(1280, 500))
	b.goTo(t, "Produce.html#v13")
	lines := shown(".tree") + "[0].children"
	const x, y, start = 300, 470, 20
	b.run(t,
		chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`%s[%d].scrollIntoView({block: "end"})`, lines, start)),
		chromedp.MouseClickXY(x, y))
	pointed := `document.elementFromPoint(` + fmt.Sprint(x, ",", y) + `).closest(".tree li")`
	b.run(t, chromedp.Evaluate[chromedp.Void](`void (window.clicked = `+pointed+`)`))

	// The browser tells the page what is under the pointer after it has drawn the page.
	b.run(t,
		chromedp.KeyEvent(kb.Home),
		chromedp.Poll[chromedp.Void](`!clicked.matches(":hover")`, chromedp.WithPollingTimeout(patience)))

	if !eval[bool](t, b, lines+`[0].matches(":focus.on")`) {
		_, got := marked(t, b, 0)
		t.Errorf("after the key Home, the marked lines are %q, want the first line", got)
	}
	b.run(t, chromedp.MouseEvent(chromedp.MouseMoved, x+1, y))
	if !eval[bool](t, b, pointed+`.matches(".on:not(:focus)")`) {
		t.Error("the pointer has moved, but its line is not marked")
	}
	b.checkPages(t)
}

// On a phone, the form fills the screen, so a link must lead past it.
func TestSharedLinkOpensAtResult(t *testing.T) {
	// This link has the response of docs/guide/decoding.md.
	const link = "#d=AAAAFAAAAAkAAAAAAAIGb3JkZXIAAAAA&m=DeleteGroupsResponse&p=2&v=2"
	isInView := func(selector string) string {
		return `(r => r.top >= 0 && r.bottom <= innerHeight)(document.querySelector("` + selector + `").getBoundingClientRect())`
	}
	b := open(t)
	b.run(t, chromedp.EmulateViewport(320, 568))

	b.decoder(t, link)

	if !eval[bool](t, b, isInView("#answer h3")+" && "+isInView("#answer .tree li")) {
		t.Error("the heading of the result and its first line are not both in view")
	}
	if eval[bool](t, b, `(e => e.scrollWidth > e.clientWidth)(document.getElementById("message"))`) {
		t.Error("the field Message cuts off the name")
	}

	// Whoever makes a link has seen its result, so the page must stay where it is.
	b.submit(t, form{pasted: request, parts: "frame"})
	b.run(t, chromedp.Evaluate[chromedp.Void](`document.getElementById("link").scrollIntoView({block: "center"})`))
	b.changeAddress(t, `document.getElementById("link").click()`)
	if !eval[bool](t, b, isInView("#link")) {
		t.Error("a click on the link scrolls it out of view")
	}
	b.checkPages(t)
}
