package auth

import (
	"math"
	"testing"
	"time"
)

func TestRenewalTime(t *testing.T) {
	start := time.Unix(1000, 0)
	for lifetimeMs, want := range map[int64]time.Time{
		-1:            {},
		0:             {},
		1:             start.Add(1100 * time.Millisecond),
		2000:          start.Add(1700 * time.Millisecond),
		math.MaxInt64: {},
	} {
		if got := renewalTime(start, lifetimeMs); !got.Equal(want) {
			t.Errorf("a session of %d ms is renewed at %v, want %v", lifetimeMs, got, want)
		}
	}
}
