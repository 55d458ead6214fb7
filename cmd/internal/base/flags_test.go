package base

import (
	"slices"
	"strings"
	"testing"
)

// On Windows, a backslash before a comma can end the name of a directory.
func TestSplitAfterDirs(t *testing.T) {
	dirs := []string{"schemas", "more", "with,comma", "with"}
	exists := func(path string) bool { return slices.Contains(dirs, path) }

	for text, want := range map[string]string{
		`schemas\,more`:             "schemas|more",
		`schemas\,more\,with`:       "schemas|more|with",
		`with\,comma`:               "with,comma",
		`with\,comma\,more,schemas`: "with,comma|more|schemas",
		`a\,b`:                      "a,b",
		`more,a\,b`:                 "more|a,b",
	} {
		got := splitAfterDirs(strings.ReplaceAll(text, `\,`, comma), exists)

		if got = strings.NewReplacer(",", "|", comma, ",").Replace(got); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}
