package capture

import (
	"encoding/binary"
	"time"
	"unicode/utf8"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/history"
)

const (
	// maxUnconfirmed limits the bytes buffered to confirm a candidate frame.
	maxUnconfirmed = 1 << 20
	// maxUnidentified limits the data kept for each end while it is not known which
	// end is the client, or which requests the server answers.
	maxUnidentified = 64 << 10
)

// lose records that the next n bytes of s are missing. If they are within a
// frame of known size, the start of the next frame is known too. Otherwise the
// next frame must be searched for.
func (c *conversation) lose(s *side, n int, at time.Time) {
	c.readNow(s)
	if c.client != nil && s != c.client {
		c.lost = c.requests
	}
	if at.After(s.gapEnd) {
		s.gapEnd = at
	}
	if s.gap != nil && c.client != nil {
		c.reportGap(s)
	}
	if s.gap == nil {
		s.gap = &gap{at: at, requests: c.requests}
		s.gaps++
	}
	s.gap.bytes += n
	switch rest, known := s.rest(); {
	case s.ignore >= n && s.ignore > 0:
		s.ignore -= n
		return
	case s.synced && known && n <= rest:
		c.abandonFrame(s, n)
		return
	case s.synced && known:
		c.abandonFrame(s, rest)
	}
	s.ignore, s.synced = 0, false
	c.discard(s, len(s.data))
	s.starts, s.scanned, s.fromStart = nil, 0, false
}

// readNow reads what it can from the data of s, without waiting for more.
func (c *conversation) readNow(s *side) {
	c.atEnd = true
	if s.scanned > 0 {
		s.scanned--
	}
	c.readFrames(s)
	c.atEnd = false
}

// rest returns the number of missing bytes of the frame at the start of data.
// It returns false if the frame's size is not known.
func (s *side) rest() (n int, known bool) {
	if len(s.data) < 4 {
		return 0, false
	}
	return 4 + int(binary.BigEndian.Uint32(s.data)) - len(s.data), true
}

// abandonFrame discards the frame at the start of the data of s, because the
// next missing bytes of it are lost. The rest is ignored when it arrives. The
// start of the frame may still show which call it belongs to.
func (c *conversation) abandonFrame(s *side, missing int) {
	start := s.data
	rest, _ := s.rest()
	s.ignore = rest - missing
	c.discard(s, len(start))
	if s.gap != nil {
		s.gap.discarded += s.ignore
	}
	switch {
	case s == c.client && !c.sasl && len(start) >= requestPrefix:
		c.request(c.newCall(start, len(start)+rest), s.last)
	case s != c.client && c.client != nil && len(start) >= responsePrefix:
		if call := c.pending[correlationID(start)]; call != nil {
			call.Outcome, call.PartialResponse, call.ResponseTime = Missing, start, s.last
			c.done(call)
			c.answered(call, len(c.early))
		}
	}
}

// verdict is the answer to whether data begins with a frame.
type verdict uint8

const (
	no verdict = iota
	yes
	unsure // more bytes are needed
)

// sync searches for the next frame in the data of s, and discards what is
// before it. It reports whether data then begins with a frame.
//
// Peers usually start a packet with a frame. In other places, a frame needs
// more evidence than a plausible header.
func (c *conversation) sync(s *side) bool {
	isClient := c.client == nil || c.client == s
	need := responsePrefix
	if isClient {
		need = requestStart
	}
	if !isClient && s.requests != c.requests {
		s.scanned, s.requests = 0, c.requests // the data may answer one of the new requests
	}
	for at := s.scanned; at+need <= len(s.data); at++ {
		rest := s.data[at:]
		found := no
		switch {
		case isClient && c.looksLikeRequest(rest):
			found = c.isRequest(s, rest, s.startsPacket(at))
		case isClient && s.startsPacket(at) && c.looksOutdated(rest):
			found = c.isOutdated(s, at)
		case c.client != nil && !isClient && c.looksLikeResponse(rest):
			found = c.isResponse(s, at)
		}
		s.scanned = at + 1
		switch found {
		case yes:
			c.discard(s, at)
			s.synced, s.scanned = true, 0
			if c.client == nil {
				c.client = s
				other := c.other(s)
				other.synced = other.fromStart
				c.readFrames(other)
			}
			return true
		case unsure:
			c.discard(s, at)
			s.scanned = 0
			return false
		}
	}
	// Keep some data: what the other end sends may identify it.
	keep := maxUnidentified
	if c.client == s {
		keep = need
	}
	if extra := len(s.data) - keep; extra > 0 {
		c.discard(s, extra)
		s.fromStart = false
	}
	return false
}

// startsPacket reports whether a packet begins at the given offset in data.
func (s *side) startsPacket(offset int) bool {
	_, found := s.findStart(offset)
	return found
}

// looksLikeRequest reports whether data may begin with a request: it has the
// header of a known request and a valid client ID. For ApiVersions, unknown
// versions are accepted too.
func (c *conversation) looksLikeRequest(data []byte) bool {
	if len(data) < requestStart {
		return false
	}
	const apiVersions = 18
	key, version := keyAndVersion(data)
	m := c.out.message(key)
	if m == nil {
		return false
	}
	plausibleVersion := m.Valid.Contains(version) || key == apiVersions
	return plausibleVersion && hasClientID(data)
}

