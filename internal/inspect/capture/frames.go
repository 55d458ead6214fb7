package capture

import (
	"bytes"
	"time"
)

// This file splits the bytes of a side into frames. A frame is a four-byte size and that
// many bytes, wherever the packets begin and end:
//
//	packet                           result
//	00000006 00000001                buffered, because two bytes are still to come
//	0000 00000006 00000002 0000      responses #1 and #2, both with this packet's time
//
// That works while the side is synced, which means that its buffer begins with a frame. At
// the start of a capture, and after a gap or an invalid size, resync must first find one.

const (
	// maxFrame limits the size of a frame. Larger sizes are taken for corruption.
	// Brokers reject requests above 100 MiB, unless configured otherwise.
	maxFrame = 256 << 20
	// minRequest and minResponse are the sizes of the headers in version 0.
	minRequest  = 8
	minResponse = 4
)

// receive adds the next bytes that s has sent, and reads the frames that are now
// complete. at is when the bytes were captured.
func (c *conversation) receive(s *side, sent []byte, at time.Time) {
	if !s.begun {
		s.begun = true
		s.protocol = protocol(sent)
	}

	// Skip the rest of a frame that was abandoned because a part of it is missing.
	ignored := min(s.ignore, len(sent))
	s.ignore -= ignored
	sent = sent[ignored:]
	if len(sent) == 0 {
		return
	}

	trackPackets := !s.synced // the search uses their boundaries as evidence
	before := s.cost()
	s.add(sent, at, trackPackets)
	c.addHeld(s.cost() - before)

	c.readFrames(s)
}

// readFrames reads all complete frames in the buffer of s. For the client, it may call
// itself for the server, because a request can explain bytes that the server sent earlier.
func (c *conversation) readFrames(s *side) {
	for len(s.data) > 0 {
		if !s.synced && !c.resync(s) {
			break // no frame begins in the bytes so far
		}
		if len(s.data) < sizeEnd {
			break // the rest of the size has not arrived
		}
		if size := sizeField(s.data); size < c.minSize(s) || size > maxFrame {
			c.skipInvalidSize(s, size)
			continue
		}
		if len(s.data) < frameSize(s.data) {
			break // the rest of the frame has not arrived
		}

		frame, at := c.takeFrame(s)
		c.dispatch(s, frame, at)
	}

	if len(s.data) == 0 {
		s.data = nil // an idle connection needs no buffer
	}
}

// minSize returns the smallest valid size field that s may send now.
func (c *conversation) minSize(s *side) int64 {
	switch {
	case s == c.client && c.sasl:
		return 0 // a raw SASL token has no header
	case s == c.client:
		return minRequest
	case len(c.tokens) > 0:
		return 0 // nor has the reply to one
	}
	return minResponse
}

// skipInvalidSize reports that the buffer of s does not begin with a frame after all, and
// starts the search for one at the next byte.
func (c *conversation) skipInvalidSize(s *side, size int64) {
	switch {
	case s.gaps > 0:
		// The gap is the likely cause, and has its own note.
	case s.protocol == "":
		c.out.note("%s: invalid frame size %d; skipping to the next valid frame", c.name(s), size)
	case s == c.client: // one note is enough for both sides
		c.out.note("%s: this is %s, so no calls can be found", c.name(s), s.protocol)
	}

	s.synced = false
	c.discard(s, 1)
}

// takeFrame removes the complete frame at the start of the buffer of s. at is when all
// of it had been captured.
func (c *conversation) takeFrame(s *side) (frame []byte, at time.Time) {
	size := frameSize(s.data)
	frame = s.data[:size:size]
	if size < len(s.data) {
		frame = bytes.Clone(frame) // so that the rest of the buffer can be freed
	}
	at = s.completeAt(size)

	c.consume(s, size)
	return frame, at
}

// dispatch handles a frame from s as a request, a response or a part of a raw SASL exchange.
func (c *conversation) dispatch(s *side, frame []byte, at time.Time) {
	switch {
	case s == c.client && c.isToken(frame):
		c.token(frame, at)
	case s == c.client:
		s.clientID = clientID(frame)
		c.addRequest(c.newCall(frame), at)
	case c.isTokenReply(frame):
		c.completeToken(frame, at)
	default:
		c.addResponse(response{frame: frame, at: at})
	}
}

// consume removes the first n bytes from the buffer of s, and returns their memory to the budget.
func (c *conversation) consume(s *side, n int) {
	before := s.cost()
	s.remove(n)
	c.addHeld(s.cost() - before)
	c.advanceIndex(s, n)
}

// discard is like consume for bytes that are not read as a frame. It counts them for a later note.
func (c *conversation) discard(s *side, n int) {
	c.extendOrphanRun(s, n) // they may be whole responses, so look at them before they go
	c.consume(s, n)
	s.scanned = max(s.scanned-n, 0) // an offset in the buffer

	if s.gap != nil {
		s.gap.discarded += n
	} else {
		s.discarded += n
	}
}
