package capture

import (
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/history"
)

// This file decides whether a frame begins at an offset in the buffer of a side. It
// changes nothing in the conversation.
//
// A plausible header makes an offset a candidate, but is not enough. For example, the
// response with correlation ID 3 may begin exactly like a Produce v3 request:
//
//	                 0000000a   0000 0003        00000000         ffff
//	as a response    size       correlation ID   body ...
//	as a request     size       key, version     correlation ID   null client ID
//
// A false frame would hide all the real ones that its size covers. So a candidate needs
// more evidence: a client ID seen before, the start of a packet, or a body that decodes.

// A verdict is the answer to whether a frame begins at an offset.
type verdict uint8

const (
	no verdict = iota
	yes
	unsure // more bytes are needed
)

// maxUnconfirmed limits the bytes buffered to confirm a candidate.
const maxUnconfirmed = 1 << 20

// judgeRequest decides whether a request begins at the given offset in the buffer of s.
// At least clientIDStart bytes must follow.
func (c *conversation) judgeRequest(s *side, at int) verdict {
	switch data := s.data[at:]; {
	case c.client == nil && c.opener == c.other(s):
		return no // only clients open connections
	case c.looksLikeRequest(data):
		return c.confirmRequest(s, at)
	case s.startsPacket(at) && c.looksOlderThanSchemas(data):
		return c.confirmByPacketEnd(s, at) // without a schema, the body cannot be checked
	}
	return no
}

// confirmRequest judges a candidate that has the header of a known request. The first rule
// that applies decides.
func (c *conversation) confirmRequest(s *side, at int) verdict {
	data, startsPacket := s.data[at:], s.startsPacket(at)
	id := clientID(data)
	hasID, mayBeServer := id != "", c.client == nil
	likelyClient := hasID || c.client == s || c.opener == s

	switch {
	case hasID && id == s.clientID:
		// For example, the first request after a gap.
		return yes

	case c.isDroppedByKafka4(data) && !s.fromStart:
		// Zeros and small correlation IDs read as Produce v0, so such a header needs
		// all the other evidence, as well as a body that decodes.
		if !startsPacket || (mayBeServer && !hasID) {
			return no
		}

	case startsPacket && likelyClient && s.clientID == "":
		// For example, the first request of a capture. No earlier ID contradicts it.
		return yes

	case mayBeServer && !startsPacket:
		// For example, record data in a Fetch response.
		return no
	}

	frame := data[:min(len(data), frameSize(data))]
	return c.confirmByDecoding(frame, model.Request, c.newCall(frame))
}

// judgeResponse decides whether a response begins at the given offset in the buffer of s.
func (c *conversation) judgeResponse(s *side, at int) verdict {
	data := s.data[at:]
	call := c.callAnsweredBy(data)
	if call == nil {
		return no
	}

	tooLargeToAwait := len(data) < frameSize(data) && len(data) >= maxUnconfirmed
	if !tooLargeToAwait {
		return c.confirmByDecoding(data, model.Response, call)
	}
	if s.startsPacket(at) && c.decodesSoFar(data, call) && !c.hasResponseAfter(s, at) {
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
		if call := c.callAnsweredBy(data); call != nil && frameSize(data) <= len(data) {
			return c.confirmByDecoding(data, model.Response, call) == yes
		}
	}
	return false
}

// confirmByDecoding accepts the candidate at the start of data if it is a well-formed
// request or response of the call. A complete frame of an unknown message counts too.
func (c *conversation) confirmByDecoding(data []byte, t model.MessageType, call *Call) verdict {
	size := frameSize(data)
	if len(data) < size {
		return c.awaitMore(len(data))
	}

	d, _ := call.Decode(c.out.catalog, data[:size], t, layout.Options{NoTree: true})
	if d != nil && !d.WellFormed() {
		return no
	}
	return yes
}

// confirmByPacketEnd accepts the candidate at the given offset if a packet ends with it.
func (c *conversation) confirmByPacketEnd(s *side, at int) verdict {
	size := frameSize(s.data[at:])
	switch end := at + size; {
	case end > len(s.data):
		return c.awaitMore(size)
	case end == len(s.data) || s.startsPacket(end):
		return yes
	}
	return no
}

// awaitMore returns the verdict for an incomplete candidate that needs n bytes of the buffer.
func (c *conversation) awaitMore(n int) verdict {
	if n >= maxUnconfirmed || c.cannotWait {
		return no
	}
	return unsure
}

// decodesSoFar reports whether data, as the response to call, has no fault but its missing
// end. That is assumed for an unknown message.
func (c *conversation) decodesSoFar(data []byte, call *Call) bool {
	d, _ := call.Decode(c.out.catalog, data, model.Response, layout.Options{NoTree: true})
	return d == nil || (d.Fault != nil && d.Fault.Short)
}

// callAnsweredBy returns the pending call whose response data may begin with, or nil.
func (c *conversation) callAnsweredBy(data []byte) *Call {
	if len(data) < responseIDEnd {
		return nil
	}
	if size := sizeField(data); size < minResponse || size > maxFrame {
		return nil
	}
	return c.pending[correlationID(data)]
}

// looksLikeRequest reports whether data begins with a valid header of a known request.
// ApiVersions may have any version, because clients send it before they negotiate.
func (c *conversation) looksLikeRequest(data []byte) bool {
	if len(data) < clientIDStart {
		return false
	}

	const apiVersions = 18
	key, version := keyAndVersion(data)
	m := c.out.message(key)
	isKnown := m != nil && (m.Valid.Contains(version) || key == apiVersions)
	return isKnown && hasValidSizeAndClientID(data)
}

// looksOlderThanSchemas is like looksLikeRequest for versions below those of the schemas.
// The client ID must not be empty, because a run of zeros proves little.
func (c *conversation) looksOlderThanSchemas(data []byte) bool {
	key, version := keyAndVersion(data)
	m := c.out.message(key)
	isOlder := m != nil && 0 <= version && version < m.Valid.Low
	return isOlder && clientIDLength(data) != 0 && hasValidSizeAndClientID(data)
}

// isDroppedByKafka4 reports whether data, which looks like a request, has a version that
// only older brokers accept.
func (c *conversation) isDroppedByKafka4(data []byte) bool {
	key, version := keyAndVersion(data)
	return history.Has(c.out.message(key).APIName(), version)
}
