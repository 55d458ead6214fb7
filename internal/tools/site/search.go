package main

// This file lets the search find the parts of a qualified name. mdBook splits words only at spaces and
// hyphens, so each section ends with a hidden list of those parts:
//
//	Set `cluster.Patience`.   →   Set `cluster.Patience`.
//
//	                              <p hidden>Patience</p>

import (
	"regexp"
	"slices"
	"strings"
)

var (
	codeOrHeading = regexp.MustCompile(codePattern + `|(?m:^#+ )`)
	selectedName  = regexp.MustCompile(`\b\.([A-Z]\w+)`)
)

// addKeywords adds the names that follow a dot in code spans to each section of a page.
func addKeywords(text string) string {
	var names []string
	endSection := func() string {
		if len(names) == 0 {
			return ""
		}
		slices.Sort(names)
		list := strings.Join(slices.Compact(names), " ")
		names = nil
		return "\n<p hidden>" + list + "</p>\n\n"
	}

	text = codeOrHeading.ReplaceAllStringFunc(text, func(found string) string {
		if strings.HasPrefix(found, "#") {
			return endSection() + found
		}
		if isSpan := !strings.HasPrefix(found, "```"); isSpan {
			for _, match := range selectedName.FindAllStringSubmatch(found, -1) {
				names = append(names, match[1])
			}
		}
		return found
	})
	return text + endSection()
}
