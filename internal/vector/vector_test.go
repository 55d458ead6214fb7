package vector

import "testing"

// Growing a large scratch for each message is slow, but small messages must not keep it alive.
func TestLargeScratchIsKeptWhileMessagesNeedIt(t *testing.T) {
	var s State
	scratch := make([]byte, 2*maxKept)
	survives := func(messages, size int) bool {
		for range messages {
			if s.Reclaim(scratch[:size]); !s.Reset() {
				return false
			}
		}
		return true
	}

	for range 3 {
		if !survives(1, len(scratch)) || !survives(maxWasted-1, 100) {
			t.Fatal("the scratch is dropped although large messages recur")
		}
	}
	if s.IsUnchanged(scratch[:100]) {
		t.Error("a small message may skip Reset, and so would never drop the scratch")
	}
	if survives(1, 100) {
		t.Errorf("the scratch is kept after %d small messages", maxWasted)
	}
}
