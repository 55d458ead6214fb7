package cli

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// Report prints the error of a command, if any, and returns the exit code.
func Report(stderr io.Writer, err error) int {
	switch {
	case err == nil:
		return 0
	case errors.Is(err, base.ErrFound):
		return 1
	}

	printError(stderr, err)

	if usage, ok := errors.AsType[*base.UsageError](err); ok {
		fmt.Fprintf(stderr, "Run '%s' for usage.\n", strings.TrimSpace(base.Program+" help "+usage.Command))
	}
	return 2
}

// printError prints each line of err after the tool's name. An error may quote untrusted text,
// such as a recorded path, so it escapes control characters.
func printError(w io.Writer, err error) {
	for line := range strings.Lines(base.ErrorText(err)) {
		fmt.Fprintf(w, "%s: %s\n", base.Program, escapeExceptTabs(strings.TrimRight(line, "\r\n")))
	}
}

func escapeExceptTabs(line string) string {
	parts := strings.Split(line, "\t")
	for i, part := range parts {
		parts[i] = printable.Line(part)
	}
	return strings.Join(parts, "\t")
}
