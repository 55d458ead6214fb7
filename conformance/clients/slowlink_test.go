package clients

import (
	"context"
	"errors"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire/records"
)

// linkRate is 5 Mbit/s, in bytes.
const linkRate = 5_000_000 / 8

// A linkedConn reads at linkRate, together with the other connections on its link.
type linkedConn struct {
	net.Conn
	link *sync.Mutex
}

func (c linkedConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b[:min(len(b), linkRate/20)])
	c.link.Lock()
	defer c.link.Unlock()
	time.Sleep(time.Duration(n) * time.Second / linkRate)
	return n, err
}

// The first response has 8 MiB, and so takes 13 seconds.
func testReaderOnSlowLink(t *testing.T, addr string) {
	const topic, count, deadline, maxMisses = "backlog", 100, 10 * time.Second, 6
	admin := connect(t.Context(), t, addr)
	createTopic(t, admin, topic, nil)
	fill(t, admin, topic, count, 100_000)

	link := new(sync.Mutex)
	dial := func(ctx context.Context, addr string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
		if err != nil {
			return nil, err
		}
		return linkedConn{conn, link}, nil
	}
	c, err := kapi.Config{Addrs: []string{addr}, Dial: dial}.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()

	reader, misses := c.Reader(topic, 0), 0
	fetch := func(offset int64) ([]byte, error) {
		for ; ; misses++ {
			ctx, cancel := context.WithTimeout(t.Context(), deadline)
			data, err := reader.Fetch(ctx, offset)
			cancel()
			if !errors.Is(err, context.DeadlineExceeded) || misses == maxMisses {
				return data, err
			}
		}
	}
	got := 0
	for _, err := range records.Scan(0, fetch) {
		if err != nil {
			t.Fatalf("after %d records and %d missed deadlines: %v", got, misses, err)
		}
		got++
	}

	if got != count {
		t.Errorf("got %d of %d records", got, count)
	}
	if misses == 0 {
		t.Error("the link has made no call miss its deadline")
	}
	t.Logf("got %d records, with %d missed deadlines", got, misses)
}
