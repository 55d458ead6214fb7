package kapi

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"github.com/kgen-go/kgen/kwire"
)

// This file moves the bytes of calls that hold a share of the budget, and ends those that keep it too long.

// holderPatience is how long a client may take to transfer largeFrame bytes while others lack its
// share. A limit for the whole transfer would end all of them once a shared link is busy enough.
const holderPatience = 5 * time.Second

var errHolderStalled = fmt.Errorf("the client has transferred less than 1 MiB in %v, while others wait for Server.MemoryBudget", holderPatience)

// A heldTransfer reads the request or writes the response of a call that holds a share. If the client is
// too slow for those who wait, it loses its connection before they lose theirs.
type heldTransfer struct {
	move  func([]byte) (int, error)
	timer *stallTimer

	budget    *memoryBudget
	held      share
	overlaps  bool
	giveUpAt  time.Time // even if nobody waits; zero if Server.IdleTimeout decides that
	left      int       // the bytes until the timer starts over
	isEvicted atomic.Bool
}

func (call *serverCall) newTransfer(timer *stallTimer, move func([]byte) (int, error)) *heldTransfer {
	t := &heldTransfer{
		move:     move,
		timer:    timer,
		budget:   call.budget(),
		held:     call.charged,
		overlaps: call.overlap != nil,
	}
	if call.server.IdleTimeout == 0 {
		t.giveUpAt = time.Now().Add(defaultStallTimeout)
	}
	return t
}

// Write moves all of data, in the direction of t.
func (t *heldTransfer) Write(data []byte) (done int, err error) {
	for done < len(data) && err == nil {
		if t.left == 0 {
			t.restartTimer()
		}
		var n int
		n, err = t.move(data[done:min(len(data), done+t.left)])
		done, t.left = done+n, t.left-n
	}
	if err != nil && t.isEvicted.Load() {
		err = errHolderStalled
	}
	return done, err
}

func (t *heldTransfer) restartTimer() {
	t.left = largeFrame
	shortages := t.budget.responses.shortages.Load()
	t.timer.startUnless(holderPatience, func() (isExcused bool) {
		if t.keepsOthersWaiting() || t.held.response > 0 && t.budget.responses.shortages.Load() > shortages {
			t.isEvicted.Store(true)
			return false
		}
		return t.giveUpAt.IsZero() || time.Now().Before(t.giveUpAt)
	})
}

// keepsOthersWaiting reports whether a pool has a line that t holds up. A call that overlaps also
// keeps the later calls of its connection from giving back their shares.
func (t *heldTransfer) keepsOthersWaiting() bool {
	holdsFrames, holdsDecoded := t.held.frame > 0 || t.overlaps, t.held.decoded > 0 || t.overlaps
	return holdsFrames && t.budget.frames.hasLine() || holdsDecoded && t.budget.decoded.hasLine()
}

// readFrame reads the request, whose size prefix is next on the connection.
func (call *serverCall) readFrame(size int) (err error) {
	c := call.conn
	isValid := size >= 0 && size <= c.server.maxFrame()
	if isValid && size <= c.reader.Buffered()-sizePrefix { // most requests arrive whole, and need no timer
		buffered, _ := c.reader.Peek(sizePrefix + size)
		call.frame = bytes.Clone(buffered[sizePrefix:])
		c.reader.Discard(len(buffered))
		return nil
	}

	c.limitRead()
	if size <= largeFrame || !isValid {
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

// readLargeFrame charges the call only after largeFrame bytes have arrived, so that a size alone holds nothing.
func (call *serverCall) readLargeFrame(size int) ([]byte, error) {
	c := call.conn
	c.reader.Discard(sizePrefix)
	shortened := bytes.NewReader(binary.BigEndian.AppendUint32(nil, largeFrame))
	start, err := kwire.ReadFrame(io.MultiReader(shortened, c.reader), nil, largeFrame)
	if err != nil {
		return nil, err
	}

	c.readStall.stop()
	if err := call.budget().frames.take(c.open, int64(size)); err != nil {
		return nil, err
	}
	call.charged.frame = int64(size)
	c.restartIdleTimeout(time.Now())

	frame := make([]byte, size)
	fill := func(part []byte) (int, error) { return io.ReadFull(c.reader, part) }
	_, err = call.newTransfer(&c.readStall, fill).Write(frame[copy(frame, start):])
	return frame, err
}
