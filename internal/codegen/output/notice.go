package output

// This file turns a notice, such as a license, into the comment at the top of a generated file.
// The notice is plain text or Go comments, and the file is in Go or in another language:
//
//	notice       in a.go      in a.py
//	Ours         // Ours      # Ours
//	/* Ours */   /* Ours */   # Ours

import (
	"go/ast"
	"go/build/constraint"
	"go/format"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Below returns content below a notice, as a comment in the language of the named file.
// In a Go file, a notice that consists of Go comments keeps its markers and is formatted as
// by gofmt. Its directives become text, except for build constraints.
func Below(notice, name string, content []byte) []byte {
	notice = cleanNotice(notice)

	if ext := filepath.Ext(name); ext == ".go" {
		notice = goComment(notice)
	} else {
		notice = otherComment(notice, ext)
	}
	return append([]byte(notice+"\n"), content...)
}

// LosesConstraint reports whether [Below] would turn the //go:build line of a notice into text,
// as it does in plain text and inside a block comment.
func LosesConstraint(notice string) bool {
	notice = cleanNotice(notice)
	return hasGoBuildLine(notice) && !hasGoBuildLine(goComment(notice))
}

func hasGoBuildLine(text string) bool {
	return slices.ContainsFunc(strings.Split(text, "\n"), func(line string) bool {
		return constraint.IsGoBuild(strings.TrimSpace(line))
	})
}

// cleanNotice returns notice with line feeds as its line endings, and without white space around it.
func cleanNotice(notice string) string {
	return strings.TrimSpace(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(notice))
}

// goComment returns notice as the comment of a Go file.
func goComment(notice string) string {
	formatted, groups := parseComments(notice)
	if isPlainText := groups == nil; isPlainText {
		return disarm(comments[".go"].wrap(notice))
	}
	return disarm(formatted)
}

// otherComment returns notice as the comment of a file with the extension ext, which is not Go's.
func otherComment(notice, ext string) string {
	_, groups := parseComments(notice)
	if isPlainText := groups == nil; !isPlainText {
		notice = plainText(groups)
	}
	return comments[ext].wrap(escapeMarkup(notice, ext))
}

// wrap turns each line of text into a comment.
func (c comment) wrap(text string) string {
	var out strings.Builder
	for line := range strings.Lines(text + "\n") {
		line = c.disarmPlusBuildLine(line)
		out.WriteString(strings.TrimSpace(c.begin+strings.TrimRight(line, " \t\r\n")+c.end) + "\n")
	}
	return out.String()
}

// parseComments returns text as gofmt formats it, and its comments. There are none
// unless text consists only of Go comments.
func parseComments(text string) (formatted string, groups []*ast.CommentGroup) {
	const clause = "\npackage p\n"
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "", text+"\n"+clause, parser.ParseComments)
	if err != nil {
		return "", nil
	}

	var out strings.Builder
	if err := format.Node(&out, fset, file); err != nil {
		return "", nil
	}
	return strings.TrimSuffix(out.String(), clause), file.Comments
}

// leadingStar matches the decoration of a line in a block comment.
var leadingStar = regexp.MustCompile(`(?m)^ ?\*( |$)`)

// plainText returns the text of Go comments without their markers.
func plainText(groups []*ast.CommentGroup) string {
	var paragraphs []string
	for _, group := range groups {
		text := group.Text()
		if strings.HasPrefix(group.List[0].Text, "/*") {
			text = leadingStar.ReplaceAllString(text, "")
		}
		paragraphs = append(paragraphs, strings.TrimSpace(text))
	}
	return strings.TrimSpace(strings.Join(paragraphs, "\n\n"))
}
