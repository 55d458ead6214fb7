package site_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/kgen-go/kgen/gen/kafka"
)

// A form has the values of the decoder's fields. parts is the text of a choice for "Input has".
type form struct{ pasted, message, version, parts string }

// fill sets all fields of the form.
func (b *browser) fill(t *testing.T, f form) {
	t.Helper()
	b.run(t, chromedp.Evaluate[chromedp.Void](`{
		const get = (id) => document.getElementById(id);
		get("pasted").value = `+jsString(f.pasted)+`;
		get("message").value = `+jsString(f.message)+`;
		get("version").value = `+jsString(f.version)+`;
		[...get("parts").options].find(e => e.text === `+jsString(f.parts)+`).selected = true;
	}`))
}

// submit fills the form, clicks Decode, and returns the remarks.
func (b *browser) submit(t *testing.T, f form) string {
	t.Helper()
	b.fill(t, f)
	b.run(t, chromedp.Evaluate[chromedp.Void](`document.getElementById("decode").click()`))
	return b.remarks(t)
}

// remarks returns the errors and the advice that the page shows.
func (b *browser) remarks(t *testing.T) string {
	t.Helper()
	return strings.Join(eval[[]string](t, b, shown(".problem, .advice")+".map(e => e.textContent)"), "\n")
}

// deleteGroupsResponse returns the frame of docs/guide/decoding.md, in version 2, with any correlation ID.
func deleteGroupsResponse(id int) string {
	return fmt.Sprintf("00000014 %08x 00 00000000 02 066f72646572 0000 00 00", id)
}

// deleteRecordsHeader returns a request in version 2 without its size, which would be 0x29.
func deleteRecordsHeader(id int) string {
	return fmt.Sprintf("0015 0002 %08x 0002 6d65 00 02 076f7264657273 02 00000000 000000000000002a 00 00 00007530 00", id)
}

// The page must say how to change the form, and the changed form must decode the bytes. The first
// correlation IDs of a connection matter, because they read as the key and version of a Produce request.
func TestDecoderAdvice(t *testing.T) {
	b := open(t)
	b.decoder(t, "")
	deleteRecordsFrame := func(id int) string { return "00000029" + deleteRecordsHeader(id) }

	for _, c := range []struct {
		name          string
		bytes         func(id int) string
		wrong, right  form
		advice, first string
	}{
		{
			name:   "response without a name",
			bytes:  deleteGroupsResponse,
			wrong:  form{parts: "frame"},
			advice: "for a response or another message, enter its name under Message",
			right:  form{message: "DeleteGroupsResponse", version: "2", parts: "frame"},
			first:  "DeleteGroupsResponse message v2",
		},
		{
			name:   "response without a version",
			bytes:  deleteGroupsResponse,
			wrong:  form{message: "DeleteGroupsResponse", parts: "frame"},
			advice: `with Version 2 and "Input has" set to "frame"`,
			right:  form{message: "DeleteGroupsResponse", version: "2", parts: "frame"},
			first:  "DeleteGroupsResponse message v2",
		},
		{
			name:   "response in another version",
			bytes:  deleteGroupsResponse,
			wrong:  form{message: "DeleteGroupsResponse", version: "1", parts: "frame"},
			advice: `with Version 2 and "Input has" set to "frame"`,
			right:  form{message: "DeleteGroupsResponse", version: "2", parts: "frame"},
			first:  "DeleteGroupsResponse message v2",
		},
		{
			name:   "request without its size",
			bytes:  deleteRecordsHeader,
			wrong:  form{parts: "frame"},
			advice: `the bytes are a valid DeleteRecordsRequest with "Input has" set to "header"`,
			right:  form{parts: "header"},
			first:  "DeleteRecordsRequest message v2",
		},
		{
			name:   "request under the name of a response",
			bytes:  deleteRecordsFrame,
			wrong:  form{message: "DeleteGroupsResponse", version: "2", parts: "frame"},
			advice: "the bytes are a valid DeleteRecordsRequest; to read it, clear Message and Version",
			right:  form{parts: "frame"},
			first:  "DeleteRecordsRequest message v2",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			for id := range 16 {
				c.wrong.pasted, c.right.pasted = c.bytes(id), c.bytes(id)

				if got := b.submit(t, c.wrong); !strings.Contains(got, c.advice) {
					t.Errorf("correlation ID %d: the page says %q, want %q in it", id, got, c.advice)
				}
				remarks := b.submit(t, c.right)
				if lines, _ := b.answer(t); remarks != "" || len(lines) == 0 || lines[0] != c.first {
					t.Errorf("correlation ID %d: after the advice, the page says %q and shows %q, want only %s",
						id, remarks, lines, c.first)
				}
			}
		})
	}
	b.checkPages(t)
}

