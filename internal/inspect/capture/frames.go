package capture

import (
	"bytes"
	"encoding/binary"
	"slices"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
)

const (
	// maxFrame limits the size of a frame. Larger sizes are taken for corruption.
	// Brokers reject requests above 100 MiB, unless configured otherwise.
	maxFrame = 256 << 20
	// minRequest is the size of a request header v0.
	minRequest = 8
	// minResponse is the size of a response header v0.
	minResponse = 4
	// requestPrefix is the number of bytes that identify a request: the size, the
	// API key, the version and the correlation ID.
	requestPrefix = 12
	// requestStart also includes the length of the client ID.
	requestStart = 14
	// responsePrefix is the number of bytes that identify a response: the size and
	// the correlation ID.
	responsePrefix = 8
	// minCopy is the number of consumed bytes above which a buffer is
	// compacted.
	minCopy = 4 << 10
)

// receive adds the next bytes that s has sent and reads the frames that are now
// complete. at is when the bytes were captured.
func (c *conversation) receive(s *side, sent []byte, at time.Time) {
	if !s.begun {
		s.begun, s.kind = true, protocol(sent)
	}
	n := min(s.ignore, len(sent))
	s.ignore -= n
	sent = sent[n:]
	if len(sent) == 0 {
		return
	}
	if !s.synced || len(s.starts) > 0 {
		s.starts = append(s.starts, packetStart{len(s.data), at})
		c.addHeld(startCost)
	}
	s.data = append(s.data, sent...)
	s.last = at
	c.addHeld(len(sent))
	c.readFrames(s)
}

// readFrames reads all complete frames in the data of s.
func (c *conversation) readFrames(s *side) {
	for len(s.data) > 0 {
		if !s.synced && !c.sync(s) {
			break // no frame begins in the data so far
		}
		if !c.readFrame(s) {
			break // the rest of the frame has not arrived
		}
	}
	if len(s.data) == 0 {
		s.data = nil
	}
}

// readFrame reads one frame. It returns false if no complete frame is left.
func (c *conversation) readFrame(s *side) bool {
	if len(s.data) < 4 {
		return false
	}
	size := int64(int32(binary.BigEndian.Uint32(s.data)))
	if size < c.minFrame(s) || size > maxFrame {
		switch {
		case s.gaps > 0:
		case s.kind == "":
			c.out.note("%s: invalid frame size %d; skipping to the next valid frame", c.name(s), size)
		case s == c.client:
			c.out.note("%s: this is %s, so no calls can be found", c.name(s), s.kind)
		}
		s.synced = false
		c.discard(s, 1)
		return true
	}
	whole := 4 + int(size)
	if len(s.data) < whole {
		return false
	}
	frame := s.data[:whole:whole]
	if whole < len(s.data) {
		frame = bytes.Clone(frame) // so that the rest of the buffer can be freed
	}
	at := s.captured(whole - 1)
	c.consume(s, whole)
	switch {
	case s == c.client && c.isToken(frame):
		c.token(frame, at)
	case s == c.client:
		s.clientID = clientID(frame)
		c.request(c.newCall(frame, whole), at)
	case len(c.tokens) > 0 && (whole < responsePrefix || c.pending[correlationID(frame)] == nil):
		c.completeToken(frame, at)
	default:
		c.response(frame, at)
	}
	return true
}

// minFrame returns the size of the smallest valid frame that s may send now.
func (c *conversation) minFrame(s *side) int64 {
	switch {
	case s == c.client && c.sasl, s != c.client && len(c.tokens) > 0:
		return 0
	case s == c.client:
		return minRequest
	}
	return minResponse
}

// captured returns when the byte at the given offset in data was captured.
func (s *side) captured(offset int) time.Time {
	i, found := s.findStart(offset)
	switch {
	case found:
		return s.starts[i].at
	case i > 0:
		return s.starts[i-1].at
	}
	return s.last
}

// findStart returns the index of the packet that begins at the given offset in
// data, or of the next packet if none does.
func (s *side) findStart(offset int) (i int, found bool) {
	return slices.BinarySearchFunc(s.starts, offset, func(p packetStart, offset int) int { return p.offset - offset })
}

