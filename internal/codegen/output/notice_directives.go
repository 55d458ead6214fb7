package output

// This file keeps tools from acting on the comments in a notice. Only build constraints stay in effect:
//
//	before                     after
//	//go:generate sh a.sh      // //go:generate sh a.sh
//	/*line a.go:1*/            /* line a.go:1*/
//	// oss+build@example.com   // oss+ build@example.com
//	//go:build kafka           //go:build kafka
//	//nolint:all               //nolint:all
//
// There are two rules for "+build", because two tools look for it. The go command takes a line
// "// +build linux" for a constraint, in C files too, so disarmPlusBuildLine keeps text from becoming such
// a line in any language. Vet also objects to "+build" in the middle of a line, but only before the
// first block comment, so disarmPlusBuild removes those from Go files.

import (
	"go/build/constraint"
	"go/format"
	"regexp"
	"slices"
	"strings"
)

// Parts of the regular expression for directives.
const (
	commentStart = `(?:^|\*/)\s*` // the start of a line, or the end of a block comment

	goDirective   = `go:`
	lineDirective = `line .*:`
	recordedFlags = `kgen:generate`
	plusBuild     = `\s*\+build\s`
	anyDirective  = goDirective + `|` + lineDirective + `|` + recordedFlags + `|` + plusBuild
)

var (
	// directive matches a comment that the go command, the compiler, vet or kgen would act on. Go generate
	// does so even inside a block comment. Directives for other tools, such as //nolint, are welcome.
	directive = regexp.MustCompile(`(?P<before>` + commentStart + `)(?P<comment>//(?:` + anyDirective + `))`)

	// blockDirective matches the other form of a line directive, as in /*line a.go:1*/.
	blockDirective = regexp.MustCompile(`/\*(?P<text>line [^*]*:)`)
)

// disarm changes Go comments so that only their build constraints have an effect.
func disarm(text string) string {
	var out strings.Builder
	inBlock, sawBlock := false, false
	for line := range strings.Lines(text) {
		sawBlock = sawBlock || strings.HasPrefix(strings.TrimSpace(line), "/*")

		if inBlock || !isConstraint(line) {
			line = disarmDirective(line)
		}
		if !sawBlock && !isConstraint(line) {
			line = disarmPlusBuild(line)
		}

		inBlock, _ = comments[".go"].scanLine(line, inBlock)
		out.WriteString(line)
	}
	return out.String()
}

// disarmDirective turns the directives in a line of Go comments into text.
func disarmDirective(line string) string {
	line = directive.ReplaceAllString(line, "${before}// ${comment}")
	return blockDirective.ReplaceAllString(line, "/* ${text}")
}

// disarmPlusBuild splits each "+build" in a line of Go comments, even one in an email address.
func disarmPlusBuild(line string) string { return strings.ReplaceAll(line, "+build", "+ build") }

// disarmPlusBuildLine changes a line of text if it would be a build constraint as a comment.
func (c comment) disarmPlusBuildLine(line string) string {
	if !constraint.IsPlusBuild(c.begin + line) {
		return line
	}
	return strings.Replace(line, "+build", "+ build", 1)
}

func isConstraint(line string) bool {
	return constraint.IsGoBuild(line) || constraint.IsPlusBuild(line)
}

// WithoutConstraints removes the build constraints from a Go file that [Below] has returned.
func WithoutConstraints(source []byte) ([]byte, error) {
	lines := slices.DeleteFunc(strings.SplitAfter(string(source), "\n"), isConstraint)
	return format.Source([]byte(strings.Join(lines, "")))
}
