package tap_test

import (
	"net"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/tap"
	"github.com/kgen-go/kgen/internal/testing/alloc"
)

// counter counts the bytes that it receives. Connect blocks until wait is
// closed.
type counter struct {
	wait       chan struct{}
	sent, lost int
	pieces     int
}

func (c *counter) Connect(int, net.Addr, net.Addr) { <-c.wait }
func (c *counter) Close(int)                       {}

func (c *counter) Sent(_ int, _ bool, data []byte, _ time.Time) {
	c.sent += len(data)
	c.pieces++
}

func (c *counter) Lost(_ int, _ bool, n int, _ time.Time) { c.lost += n }

// TestMemory forwards more data than may wait for a watcher, in small and large
// pieces. The memory must stay below the limit, and every byte must be reported
// as sent or lost.
func TestMemory(t *testing.T) {
	const limit = 4 << 20
	for _, size := range []int{1, 30, 1000, 256 << 10} {
		n := 16*limit/(size+256) + 1
		c := &counter{wait: make(chan struct{})}
		used := tap.Flood(c, limit, n, make([]byte, size), func() { close(c.wait) }, alloc.InUse)

		if most := limit + 1<<20; used > most {
			t.Errorf("pieces of %d bytes: %d KB in use, want at most %d", size, used>>10, most>>10)
		}
		if c.sent+c.lost != n*size || c.lost == 0 || c.pieces == 0 {
			t.Errorf("pieces of %d bytes: %d bytes sent and %d lost, want %d in total", size, c.sent, c.lost, n*size)
		}
	}
}
