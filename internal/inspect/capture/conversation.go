package capture

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kgen-go/kgen/internal/text/phrase"
)

const (
	// maxPending limits the requests of a connection that wait for their response. Beyond it, the oldest is shown without a response.
	maxPending = 1 << 14
	// maxEarly limits the responses of a connection that wait for their request,
	// which may be stored after them.
	maxEarly = 1 << 10
	// maxDone is the number of answered calls that conversation.order may contain,
	// besides as many as are pending.
	maxDone = 1 << 4
	// maxListed limits the correlation IDs in a note.
	maxListed = 5
)

// conversation finds the calls in what both ends of a connection send. The data
// is in order but may have gaps.
type conversation struct {
	out    *output
	sides  [2]side
	client *side // the side that sends requests, or nil if unknown
	opener *side // the side that opened the connection, or nil if unknown
	// pending has the requests without a response, by correlation ID.
	pending map[int32]*Call
	// order has the pending requests in the order they were sent. It may also
	// contain some that have been answered since.
	order    []*Call
	requests int // number of requests so far
	// early has the responses whose request has not been found yet.
	early []earlyResponse
	acks0 []int32 // the first and the last correlation ID of the requests with acks=0
	// lost is the value of requests at the last gap in the responses. The
	// responses to requests up to this number may be in the gap.
	lost   int
	tokens []*Call // unanswered SASL tokens
	sasl   bool    // the client sends tokens, not requests
	atEnd  bool    // nothing follows the data, so decide with what is there
	held   int     // memory in use, in bytes
	// flushPackets delivers the packets that wait for missing ones. It is nil for
	// live connections, which have no packets.
	flushPackets func()
}

// side is one end of a connection and the data that it sends.
type side struct {
	address     string
	data        []byte        // received, but not yet split into frames
	consumed    int           // bytes that the buffer of data still has before data
	starts      []packetStart // of the packets in data, unless synced
	scanned     int           // offset in data before which no frame starts
	requests    int           // value of conversation.requests when scanned was set
	begun       bool          // some data has arrived
	fromStart   bool          // data begins at the start of the connection
	last        time.Time     // when the last bytes of data were captured
	synced      bool          // data begins at the start of a frame
	ignore      int           // bytes to ignore: the rest of an abandoned frame
	discarded   int           // bytes that are not part of a complete frame
	kind        string        // name of another protocol, if the first bytes show one
	clientID    string        // client ID of the last request, with its length prefix
	gap         *gap          // the last gap, until it is reported
	gapEnd      time.Time     // when the data after the last gap was captured
	gaps        int           // number of gaps so far
	orphans     []int32       // the first correlation IDs in the run of responses; see followOrphans
	orphanBytes int           // size of that run
}

// packetStart is the offset at which a packet begins in side.data. It is
// negative if the start of the packet was consumed already.
type packetStart struct {
	offset int
	at     time.Time // when the packet was captured
}

// gap describes missing bytes. It is reported in a single note, once it is known
// which requests and frames were affected.
type gap struct {
	bytes     int
	at        time.Time
	discarded int // bytes of incomplete frames next to the gap
	requests  int // value of conversation.requests at the gap
	orphans   int // responses whose requests are in the gap
}

// earlyResponse is a response whose request has not been found yet.
type earlyResponse struct {
	frame []byte
	at    time.Time
}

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

// request stores a request until its response arrives.
func (c *conversation) request(call *Call, at time.Time) {
	call.Client, call.Server, call.Time = c.client.address, c.other(c.client).address, at
	c.requests++
	call.number = c.requests
	if call.Message == nil {
		c.out.unknownRequest(c.name(c.client), call)
	}
	if call.Outcome == NotExpected {
		c.acks0 = append(c.acks0[:min(len(c.acks0), 1)], call.CorrelationID)
		c.out.call(call)
		return
	}
	c.sasl = isHandshake(call)
	if old := c.pending[call.CorrelationID]; old != nil {
		c.unanswered(old, NoResponse) // the client has reused the ID
	}
	c.pending[call.CorrelationID] = call
	if len(c.order) > 2*len(c.pending)+maxDone {
		c.order = slices.DeleteFunc(c.order, func(call *Call) bool { return c.pending[call.CorrelationID] != call })
	}
	c.order = append(c.order, call)
	c.addHeld(len(call.Request) + callCost)
	if i := slices.IndexFunc(c.early, func(e earlyResponse) bool { return correlationID(e.frame) == call.CorrelationID }); i >= 0 {
		e := c.early[i]
		c.early = slices.Delete(c.early, i, i+1)
		c.addHeld(-len(e.frame) - callCost)
		c.complete(call, e, i)
	}
	if server := c.other(c.client); !server.synced {
		c.readFrames(server)
	}
	if len(c.pending) > maxPending {
		c.unanswered(c.oldest(), GivenUp)
	}
}

