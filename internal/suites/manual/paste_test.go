package manual

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Readers paste commands into an interactive shell. By default zsh has no comments there,
// and passes the # and the words after it to the command.
func TestCommandsHaveNoComments(t *testing.T) {
	for _, name := range markdownFiles(t) {
		for _, line := range commentedCommands(readPage(t, root+"/"+name)) {
			t.Errorf("%s:%d: zsh would run this comment; move it to the prose", name, line)
		}
	}
}

func TestCommentedCommands(t *testing.T) {
	fenced := func(language, text string) string { return "```" + language + "\n" + text + "\n```\n" }
	tests := map[string]struct {
		page string
		want []int
	}{
		"after a command":          {fenced("sh", "make\nmake test # it's slow\nmake lint\t#too"), []int{3, 4}},
		"on its own line":          {fenced("sh", "# Build it.\nmake"), []int{2}},
		"after an operator":        {fenced("bash", "make;# build"), []int{2}},
		"in a list item":           {"1. Build:\n\n   ```sh\n   make # build\n   ```\n", []int{4}},
		"in an indented block":     {"Run:\n\n    cd interop\n    ./run # all\n", []int{4}},
		"above an indented one":    {"Run:\n\n\t# all\n\tGOOS=js go vet\n", []int{3}},
		"after a here-document":    {fenced("sh", "cat <<'END'\n# it's text\nEND\nmake # build"), []int{5}},
		"beside a here-document":   {fenced("sh", "cat <<END # print\ntext\nEND"), []int{2}},
		"quoted":                   {fenced("sh", `echo ' # a' " \" # b" \# 'c`+"\n# d'"), nil},
		"within a word":            {fenced("sh", "echo $# ${#x} page.md#anchor 'a'#b"), nil},
		"script with a first line": {fenced("sh", "#!/bin/sh\n# Build it.\nmake"), nil},
		"excerpt of a script":      {"<!-- excerpt: build.sh -->\n" + fenced("sh", "make # build"), nil},
		"another language":         {fenced("yaml", "run: |\n\n    make # build"), nil},
		"indented data":            {"A vector:\n\n    00 01 # the key\n", nil},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(test.want, commentedCommands(test.page)); diff != "" {
				t.Errorf("lines of\n%s(-want +got):\n%s", test.page, diff)
			}
		})
	}
}

// markdownFiles returns the project's Markdown files, relative to root. It does not ask git, because
// the tree may be an unpacked archive.
func markdownFiles(t *testing.T) []string {
	t.Helper()
	notOurs := []string{"bin", "vendor", "conformance/work"}

	var names []string
	err := fs.WalkDir(os.DirFS(root), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}

		isHidden := strings.HasPrefix(entry.Name(), ".") && name != ".github"
		switch {
		case entry.IsDir() && (isHidden || slices.Contains(notOurs, name)):
			return fs.SkipDir
		case !isHidden && path.Ext(name) == ".md":
			names = append(names, name)
		}
		return nil
	})
	if err != nil || !slices.Contains(names, "README.md") {
		t.Fatal("cannot list the Markdown files:", err)
	}
	return names
}

// commentedCommands returns the numbers of the lines in page that have a shell comment. It ignores
// script files, which readers save instead: excerpts, and blocks that begin with #!.
func commentedCommands(page string) []int {
	var lines []int
	for _, b := range slices.Concat(parseBlocks(page), indentedCommands(page)) {
		isShell := slices.Contains([]string{"sh", "bash", "zsh", "shell", "console"}, b.language)
		isScriptFile := b.excerpt != "" || strings.HasPrefix(strings.TrimSpace(b.text), "#!")
		if !isShell || isScriptFile {
			continue
		}

		for _, line := range shellComments(b.text) {
			lines = append(lines, b.line+line)
		}
	}
	return lines
}

var (
	// indentedBlock matches an empty line and the indented lines after it.
	indentedBlock = regexp.MustCompile(`(?m)^\n((?:(?:    |\t).*\n)+)`)
	// commandLine matches a line that starts a program which the project's pages use.
	commandLine = regexp.MustCompile(
		`(?m)^\s*(\$ )?(\w+=\S* )*(cd|cp|echo|export|git|go|gofmt|kgen|make|mkdir|mvn|rm|sh|\.ci/run|(\.|bin)/\S+)(\s|$)`)
)

// indentedCommands returns the indented code blocks of a page that have a command, as if they were sh blocks.
func indentedCommands(page string) []block {
	page = fencedBlock.ReplaceAllStringFunc(page, func(fenced string) string {
		return strings.Repeat("\n", strings.Count(fenced, "\n"))
	})

	var blocks []block
	for _, match := range indentedBlock.FindAllStringSubmatchIndex(page, -1) {
		before, text := page[:match[2]], page[match[2]:match[3]]
		if commandLine.MatchString(text) {
			blocks = append(blocks, block{line: strings.Count(before, "\n"), language: "sh", text: text})
		}
	}
	return blocks
}

// shellToken matches a comment, the start of a here-document, a word or any other character.
var shellToken = regexp.MustCompile(`^(?s:#[^\n]*` +
	`|<<-? *['"]?(\w+)['"]?` +
	`|(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s;&|()<>'"\\])+` +
	`|.)`)

// shellComments returns the numbers of the lines in script that have a comment, from 1.
func shellComments(script string) []int {
	var lines []int
	delimiter := "" // of the here-document that begins on the next line
	for rest := script; rest != ""; {
		line := 1 + strings.Count(script[:len(script)-len(rest)], "\n")
		match := shellToken.FindStringSubmatch(rest)
		token := match[0]

		switch {
		case token[0] == '#':
			lines = append(lines, line)
		case match[1] != "":
			delimiter = match[1]
		case token == "\n" && delimiter != "":
			token, _, _ = strings.Cut(rest, "\n"+delimiter+"\n")
			delimiter = ""
		}
		rest = rest[len(token):]
	}
	return lines
}
