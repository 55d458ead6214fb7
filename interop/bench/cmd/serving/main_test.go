//go:build unix

package main

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	if isSubject() {
		runSubject()
		return
	}
	m.Run()
}

// A wrong response ends the process.
func TestEverySubjectServesEveryLoad(t *testing.T) {
	const passes, storeSize = 1, 2 << 20
	short := slices.Clone(loads)
	for i := range short {
		short[i].count = 2
	}

	var table strings.Builder
	printTable(&table, short, passes, storeSize)

	if got, want := strings.Count(table.String(), "±"), len(loads)*len(columns); got != want {
		t.Errorf("the table has %d ratios, want %d:\n%s", got, want, &table)
	}
}

func TestRatiosAreComputedWithinPasses(t *testing.T) {
	// The ratios are 1, 2, 3, 4 and 5, but the ratio of the medians is 4.
	times, base := []time.Duration{100, 200, 30, 40, 5}, []time.Duration{100, 100, 10, 10, 1}

	if got, want := formatRatio(times, base), "3.00 ±1.00"; got != want {
		t.Errorf("formatRatio() = %q, want %q", got, want)
	}
}
