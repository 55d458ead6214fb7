package randomschema

import "testing"

// Seed must read the variable on each call, or go test would reuse the result for another seed.
func TestSeed(t *testing.T) {
	for text, want := range map[string]uint64{"": DefaultSeed, "7": 7, "18446744073709551615": 1<<64 - 1} {
		t.Setenv("KGEN_SEED", text)
		if got, err := Seed(); got != want || err != nil {
			t.Errorf("KGEN_SEED=%q: %d, %v, want %d", text, got, err, want)
		}
	}

	t.Setenv("KGEN_SEED", "-1")
	if got, err := Seed(); err == nil {
		t.Errorf("KGEN_SEED=-1: %d", got)
	}
}
