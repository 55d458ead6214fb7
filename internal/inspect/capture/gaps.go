package capture

import (
	"fmt"
	"time"

	"github.com/kgen-go/kgen/internal/text/phrase"
)

// A gap is a run of bytes that a side has sent, but that the capture lacks.
//
// It gets a single note, which is delayed until a later response shows what the gap held.
// For example, if the client has a gap between requests #1 and #3, and the server answers
// #1, #2 and #3, then response #3 causes this note:
//
//	26 bytes missing in the capture before 03:04:05.007000, including the request of a response
type gap struct {
	bytes          int
	at             time.Time // when the bytes after it were captured, or zero if there are none
	requestsBefore int       // number of requests that were found before it
	discarded      int       // captured bytes of the incomplete frames next to it
	lostRequests   int       // requests in it whose responses were captured
}

// lose records that the next n bytes of s are missing. If they are all within a frame of
// known size, the start of the next frame is known too. Otherwise it must be searched for.
func (c *conversation) lose(s *side, n int, at time.Time) {
	c.readWithoutWaiting(s)
	c.addGap(s, n, at)

	switch rest, inFrame := s.restOfFrame(); {
	case s.ignore > 0 && n <= s.ignore: // within a frame that is already abandoned
		s.ignore -= n
	case inFrame && n <= rest: // within the current frame
		c.abandonFrame(s, n)
	case inFrame: // beyond the end of the current frame
		c.abandonFrame(s, rest)
		c.loseSync(s)
	default:
		c.loseSync(s)
	}
}

// addGap reports the previous gap of s, and starts one of n bytes. Until a request is
// found, the connection may not be Kafka at all, so its gaps are merged into one instead.
func (c *conversation) addGap(s *side, n int, at time.Time) {
	if s.gap != nil && c.client != nil {
		c.reportGap(s)
	}
	if s.gap == nil {
		s.gap = &gap{at: at, requestsBefore: c.requests}
		s.gaps++
	}
	s.gap.bytes += n

	// These tell later which unanswered calls may have their response in the gap.
	if c.isServer(s) {
		c.requestsAtResponseGap = c.requests
	}
	if at.After(s.gapEnd) {
		s.gapEnd = at
	}
}

// loseSync discards the buffer of s, so that the search for a frame starts with the next bytes.
func (c *conversation) loseSync(s *side) {
	c.discard(s, len(s.data))
	s.synced, s.fromStart = false, false
	s.scanned, s.ignore = 0, 0
	s.starts = nil
}

// restOfFrame returns the number of bytes that the frame in the buffer still lacks. It
// returns false unless the buffer begins with a frame, and has its size.
func (s *side) restOfFrame() (n int, inFrame bool) {
	if !s.synced || len(s.data) < sizeEnd {
		return 0, false
	}
	return frameSize(s.data) - len(s.data), true
}

// abandonFrame gives up the incomplete frame in the buffer of s, whose size must be known.
// The side stays synced:
//
//	|-- buffered --|-- missing --|-- still to arrive --|-- next frame
//	   discarded                        ignored
func (c *conversation) abandonFrame(s *side, missing int) {
	start := s.data
	rest, _ := s.restOfFrame()
	c.discard(s, len(start))
	s.ignore = rest - missing
	if s.gap != nil {
		s.gap.discarded += s.ignore
	}

	// The start of the frame may still show which call it belongs to.
	switch {
	case s == c.client && !c.sasl && len(start) >= requestIDEnd:
		c.addRequest(c.newCall(start), s.latest)
	case c.isServer(s):
		if call := c.attachPartialResponse(start); call != nil {
			c.report(call, Missing)
			c.settleGapsBefore(call, len(c.unmatched))
		}
	}
}

// settleGapsBefore reports what the gaps held, now that the response to a call, or its
// start, has been found. Brokers answer in order, so nothing older can still arrive.
// olderUnmatched is the number of unmatched responses that were sent before this one.
func (c *conversation) settleGapsBefore(call *Call, olderUnmatched int) {
	// Older requests that preceded the server's gap had their responses in it.
	lastLost := min(call.number-1, c.requestsAtResponseGap)
	for len(c.pending) > 0 && c.oldestPending().number <= lastLost {
		c.report(c.oldestPending(), Missing)
	}

	// If the call follows the client's gap, older responses had their requests in it.
	if g := c.client.gap; g != nil && call.number > g.requestsBefore {
		g.lostRequests += olderUnmatched
		c.removeUnmatched(0, olderUnmatched)
		c.reportGap(c.client)
	}

	// Once the server is synced, no more bytes are discarded because of its gap.
	if server := c.server(); server.gap != nil && server.synced {
		c.reportGap(server)
	}
}

// reportGap writes the note about s.gap, and clears it.
func (c *conversation) reportGap(s *side) {
	g := s.gap
	s.gap = nil

	text := fmt.Sprintf("%s: %s %s", c.name(s), phrase.Count(g.bytes, "byte"), c.out.missing)
	if !g.at.IsZero() {
		text += " before " + g.at.UTC().Format("15:04:05.000000")
	}
	switch {
	case g.lostRequests == 1:
		text += ", including the request of a response"
	case g.lostRequests > 1:
		text += fmt.Sprintf(", including the requests of %d responses", g.lostRequests)
	}
	if g.discarded > 0 {
		text += fmt.Sprintf("; skipped %s of incomplete frames", phrase.Count(g.discarded, "byte"))
	}

	c.out.note("%s", text)
}
