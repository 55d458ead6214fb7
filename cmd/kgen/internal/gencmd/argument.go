package gencmd

import (
	"fmt"
	"os"
	"regexp"
	"strings"

	"github.com/kgen-go/kgen/internal/text/cmdline"
)

// sourceSyntax matches what a path, a pattern, a revision or an archive's entry can have, and a name
// or a version cannot.
var sourceSyntax = regexp.MustCompile(`[/\\:*!]|\.[A-Za-z]+$`)

// unexpectedArgument returns the error for an argument that belongs to no flag, with advice for
// the likely cause.
func unexpectedArgument(arg string) error {
	_, err := os.Stat(arg)
	exists := err == nil && arg != "//" // which is the root directory too
	startsComment := strings.HasPrefix(arg, "//") || strings.HasPrefix(arg, "#")

	const listAdvice = "if it is part of a list, separate the items with commas and no spaces"
	var advice string
	switch {
	case startsComment && !exists:
		advice = "a go:generate line cannot end in a comment"
	case strings.HasSuffix(arg, ".json"): // as when a shell expands -overlay fork/*.json
		advice = listAdvice + "; otherwise, write -schemas " + cmdline.ForShell(arg)
	case exists || sourceSyntax.MatchString(arg):
		advice = "to read schemas from it, write -schemas " + cmdline.ForShell(arg)
	case arg == "true" || arg == "false":
		advice = "join it to its flag with an equals sign, as in -tests=" + arg
	default:
		advice = listAdvice
	}
	return fmt.Errorf("unexpected argument %q; %s", arg, advice)
}
