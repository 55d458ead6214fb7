package schemacmd

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestFewDifferentCopiesAreNamed(t *testing.T) {
	const prefix = "kgen: copies that differ from upstream's: "
	for name, tt := range map[string]struct{ copies, want string }{
		"none": {"", ""},
		"few":  {"A B C D E", prefix + "A, B, C, D, E\n"},
		"many": {"A B C D E F G", prefix + "A, B, C, D, E and 2 more\n"},
	} {
		t.Run(name, func(t *testing.T) {
			var got strings.Builder

			sayDifferent(&got, strings.Fields(tt.copies))

			if got.String() != tt.want {
				t.Errorf("got %q, want %q", &got, tt.want)
			}
		})
	}
}

func TestOneWarningNamesAWidenedFile(t *testing.T) {
	warning := func(others string) string {
		return "kgen: warning: the permissions of " + filepath.Join("up", "A.json") + others +
			" are now wider, because the file system refuses chmod; " +
			"the pull is not affected, but to keep others out, restrict the mount or move the directory\n"
	}
	for name, tt := range map[string]struct{ widened, want string }{
		"none":    {"", ""},
		"one":     {"A.json", warning("")},
		"several": {"A.json B.json SOURCE", warning(" and 2 other files")},
	} {
		t.Run(name, func(t *testing.T) {
			var got strings.Builder

			(&pullOptions{dir: "up"}).sayWidened(&got, strings.Fields(tt.widened))

			if got.String() != tt.want {
				t.Errorf("got %q, want %q", &got, tt.want)
			}
		})
	}
}
