package cmdline

import (
	"fmt"
	"os"
	"strings"
	"unicode"
	"unicode/utf8"
)

// ForShell returns a line that an interactive bash or zsh splits into words again, for advice
// that users paste. It prefers double quotes, which also work in a directive and on Windows:
//
//	../schemas             needs no quotes
//	"schemas/Fetch*.json"  zsh and bash would expand the pattern
//	'fork.zip!protocol'    they would expand the history, even within double quotes
//	$'a\x1bb'              a control character must not reach the terminal
func ForShell(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		switch {
		case !utf8.ValidString(word) || strings.ContainsFunc(word, isNonprinting):
			quoted[i] = quoteWithEscapes(word)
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

// quoteWithEscapes quotes word in printable ASCII. It escapes single bytes, because bash 3 lacks \u.
func quoteWithEscapes(word string) string {
	var b strings.Builder
	for _, c := range []byte(word) {
		isPlain := ' ' <= c && c <= '~' && !strings.ContainsRune(`!'\`, rune(c))
		if isPlain {
			b.WriteByte(c)
		} else {
			fmt.Fprintf(&b, `\x%02x`, c)
		}
	}
	return "$'" + b.String() + "'"
}

func isNonprinting(c rune) bool { return !unicode.IsGraphic(c) }

func isSpecialInDoubleQuotes(c rune) bool {
	return strings.ContainsRune("!$`\"\\", c) && c != os.PathSeparator
}

func isSpecial(c rune) bool {
	return unicode.IsSpace(c) || strings.ContainsRune("#&'()*;<>?[]^{|}~", c)
}
