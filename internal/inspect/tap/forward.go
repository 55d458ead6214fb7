package tap

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/capture"
)

const (
	// chunk is the largest number of bytes forwarded at a time.
	chunk = 256 << 10
	// requestIDEnd is the number of bytes that identify a request: the size, the
	// API key, the version and the correlation ID.
	requestIDEnd = 12
	// responseIDEnd is the number of bytes that identify a response: the size and
	// the correlation ID.
	responseIDEnd = 8
	// maxRewritten limits the responses in which addresses are replaced, because
	// these must be in memory as a whole. Larger ones are forwarded unchanged.
	maxRewritten = 64 << 20
	// maxAwaited is the size of one generation of forwarder.awaited.
	maxAwaited = 1 << 16
	produceKey = 0
)

// forwarder forwards a connection in both directions.
type forwarder struct {
	tap            *Tap
	number         int
	client, server net.Conn

	mu      sync.Mutex
	awaited map[int32]request // requests whose response may have addresses
	// older is the previous generation of awaited. Entries must age out, because
	// a Produce request with acks=0 never gets a response.
	older map[int32]request
}

// request has what is needed to decode its response.
type request struct{ key, version int16 }

func newForwarder(t *Tap, number int, client, server net.Conn) *forwarder {
	return &forwarder{tap: t, number: number, client: client, server: server, awaited: map[int32]request{}}
}

// requests forwards the data of the client. It remembers the requests whose
// responses may have addresses.
func (f *forwarder) requests() {
	s := f.stream(true, f.client, f.server)
	defer s.close()
	if head, err := s.r.Peek(4); err == nil && capture.IsTLS(head) {
		f.tap.warnedTLS.Do(func() { f.tap.warnBypass("cannot rewrite the addresses in TLS connections") })
	}

	for {
		head, size := s.head(requestIDEnd)
		if len(head) == requestIDEnd {
			f.remember(head)
		}
		if !s.forward(size) {
			return
		}
	}
}

// remember stores a request if its response may have addresses.
func (f *forwarder) remember(head []byte) {
	r := request{int16(binary.BigEndian.Uint16(head[4:])), int16(binary.BigEndian.Uint16(head[6:]))}
	if !mayHaveAddresses(f.tap.catalog, r) {
		return
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.awaited) == maxAwaited {
		f.older = f.awaited
		f.awaited = map[int32]request{}
	}

	id := int32(binary.BigEndian.Uint32(head[8:]))
	// Only the first response with an ID is rewritten. Produce may never get one.
	if earlier, isPending := f.awaited[id]; isPending && earlier.key != produceKey {
		f.tap.warnNotRewritten(r, errors.New("several pending requests have the same correlation ID"))
	}
	f.awaited[id] = r
}

// responses forwards the data of the server. It replaces the addresses of
// brokers with those of the tap.
func (f *forwarder) responses() {
	s := f.stream(false, f.server, f.client)
	defer s.close()
	for {
		head, size := s.head(responseIDEnd)
		r, found := f.awaitedRequest(head)
		if found && size > maxRewritten {
			f.tap.warnNotRewritten(r, fmt.Errorf("the response has %d bytes (limit %d)", size, maxRewritten))
			found = false
		}

		switch {
		case found:
			if !s.rewrite(int(size), func(frame []byte) []byte { return f.rewriteAddresses(frame, r) }) {
				return
			}
		case !s.forward(size):
			return
		}
	}
}

// awaitedRequest returns the remembered request for a response and removes it.
func (f *forwarder) awaitedRequest(head []byte) (request, bool) {
	if len(head) < responseIDEnd {
		return request{}, false
	}
	id := int32(binary.BigEndian.Uint32(head[4:]))

	f.mu.Lock()
	defer f.mu.Unlock()
	r, found := f.awaited[id]
	if !found {
		r, found = f.older[id]
	}
	delete(f.awaited, id)
	delete(f.older, id)
	return r, found
}

// stream is one direction of a connection.
type stream struct {
	f        *forwarder
	byClient bool
	r        *bufio.Reader
	to       net.Conn
	buffer   []byte
}

func (f *forwarder) stream(byClient bool, from, to net.Conn) *stream {
	return &stream{
		f:        f,
		byClient: byClient,
		r:        bufio.NewReaderSize(from, chunk),
		to:       to,
		buffer:   make([]byte, chunk),
	}
}

// head returns the first n bytes of the next frame, or fewer if the frame is
// shorter, and the size of the frame. The size is -1 at the end of the data,
// and if the data is not a frame.
func (s *stream) head(n int) (head []byte, size int64) {
	head, err := s.r.Peek(4)
	if err != nil {
		return nil, -1
	}
	size = int64(int32(binary.BigEndian.Uint32(head)))
	if size < 0 || capture.IsTLS(head) { // waiting for n bytes would block, since TLS records may be shorter
		return nil, -1
	}
	size += 4

	// Do not read past the frame: a SASL token may be shorter than n, and its
	// sender is waiting for a response.
	head, err = s.r.Peek(int(min(int64(n), size)))
	if err != nil {
		return nil, size
	}
	return head, size
}

// close half-closes the connection to the receiver.
func (s *stream) close() {
	if tcp, ok := s.to.(*net.TCPConn); ok {
		tcp.CloseWrite()
	}
	if !s.byClient {
		s.f.client.Close() // the broker will not answer any more requests
	}
}

// forward forwards n bytes, or all remaining data if n is negative. It returns
// false if the connection ended or failed.
func (s *stream) forward(n int64) bool {
	for n != 0 {
		part := s.buffer
		if n > 0 {
			part = part[:min(n, chunk)]
		}

		got, err := s.r.Read(part)
		if got > 0 {
			if !s.send(part[:got], part[:got]) {
				return false
			}
			n -= int64(got)
		}
		if err != nil {
			return false
		}
	}
	return true
}

// rewrite forwards a frame of n bytes after changing it.
func (s *stream) rewrite(n int, change func(frame []byte) []byte) bool {
	// The size may be wrong, so memory grows only with the data received.
	frame, err := io.ReadAll(io.LimitReader(s.r, int64(n)))
	if err != nil || len(frame) < n {
		s.send(frame, frame)
		return false
	}
	return s.send(frame, change(frame))
}

// send reports the original data to the watcher and then writes forwarded. This
// order ensures that the watcher sees a request before its response.
func (s *stream) send(received, forwarded []byte) bool {
	s.f.tap.watch.sent(s.f.number, s.byClient, received, time.Now())
	_, err := s.to.Write(forwarded)
	if err != nil && !errors.Is(err, net.ErrClosed) {
		s.f.tap.log(fmt.Sprintf("%v: %v", s.f.client.RemoteAddr(), err))
	}
	return err == nil
}
