package gofile

import (
	"go/build"
	"go/build/constraint"
	"slices"
	"strings"
	"unicode"
)

// A Header holds what the comments at the top of a source file say about its builds.
type Header struct {
	Constraint constraint.Expr // nil if there is none

	hasGoBuild bool // Constraint comes from a //go:build line, not from +build lines
}

// ParseHeader parses the build constraint of a source file. The rest of the file need not parse.
func ParseHeader(content []byte) Header {
	text := strings.TrimPrefix(string(content), "\ufeff")
	if line := goBuildLine(text); line != "" {
		expr, _ := constraint.Parse(line) // the go command reports a malformed line
		return Header{Constraint: expr, hasGoBuild: true}
	}
	return Header{Constraint: plusBuild(text)}
}

// Constraint returns the build constraint of a source file, or nil. The file need not parse.
func Constraint(content []byte) constraint.Expr { return ParseHeader(content).Constraint }

// IsIgnored reports whether the file is excluded from builds in the conventional way: its
// //go:build line is just the tag "ignore", or its +build lines start with that tag.
func (h Header) IsIgnored() bool {
	expr := h.Constraint
	for !h.hasGoBuild {
		and, isAnd := expr.(*constraint.AndExpr)
		if !isAnd {
			break
		}
		expr = and.X
	}

	tag, isTag := expr.(*constraint.TagExpr)
	return isTag && tag.Tag == "ignore"
}

// goBuildLine returns the //go:build comment that starts a line before the first token, or "".
func goBuildLine(text string) string {
	for startsLine := true; ; {
		rest := strings.TrimLeftFunc(text, unicode.IsSpace)
		startsLine = startsLine || strings.Contains(text[:len(text)-len(rest)], "\n")

		switch {
		case strings.HasPrefix(rest, "/*"):
			_, text, _ = strings.Cut(rest[len("/*"):], "*/")
			startsLine = false
		case strings.HasPrefix(rest, "//"):
			var line string
			line, text, _ = strings.Cut(rest, "\n")
			if startsLine && constraint.IsGoBuild(line) {
				return line
			}
			startsLine = true
		default:
			return ""
		}
	}
}

// plusBuild returns the conjunction of the +build lines that count, or nil. Only blank lines
// and line comments may precede such a line, and a blank line must follow before anything else.
func plusBuild(text string) constraint.Expr {
	var seen, counted constraint.Expr
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line == "" {
			counted = seen
			continue
		}
		if !strings.HasPrefix(line, "//") {
			break
		}

		expr, err := constraint.Parse(line)
		if err != nil {
			continue
		}
		if seen != nil {
			expr = &constraint.AndExpr{X: seen, Y: expr}
		}
		seen = expr
	}
	return counted
}

// InDefaultBuild reports whether the constraint of a source file lets it build without -tags on
// Linux, macOS or Windows, with the release of Go that built kgen.
func InDefaultBuild(content []byte) bool {
	platforms := [][2]string{{"linux", "amd64"}, {"darwin", "arm64"}, {"windows", "amd64"}}
	return slices.ContainsFunc(platforms, func(p [2]string) bool {
		ctxt := build.Context{
			GOOS:        p[0],
			GOARCH:      p[1],
			Compiler:    "gc",
			CgoEnabled:  true,
			ReleaseTags: build.Default.ReleaseTags,
		}
		matches, err := match(ctxt, "p.go", content)
		return matches || err != nil // the go command fails too
	})
}
