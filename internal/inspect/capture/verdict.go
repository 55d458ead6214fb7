package capture

import "github.com/kgen-go/kgen/internal/model"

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
// This file says which evidence is needed when. candidate.go checks the header, and
// confirm.go the rest of the frame.

// A verdict is the answer to whether a frame begins at an offset.
type verdict uint8

const (
	no verdict = iota
	yes
	unsure // more bytes are needed
)

// judgeRequest decides whether a request begins at the given offset in the buffer of s.
// At least clientIDStart bytes must follow, and s must not be known to be the server.
func (c *conversation) judgeRequest(s *side, at int) verdict {
	switch data := s.data[at:]; {
	case c.client == nil && c.opener == c.other(s):
		return no // only clients open connections
	case !hasValidLengths(data):
		return no // the tests below imply this, but are too slow for every offset
	case c.looksLikeRequest(data):
		return c.judgeKnownRequest(s, at)
	case s.startsPacket(at) && c.looksOlderThanSchemas(data):
		return c.confirmByPacketEnd(s, at) // without a schema, the body cannot be checked
	}
	return no
}

// judgeKnownRequest judges a candidate that has the header of a known request.
func (c *conversation) judgeKnownRequest(s *side, at int) verdict {
	data := s.data[at:]
	if id := clientID(data); id != "" && id == s.clientID {
		return yes // the ID of the previous request does not recur by chance
	}

	// Zeros and small correlation IDs read as Produce v0, so the header of such an old
	// version proves little, unless we have followed the connection from its start.
	if c.isDroppedByKafka4(data) && !s.fromStart {
		return c.judgeWeakHeader(s, at)
	}
	return c.judgeStrongHeader(s, at)
}

// judgeWeakHeader judges a request whose header often occurs by chance. It needs all the
// other evidence: the start of a packet, a sign of a client, and a body that decodes.
func (c *conversation) judgeWeakHeader(s *side, at int) verdict {
	data := s.data[at:]
	likelyClient := c.client == s || clientID(data) != ""
	if !s.startsPacket(at) || !likelyClient {
		return no
	}
	return c.confirmRequestBody(data)
}

// judgeStrongHeader judges a request whose header rarely occurs by chance.
//
//	place             side                             verdict     example
//	inside a packet   may be the server                no          records in a Fetch response
//	inside a packet   the client                       by body     pipelined request after a gap
//	starts a packet   likely client, no earlier ID     yes         first request of a capture
//	starts a packet   any other                        by body     the client ID has changed
func (c *conversation) judgeStrongHeader(s *side, at int) verdict {
	data := s.data[at:]
	if !s.startsPacket(at) {
		if c.client != s {
			return no
		}
		return c.confirmRequestBody(data)
	}

	likelyClient := c.client == s || c.opener == s || clientID(data) != ""
	if likelyClient && s.clientID == "" {
		return yes
	}
	return c.confirmRequestBody(data)
}

// judgeResponse decides whether a response begins at the given offset in the buffer of s.
func (c *conversation) judgeResponse(s *side, at int) verdict {
	data := s.data[at:]
	call := c.callAnsweredBy(data)
	if call == nil {
		return no
	}
	if !exceedsUnconfirmed(data) {
		return c.confirmByDecoding(data, model.Response, call)
	}

	// We cannot wait for the end, but real Fetch responses are often this large. So judge
	// the part that has arrived. Another response inside it shows that its size is false.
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
		data := s.data[start.position-s.position:]
		if call := c.callAnsweredBy(data); call != nil && frameSize(data) <= len(data) {
			return c.confirmByDecoding(data, model.Response, call) == yes
		}
	}
	return false
}
