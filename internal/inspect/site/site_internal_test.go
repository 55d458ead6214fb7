package site

import (
	"testing"

	"github.com/kgen-go/kgen/internal/model"
)

func TestSummaryPrefersADescription(t *testing.T) {
	for _, test := range []struct{ name, above, within, want string }{
		{"only above", "Waits.", "", "Waits."},
		{"both", "To do: split.", "Waits.", "Waits."},
		{"note between the keys", "Waits.", "Version 1 runs.", "Waits."},
		{"note above", "Version 1 runs.", "Waits.", "Waits."},
		{"only a note above", "Version 1 runs.", "", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			m := &model.Message{Preamble: []string{test.above}, Comments: []string{test.within}}
			if got := summaryOf(m); got != test.want {
				t.Errorf("summary = %q, want %q", got, test.want)
			}
		})
	}
}
