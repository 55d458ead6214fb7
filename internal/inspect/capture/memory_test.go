package capture_test

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/testing/alloc"
)

// TestMemory reads captures in which all data waits for something that never
// comes. The memory in use must stay below the documented limit, and a note
// must report the dropped data.
func TestMemory(t *testing.T) {
	const (
		limit       = 1 << 20
		connections = 100
		size        = 60_000 // bytes for each connection, 6 MB in total
	)
	large := func(id uint32) []byte { // a Heartbeat with a long group name
		return frame("\x00\x0c\x00\x00"+number(id)+"\x00\x02me",
			"\x7f\x00"+strings.Repeat("g", 0x7f00)+"\x00\x00\x00\x07\x00\x01m")
	}
	each := func(n *network, send func(client, server *peer)) {
		for i := range connections {
			send(n.connect(uint16(1000 + i)))
		}
	}

	tests := map[string]struct {
		build func(n *network)
		note  bool // a note must report dropped data
	}{
		"requests without responses": {func(n *network) {
			each(n, func(client, _ *peer) { client.send(large(1)); client.send(large(2)) })
		}, true},
		"frames without an end": {func(n *network) {
			each(n, func(client, _ *peer) { client.send(append([]byte("\x00\x10\x00\x00"), make([]byte, size)...)) })
		}, true},
		"responses without an end": {func(n *network) {
			each(n, func(client, server *peer) {
				client.send(heartbeat(1))
				server.send(append([]byte("\x00\x10\x00\x00"+number(1)), make([]byte, size)...))
			})
		}, true},
		"packets after a missing one": {func(n *network) {
			each(n, func(client, _ *peer) { client.sendAt(1, make([]byte, size)) })
		}, true},
		"tiny packets after a missing one": {func(n *network) {
			client, _ := n.connect(4000)
			for i := range 20_000 {
				client.sendAt(1+2*i, []byte{0})
			}
		}, true},
		"connections that began before the capture": {func(n *network) {
			for i := range connections {
				client := &peer{n: n, port: uint16(1000 + i), seq: 77}
				client.opposite = &peer{n: n, port: 9092, opposite: client}
				client.send(make([]byte, size))
			}
		}, true},
		"responses without requests": {func(n *network) {
			each(n, func(client, server *peer) {
				client.send(heartbeat(1))
				server.send(heartbeatResponse(1))
				for id := range uint32(4) {
					server.send(frame(number(100+id), strings.Repeat("r", size/4)))
				}
			})
		}, true},
		"one unanswered request among many answered ones": {func(n *network) {
			client, server := n.connect(4000)
			client.send(heartbeat(1))
			for id := uint32(2); id < 300; id++ {
				client.send(large(id))
				server.send(heartbeatResponse(id))
			}
		}, false},
		"tokens without a response": {func(n *network) {
			each(n, func(client, _ *peer) {
				client.send(frame("\x00\x11\x00\x00"+number(1)+"\x00\x02me", "\x00\x05PLAIN"))
				client.send(frame("", strings.Repeat("\x00", size)))
			})
		}, true},
	}

	known := catalog(t)
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			n := newNetwork(t, false)
			test.build(n)
			file := &meter{r: bytes.NewReader(n.bytes())}
			if len(n.bytes()) < 4*limit && !strings.Contains(name, "tiny") {
				t.Fatalf("the capture has %d bytes, want at least %d", len(n.bytes()), 4*limit)
			}

			found := &forgetful{}
			file.begin()
			if err := capture.ReadWithLimit(file, known, found, limit); err != nil {
				t.Fatal(err)
			}

			// The limit does not include the connections and the copy of a growing frame.
			const most = limit + connections<<10 + 1<<20
			if file.most > most {
				t.Errorf("up to %d KB in use, want at most %d", file.most>>10, most>>10)
			}
			t.Logf("up to %d KB in use for a capture of %d", file.most>>10, file.read>>10)
			note := strings.Contains(found.notes.String(), "more than 1 MiB of frames and packets in memory")
			if note != test.note {
				t.Errorf("note about dropped data: %v, want %v: %.2000s", note, test.note, found.notes.String())
			}
		})
	}
}

// Wherever the memory limit cuts a request, the later calls must be found.
func TestCallsAfterDroppedData(t *testing.T) {
	for cut := 1; cut < len(heartbeat(2)); cut++ {
		found, at := &log{}, time.Unix(1, 0)
		live := capture.NewLive(catalog(t), found)
		c := live.Connect("client", "server")
		c.Sent(true, heartbeat(1), at)

		live.Limit(1)
		c.Sent(true, heartbeat(2)[:cut], at)
		live.Limit(1 << 20)
		c.Sent(true, heartbeat(2)[cut:], at)

		for id := uint32(770); id < 780; id++ {
			c.Sent(true, heartbeat(id), at)
			c.Sent(false, heartbeatResponse(id), at)
		}
		c.Close()

		if n := strings.Count(fmt.Sprint(found.lines), "#77"); n != 10 {
			t.Errorf("cut after %d bytes: found %d of 10 later calls: %q", cut, n, found.lines)
		}
	}
}

// meter measures the memory in use while it is read, compared to the call of
// begin.
type meter struct {
	r                  io.Reader
	before, most, read int
}

func (m *meter) begin() { m.before = alloc.InUse() }

func (m *meter) Read(b []byte) (int, error) {
	n, err := m.r.Read(b)
	const step = 1 << 19
	if m.read/step != (m.read+n)/step {
		m.most = max(m.most, alloc.InUse()-m.before)
	}
	m.read += n
	return n, err
}

// forgetful ignores calls and stores the first notes.
type forgetful struct{ notes strings.Builder }

func (f *forgetful) Call(*capture.Call) error { return nil }

func (f *forgetful) Note(text string) error {
	if f.notes.Len() < 10_000 {
		fmt.Fprintln(&f.notes, text)
	}
	return nil
}
