package directive

// This file recognizes single lines of a makefile, without regard to the lines around them:
//
//	export OUT := wire     parseAssignment
//	ifdef CI               parseConditional
//	gen: fetch; kgen       parseRuleLine
//	include common.mk      usesUnsupportedFeature
//
// A line can have several of these forms. [makeParser.addLine] decides which one counts.

import (
	"regexp"
	"strings"
)

// makeContinuation matches a line break after an odd number of backslashes.
// It captures the part of the match before the last backslash.
var makeContinuation = regexp.MustCompile(`(?m)((?:^|[^\\])(?:\\\\)*)\\\r?\n`)

// joinContinuedLines replaces each backslash that continues a line, and its line break, with a space.
func joinContinuedLines(text string) string {
	return makeContinuation.ReplaceAllString(text, "$1 ")
}

func withoutComment(line string) string {
	code, _, _ := strings.Cut(line, "#")
	return code
}

// An assignment is a line such as "export OUT := wire".
type assignment struct {
	hasModifier bool // it starts with export or override
	name        string
	operator    string
	value       string // the rest of the line, including any comment
}

var makeAssignment = regexp.MustCompile(`^` +
	`((?:export|override)\s+)*` + // modifiers
	`([\w.-]+)\s*` + // name
	`((?::{0,3}|[?+!])=)\s*` + // operator: = := ::= :::= ?= += !=
	`(.*)$`) // value

func parseAssignment(line string) (a assignment, ok bool) {
	match := makeAssignment.FindStringSubmatch(line)
	if match == nil {
		return assignment{}, false
	}
	return assignment{
		hasModifier: match[1] != "",
		name:        match[2],
		operator:    match[3],
		value:       match[4],
	}, true
}

// isDeferred reports whether make is certain to expand the value only where the variable is used.
// With "+=", that depends on the earlier assignments.
func (a assignment) isDeferred() bool { return a.operator == "=" || a.operator == "?=" }

// runsShell reports whether the value is a shell command, as in "NOW != date".
func (a assignment) runsShell() bool { return a.operator == "!=" }

// configuresMake reports whether make itself may read the variable, as it does SHELL and .SHELLFLAGS.
func (a assignment) configuresMake() bool { return a.name == "SHELL" || a.name[0] == '.' }

var makeConditional = regexp.MustCompile(`^(ifn?eq|ifn?def|else|endif)(?:[\s(]|$)`)

// parseConditional returns the keyword of a line such as "ifdef CI" or "endif".
// For "else ifdef CI" that is else, because the line needs no endif of its own.
func parseConditional(line string) (keyword string, ok bool) {
	match := makeConditional.FindStringSubmatch(withoutComment(line))
	if match == nil {
		return "", false
	}
	return match[1], true
}

// A ruleLine is the first line of a rule, "targets: prerequisites; inlineRecipe", before expansion.
type ruleLine struct {
	targets       string
	prerequisites string
	inlineRecipe  string // usually empty
}

var makeRuleLine = regexp.MustCompile(`^` +
	`([^:=;\\&]+)` + // targets
	`&?::?` + // a colon, or a variant such as :: or &:
	`([^:=;\\]*)` + // prerequisites
	`(?:;(.*))?$`) // inline recipe

// parseRuleLine parses a plain rule. It rejects a target-specific variable ("gen: X = 1"), a static
// pattern rule ("a.o: %.o: %.c"), and names with backslashes. It does not look for function calls,
// so it rejects "$(info a)" but takes "$(info a: b)" for a rule.
func parseRuleLine(line string) (r ruleLine, ok bool) {
	match := makeRuleLine.FindStringSubmatch(withoutComment(line))
	if match == nil {
		return ruleLine{}, false
	}

	_, recipe, _ := strings.Cut(line, ";") // from the whole line, because # is literal in a recipe
	return ruleLine{targets: match[1], prerequisites: match[2], inlineRecipe: recipe}, true
}

var makeUnsupported = regexp.MustCompile(
	`^(-?include|sinclude|-?load|define|export|vpath)\s` + // keywords
		`|\$[({](eval|guile)\s` + // functions
		`|^(\.RECIPEPREFIX|\.EXPORT_ALL_VARIABLES|\.EXTRA_PREREQS|VPATH)\b` + // special variables and targets
		`|^\.SUFFIXES\s*:\s*\S`) // new suffixes; clearing the list is harmless

// usesUnsupportedFeature reports whether text has a feature that can add rules or change their meaning.
func usesUnsupportedFeature(text string) bool { return makeUnsupported.MatchString(text) }
