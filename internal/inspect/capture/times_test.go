package capture_test

import (
	"strings"
	"testing"
	"time"
)

// Each packet comes one millisecond after the one before.
func TestFrameIsCompleteWithItsLatestPacket(t *testing.T) {
	for name, hasStart := range map[string]bool{"from_the_start": true, "without_handshake": false} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork(t, true)
			n.drop = func(number int) bool { return !hasStart && number < 3 }
			client, server := n.connect(40000)
			client.send(heartbeat(1))
			server.send(heartbeatResponse(1))
			response := heartbeatResponse(2)

			client.send(heartbeat(2))
			server.sendAt(6, response[6:])
			n.now = n.now.Add(498 * time.Millisecond)
			server.sendAt(0, response[:6]) // retransmitted

			lines := readAll(t, n)
			if len(lines) != 2 || !strings.HasSuffix(lines[1], " after 500ms") {
				t.Errorf("got %q, want the second call answered after 500ms", lines)
			}
		})
	}
}
