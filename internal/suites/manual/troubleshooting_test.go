package manual

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// A heading that consists of code spans quotes messages. "..." stands for the parts that vary.
var (
	quotingHeading = regexp.MustCompile("(?m)^### `.*`$")
	quotedMessage  = regexp.MustCompile("`([^`]+)`")
)

func TestTroubleshootingQuotesRealMessages(t *testing.T) {
	headings := quotingHeading.FindAllString(readPage(t, findPage(t, "troubleshooting.md")), -1)
	quotes := quotedMessage.FindAllStringSubmatch(strings.Join(headings, "\n"), -1)
	if len(quotes) == 0 {
		t.Fatal("troubleshooting.md quotes no message")
	}

	literals := productStrings(t)
	for _, quote := range quotes {
		parts := strings.Split(quote[1], "...")
		for i := range parts {
			parts[i] = regexp.QuoteMeta(parts[i])
		}
		if !regexp.MustCompile(strings.Join(parts, ".*")).MatchString(literals) {
			t.Errorf("troubleshooting.md quotes %q, but no string in the source has that text", quote[1])
		}
	}
}

// productStrings returns the interpreted string literals of the command and the libraries, one per line.
// It omits raw strings, because the help, which is written in those, quotes messages too.
func productStrings(t *testing.T) string {
	t.Helper()
	var literals strings.Builder
	for _, dir := range []string{"cmd/kgen", "cmd/internal", "internal/codegen", "internal/model", "internal/pull", "kapi", "kerror", "kwire"} {
		err := filepath.WalkDir(filepath.Join(root, dir), func(path string, _ fs.DirEntry, err error) error {
			if strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") {
				literals.WriteString(stringLiterals(readPage(t, path)))
			}
			return err
		})
		if err != nil {
			t.Fatalf("reading the source: %v", err)
		}
	}
	return literals.String()
}

func stringLiterals(source string) string {
	var (
		s        scanner.Scanner
		literals strings.Builder
	)
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), []byte(source), nil, 0)

	for {
		_, kind, text := s.Scan()
		if kind == token.EOF {
			return literals.String()
		}
		if kind == token.STRING && text[0] == '"' {
			value, _ := strconv.Unquote(text) // the source compiles
			literals.WriteString(value + "\n")
		}
	}
}