// oldest returns the oldest pending request, or nil. It removes answered
// requests from the start of c.order.
func (c *conversation) oldest() *Call {
	n := slices.IndexFunc(c.order, func(call *Call) bool { return c.pending[call.CorrelationID] == call })
	if n < 0 {
		c.order = nil
		return nil
	}
	c.order = slices.Delete(c.order, 0, n)
	return c.order[0]
}

// response completes the call that the response belongs to. If there is no such
// request yet, it stores the response.
func (c *conversation) response(frame []byte, at time.Time) {
	call := c.pending[correlationID(frame)]
	if call == nil {
		c.early = append(c.early, earlyResponse{frame, at})
		c.addHeld(len(frame) + callCost)
		if len(c.early) > maxEarly {
			c.dropOrphans(1)
		}
		return
	}
	c.complete(call, earlyResponse{frame, at}, len(c.early))
}

// complete sets the response of a call. early is the number of early responses
// that the broker sent before this one.
func (c *conversation) complete(call *Call, e earlyResponse, early int) {
	call.Response, call.ResponseTime, call.Outcome = e.frame, e.at, Answered
	c.done(call)
	c.answered(call, early)
}

// done removes a call from the pending ones and reports it.
func (c *conversation) done(call *Call) {
	delete(c.pending, call.CorrelationID)
	c.addHeld(-len(call.Request) - callCost)
	c.out.call(call)
	c.oldest() // to clean up c.order
}

// unanswered reports a call without a response. The outcome is Missing if the
// response may be in a gap, and why otherwise.
func (c *conversation) unanswered(call *Call, why Outcome) {
	call.Outcome = why
	if call.number <= c.lost || call.Time.Before(c.other(c.client).gapEnd) {
		call.Outcome = Missing
	}
	c.done(call)
}

// answered reports gaps after a response, or its header, was found. Brokers
// answer in order, which shows what the gaps contained: the responses to older
// requests, and the requests of the early responses.
func (c *conversation) answered(call *Call, early int) {
	for first := c.oldest(); first != nil && first.number < min(call.number, c.lost+1); first = c.oldest() {
		c.unanswered(first, Missing)
	}
	if g := c.client.gap; g != nil && call.number > g.requests {
		g.orphans += early
		c.dropEarly(early)
		c.reportGap(c.client)
	}
	if s := c.other(c.client); s.gap != nil && s.synced {
		c.reportGap(s)
	}
}

// dropOrphans removes the first n early responses, because their requests will
// not come. They are counted in the gap of the client, if there is one.
// Otherwise the requests were sent before the capture began, and a note lists
// the responses.
func (c *conversation) dropOrphans(n int) {
	var ids []int32
	for _, e := range c.early[:n] {
		ids = append(ids, correlationID(e.frame))
	}
	if c.client.gaps == 0 {
		c.noteOrphans(ids)
	} else if c.client.gap != nil {
		c.client.gap.orphans += n
	}
	c.dropEarly(n)
}

// noteOrphans reports the responses that no request waited for. Correlation IDs increase, so
// one between two requests with acks=0 is of such a request, which some services do answer.
func (c *conversation) noteOrphans(ids []int32) {
	var absent, acks0 []string
	for _, id := range ids {
		if len(c.acks0) > 0 && c.acks0[0] <= id && id <= c.acks0[len(c.acks0)-1] {
			acks0 = append(acks0, fmt.Sprint(id))
		} else {
			absent = append(absent, fmt.Sprint(id))
		}
	}
	c.noteResponses(absent, "its request is not in the capture", "their requests are not in the capture")
	c.noteResponses(acks0, "unexpected, because its request has acks=0", "unexpected, because their requests have acks=0")
}

