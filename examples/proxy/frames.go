package proxy

import (
	"bufio"
	"encoding/binary"
	"io"
	"net"
	"weak"

	"github.com/kgen-go/kgen/kwire"
)

const (
	readAhead = 1 << 10 // enough to read several small frames with one system call
	maxReused = 8 << 20 // a busy connection must not keep the memory of one huge frame
)

// A frameReader reads the frames of one connection, each into the memory of the previous one.
// It holds that memory weakly, so the garbage collector takes it from idle connections.
type frameReader struct {
	from  *bufio.Reader
	limit int // of a frame's size
	last  weak.Pointer[[]byte]
}

func newFrameReader(from io.Reader, limit int) *frameReader {
	return &frameReader{from: bufio.NewReaderSize(from, readAhead), limit: limit}
}

// next returns the content of a frame, which is valid until the next call.
func (r *frameReader) next() (content []byte, err error) {
	// Wait here, because ReadFrame would keep the buffer alive while it waits.
	if _, err := r.from.Peek(1); err != nil {
		return nil, err
	}

	buf := r.last.Value()
	if buf == nil || cap(*buf) > maxReused {
		buf = new([]byte)
		r.last = weak.Make(buf)
	}
	*buf, err = kwire.ReadFrame(r.from, *buf, r.limit)
	return *buf, err
}

// writeFrame is like kwire.WriteFrame, but a TCP connection sends a large frame together with
// its size, in one system call. It avoids that call, writev, if there is a Log: the race
// detector would not know that Log has returned when the peer gets the frame.
func (p *Proxy) writeFrame(to net.Conn, content []byte) error {
	if p.Log != nil || len(content) <= readAhead || len(content) > kwire.MaxLen {
		return kwire.WriteFrame(to, content)
	}
	frame := net.Buffers{binary.BigEndian.AppendUint32(nil, uint32(len(content))), content}
	_, err := frame.WriteTo(to)
	return err
}
