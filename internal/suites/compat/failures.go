package compat

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A Problem is something that a release offered and the working tree does not.
type Problem struct {
	Item   string // as recorded
	Now    string // the current state
	Remedy remedy
}

// A remedy explains how to fix a class of problems.
type remedy string

const (
	restoreName remedy = "Programs use these names. Restore them, and add new names for new signatures."
	restoreCode remedy = "Users have generated such code or written such programs. Restore what they use: kwire/codec only grows.\n" +
		"If \"Breaks\" in CHANGELOG.md tells users to change such a program, change it in " + moduleFile + " of the record too."
	restoreTool remedy = "Scripts use these flags, exit codes and outputs. Restore them."
	restoreData remedy = "Users have stored such data. Read and write it as before."

	// breakRule follows every remedy but restoreCode, whose problems have other causes.
	breakRule = "\nOnly a wrong result may change, or Go that follows a change in Kafka's schemas. Then add an entry under \"Breaks\" in " +
		"CHANGELOG.md: each line above in backquotes, the reason, and what to write instead."
)

// Failures calls check with the record of each release and returns one message per
// class of problem. It omits the problems that the changelog lists under "Breaks".
func Failures(check func(Release) ([]Problem, error)) ([]string, error) {
	t, err := workingTree()
	if err != nil {
		return nil, err
	}
	breaks, err := t.breaks()
	if err != nil {
		return nil, err
	}
	releases, err := t.releases()
	if err != nil {
		return nil, err
	}
	if len(releases) == 0 {
		return nil, fmt.Errorf("no records of releases in %s", recordsDir)
	}
	var texts []string
	for _, r := range releases {
		problems, err := check(r)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", r.Name, err)
		}
		texts = append(texts, describe(r.Name, problems, breaks)...)
	}
	return texts, nil
}

// describe groups problems by remedy and returns a message for each group.
func describe(release string, problems []Problem, breaks map[string]bool) []string {
	lists := map[remedy]string{}
	for _, p := range problems {
		if p.Remedy == restoreCode || !breaks[p.Item] {
			lists[p.Remedy] += fmt.Sprintf("\t%s\n\t\tnow: %s\n", p.Item, strings.ReplaceAll(p.Now, "\n", "\n\t\t"))
		}
	}
	var texts []string
	for _, remedy := range slices.Sorted(maps.Keys(lists)) {
		text := fmt.Sprintf("%s had this, and it must keep working:\n%s%s", release, lists[remedy], remedy)
		if remedy != restoreCode {
			text += breakRule
		}
		texts = append(texts, text)
	}
	return texts
}
