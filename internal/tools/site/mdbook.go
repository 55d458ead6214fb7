package main

// This file configures and runs mdBook.

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Smart punctuation would change the quotes in messages and in the help. The default preprocessors
// rename and include files, which would bypass the links that this program redirects.
const config = `[book]
title = "kgen"
language = "en"

[build]
create-missing = false
use-default-preprocessors = false

[output.html]
additional-css = ["site.css"]
no-section-label = true
smart-punctuation = false

# Only the byte layouts are nested, and they are too many to list on every page.
[output.html.fold]
enable = true

[output.html.print]
enable = false

[output.html.search]
use-boolean-and = true
`

const style = `/* The default width, 750px, cuts off most code blocks. */
:root { --content-max-width: 1100px; }

/* On a phone, a long name wraps. In a table it stays whole, and the table scrolls. */
main { overflow-wrap: break-word; }
.table-wrapper { overflow-x: auto; }
table { margin-inline: 0; }

/* With the default font size and padding, the table of harmful defaults is too wide for a small laptop. */
table { font-size: 0.9em; }
table td, table thead th { padding: 3px 4px; }

/* mdBook's own colors for these have a contrast below 4.5 to 1. Without JavaScript, a dark system gets Coal's. */
.rust { --links: #124d87; }
.ayu, .coal, .navy { --links: #7db8f5; }
.coal, .navy { --sidebar-active: #7db8f5; }
@media (prefers-color-scheme: dark) {
  html:not(.js) { --links: #7db8f5; --sidebar-active: #7db8f5; }
}
:is(.coal, .navy) .hljs-addition { color: #b5d46a; }
:is(.coal, .navy) .hljs-deletion { color: #ff8a80; }
:is(.light, .rust) .hljs-addition { color: #1a6b2e; }
.searchresults-header { color: var(--fg); }
`

// marker is the file by which a later run recognizes the site. mdBook copies it from the book.
const (
	marker     = "kgen-site.txt"
	markerText = "make site wrote this directory, and deletes everything in it on the next run.\n"
)

const installHint = `The site needs mdBook 0.5. Install it with one of these commands:

	micromamba create -p "$HOME/mdbook" -c conda-forge mdbook=0.5
	cargo install mdbook --version '^0.5'

or download it from https://github.com/rust-lang/mdBook/releases. If it is not on your PATH, name it:

	make site MDBOOK="$HOME/mdbook/bin/mdbook"`

// checkMDBook returns an error that says how to install mdBook, unless program is a version that can build the site.
func checkMDBook(program string) error {
	out, err := exec.Command(program, "--version").Output()
	if err != nil {
		return fmt.Errorf("cannot run mdBook: %w\n\n%s", err, installHint)
	}
	if version := strings.TrimSpace(string(out)); strings.HasPrefix(version, "mdbook v0.4.") {
		return fmt.Errorf("%s is too old\n\n%s", version, installHint)
	}
	return nil
}

// build turns the files of a book into a site in dir, an absolute path.
func build(program string, files map[string]string, dir string) error {
	input, err := os.MkdirTemp("", "kgen-site")
	if err != nil {
		return err
	}
	defer os.RemoveAll(input)

	contents := map[string]string{"book.toml": config, "site.css": style, "src/" + marker: markerText}
	for name, content := range files {
		contents["src/"+name] = content
	}
	for name, content := range contents {
		if err := write(filepath.Join(input, name), content); err != nil {
			return err
		}
	}

	cmd := exec.Command(program, "build", input, "--dest-dir", dir)
	cmd.Stderr = os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("mdbook build: %w", err)
	}
	return nil
}

func write(path, content string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(content), 0o644)
}