// looksOutdated reports whether data may begin with a request in a version that
// is older than the known ones. It must have a client ID, because the other
// bytes prove little.
func (c *conversation) looksOutdated(data []byte) bool {
	if len(data) < requestStart {
		return false
	}
	key, version := keyAndVersion(data)
	m := c.out.message(key)
	tooOld := m != nil && version >= 0 && version < m.Valid.Low
	return tooOld && binary.BigEndian.Uint16(data[requestPrefix:]) > 0 && hasClientID(data)
}

// isOutdated decides whether a frame in an outdated version begins at the given
// offset in the data of s. Its packet must also end with it, because its content
// cannot be checked.
func (c *conversation) isOutdated(s *side, at int) verdict {
	end := at + 4 + int(binary.BigEndian.Uint32(s.data[at:]))
	switch {
	case c.client == nil && c.opener != nil && c.opener != s:
		return no // servers do not open connections
	case end > len(s.data) && end-at < maxUnconfirmed && !c.atEnd:
		return unsure
	case end == len(s.data) || (end < len(s.data) && s.startsPacket(end)):
		return yes
	}
	return no
}

// hasClientID reports whether the size and the client ID in the header of a
// request are valid.
func hasClientID(data []byte) bool {
	size := int64(int32(binary.BigEndian.Uint32(data)))
	if size < requestStart-4 || size > maxFrame {
		return false
	}
	length := int64(int16(binary.BigEndian.Uint16(data[requestPrefix:])))
	if length < -1 || length > size-(requestStart-4) {
		return false
	}
	end := min(int64(len(data)), requestStart+max(length, 0))
	// An incomplete client ID may end within a character.
	return end < requestStart+length || utf8.Valid(data[requestStart:end])
}

// isObsolete reports whether data, which looks like a request, has a version
// that Kafka 4 dropped.
func (c *conversation) isObsolete(data []byte) bool {
	key, version := keyAndVersion(data)
	return history.Has(c.out.message(key).APIName(), version)
}

// keyAndVersion returns the API key and version in a request frame.
func keyAndVersion(frame []byte) (key, version int16) {
	return int16(binary.BigEndian.Uint16(frame[4:])), int16(binary.BigEndian.Uint16(frame[6:]))
}

// isRequest decides whether data, which looks like a request, is one.
// startsPacket is set if a packet begins with data.
func (c *conversation) isRequest(s *side, data []byte, startsPacket bool) verdict {
	size := 4 + int(binary.BigEndian.Uint32(data))
	id := clientID(data)
	likelyClient := id != "" || c.client == s || c.opener == s
	switch {
	case s.clientID != "" && id == s.clientID:
		return yes
	case c.client == nil && c.opener != nil && c.opener != s:
		return no // servers do not open connections
	case c.isObsolete(data) && !s.fromStart:
		// Zeros and small correlation IDs read as Produce v0, so the header proves little.
		if !startsPacket || (id == "" && c.client == nil) {
			return no
		}
	case startsPacket && s.clientID == "" && likelyClient:
		return yes
	case c.client == nil && !startsPacket:
		return no // s may be the server
	}
	return c.canRead(data, size, model.Request, c.newCall(data[:min(len(data), size)], size))
}

// looksLikeResponse reports whether data may begin with the response to a
// pending request.
func (c *conversation) looksLikeResponse(data []byte) bool {
	size := int64(int32(binary.BigEndian.Uint32(data)))
	return size >= minResponse && size <= maxFrame && c.pending[correlationID(data)] != nil
}

// isResponse decides whether a response begins at the given offset in the data of s,
// where there seems to be one. The size of a false one would hide later responses, so an
// incomplete frame counts only if it is too large to wait for.
func (c *conversation) isResponse(s *side, at int) verdict {
	data := s.data[at:]
	size := 4 + int(binary.BigEndian.Uint32(data))
	call := c.pending[correlationID(data)]
	if len(data) >= size || len(data) < maxUnconfirmed {
		return c.canRead(data, size, model.Response, call)
	}
	if s.startsPacket(at) && c.mayBeResponse(data, call) && !c.hasResponseAfter(s, at) {
		return yes
	}
	return no
}

// hasResponseAfter reports whether a packet after the given offset begins with a complete
// response. To bound the cost, it decodes only the first candidate.
func (c *conversation) hasResponseAfter(s *side, at int) bool {
	next, _ := s.findStart(at + 1)
	for _, start := range s.starts[next:] {
		data := s.data[start.offset:]
		if len(data) < responsePrefix || !c.looksLikeResponse(data) {
			continue
		}
		if size := 4 + int(binary.BigEndian.Uint32(data)); size <= len(data) {
			return c.canRead(data, size, model.Response, c.pending[correlationID(data)]) == yes
		}
	}
	return false
}

// canRead decides whether data begins with a valid request or response of a
// call. size is the size of the frame. Frames of unknown messages count as
// valid.
func (c *conversation) canRead(data []byte, size int, t model.MessageType, call *Call) verdict {
	if len(data) < size {
		if len(data) < maxUnconfirmed && !c.atEnd {
			return unsure
		}
		return no
	}
	d, _ := call.Decode(c.out.catalog, data[:size], t, layout.Options{NoTree: true})
	if d != nil && !d.WellFormed() {
		return no
	}
	return yes
}

// mayBeResponse reports whether data may be the start of the response to a
// call.
func (c *conversation) mayBeResponse(data []byte, call *Call) bool {
	d, _ := call.Decode(c.out.catalog, data, model.Response, layout.Options{NoTree: true})
	return d == nil || (d.Fault != nil && d.Fault.Short)
}