// consume removes the first n bytes from the data of s.
func (c *conversation) consume(s *side, n int) {
	s.data = s.data[n:]
	s.consumed += n
	c.addHeld(-n)
	if s.consumed > max(len(s.data), minCopy) {
		s.data, s.consumed = bytes.Clone(s.data), 0 // frees the start of the buffer
	}
	gone := 0
	for i := range s.starts {
		s.starts[i].offset -= n
		if s.starts[i].offset <= 0 {
			gone = i // only the last packet that begins before data has bytes in it
		}
	}
	if len(s.data) == 0 {
		gone = len(s.starts)
	}
	c.addHeld(-gone * startCost)
	s.starts = slices.Delete(s.starts, 0, gone)
}

// discard removes the first n bytes from the data of s, because they are not
// part of a complete frame.
func (c *conversation) discard(s *side, n int) {
	c.followOrphans(s, n)
	c.consume(s, n)
	if s.gap != nil {
		s.gap.discarded += n
	} else {
		s.discarded += n
	}
	s.scanned = max(s.scanned-n, 0)
}

// followOrphans extends the run of responses without a request at the start of s to those that
// begin in the next n bytes. They may be too large to keep, so only their sizes are followed.
func (c *conversation) followOrphans(s *side, n int) {
	end := min(n, len(s.data)-responsePrefix+1)
	for at := s.orphanBytes - s.discarded; 0 <= at && at < end; at = s.orphanBytes - s.discarded {
		size, id := layout.ClaimedSize(s.data[at:]), correlationID(s.data[at:])
		if size < responsePrefix || size > maxFrame || c.pending[id] != nil || s.gaps > 0 {
			return
		}
		s.orphans = append(s.orphans[:min(len(s.orphans), maxListed)], id)
		s.orphanBytes += int(size)
	}
}

// correlationID returns the correlation ID of a response.
func correlationID(frame []byte) int32 { return int32(binary.BigEndian.Uint32(frame[4:])) }

// clientID returns the client ID of a request with its length prefix, or "" if
// there is none.
func clientID(frame []byte) string {
	if len(frame) < requestStart {
		return ""
	}
	length := int(int16(binary.BigEndian.Uint16(frame[requestPrefix:])))
	if length <= 0 || requestStart+length > len(frame) {
		return ""
	}
	return string(frame[requestPrefix : requestStart+length])
}

// newCall returns a call for the request at the start of frame. frame may be
// incomplete but must have at least requestPrefix bytes. size is the size of
// the whole request.
func (c *conversation) newCall(frame []byte, size int) *Call {
	call := &Call{RequestSize: size, CorrelationID: int32(binary.BigEndian.Uint32(frame[8:]))}
	call.APIKey, call.Version = keyAndVersion(frame)
	if len(frame) == size {
		call.Request = frame
	}
	if m := c.out.message(call.APIKey); m != nil && m.Valid.Contains(call.Version) {
		call.Message = m
	}
	if isFireAndForget(c.out.catalog, call, frame) {
		call.Outcome = NotExpected
	}
	return call
}

// acksPrefix is the number of bytes of a Produce request that are read to find
// its acks. The fields before it are always shorter.
const acksPrefix = 1 << 17

// isFireAndForget reports whether the call is a Produce request with acks=0,
// which brokers do not answer.
func isFireAndForget(catalog *layout.Catalog, call *Call, frame []byte) bool {
	const produce, transactions = 0, 3 // before version 3, acks follows the client ID
	isOldProduce := call.APIKey == produce && call.Version >= 0 && call.Version < transactions
	if isOldProduce && call.Message == nil { // there is no schema to decode it with
		at := requestPrefix + max(2, len(clientID(frame)))
		return len(frame) >= at+2 && binary.BigEndian.Uint16(frame[at:]) == 0
	}
	if call.Message == nil || call.Message.Name != "ProduceRequest" {
		return false
	}
	d, err := catalog.Decode(frame[:min(len(frame), acksPrefix)], call.Message, call.Version, layout.WholeFrame, layout.Options{})
	return err == nil && d.Acks() == "0"
}

// message returns the request with the given API key, or nil.
func (o *output) message(key int16) *model.Message {
	if o.messages == nil {
		o.messages = map[int16]*model.Message{}
	}
	m, found := o.messages[key]
	if !found {
		m = o.catalog.ByKey(model.Request, key)
		o.messages[key] = m
	}
	return m
}
