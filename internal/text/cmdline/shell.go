package cmdline

import (
	"os"
	"strings"
	"unicode"
)

// ForShell returns a line that an interactive bash or zsh splits into words again, for advice
// that users paste. It prefers double quotes, which also work in a directive and on Windows:
//
//	../schemas             needs no quotes
//	"schemas/Fetch*.json"  zsh and bash would expand the pattern
//	'fork.zip!protocol'    they would expand the history, even within double quotes
func ForShell(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		switch {
		case strings.ContainsFunc(word, isSpecialInDoubleQuotes):
			quoted[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		case word == "" || word[0] == '=' || strings.ContainsFunc(word, isSpecial): // zsh expands =name to a path
			quoted[i] = `"` + word + `"`
		default:
			quoted[i] = word
		}
	}
	return strings.Join(quoted, " ")
}

func isSpecialInDoubleQuotes(c rune) bool {
	return strings.ContainsRune("!$`\"\\", c) && c != os.PathSeparator
}

func isSpecial(c rune) bool {
	return unicode.IsSpace(c) || strings.ContainsRune("#&'()*;<>?[]^{|}~", c)
}
