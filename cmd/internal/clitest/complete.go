package clitest

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/cli"
)

// Candidates returns the words that a shell offers for the last word of line.
func Candidates(t *testing.T, tool *cli.Tool, line string) []string {
	t.Helper()
	var out strings.Builder
	args := append([]string{"__complete", "fish"}, strings.Split(line, " ")...)
	if err := tool.Dispatch(args, base.Stdio{Out: &out}); err != nil {
		t.Fatal(err)
	}

	var words []string
	for candidate := range strings.Lines(out.String()) {
		word, _, _ := strings.Cut(strings.TrimSuffix(candidate, "\n"), "\t")
		words = append(words, word)
	}
	return words
}

// CheckCandidates checks the [Candidates] of each line in tests.
func CheckCandidates(t *testing.T, tool *cli.Tool, tests map[string][]string) {
	t.Helper()
	for line, want := range tests {
		if d := cmp.Diff(want, Candidates(t, tool, line)); d != "" {
			t.Errorf("candidates for %q (-want +got):\n%s", line, d)
		}
	}
}

// CheckFlagCandidates checks that each flag with a value has candidates, except for the
// free ones, whose value is a file, an address or any text.
func CheckFlagCandidates(t *testing.T, tool *cli.Tool, free ...string) {
	t.Helper()
	for _, c := range tool.Commands() {
		if c.Options == nil {
			continue
		}

		flags := base.NewFlagSet(c.Name())
		c.Options().AddFlags(flags)
		flags.VisitAll(func(f *flag.Flag) {
			if b, ok := f.Value.(interface{ IsBoolFlag() bool }); ok && b.IsBoolFlag() {
				return
			}

			line := c.Name() + " -" + f.Name + " " // sources have candidates only after a first letter
			has := len(Candidates(t, tool, line)) > 0 || len(Candidates(t, tool, line+"e")) > 0
			if has == slices.Contains(free, f.Name) {
				t.Errorf("%s -%s: has candidates: %t", c.Name(), f.Name, has)
			}
		})
	}
}
