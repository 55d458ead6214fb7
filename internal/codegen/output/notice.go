package output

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

// Below returns content below a notice, such as a license, as a comment in the language of
// the named file. The notice is plain text or Go comments, which a Go file keeps as they are,
// except that directives other than build constraints become text.
func Below(notice, name string, content []byte) []byte {
	notice = strings.TrimSpace(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(notice))
	formatted, groups := parseComments(notice)
	switch ext := filepath.Ext(name); {
	case groups == nil && ext == ".go":
		notice = disarm(comments[ext].wrap(notice))
	case groups == nil:
		notice = comments[ext].wrap(notice)
	case ext == ".go":
		notice = disarm(formatted)
	default:
		notice = comments[ext].wrap(plainText(groups))
	}
	return append([]byte(notice+"\n"), content...)
}

// directive matches a comment that the go command, the compiler, vet or kgen would act on. Go generate
// does so even inside a block comment. Directives for other tools, such as //nolint, are welcome.
var directive = regexp.MustCompile(`(^|\*/)(\s*)(//(go:|line .*:|kgen:generate|\s*\+build\s))`)

// blockLine matches the other form of a line directive, as in /*line a.go:1*/.
var blockLine = regexp.MustCompile(`/\*(line [^*]*:)`)

// disarm changes Go comments so that only their build constraints have an effect.
func disarm(text string) (disarmed string) {
	inBlock, afterBlock := false, false
	for line := range strings.Lines(text) {
		afterBlock = afterBlock || strings.HasPrefix(strings.TrimSpace(line), "/*")
		if inBlock || !isConstraint(line) {
			line = blockLine.ReplaceAllString(directive.ReplaceAllString(line, "$1$2// $3"), "/* $1")
		}
		if !afterBlock && !isConstraint(line) { // vet objects to any +build here, even in an email address
			line = strings.ReplaceAll(line, "+build", "+ build")
		}

		inBlock, _ = comments[".go"].scanLine(line, inBlock)
		disarmed += line
	}
	return disarmed
}

func isConstraint(line string) bool {
	return constraint.IsGoBuild(line) || constraint.IsPlusBuild(line)
}

// WithoutConstraints removes the build constraints from a Go file that [Below] has returned.
func WithoutConstraints(source []byte) ([]byte, error) {
	lines := slices.DeleteFunc(strings.SplitAfter(string(source), "\n"), isConstraint)
	return format.Source([]byte(strings.Join(lines, "")))
}

// wrap turns each line of text into a comment.
func (c comment) wrap(text string) string {
	var out strings.Builder
	for line := range strings.Lines(text + "\n") {
		if constraint.IsPlusBuild(c.begin + line) { // C files have constraints too
			line = strings.Replace(line, "+build", "+ build", 1)
		}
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
