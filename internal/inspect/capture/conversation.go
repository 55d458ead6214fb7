package capture

import (
	"time"

	"github.com/kgen-go/kgen/internal/text/phrase"
)

// A conversation finds the calls in what both ends of a connection send. It gets the bytes
// of each end in order, through receive, and learns of missing bytes through lose:
//
//	event                       result
//	receive(a, request #1)      a is the client, and #1 is pending
//	receive(b, response #1)     call #1 is reported as answered
//	lose(a, 26 bytes)           a has a gap, and its next frame must be searched for
//	receive(b, response #2)     the response waits for its request
//	receive(a, request #3)      #3 is pending
//	receive(b, response #3)     call #3 is reported, then the gap, which held request #2
//	finish()                    whatever is still pending or buffered is reported
//
// This file has the state and the end of a conversation. Each step has its own file:
// frames.go splits the bytes into frames, resync.go finds the start of a frame, match.go
// pairs requests with responses, gaps.go handles missing bytes, and orphans.go reports
// responses without a request.
type conversation struct {
	out    *output
	sides  [2]side
	client *side // the side that sends requests, or nil until a request is found
	opener *side // the side that opened the connection, or nil if unknown

	requests  int             // number of requests so far, which is the last Call.number
	pending   map[int32]*Call // the requests that await a response, by correlation ID
	order     []*Call         // the same, oldest first, mixed with some that are no longer pending
	unmatched []response      // the responses that await their request, oldest first
	acks0     idRange         // spans the requests with acks=0, which are never pending

	// requestsAtResponseGap is the value of requests at the server's last gap. The
	// responses to requests up to this number may be in that gap.
	requestsAtResponseGap int

	sasl   bool    // the client may send raw SASL tokens instead of requests
	tokens []*Call // unanswered tokens, oldest first

	cannotWait bool // the search for frames must decide with the bytes it has; see readWithoutWaiting

	held int // this conversation's share of the memory budget, in bytes
	// flushPackets delivers the packets that wait for missing ones. It is nil for
	// live connections, which have no packets.
	flushPackets func()
}

// A side is one end of a connection, and the bytes that it sends.
type side struct {
	address string
	buffer  // the bytes that have not been split into frames yet

	begun    bool   // some bytes have arrived
	protocol string // "TLS" or "HTTP" if the first bytes looked like it, otherwise ""
	clientID string // of the last request, with its length prefix

	// Where the next frame begins. Unless the side is synced, it must be searched for.
	synced         bool // the buffer begins with a frame
	fromStart      bool // the start of the connection was seen; cleared only by lose and trimUnidentified
	scanned        int  // the search has ruled out all offsets in the buffer below this one
	requestsAtScan int  // value of conversation.requests for which scanned holds
	ignore         int  // bytes still to arrive of a frame that was abandoned

	// How the search for a response returns to rejected bytes; see reconsider.go.
	restarts int             // times that the current search has started over
	index    *candidateIndex // nil unless it has done so too often

	// What could not be read.
	gap       *gap      // the last gap, until it is reported
	gapEnd    time.Time // when the bytes after the last gap were captured
	endsInGap bool      // the capture lacks the last bytes
	gaps      int       // number of gaps so far, including data dropped to save memory
	discarded int       // bytes outside complete frames, except those that a gap accounts for
	orphans   orphanRun // the responses among the discarded bytes
}

// newConversation starts a conversation between two addresses. Either may be the client.
func newConversation(out *output, first, second string) *conversation {
	c := &conversation{out: out, pending: map[int32]*Call{}}
	c.sides[0].address, c.sides[1].address = first, second
	out.open[c] = true
	return c
}

// name returns the direction in which s sends, such as "10.0.0.1:4000 ->
// 10.0.0.2:9092".
func (c *conversation) name(s *side) string { return s.address + " -> " + c.other(s).address }

func (c *conversation) other(s *side) *side {
	if s == &c.sides[0] {
		return &c.sides[1]
	}
	return &c.sides[0]
}

// server returns the side that sends responses. The client must be known.
func (c *conversation) server() *side { return c.other(c.client) }

// isServer reports whether s is known to send responses.
func (c *conversation) isServer(s *side) bool { return c.client != nil && s != c.client }

// finish ends the conversation, and reports what it still holds. Each step takes the
// bytes that it can explain, and the last one reports the rest.
func (c *conversation) finish() {
	delete(c.out.open, c)
	for i := range c.sides {
		c.readWithoutWaiting(&c.sides[i])
	}

	if c.client != nil {
		server := c.server()
		if server.synced {
			c.attachPartialResponse(server.data)
		}
		orphans := c.finishOrphanRun(server) // before endCalls, because it needs the pending IDs

		c.endCalls(NoResponse)
		c.noteOrphans(orphans)
		c.giveUpUnmatched(len(c.unmatched))
	}

	for i := range c.sides {
		s := &c.sides[i]
		left := len(s.data)
		c.consume(s, left)
		if c.client == nil {
			c.reportForeign(s, left)
		} else {
			c.reportUnread(s, left)
		}
	}
}

// reportForeign reports all the bytes of s, on a connection without any Kafka request.
// left is the number of bytes that were still buffered at the end.
func (c *conversation) reportForeign(s *side, left int) {
	total := s.discarded + left
	if s.gap != nil {
		// The note about the gap would call the bytes next to it incomplete frames.
		total += s.gap.discarded
		s.gap.discarded = 0
		c.reportGap(s)
	}

	if total > 0 {
		c.out.note("%s: %s", c.name(s), foreign(s.protocol, total))
	}
}

// reportUnread reports the bytes of s that were not part of any complete frame.
// left is the number of bytes that were still buffered at the end.
func (c *conversation) reportUnread(s *side, left int) {
	switch total := s.discarded + left; {
	case s.gap != nil:
		s.gap.discarded += left
		c.reportGap(s)
	case s.gaps > 0:
		// An earlier note has said that data is missing.
	case s.discarded > 0 && s.protocol != "":
		c.out.note("%s: %s", c.name(s), foreign(s.protocol, total))
	case s.discarded > 0:
		c.out.note("%s: %d bytes are not complete frames", c.name(s), total)
	case left > 0:
		c.out.note("%s: the last frame is incomplete: it has only %s", c.name(s), phrase.Count(left, "byte"))
	}
}
