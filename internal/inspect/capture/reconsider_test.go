package capture_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/capture"
)

const fromClient, fromServer = true, false

// overlongResponse returns a response to heartbeat with an extra byte.
func overlongResponse(id uint32) []byte { return frame(number(id), "\x00\x00\x00") }

// searching returns a connection on which the start of the next response is unknown.
func searching(live *capture.Live) *capture.Connection {
	c := live.Connect("c", "s")
	c.Lost(fromServer, 1, time.Time{})
	return c
}

func TestSearchAmongMalformedResponsesIsLinear(t *testing.T) {
	for name, idOf := range map[string]func(call uint32) uint32{
		"increasing IDs": func(call uint32) uint32 { return 1_000_000 + call },
		"a single ID":    func(uint32) uint32 { return 77 },
		"two IDs":        func(call uint32) uint32 { return 77 + call%2 },
	} {
		t.Run(name, func(t *testing.T) {
			searched := func(calls uint32) int {
				live := capture.NewLive(catalog(t), &log{})
				c := searching(live)
				for call := range calls {
					c.Sent(fromClient, heartbeat(idOf(call)), time.Time{})
					c.Sent(fromServer, overlongResponse(idOf(call)), time.Time{})
				}
				c.Close()
				return live.Searched()
			}

			few, many := searched(200), searched(2000)

			if few == 0 || many > 12*few {
				t.Errorf("judged %d offsets for 200 calls, and %d for 2,000", few, many)
			}
		})
	}
}

func TestLateRequestEndsLongSearch(t *testing.T) {
	found := &log{}
	c := searching(capture.NewLive(catalog(t), found))
	for id := range uint32(7000) { // more bytes than the search keeps
		c.Sent(fromClient, heartbeat(1_000_000+id), time.Time{})
		c.Sent(fromServer, overlongResponse(1_000_000+id), time.Time{})
	}

	c.Sent(fromServer, heartbeatResponse(77), time.Time{})
	c.Sent(fromClient, heartbeat(77), time.Time{})

	if want := "c -> s #77 Heartbeat v0 26, 10 after 0s"; !slices.Contains(found.lines, want) {
		t.Errorf("none of the %d lines is %q", len(found.lines), want)
	}
}

// sendRandomStep sends or loses a few bytes. The IDs recur, and most responses are invalid.
func sendRandomStep(rnd *rand.Rand, c *capture.Connection, at time.Time) {
	id := 1 + rnd.Uint32N(6)
	switch n := rnd.IntN(100); {
	case n < 25:
		c.Sent(fromClient, heartbeat(id), at)
	case n < 32: // Heartbeat v1, whose response is longer
		c.Sent(fromClient, frame("\x00\x0c\x00\x01"+number(id)+"\x00\x02me", "\x00\x01g"+number(7)+"\x00\x01m"), at)
	case n < 35: // Produce v3 with acks=0
		c.Sent(fromClient, frame("\x00\x00\x00\x03"+number(id)+"\x00\x02me", "\xff\xff\x00\x00"+number(0)+number(0)), at)
	case n < 45: // a request that is found only at the next gap, behind an incomplete one
		c.Lost(fromClient, 1, at)
		c.Sent(fromClient, slices.Concat([]byte(number(900)+"\x00\x0c\x00\x01"+number(9)+"\x00\x01x"), heartbeat(id)), at)
		c.Lost(fromClient, 1, at)
	case n < 70:
		c.Sent(fromServer, overlongResponse(id), at)
	case n < 75:
		c.Sent(fromServer, heartbeatResponse(id), at)
	case n < 80: // valid only for Heartbeat v1
		c.Sent(fromServer, frame(number(id), number(0)+"\x00\x00"), at)
	case n < 88:
		c.Sent(fromServer, heartbeatResponse(id)[:8], at)
	case n < 95:
		c.Sent(fromServer, []byte(strings.Repeat("\x00", 1+rnd.IntN(4))), at)
	default:
		c.Lost(fromServer, 1, at)
	}
}

// The index must find the same as a search that starts over after each request.
func TestIndexChangesNoResult(t *testing.T) {
	for seed := range uint64(300) {
		lines := func(useIndex bool) []string {
			found := &log{}
			live := capture.NewLive(catalog(t), found)
			c := searching(live)
			rnd := rand.New(rand.NewPCG(seed, 0))
			for step := range int64(200) {
				c.UseIndex(useIndex)
				sendRandomStep(rnd, c, time.Unix(step, 0))
			}
			c.Close()

			if held := live.Held(); held != 0 {
				t.Errorf("seed %d: %d bytes in memory at the end, want 0", seed, held)
			}
			return found.lines
		}

		if d := cmp.Diff(lines(false), lines(true)); d != "" {
			t.Fatalf("seed %d (-without an index +with one):\n%s", seed, d)
		}
	}
}
