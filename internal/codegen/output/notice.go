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
// the named file. The notice is plain text or Go comments. A Go file keeps those as they are,
// except that it turns all directives but build constraints into text.
func Below(notice, name string, content []byte) []byte {
	notice = strings.TrimSpace(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(notice))
	groups := parseComments(notice)
	switch ext := filepath.Ext(name); {
	case groups == nil && ext == ".go":
		notice = disarm(comments[ext].wrap(notice))
	case groups == nil:
		notice = comments[ext].wrap(notice)
	case ext == ".go":
		notice = goComments(notice, groups)
	default:
		notice = comments[ext].wrap(plainText(groups))
	}
	return append([]byte(notice+"\n"), content...)
}

// directive matches a line that the go command, the compiler or kgen would act on. Go generate does
// so even inside a block comment. Directives for other tools, such as //nolint, are what users want here.
var directive = regexp.MustCompile(`(?m)^[ \t]*//(go:|line |kgen:generate)`)

// disarm changes Go comments so that they have no effect. Vet objects to +build anywhere in a line.
func disarm(text string) string {
	return strings.NewReplacer("+build", "+ build", "/*line ", "/* line ").Replace(directive.ReplaceAllString(text, "// $0"))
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

// clause makes comments a Go file.
const clause = "\npackage p\n"

// parseComments returns the comments in text. There are none unless text consists only of Go comments.
func parseComments(text string) []*ast.CommentGroup {
	file, err := parser.ParseFile(token.NewFileSet(), "", text+"\n"+clause, parser.ParseComments)
	if err != nil {
		return nil
	}
	return file.Comments
}

// goComments formats text, which has the given comments, and disarms all but its build constraints.
func goComments(text string, groups []*ast.CommentGroup) string {
	for _, group := range slices.Backward(groups) {
		for _, c := range slices.Backward(group.List) {
			if start := int(c.Pos()) - 1; !isConstraint(c.Text) { // positions start at 1
				text = text[:start] + disarm(c.Text) + text[start+len(c.Text):]
			}
		}
	}
	formatted, _ := format.Source([]byte(text + "\n" + clause)) // it still has only comments
	return strings.TrimSuffix(string(formatted), clause)
}

func isConstraint(line string) bool {
	return constraint.IsGoBuild(line) || constraint.IsPlusBuild(line)
}

// WithoutConstraints removes the build constraints from a Go file that [Below] has returned.
func WithoutConstraints(source []byte) ([]byte, error) {
	lines := slices.DeleteFunc(strings.SplitAfter(string(source), "\n"), isConstraint)
	return format.Source([]byte(strings.Join(lines, "")))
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