// noteResponses writes a note with the text for one response or for many, if there are any.
func (c *conversation) noteResponses(ids []string, one, many string) {
	if len(ids) > maxListed {
		ids = append(ids[:maxListed], "...")
	}
	if name := c.name(c.other(c.client)); len(ids) == 1 {
		c.out.note("%s: response with correlation ID %s: %s", name, ids[0], one)
	} else if len(ids) > 1 {
		c.out.note("%s: responses with correlation IDs %s: %s", name, strings.Join(ids, ", "), many)
	}
}

// dropEarly removes the first n early responses.
func (c *conversation) dropEarly(n int) {
	for _, e := range c.early[:n] {
		c.addHeld(-len(e.frame) - callCost)
	}
	c.early = slices.Delete(c.early, 0, n)
}

// endCalls reports all unanswered calls with the given outcome.
func (c *conversation) endCalls(why Outcome) {
	for call := c.oldest(); call != nil; call = c.oldest() {
		c.unanswered(call, why)
	}
	for len(c.tokens) > 0 {
		c.tokens[0].Outcome = why
		c.completeToken(nil, time.Time{})
	}
}

// endResponses reports the unanswered calls, and the responses of the server s that have no
// request. The last response may be truncated.
func (c *conversation) endResponses(s *side) {
	skipped := 0
	if !s.synced {
		skipped = len(s.data)
		c.followOrphans(s, skipped)
	} else if len(s.data) >= responsePrefix && c.pending[correlationID(s.data)] != nil {
		call := c.pending[correlationID(s.data)]
		call.PartialResponse, call.ResponseTime = s.data, s.last
	}
	c.endCalls(NoResponse)
	if s.gaps == 0 && s.orphanBytes == s.discarded+skipped { // this confirms their sizes
		c.noteOrphans(s.orphans)
		c.consume(s, skipped)
		s.discarded = 0
	}
	c.dropOrphans(len(c.early))
}

// finish ends the connection. It reports the unanswered calls and reports the
// data that is left.
func (c *conversation) finish() {
	delete(c.out.open, c)
	for i := range c.sides {
		c.readNow(&c.sides[i])
	}
	if c.client != nil {
		c.endResponses(c.other(c.client))
	}
	for i := range c.sides {
		s := &c.sides[i]
		left := len(s.data)
		c.consume(s, left)
		switch {
		case c.client == nil:
			if s.gap != nil {
				left += s.gap.discarded
				s.gap.discarded = 0
				c.reportGap(s)
			}
			if left+s.discarded > 0 {
				c.out.note("%s: %s", c.name(s), foreign(s.kind, left+s.discarded))
			}
		case s.gap != nil:
			s.gap.discarded += left
			c.reportGap(s)
		case s.gaps > 0:
		case s.discarded > 0 && s.kind != "":
			c.out.note("%s: %s", c.name(s), foreign(s.kind, left+s.discarded))
		case s.discarded > 0:
			c.out.note("%s: %d bytes are not complete frames", c.name(s), left+s.discarded)
		case left > 0:
			c.out.note("%s: the last frame is incomplete: it has only %s", c.name(s), phrase.Count(left, "byte"))
		}
	}
}

// reportGap writes a note about the gap in the data of s.
func (c *conversation) reportGap(s *side) {
	g := s.gap
	s.gap = nil
	text := fmt.Sprintf("%s: %s %s", c.name(s), phrase.Count(g.bytes, "byte"), c.out.missing)
	if !g.at.IsZero() {
		text += " before " + g.at.UTC().Format("15:04:05.000000")
	}
	switch {
	case g.orphans == 1:
		text += ", including the request of a response"
	case g.orphans > 1:
		text += fmt.Sprintf(", including the requests of %d responses", g.orphans)
	}
	if g.discarded > 0 {
		text += fmt.Sprintf("; skipped %s of incomplete frames", phrase.Count(g.discarded, "byte"))
	}
	c.out.note("%s", text)
}
