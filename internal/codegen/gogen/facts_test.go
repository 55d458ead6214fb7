package gogen

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestFactsLines(t *testing.T) {
	withLines := func(n int) string { return "\nA: F int8 0+" + strings.Repeat("; F int8 0+", n-2) }

	t.Run("one for each struct and field", func(t *testing.T) {
		got := factsMessage{Facts: "\nA: B []B 0+ null=1+; C int8 0+ key\nB:\nD: E bool 2"}.FactsLines()

		want := []string{"\nA:", " B []B 0+ null=1+", "; C int8 0+ key", "\nB:", "\nD:", " E bool 2"}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("-want +got:\n%s", diff)
		}
	})

	for _, test := range []struct {
		name, facts string
		want        int
	}{
		{name: "at the limit", facts: withLines(maxFactsLines), want: maxFactsLines},
		{name: "over the limit", facts: withLines(maxFactsLines + 2), want: 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			lines := factsMessage{Facts: test.facts}.FactsLines()

			if len(lines) != test.want {
				t.Errorf("got %d lines, want %d", len(lines), test.want)
			}
			if strings.Join(lines, "") != test.facts {
				t.Error("the lines do not add up to the metadata")
			}
		})
	}
}
