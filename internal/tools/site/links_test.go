package main

import (
	"html"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

// siteWith returns a site whose page docs/a.html has the given text.
func siteWith(text string) fstest.MapFS {
	return fstest.MapFS{
		"index.html":  {Data: []byte(`<h1 id="top">kgen</h1>`)},
		"a b.png":     {},
		"docs/a.html": {Data: []byte(text)},
	}
}

func TestBrokenLinks(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{name: "anchor on another page", text: `<a href="../index.html#top">`},
		{name: "anchor on the same page", text: `<a href="#x"><a id="x">`},
		{name: "escaped name", text: `<img src="../a%20b.png">`},
		{name: "another host", text: `<a href="https://example.com/gone#x">`},
		{name: "file in the clone", text: `<a href="../../../go.mod">`},
		{name: "code", text: `<code>&lt;a href="gone"&gt;</code>`},
		{name: "missing page", text: `<a title="a > b" href="b.html">`, want: "b.html: no such file"},
		{name: "missing image", text: `<img src="b.png">`, want: "b.png: no such file"},
		{name: "missing anchor", text: `<a id="x" href="../index.html#x">`, want: "../index.html#x: no such anchor"},
		{name: "another attribute than id", text: `<a data-id="x" href="#x">`, want: "#x: no such anchor"},
		{name: "malformed URL", text: `<a href="%zz">`, want: "%zz: malformed URL"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var want []string
			if c.want != "" {
				want = []string{"docs/a.html: link to " + c.want}
			}

			got, err := brokenLinks(siteWith(c.text))
			if err != nil {
				t.Fatal(err)
			}

			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("broken links (-want +got):\n%s", diff)
			}
		})
	}
}

// Any text is a valid page, and any text survives as the target of a link.
func FuzzBrokenLinks(f *testing.F) {
	for _, seed := range []string{`<a href="../index.html#top">`, `<a id="x" href="#x`, `<img src="//[">`, "&amp;\"\n", ".."} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if _, err := brokenLinks(siteWith(text)); err != nil {
			t.Errorf("brokenLinks(%q) = %v", text, err)
		}

		tag := `<a href="` + html.EscapeString(text) + `">`
		if got := parseDocument(tag).links; !slices.Equal(got, []string{text}) {
			t.Errorf("parseDocument(%q) has the links %q, want %q", tag, got, text)
		}
	})
}
