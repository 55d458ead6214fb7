package capture_test

import (
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/capture"
)

// FuzzLive sends random data in both directions of a connection and loses some
// of it. The memory in use must stay below the limit, and must be 0 after the
// end of the connection.
func FuzzLive(f *testing.F) {
	script := func(steps ...string) (b []byte) {
		for _, step := range steps {
			b = append(b, step[0], byte(len(step)-1))
			b = append(b, step[1:]...)
		}
		return b
	}

	const client, server, clientLost, serverLost = "\x01", "\x00", "\x03", "\x02"
	request, response := string(heartbeat(1)), string(heartbeatResponse(1))
	f.Add(script(client+request, server+response))
	f.Add(script(client+request[:20], clientLost+request[20:],
		server+response[:7], serverLost+response[7:],
		client+request, server+response))
	f.Add(script(
		client+string(frame("\x00\x11\x00\x00"+number(1)+"\x00\x02me", "\x00\x05PLAIN")),
		server+response,
		client+"\x00\x00\x00\x01t",
		server+"\x00\x00\x00\x00",
	))
	f.Add(script(server+response, client+request, client+"\x7f\xff\xff\xff", server+"\xff"))

	known := catalog(f)
	f.Fuzz(func(t *testing.T, script []byte) {
		const limit = 4 << 10
		found := &log{}
		live := capture.NewLive(known, found)
		live.Limit(limit)
		c := live.Connect("c", "s")
		at := time.Unix(1, 0)

		for len(script) >= 2 {
			step, n := script[0], min(int(script[1]), len(script)-2)
			data := script[2 : 2+n]
			script = script[2+n:]
			at = at.Add(time.Millisecond)

			if byClient := step&1 != 0; step&2 != 0 {
				c.Lost(byClient, n, at)
			} else {
				c.Sent(byClient, data, at)
			}
			if held := live.Held(); held < 0 || held > limit {
				t.Errorf("%d bytes in memory, want at most %d", held, limit)
			}
		}

		c.Close()
		if held := live.Held(); held != 0 {
			t.Errorf("%d bytes in memory at the end, want 0; found %q", held, found.lines)
		}
	})
}
