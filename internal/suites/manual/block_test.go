package manual

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A block is a fenced code block.
type block struct {
	line     int // of the opening fence
	language string
	text     string
	excerpt  string // the source that the block quotes, if any
	skip     bool
	// followsScript reports whether only blank lines separate the block from a preceding sh block.
	followsScript bool
}

var annotation = regexp.MustCompile(`^<!-- (excerpt|skip): (.+) -->$`)

// parseBlocks returns the fenced code blocks of a page.
func parseBlocks(page string) []block {
	var (
		blocks []block
		next   block
		indent string // of the opening fence, in a list item
	)
	for i, line := range strings.Split(page, "\n") {
		trimmed := strings.TrimSpace(line)
		inside := next.line > 0
		match := annotation.FindStringSubmatch(trimmed)

		switch {
		case inside && trimmed == "```":
			blocks = append(blocks, next)
			next = block{followsScript: next.language == "sh"}
		case inside:
			next.text += strings.TrimPrefix(line, indent) + "\n"
		case strings.HasPrefix(trimmed, "```"):
			next.line = i + 1
			indent, next.language, _ = strings.Cut(line, "```")
		case match != nil && match[1] == "skip":
			next.skip = true
		case match != nil:
			next.excerpt = match[2]
		case trimmed != "":
			next = block{}
		}
	}
	return blocks
}

// testedCode returns the text of all blocks that are not skipped.
func testedCode(blocks []block) string {
	var code strings.Builder
	for _, b := range blocks {
		if !b.skip {
			code.WriteString(b.text)
		}
	}
	return code.String()
}

var (
	omission = regexp.MustCompile(`\n|(// )?\.\.\.`)
	// An abridged schema may omit any member of an object.
	schemaOmission = regexp.MustCompile(`[\n,{}]|\.\.\.`)
)

// missingFrom returns the first part of the excerpt b that does not occur in source in order, or "" if all do.
func (b block) missingFrom(source string) string {
	separator := omission
	if b.language == "jsonc" {
		separator = schemaOmission
	}

	rest := collapseSpace(source)
	for _, part := range separator.Split(b.text, -1) {
		part = collapseSpace(part)
		_, after, found := strings.Cut(rest, part)
		if !found {
			return part
		}
		rest = after
	}
	return ""
}

// collapseSpace replaces each run of white space with a single space.
func collapseSpace(text string) string {
	return strings.Join(strings.Fields(text), " ")
}

func TestExcerptMatching(t *testing.T) {
	const source = "type T struct {\n\t// A is first.\n\tA int32\n\tLonger string\n}\n"
	for excerpt, want := range map[string]string{
		"type T struct {\n\tA      int32\n\tLonger string\n}": "",
		"type T struct {\n\t// ...\n}":                        "",
		"type T struct { ... }":                               "",
		"A int64":                                             "A int64",
		"Longer string\nA int32":                              "A int32",
	} {
		if got := (block{text: excerpt}).missingFrom(source); got != want {
			t.Errorf("excerpt %q: missing %q, want %q", excerpt, got, want)
		}
	}
}

var lineComment = regexp.MustCompile(`(?m)(^|\s)//.*`)

// TestPages lets an excerpt skip lines, so it would miss a fix that adds a statement to an example.
func TestExcerptsMarkOmittedCode(t *testing.T) {
	code := func(text string) string { return collapseSpace(lineComment.ReplaceAllString(text, "")) }

	checked := 0
	for _, page := range slices.Concat(pages(t), exampleReadmes(t)) {
		for _, b := range parseBlocks(readPage(t, page)) {
			source, err := os.ReadFile(filepath.Join(root, b.excerpt))
			if err != nil || b.language != "go" {
				continue // the block quotes no Go code from the repository
			}

			checked++
			for part := range strings.SplitSeq(b.text, "// ...\n") {
				if !strings.Contains(code(string(source)), code(part)) {
					t.Errorf("%s:%d: the block differs from %s; copy it again, or mark an omission with // ...",
						pageName(page), b.line, b.excerpt)
				}
			}
		}
	}
	if checked == 0 {
		t.Error("found no excerpts")
	}
}
