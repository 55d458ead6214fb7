package site_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
)

// paste replaces the text of the decoder as a paste does, and waits until the page has decoded it.
func (b *browser) paste(t *testing.T, text string) {
	t.Helper()
	b.run(t, chromedp.Evaluate[chromedp.Void](`new Promise(resolve => {
		const pasted = document.getElementById("pasted");
		pasted.focus();
		pasted.select();
		pasted.dispatchEvent(new Event("paste"));
		document.execCommand("insertText", false, `+jsString(text)+`);
		setTimeout(resolve); // after the page's own timer
	})`, chromedp.EvalAwaitPromise))
}

// reloadDecoder reloads the page and waits until its program is loaded.
func (b *browser) reloadDecoder(t *testing.T) {
	t.Helper()
	b.run(t, chromedp.Reload(), chromedp.WaitEnabled(chromedp.CSS("#decode")))
}

// A view has the decoder's fragment, its fields, and the first line of its result.
type view struct{ Fragment, Pasted, Message, Version, Parts, Result string }

func (b *browser) wantView(t *testing.T, when string, want view) {
	t.Helper()
	got := eval[view](t, b, `(get => ({
		Fragment: location.hash,
		Pasted: get("pasted").value,
		Message: get("message").value,
		Version: get("version").value,
		Parts: get("parts").selectedOptions[0].text,
		Result: document.querySelector("#answer :is(h2, .tree code)")?.textContent ?? "",
	}))(id => document.getElementById(id))`)
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("%s (-want +got):\n%s", when, d)
	}
}

var linkedRequest = view{Fragment: requestLink, Pasted: request, Parts: "frame", Result: decoded[0]}

func TestDecoderKeepsPastedText(t *testing.T) {
	b := open(t)
	b.decoder(t, requestLink)
	response := view{
		Pasted:  deleteGroupsResponse(9),
		Message: "DeleteGroupsResponse",
		Version: "2",
		Parts:   "frame",
		Result:  "DeleteGroupsResponse message v2",
	}
	b.fill(t, form{message: response.Message, version: response.Version, parts: response.Parts})
	b.paste(t, response.Pasted)

	b.changeAddress(t, "history.back()")
	b.wantView(t, "after Back", linkedRequest)
	b.changeAddress(t, "history.forward()")
	b.wantView(t, "after Forward", response)
	b.reloadDecoder(t)
	b.wantView(t, "after a reload", response)

	// Pasted bytes can be secret, so neither the host's other pages nor another visit may find them.
	if n := eval[int](t, b, "localStorage.length + sessionStorage.length + document.cookie.length"); n > 0 {
		t.Error("the page uses storage that other pages can read")
	}
	b.checkPages(t)
}

func TestDecoderKeepsTextWithoutResult(t *testing.T) {
	b := open(t)
	b.decoder(t, requestLink)
	b.paste(t, "not yet hex")
	b.changeAddress(t, "history.back()")
	b.changeAddress(t, "history.forward()")
	b.wantView(t, "after Forward", view{Pasted: "not yet hex", Parts: "frame"})
	if t.Failed() {
		return // waiting for the state would not end
	}

	b.run(t,
		chromedp.SendKeys(chromedp.CSS("#pasted"), "!"),
		chromedp.Poll[chromedp.Void](`history.state.pasted.includes("!")`, chromedp.WithPollingTimeout(patience)))
	typed := eval[string](t, b, `document.getElementById("pasted").value`)
	b.reloadDecoder(t)

	b.wantView(t, "after typing and a reload", view{Pasted: typed, Parts: "frame"})
	b.checkPages(t)
}

// The history does not keep files. Their entries must not show the message of another entry.
func TestDecoderForwardToFile(t *testing.T) {
	b := open(t)
	b.decoder(t, requestLink)
	b.upload(t, writeCapture(t, 1, kafka.NewFetchRequest(), kafka.NewFetchResponse()))

	b.changeAddress(t, "history.back()")
	b.wantView(t, "after Back", linkedRequest)
	b.changeAddress(t, "history.forward()")
	b.wantView(t, "after Forward", view{Parts: "frame"})
	b.checkPages(t)
}

func TestDecoderSaysWhyThereIsNoLink(t *testing.T) {
	b := open(t)
	b.decoder(t, "")

	// As the body of an ApiVersions request, which is empty, these bytes are left over.
	longest := strings.Repeat("00", 6<<10)

	for _, c := range []struct {
		name, pasted, message string
		hasLink, hasReason    bool
	}{
		{name: "too long", pasted: longest + "00", message: "ApiVersionsRequest", hasReason: true},
		{name: "longest", pasted: longest, message: "ApiVersionsRequest", hasLink: true},
		{name: "too long, with only an error", pasted: longest + "00", message: "Unknown", hasReason: true},
		{name: "not bytes", pasted: longest + "!", message: "ApiVersionsRequest"},
	} {
		b.submit(t, form{pasted: c.pasted, message: c.message, version: "0", parts: "body only"})

		text := eval[string](t, b, `document.getElementById("question").innerText`)
		hasLink, hasReason := strings.Contains(text, "Link to this"), strings.Contains(text, "at most 6 KiB")
		if hasLink != c.hasLink || hasReason != c.hasReason {
			t.Errorf("%s: want a link: %t, a reason: %t; the form says:\n%s", c.name, c.hasLink, c.hasReason, text)
		}
	}
	b.checkPages(t)
}
