package main

// This file joins the pages of kgen-inspect docs to the manual. mdBook's sidebar and search know only its own
// chapters, so each of those pages gets a chapter that stands in for it, and replaces that chapter's page afterward:
//
//	DeleteRecords.html   →   the chapter protocol/DeleteRecords.md   →   protocol/DeleteRecords.html

import (
	_ "embed"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// protocolDir is the directory of those pages in the site.
const protocolDir = "protocol"

// homeLinks follows the title of the home page, because a phone does not show the sidebar.
const homeLinks = "[The byte layout of every message](" + protocolDir + "/index.md) · " +
	"[A decoder for your own bytes](" + protocolDir + "/decoder.md)\n"

//go:embed theme.js
var themeScript string

// A protocol has the files that kgen-inspect docs writes, by name.
type protocol map[string]string

// generateProtocol runs kgen-inspect docs, and gives each of its pages the manual's theme and a link to the manual.
func generateProtocol() (protocol, error) {
	dir, err := os.MkdirTemp("", "kgen-protocol")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	cmd := exec.Command("go", "run", "./cmd/kgen-inspect", "docs", "-decoder", "-out", dir)
	cmd.Stderr = os.Stderr
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("kgen-inspect docs: %w", err)
	}

	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	files := protocol{}
	for _, entry := range entries {
		content, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil {
			return nil, err
		}
		files[entry.Name()] = string(content)
	}

	files.followTheme()
	return files, files.linkToManual()
}

// followTheme adds the script for the manual's theme to each page. It is not deferred, so that other colors never flash.
func (p protocol) followTheme() {
	p["theme.js"] = themeScript
	for _, name := range p.pages() {
		p[name+".html"] = strings.Replace(p[name+".html"], "</head>", `<script src="theme.js"></script>`+"\n</head>", 1)
	}
}

// linkToManual starts the navigation of each page with a link to the home page.
func (p protocol) linkToManual() error {
	const header, link = "<header>\n", `<a href="../index.html">kgen manual</a>`
	for _, name := range p.pages() {
		before, after, found := strings.Cut(p[name+".html"], header)
		if !found {
			return fmt.Errorf("%s.html has no header for the link to the manual", name)
		}

		if rest, hasNavigation := strings.CutPrefix(after, "<nav>"); hasNavigation {
			after = " / " + rest
		} else {
			after = "</nav>\n" + after
		}
		p[name+".html"] = before + header + "<nav>" + link + after
	}
	return nil
}

// pages returns the sorted names of the pages, without their extension.
func (p protocol) pages() []string {
	var names []string
	for _, file := range slices.Sorted(maps.Keys(p)) {
		if name, isPage := strings.CutSuffix(file, ".html"); isPage {
			names = append(names, name)
		}
	}
	return names
}

// addChapters adds the chapters that stand in for the pages to the files of a book, and links them from its home page.
func (p protocol) addChapters(book map[string]string) {
	title, rest, _ := strings.Cut(book["index.md"], "\n")
	book["index.md"] = title + "\n\n" + homeLinks + rest

	// The search shows the text of a chapter with each result. A heading would give that result
	// an anchor, which the page lacks, and which the decoder would take for a link to bytes.
	add := func(indent, name, title, text string) {
		file := protocolDir + "/" + name + ".md"
		book["SUMMARY.md"] += fmt.Sprintf("%s- [%s](%s)\n", indent, title, file)
		book[file] = text + "\n"
	}
	book["SUMMARY.md"] += "\n# The protocol\n\n"
	add("", "decoder", "Decoder", "Decode the bytes of a message, a packet capture or a log segment in the browser.")
	add("", "index", "Byte layouts", "Every message byte by byte, in each version.")
	for _, name := range p.pages() {
		if name != "decoder" && name != "index" {
			add("  ", name, name, "The bytes and fields of "+p.messagesOn(name)+", in each version.")
		}
	}
}

// messagesOn returns the names of the messages on a page, which is for an API or for a single message.
func (p protocol) messagesOn(page string) string {
	request, response := page+"Request", page+"Response"
	if strings.Contains(p[page+".html"], request) && strings.Contains(p[page+".html"], response) {
		return request + " and " + response
	}
	return page
}

// install writes the files into a site that mdBook has built.
func (p protocol) install(site string) error {
	for name, content := range p {
		if err := write(filepath.Join(site, protocolDir, name), content); err != nil {
			return err
		}
	}
	return nil
}
