package main

import (
	"embed"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
)

// noEffectFiles lists mutants that no test can detect, by key. Lines above them
// that start with # contain the reason.
//
//go:embed noeffect/*.txt
var noEffectFiles embed.FS

// noEffect maps keys to reasons.
type noEffect map[string]string

func readNoEffect(files fs.FS) (noEffect, error) {
	names, err := fs.Glob(files, "noeffect/*.txt")
	if err != nil {
		return nil, err
	}
	list := noEffect{}
	for _, name := range names {
		data, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		reason := ""
		for i, line := range strings.Split(string(data), "\n") {
			switch {
			case line == "":
				reason = ""
			case strings.HasPrefix(line, "# "):
				reason = strings.TrimSpace(reason + " " + line[2:])
			case reason == "":
				return nil, fmt.Errorf("%s:%d: missing reason above %s", name, i+1, line)
			default:
				list[line] = reason
			}
		}
	}
	return list, nil
}

func (n noEffect) has(m *mutant) bool { return n[m.key()] != "" }

// outdated returns the listed mutants of the packages that do not exist, for
// example because a function was renamed.
func (n noEffect) outdated(packages []*pkg, all []*mutant) []string {
	exists := map[string]bool{}
	for _, m := range all {
		exists[m.key()] = true
	}
	var keys []string
	for key := range n {
		path, _, _ := strings.Cut(key, ":")
		if !exists[key] && slices.ContainsFunc(packages, func(p *pkg) bool { return p.short == path }) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

var position = regexp.MustCompile(`(?m)^(.*?)/[^/]*\.go:\d+:`)

// stripPositions converts results of String to keys.
func stripPositions(text string) string {
	return position.ReplaceAllString(strings.ReplaceAll(text, "survives: ", ""), "$1:") + "\n"
}
