package main

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestSearchFindsAnAPIByTheNamesOfItsMessages(t *testing.T) {
	book := map[string]string{}

	protocol{"Ping.html": "<h2>PingRequest</h2><h2>PingResponse</h2>", "Note.html": "<h2>Note</h2>"}.addChapters(book)

	got := []string{book["protocol/Ping.md"], book["protocol/Note.md"]}
	want := []string{
		"The bytes and fields of PingRequest and PingResponse, in each version.\n",
		"The bytes and fields of Note, in each version.\n",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the chapters differ (-want +got):\n%s", diff)
	}
}

func TestProtocolLinksToManual(t *testing.T) {
	got := protocol{
		"index.html": "<header>\n<h1>",
		"Ping.html":  "<header>\n<nav>All messages</nav>\n<h1>",
		"script.js":  "<header>\n",
	}

	if err := got.linkToManual(); err != nil {
		t.Fatal(err)
	}

	want := protocol{
		"index.html": "<header>\n" + `<nav><a href="../index.html">kgen manual</a></nav>` + "\n<h1>",
		"Ping.html":  "<header>\n" + `<nav><a href="../index.html">kgen manual</a> / All messages</nav>` + "\n<h1>",
		"script.js":  "<header>\n",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the files differ (-want +got):\n%s", diff)
	}
}

func TestEachPageOfProtocolLoadsTheme(t *testing.T) {
	got := protocol{"decoder.html": "</head>", "Ping.html": "</head>", "script.js": "</head>"}

	got.followTheme()

	const page = `<script src="theme.js"></script>` + "\n</head>"
	want := protocol{"decoder.html": page, "Ping.html": page, "script.js": "</head>", "theme.js": themeScript}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the files differ (-want +got):\n%s", diff)
	}
}

func TestPageWithoutHeaderIsAnError(t *testing.T) {
	err := protocol{"Ping.html": "<h1>"}.linkToManual()

	if err == nil || !strings.Contains(err.Error(), "Ping.html") {
		t.Errorf("linkToManual() = %v, want an error that names Ping.html", err)
	}
}

func TestContentsListEachPageOfProtocol(t *testing.T) {
	book := map[string]string{"index.md": "# kgen\n"}

	protocol{"index.html": "", "decoder.html": "", "Pong.html": "", "Ping.html": "", "style.css": ""}.addChapters(book)

	const want = `
# The protocol

- [Decoder](protocol/decoder.md)
- [Byte layouts](protocol/index.md)
  - [Ping](protocol/Ping.md)
  - [Pong](protocol/Pong.md)
`
	if diff := cmp.Diff(want, book["SUMMARY.md"]); diff != "" {
		t.Errorf("the table of contents differs (-want +got):\n%s", diff)
	}
}
