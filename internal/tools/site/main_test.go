package main

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestMissingMDBookSaysHowToInstallIt(t *testing.T) {
	dir := t.TempDir()

	err := run(filepath.Join(dir, "mdbook"), "", dir)

	if err == nil || !strings.Contains(err.Error(), "-c conda-forge mdbook") {
		t.Errorf("run() = %v, want a command that installs mdBook", err)
	}
}

func TestOnlyASiteIsReplaced(t *testing.T) {
	for _, c := range []struct {
		name    string
		files   []string
		refused bool
	}{
		{name: "no directory"},
		{name: "earlier site", files: []string{"index.html", marker}},
		{name: "other files", files: []string{"index.html"}, refused: true},
		{name: "another book", files: []string{"index.html", "toc.html"}, refused: true},
		{name: "site in its own repository", files: []string{"index.html", marker, ".git/HEAD"}, refused: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "site")
			for _, name := range c.files {
				if err := write(filepath.Join(dir, name), ""); err != nil {
					t.Fatal(err)
				}
			}

			if err := checkReplaceable(dir); (err != nil) != c.refused {
				t.Errorf("checkReplaceable() = %v, want an error: %t", err, c.refused)
			}
		})
	}
}

func TestSiteWithoutSourceIsNotSaidToBeWhole(t *testing.T) {
	got := stateOfLinks("")

	if strings.Contains(got, "No link is broken") || !strings.Contains(got, "will not work when the site is hosted") {
		t.Errorf("stateOfLinks() = %q, want it to say that links to the source will not work when hosted", got)
	}
}
