package main

// This file checks the links of a built site:
//
//	a.html: <a href="b.html#gone">   →   a.html: link to b.html#gone: no such anchor

import (
	"errors"
	"fmt"
	"html"
	"io/fs"
	"maps"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
)

// mdBook escapes the < in text and code, and puts the value of each attribute in double quotes.
var (
	startTag  = regexp.MustCompile(`<[a-zA-Z](?:[^<>"]|"[^"]*")*>`)
	attribute = regexp.MustCompile(`\s([\w-]+)="([^"]*)"`)
)

// A document has what an HTML file links to, and what others can link to in it.
type document struct {
	links   []string
	anchors map[string]bool
}

func parseDocument(text string) document {
	d := document{anchors: map[string]bool{}}
	for _, tag := range startTag.FindAllString(text, -1) {
		for _, match := range attribute.FindAllStringSubmatch(tag, -1) {
			switch name, value := match[1], html.UnescapeString(match[2]); name {
			case "href", "src":
				d.links = append(d.links, value)
			case "id":
				d.anchors[value] = true
			}
		}
	}
	return d
}

// brokenLinks describes each link to a file or an anchor that the site lacks. It skips the links that
// leave the site; arrange checks those to the repository's files.
func brokenLinks(site fs.FS) ([]string, error) {
	documents := map[string]document{}
	err := fs.WalkDir(site, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".html" {
			return err
		}
		text, err := fs.ReadFile(site, name)
		documents[name] = parseDocument(string(text))
		return err
	})
	if err != nil {
		return nil, err
	}

	var broken []string
	for _, name := range slices.Sorted(maps.Keys(documents)) {
		for _, link := range documents[name].links {
			if err := checkLink(site, documents, name, link); err != nil {
				broken = append(broken, fmt.Sprintf("%s: link to %s: %v", name, link, err))
			}
		}
	}
	return broken, nil
}

func checkLink(site fs.FS, documents map[string]document, from, link string) error {
	u, err := url.Parse(link)
	if err != nil {
		return errors.New("malformed URL")
	}

	target := from
	if u.Path != "" {
		target = path.Join(path.Dir(from), u.Path)
	}
	leavesSite := u.Scheme != "" || u.Host != "" || strings.HasPrefix(target+"/", "../")
	if leavesSite {
		return nil
	}

	if _, err := fs.Stat(site, target); err != nil {
		return errors.New("no such file")
	}
	if u.Fragment != "" && !documents[target].anchors[u.Fragment] {
		return errors.New("no such anchor")
	}
	return nil
}
