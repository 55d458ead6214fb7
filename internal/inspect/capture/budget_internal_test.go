package capture

import (
	"io"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// If a capture starts late, the first side of many conversations can be the same broker.
func TestEqualConversationsAreDroppedByAddress(t *testing.T) {
	for range 20 { // the order of a map varies
		out := &output{budget: newBudget(1), err: io.EOF} // the error suppresses notes
		var dropped []string
		for _, client := range []string{"c:1", "b:1", "a:1"} {
			c := newConversation(out, "broker:9092", client)
			c.addHeld(100)
			c.flushPackets = func() { dropped = append(dropped, client) }
		}

		out.enforceLimit()

		if diff := cmp.Diff([]string{"a:1", "b:1", "c:1"}, dropped); diff != "" {
			t.Fatalf("dropped conversations (-want +got):\n%s", diff)
		}
	}
}
