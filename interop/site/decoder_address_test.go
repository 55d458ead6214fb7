package site_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/kgen-go/kgen/gen/kafka"
)

// requestLink is the link to request.
const requestLink = "#d=AAAAIQAVAAIAAAAAAAAAAgECAAAAAAAAAAAAAAAAAAAAAAAAAA"

// changeAddress runs a script that changes the fragment, and waits until the page has handled that.
func (b *browser) changeAddress(t *testing.T, script string) {
	t.Helper()
	b.run(t, chromedp.Evaluate[chromedp.Void](`new Promise(resolve => {
		addEventListener("hashchange", () => resolve(), {once: true});
		`+script+`;
	})`, chromedp.EvalAwaitPromise))
}

// Whoever reloads the page or copies its address must not get the bytes of an earlier message.
func TestDecoderAddressDropsEarlierMessage(t *testing.T) {
	b := open(t)
	script := func(text string) func(*testing.T) {
		return func(t *testing.T) { b.run(t, chromedp.Evaluate[chromedp.Void](text)) }
	}
	const replaceText = `document.getElementById("pasted").select(); document.execCommand("insertText", false, "0000");`

	for name, change := range map[string]func(*testing.T){
		"pasted":  script(`document.getElementById("pasted").dispatchEvent(new Event("paste"));` + replaceText),
		"typed":   func(t *testing.T) { b.run(t, chromedp.SendKeys(chromedp.CSS("#pasted"), "00")) },
		"example": script(`document.getElementById("example").click()`),
		"file":    func(t *testing.T) { b.upload(t, writeCapture(t, 1, kafka.NewFetchRequest(), kafka.NewFetchResponse())) },
		"another name": func(t *testing.T) {
			b.run(t, chromedp.SendKeys(chromedp.CSS("#message"), "FetchResponse"+kb.Enter))
		},
	} {
		t.Run(name, func(t *testing.T) {
			b.decoder(t, "")
			b.submit(t, form{pasted: request, parts: "frame"})
			b.changeAddress(t, `document.getElementById("link").click()`)
			if got := eval[string](t, b, "location.hash"); got != requestLink {
				t.Fatalf("the link leads to %q, want %q", got, requestLink)
			}

			change(t)

			if got := eval[string](t, b, "location.href"); got != b.url+"decoder.html" {
				t.Errorf("the address is %s, want one without bytes", got)
			}
		})
	}
	b.checkPages(t)
}

// A link stays in the address while its message is shown, and Back returns to it afterward.
func TestDecoderAddressKeepsShownMessage(t *testing.T) {
	b := open(t)
	b.decoder(t, requestLink)

	b.run(t, chromedp.Click(chromedp.CSS("#decode")))
	if got := eval[string](t, b, "location.hash"); got != requestLink {
		t.Errorf("after decoding the same message again, the fragment is %q, want %q", got, requestLink)
	}

	b.run(t, chromedp.Click(chromedp.CSS("#example")))
	if got := eval[string](t, b, "location.hash"); got != "" {
		t.Fatalf("with another message, the fragment is %q, want none", got)
	}
	b.changeAddress(t, "history.back()")
	b.wantAnswer(t, "after Back", decoded...)
	b.checkPages(t)
}

func TestDecoderSaysThatLinkHasBytes(t *testing.T) {
	b := open(t)

	b.decoder(t, requestLink)

	const want = "The link contains the bytes"
	if got := eval[string](t, b, `document.getElementById("link").parentElement.innerText`); !strings.Contains(got, want) {
		t.Errorf("the text around the link is %q, want %q in it", got, want)
	}
	b.checkPages(t)
}
