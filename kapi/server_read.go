package kapi

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/server/budget"
	"github.com/kgen-go/kgen/kapi/internal/server/frames"
	"github.com/kgen-go/kgen/kapi/internal/server/stall"
	"github.com/kgen-go/kgen/kapi/internal/shared/auth"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kwire"
)

// receive reads the request, and reports whether to serve it.
//
// The server does not linger after a refusal: a producer with Acks 0 would keep writing records
// without noticing that they are discarded.
func (call *serverCall) receive() bool {
	c, ctx := call.conn, call.connCtx
	defer c.state.EndRead()

	// Check before the read, in which a wrapper may close its socket because the client has
	// left. Read even from a rejected client, to report a failed handshake.
	isRejected := c.server.ConnContext != nil && c.state.IsRejected()
	size, start, err := c.peekRequest()
	if err != nil || isRejected {
		c.reportReadError(ctx, err)
		return false
	}
	c.state.SetReceiving()

	if call.isBare = c.sasl.ExpectsBareToken(); call.isBare {
		start = []byte(auth.BareHeader)
	}
	if c.overlaps.Last() != nil {
		start = bytes.Clone(start) // the wait can move the reader's data
		if !c.awaitTurn(isProduceFrame(start), size) {
			return false
		}
	}

	if err := c.check(ctx, start, size); err != nil {
		c.server.logError(err)
		return false
	}
	call.isReusable = c.server.reusesProduceFrames() && isProduceFrame(start)
	err = call.readFrame(size)
	c.reportReadError(ctx, err)
	if call.isBare {
		call.frame = auth.WithHeader(call.frame)
	}
	return err == nil
}

// peekRequest waits for the next request, and returns its size and the bytes with its key and version.
// If the size is invalid, start is nil.
func (c *serverConn) peekRequest() (size int, start []byte, err error) {
	_, err = c.reader.Peek(1)
	if err != nil && fault.IsTimeout(err) && c.state.RestartIdleTimeout(c.watchOverlaps()) { // the client was waiting for responses
		_, err = c.reader.Peek(1)
	}
	if err != nil {
		return 0, nil, err
	}

	if c.reader.Buffered() < sizePrefix+keyAndVersion {
		c.state.StartRead()
	}
	prefix, err := c.reader.Peek(sizePrefix)
	if err != nil {
		return 0, nil, err
	}
	size = int(int32(binary.BigEndian.Uint32(prefix)))
	if size < keyAndVersion || size > c.server.maxFrame() {
		return size, nil, nil // reading or decoding reports it
	}

	start, err = c.reader.Peek(sizePrefix + keyAndVersion)
	if err != nil {
		return 0, nil, err
	}
	return size, start[sizePrefix:], nil
}

// readFrame reads the request, whose size prefix is next on the connection.
func (call *serverCall) readFrame(size int) (err error) {
	c := call.conn
	isValid := size >= 0 && size <= c.server.maxFrame()
	if isValid && call.isReusable && size <= budget.LargeFrame {
		return call.borrowFrame(size)
	}
	if isValid && size <= c.reader.Buffered()-sizePrefix { // most requests arrive whole, and need no timer
		buffered, _ := c.reader.Peek(sizePrefix + size)
		call.frame = bytes.Clone(buffered[sizePrefix:])
		c.reader.Discard(len(buffered))
		return nil
	}

	c.state.StartRead()
	if size <= budget.LargeFrame || !isValid {
		call.frame, err = kwire.ReadFrame(c.reader, nil, c.server.maxFrame())
		if size > c.server.maxFrame() {
			return fmt.Errorf("request refused, because of Server.MaxFrame: %w", err)
		}
		return err
	}

	if call.frame, err = call.readLargeFrame(size); err != nil {
		return fmt.Errorf("request of %d bytes: %w", size, err)
	}
	return nil
}

// readLargeFrame charges the call only after budget.LargeFrame bytes have arrived, so that a size alone holds nothing.
func (call *serverCall) readLargeFrame(size int) ([]byte, error) {
	c := call.conn
	c.reader.Discard(sizePrefix)
	shortened := bytes.NewReader(binary.BigEndian.AppendUint32(nil, budget.LargeFrame))
	start, err := kwire.ReadFrame(io.MultiReader(shortened, c.reader), nil, budget.LargeFrame)
	if err != nil {
		return nil, err
	}

	c.state.EndRead()
	if err := call.account.ChargeFrame(c.open, size); err != nil {
		return nil, err
	}
	c.state.RestartIdleTimeout(time.Now())

	frame := frames.Make(size)
	_, err = call.account.Supervise(c.state.Reading(c.reader)).Write(frame[copy(frame, start):])
	return frame, err
}

// defaultMaxRequest is Kafka's default for socket.request.max.bytes.
const defaultMaxRequest = 100 << 20

func (s *Server) maxFrame() int { return cmp.Or(s.MaxFrame, defaultMaxRequest) }

// reportReadError passes err to Log and Observe, unless it is nil or routine.
func (c *serverConn) reportReadError(ctx context.Context, err error) {
	switch {
	case err == nil:
	case fault.IsDisconnect(err):
		c.noteDisconnect()
	case !isRoutineEnd(err):
		c.server.logError(err)
		c.server.observeReadError(ctx, err)
	}
}

// isRoutineEnd reports whether a read failed because the connection was closed or idle.
func isRoutineEnd(err error) bool {
	return fault.IsDisconnect(err) || fault.IsTimeout(err) || errors.Is(err, net.ErrClosed)
}

// noteDisconnect cancels the context of the running requests, unless one of them expects no response.
func (c *serverConn) noteDisconnect() {
	if !c.overlaps.HasAcks0() {
		c.hangUp()
	}
}

// watchForDisconnect reads ahead while a handler runs, and cancels the context if the
// client hangs up. It gives up once pipelined requests fill the buffer.
func (c *serverConn) watchForDisconnect() (stop func()) {
	if err := c.conn.SetReadDeadline(time.Time{}); err != nil {
		if fault.IsDisconnect(err) || errors.Is(err, net.ErrClosed) {
			c.noteDisconnect()
		}
		return func() {} // without deadlines, the read could not be interrupted
	}

	done := make(chan struct{})
	go func() {
		defer close(done)
		var err error
		for err == nil {
			_, err = c.reader.Peek(c.reader.Buffered() + 1)
		}
		if err != bufio.ErrBufferFull && !fault.IsTimeout(err) {
			c.noteDisconnect()
		}
	}()

	return func() {
		c.conn.SetReadDeadline(stall.LongAgo)
		<-done
		c.conn.SetReadDeadline(time.Time{})
	}
}