// metadataBody is a MetadataResponse in version 9, from the tagged fields of its header on.
const metadataBody = "0000007530020000000105686f737400000002057261636b000a636c7573746572496400000003020000076f726465727301" +
	"020000000000040000000500000006020000000702000000080200000009000000000a000000000b00"

// Bytes with a fault, or with a number that reads as a size, must also get advice that leads to their true reading.
func TestDecoderAdviceOnDoubtfulBytes(t *testing.T) {
	b := open(t)
	b.decoder(t, "")
	const request = "00 00 00 13 00 2f 00 00 00 00 00 07 00 02 6d 65 00 01 67 00 00 00 00"
	metadata := func(pasted, parts string) form {
		return form{pasted: pasted, message: "MetadataResponse", version: "9", parts: parts}
	}
	whole, cut := "00001388"+metadataBody, "00000005"+metadataBody[:len(metadataBody)-20]

	for _, c := range []struct {
		name         string
		wrong, right form
		advice       string // a regular expression
		first, fault string // after the advice
	}{
		{
			name:   "stray comma",
			wrong:  form{pasted: request + ",", parts: "frame"},
			advice: `"," in line 1, column 69, near "00 00 00 00,", is not a hex digit`,
			right:  form{pasted: request, parts: "frame"},
			first:  "OffsetDeleteRequest message v0",
		},
		{
			name:   "whole response without its size",
			wrong:  metadata(whole, "frame"),
			advice: `^the bytes may be this message with Version 9 and "Input has" set to "header"\n`,
			right:  metadata(whole, "header"),
			first:  "MetadataResponse message v9",
		},
		{
			name:   "cut response without its size",
			wrong:  metadata(cut, "frame"),
			advice: `if the bytes start with the header, try "Input has" set to "header"`,
			right:  metadata(cut, "header"),
			first:  "MetadataResponse message v9",
			fault:  "at byte 0x0055: want 4 bytes, have 0",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			advice := b.submit(t, c.wrong)
			remarks := b.submit(t, c.right)

			if !regexp.MustCompile(c.advice).MatchString(advice) {
				t.Errorf("the page says %q, want a match for %#q", advice, c.advice)
			}
			hasTrueFault := strings.Contains(remarks, c.fault) && (remarks == "") == (c.fault == "")
			if lines, _ := b.answer(t); !hasTrueFault || len(lines) == 0 || lines[0] != c.first {
				t.Errorf("after the advice, the page says %q and shows %q, want %s with the fault %q", remarks, lines, c.first, c.fault)
			}
		})
	}
	b.checkPages(t)
}

func TestDecoderAdviceOnCaptureUnderAName(t *testing.T) {
	b := open(t)
	b.decoder(t, "")
	b.fill(t, form{message: "DeleteGroupsResponse", version: "2", parts: "frame"})

	b.run(t,
		chromedp.SetUploadFiles(chromedp.CSS("#file"), []string{writeCapture(t, 16, kafka.NewFetchRequest(), kafka.NewFetchResponse())}),
		chromedp.WaitVisible(chromedp.CSS("#answer .tree")))

	if got, want := b.remarks(t), "to read this packet capture, clear Message and Version"; !strings.Contains(got, want) {
		t.Errorf("the page says %q, want %q in it", got, want)
	}
	b.submit(t, form{parts: "frame"})
	if calls := eval[int](t, b, shown(".call")+".length"); calls != 16 {
		t.Errorf("after the advice, the page lists %d calls, want 16", calls)
	}
	b.checkPages(t)
}
