package capture_test

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/packet"
)

func TestIdleConnectionsAreEvictedAtTheLimit(t *testing.T) {
	n := newNetwork(t, false)
	opened := 0
	open := func(count int) {
		for range count {
			opened++
			p := peer{n: n, port: uint16(10000 + opened%1000), opposite: &peer{port: uint16(20000 + opened/1000)}}
			p.packet(packet.Segment{SYN: true}, nil)
		}
	}

	// The older connection is the more recently active one when the limit is reached.
	active, broker := n.connect(4000)
	idle, _ := n.connect(4001)
	idle.send(heartbeat(1))
	open(capture.MaxConnections - 2)
	active.send(heartbeat(2))
	open(1)
	broker.send(heartbeatResponse(2))

	lines := readAll(t, n)

	// An unanswered request is reported when its connection ends, which would otherwise be last.
	if len(lines) != 2 || !strings.Contains(lines[0], "#1 ") || !strings.Contains(lines[1], "#2 ") {
		t.Errorf("got %q, want request 1 of the evicted connection, and then call 2", lines)
	}
}
