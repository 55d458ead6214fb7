package schemacmd

import (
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
