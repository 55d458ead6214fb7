package schema

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestDiagnosticString(t *testing.T) {
	tests := []struct {
		diagnostic Diagnostic
		want       string
	}{
		{
			Diagnostic{Path: "a/X.json", Pos: Pos{3, 14}, Message: "field A is odd", Rule: "odd"},
			"a/X.json:3:14: field A is odd [odd]",
		},
		{Diagnostic{Path: "X.json", Message: "odd", Rule: "odd"}, "X.json:1:1: odd [odd]"},
		{
			Diagnostic{Path: "X.json", Pos: Pos{3, 1}, Message: "odd", Rule: "r", Warning: true},
			"X.json:3:1: warning: odd [r]",
		},
		{
			Diagnostic{
				Path:    "X.json",
				Pos:     Pos{3, 1},
				Message: "twice",
				Rule:    "r",
				Also:    &Related{"X.json", Pos{1, 2}, "first used"},
			},
			"X.json:3:1: twice (first used at 1:2) [r]",
		},
		{
			Diagnostic{
				Path:    "X.json",
				Pos:     Pos{3, 1},
				Message: "twice",
				Rule:    "r",
				Also:    &Related{"Y.json", Pos{1, 2}, "first used"},
			},
			"X.json:3:1: twice (first used at Y.json:1:2) [r]",
		},
		{
			Diagnostic{Path: "a\n.json", Pos: Pos{3, 1}, Message: "field é\x1b[2J\u202e\xff is odd", Rule: "r"},
			`a\n.json:3:1: field é\x1b[2J\u202e\xff is odd [r]`,
		},
	}
	for _, test := range tests {
		if got := test.diagnostic.String(); got != test.want {
			t.Errorf("got  %s\nwant %s", got, test.want)
		}
	}
}

func TestSortDiagnostics(t *testing.T) {
	list := []Diagnostic{
		{Path: "B", Pos: Pos{1, 1}, Message: "x"},
		{Path: "A", Pos: Pos{10, 1}, Message: "x"},
		{Path: "A", Pos: Pos{9, 2}, Message: "y"},
		{Path: "A", Pos: Pos{9, 2}, Message: "x", Rule: "r", Warning: true},
		{Path: "A", Pos: Pos{9, 2}, Message: "y"},
		{Path: "A", Pos: Pos{9, 1}, Message: "z"},
		{Path: "C", Pos: Pos{1, 1}, Message: "x"},
		{Path: "C", Pos: Pos{1, 2}, Message: "x"},
		{Path: "C", Pos: Pos{1, 2}, Message: "x", Rule: "r"},
		{Path: "C", Pos: Pos{1, 2}, Message: "w"},
	}
	want := []Diagnostic{
		{Path: "A", Pos: Pos{9, 1}, Message: "z"},
		{Path: "A", Pos: Pos{9, 2}, Message: "x", Rule: "r", Warning: true},
		{Path: "A", Pos: Pos{9, 2}, Message: "y"},
		{Path: "A", Pos: Pos{10, 1}, Message: "x"},
		{Path: "B", Pos: Pos{1, 1}, Message: "x"},
		{Path: "C", Pos: Pos{1, 1}, Message: "x"},
		{Path: "C", Pos: Pos{1, 2}, Message: "w"},
		{Path: "C", Pos: Pos{1, 2}, Message: "x"},
		{Path: "C", Pos: Pos{1, 2}, Message: "x", Rule: "r"},
	}

	if !HasErrors(list) || HasErrors(want[1:2]) || HasErrors(nil) {
		t.Error("HasErrors must be true for the list, and false for a single warning and for no diagnostics")
	}
	if diff := cmp.Diff(want, SortDiagnostics(list)); diff != "" {
		t.Errorf("diagnostics differ (-want +got):\n%s", diff)
	}
}
