package kapi

import (
	"strings"
	"testing"
)

func TestResponseThatCannotBeCutIsDroppedOnlyFarBeyondThePool(t *testing.T) {
	for name, test := range map[string]struct {
		pool   int64
		wanted int // responses of 64 MiB
	}{
		"small":   {pool: 1 << 20, wanted: 8},
		"default": {pool: 256 << 20, wanted: 8},
		"large":   {pool: 1 << 30, wanted: 32},
	} {
		t.Run(name, func(t *testing.T) {
			p, shares := &responsePool{limit: test.pool}, make([]int64, test.wanted+1)
			for i := range test.wanted {
				if err := p.resize(&shares[i], 64<<20); err != nil {
					t.Fatalf("response %d: %v", i, err)
				}
			}

			err := p.resize(&shares[test.wanted], 64<<20)

			if err == nil || !strings.Contains(err.Error(), "Server.MemoryBudget") {
				t.Errorf("one more response gets %v, want an error that names the setting", err)
			}
			p.giveBack(&shares[0])
			if err := p.resize(&shares[test.wanted], 64<<20); err != nil {
				t.Errorf("after another has been sent: %v", err)
			}
		})
	}
}
