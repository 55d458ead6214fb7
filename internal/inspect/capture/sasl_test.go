package capture_test

import (
	"slices"
	"strings"
	"testing"
)

// A request with acks=0 ends the raw SASL exchange like any other, so a later request that
// lacks some bytes is not dropped as a part of a token.
func TestAcks0EndsTokens(t *testing.T) {
	produce := func(id uint32) []byte {
		return frame("\x00\x00\x00\x03"+number(id)+"\x00\x02me", "\xff\xff\x00\x00"+number(1)+number(0))
	}

	n := newNetwork(t, false)
	client, server := n.connect(4000)
	client.send(frame("\x00\x11\x00\x00"+number(1)+"\x00\x02me", "\x00\x05PLAIN"))
	server.send(frame(number(1), "\x00\x00\x00\x00\x00\x01\x00\x05PLAIN"))
	client.send(frame("", "\x00u\x00password"))
	server.send(frame("", ""))

	const lost = 4 // bytes at the end of request 3
	cut := produce(3)
	client.send(produce(2))
	client.send(cut[:len(cut)-lost])
	client.seq += lost
	client.send(produce(4))

	lines := linesOf(t, n.bytes())
	for _, want := range []string{"#2 Produce v3", "#3 Produce v3", "#4 Produce v3"} {
		if !slices.ContainsFunc(lines, func(line string) bool { return strings.Contains(line, want) }) {
			t.Errorf("got %q, want a line with %q", lines, want)
		}
	}
}
