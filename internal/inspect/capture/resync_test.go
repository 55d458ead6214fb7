package capture_test

import (
	"slices"
	"strings"
	"testing"
)

// fetch returns a Fetch v4 request without topics.
func fetch(id uint32) []byte {
	return frame("\x00\x01\x00\x04"+number(id)+"\x00\x02me", "\xff\xff\xff\xff"+strings.Repeat("\x00", 17))
}

// fetchResponse returns a Fetch v4 response with n bytes of records in one partition.
func fetchResponse(id uint32, n int) []byte {
	const partitionHeader = 26 // index, error code, two offsets and no aborted transactions
	partition := strings.Repeat("\x00", partitionHeader) + number(uint32(n)) + strings.Repeat("r", n)
	return frame(number(id), number(0)+number(1)+"\x00\x01t"+number(1)+partition)
}

// afterGap returns the lines for a connection on which the response to Fetch #1 starts
// in a lost packet, and rest follows.
func afterGap(t *testing.T, rest func(client, server *peer)) []string {
	n := newNetwork(t, false)
	client, server := n.connect(4000)
	client.send(fetch(1))
	server.seq += 1000
	rest(client, server)
	return readAll(t, n)
}

func exchangeFetch(client, server *peer, id uint32, size int) {
	client.send(fetch(id))
	for packet := range slices.Chunk(fetchResponse(id, size), 60_000) {
		server.send(packet)
	}
}

func wantAnswered(t *testing.T, lines []string, want int) {
	t.Helper()
	got := 0
	for _, line := range lines {
		if strings.Contains(line, " Fetch v4 37, ") && strings.Contains(line, " after ") {
			got++
		}
	}
	if got != want {
		t.Errorf("got %d responses, want %d:\n%s", got, want, strings.Join(lines, "\n"))
	}
}

func TestLargeResponsesAfterGap(t *testing.T) {
	wantAnswered(t, afterGap(t, func(client, server *peer) {
		exchangeFetch(client, server, 2, 2<<20)
		exchangeFetch(client, server, 3, 2<<20)
	}), 2)
}

// Record data may resemble the start of a large response: a producer ID and epoch read as
// a size, and a sequence number as a correlation ID. That must not hide later responses.
func TestFalseResponseAfterGap(t *testing.T) {
	lookalike := fetchResponse(1, 4<<20)[:100]
	for name, test := range map[string]struct {
		size      int
		secondGap uint32
	}{
		"until the end":     {size: 10},
		"more than a MiB":   {size: 700 << 10},
		"before second gap": {size: 10, secondGap: 1000},
	} {
		t.Run(name, func(t *testing.T) {
			wantAnswered(t, afterGap(t, func(client, server *peer) {
				server.send(lookalike)
				server.seq += test.secondGap
				exchangeFetch(client, server, 2, test.size)
				exchangeFetch(client, server, 3, test.size)
			}), 2)
		})
	}
}
