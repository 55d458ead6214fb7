package capture_test

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/capture"
)

// The search rejects most offsets by their size field, which must not exclude the smallest request.
func TestSmallestRequestIsFoundAfterUnreadableBytes(t *testing.T) {
	n := newNetwork(t, false)
	client, server := n.connect(4000)
	client.send(randomBytes(1000))
	client.send(frame("\x00\x12\x00\x00"+number(7)+"\xff\xff", "")) // ApiVersions v0 without a client ID
	server.send(frame(number(7), "\x00\x00"+number(0)))

	lines := readAll(t, n)

	isCall := func(line string) bool { return strings.Contains(line, "ApiVersions v0") }
	if !slices.ContainsFunc(lines, isCall) {
		t.Errorf("the request is missing from:\n%s", strings.Join(lines, "\n"))
	}
}

func randomBytes(n int) []byte {
	data := make([]byte, n)
	rand.NewChaCha8([32]byte{}).Read(data)
	return data
}

// tlsCapture returns a capture of one connection on which one side sends size bytes of TLS.
func tlsCapture(b *testing.B, size int, fromClient bool) []byte {
	const handshake, segment = "\x16\x03\x03\x00\x00", 1448
	n := newNetwork(b, false)
	client, server := n.connect(4000)
	client.send([]byte(handshake))
	server.send([]byte(handshake))

	sender := server
	if fromClient {
		sender = client
	}
	for packet := range slices.Chunk(randomBytes(size), segment) {
		sender.send(packet)
	}
	return n.bytes()
}

// BenchmarkSkipTLS compares the time to skip a client's TLS, in which any byte may start a
// request, with the time to skip a server's.
func BenchmarkSkipTLS(b *testing.B) {
	const size = 32 << 20
	known, fromClient, fromServer := catalog(b), tlsCapture(b, size, true), tlsCapture(b, size, false)
	timeToRead := func(file []byte) time.Duration {
		start := time.Now()
		if err := capture.Read(bytes.NewReader(file), known, &log{}); err != nil {
			b.Fatal(err)
		}
		return time.Since(start)
	}

	var client, server time.Duration
	for b.Loop() {
		client += timeToRead(fromClient)
		server += timeToRead(fromServer)
	}

	b.ReportMetric(float64(client)/float64(server), "client/server")
}
