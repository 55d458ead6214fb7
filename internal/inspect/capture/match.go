package capture

import (
	"slices"
	"time"
)

// This file pairs requests with responses by their correlation IDs.
//
// Whichever of the two comes first waits for the other: a request is then pending, and a
// response is unmatched. A response can come first because captures store packets out of
// order, and because the bytes after a lost packet are held back for a while.
//
//	frame          pending   unmatched   reported
//	request #1     #1
//	response #1                          call #1
//	response #2              #2
//	request #2                           call #2

const (
	// maxPending limits the pending requests of a connection. Beyond it, the oldest
	// is reported without a response.
	maxPending = 1 << 14
	// maxUnmatched limits the unmatched responses of a connection. Beyond it, the
	// oldest is reported without a request.
	maxUnmatched = 1 << 10
	// orderSlack is the number of reported calls that conversation.order may contain,
	// besides as many as are pending.
	orderSlack = 1 << 4
)

// A response is a whole frame from the server.
type response struct {
	frame []byte
	at    time.Time // when its last byte was captured
}

// addRequest adds the client's next request, which was captured at the given time.
func (c *conversation) addRequest(call *Call, at time.Time) {
	c.requests++
	call.number = c.requests
	call.Client, call.Server = c.client.address, c.server().address
	call.Time = at
	if call.Message == nil {
		c.out.unknownRequest(c.name(c.client), call)
	}

	c.sasl = isHandshake(call) // any other request ends the raw tokens
	if call.Outcome == NotExpected {
		c.acks0.add(call.CorrelationID)
		c.out.call(call)
		return
	}
	c.addPending(call)

	// The response may have arrived already: as a frame, or among bytes in which no
	// frame could be found without knowing this correlation ID.
	c.claimUnmatched(call)
	if !c.server().synced {
		c.readFrames(c.server())
	}

	if len(c.pending) > maxPending {
		c.reportUnanswered(c.oldestPending(), GivenUp)
	}
}

// addResponse adds the server's next response.
func (c *conversation) addResponse(r response) {
	if call := c.pending[correlationID(r.frame)]; call != nil {
		c.reportAnswered(call, r)
		c.settleGapsBefore(call, len(c.unmatched))
		return
	}

	c.unmatched = append(c.unmatched, r)
	c.addHeld(len(r.frame) + callCost)
	if len(c.unmatched) > maxUnmatched {
		c.giveUpUnmatched(1)
	}
}

// claimUnmatched reports a pending call if its response is among the unmatched ones.
func (c *conversation) claimUnmatched(call *Call) {
	i := slices.IndexFunc(c.unmatched, func(r response) bool { return correlationID(r.frame) == call.CorrelationID })
	if i < 0 {
		return
	}

	r := c.unmatched[i]
	c.removeUnmatched(i, i+1)
	c.reportAnswered(call, r)
	c.settleGapsBefore(call, i)
}

// removeUnmatched removes c.unmatched[i:j].
func (c *conversation) removeUnmatched(i, j int) {
	for _, r := range c.unmatched[i:j] {
		c.addHeld(-len(r.frame) - callCost)
	}
	c.unmatched = slices.Delete(c.unmatched, i, j)
}

// attachPartialResponse gives the start of a response whose end will never arrive to its
// call, which stays pending. It returns that call, or nil if there is none.
func (c *conversation) attachPartialResponse(start []byte) *Call {
	if len(start) < responseIDEnd {
		return nil
	}

	call := c.pending[correlationID(start)]
	if call != nil {
		call.PartialResponse, call.ResponseTime = start, c.server().latest
	}
	return call
}

// addPending makes a call wait for its response.
func (c *conversation) addPending(call *Call) {
	if old := c.pending[call.CorrelationID]; old != nil {
		c.reportUnanswered(old, NoResponse) // the client has reused the ID
	}
	c.pending[call.CorrelationID] = call
	c.addHeld(len(call.Request) + callCost)
	if index := c.server().index; index != nil {
		index.unsettled[call.CorrelationID] = true
	}

	// Reported calls pile up behind a request that is never answered.
	if len(c.order) > 2*len(c.pending)+orderSlack {
		c.order = slices.DeleteFunc(c.order, func(call *Call) bool { return !c.isPending(call) })
	}
	c.order = append(c.order, call)
}

func (c *conversation) isPending(call *Call) bool { return c.pending[call.CorrelationID] == call }

// oldestPending returns the oldest pending call. There must be one.
func (c *conversation) oldestPending() *Call { return c.order[0] }

// report passes a pending call to the handler, with the given outcome. This is the only
// way for a call to stop being pending.
func (c *conversation) report(call *Call, outcome Outcome) {
	call.Outcome = outcome
	delete(c.pending, call.CorrelationID)
	c.addHeld(-len(call.Request) - callCost)
	c.out.call(call)

	// Keep the oldest pending call at the start of c.order.
	if i := slices.IndexFunc(c.order, c.isPending); i >= 0 {
		clear(c.order[:i]) // frees the calls without moving the others
		c.order = c.order[i:]
	} else {
		c.order = nil
	}
}

// reportAnswered reports a pending call with its response.
func (c *conversation) reportAnswered(call *Call, r response) {
	call.Response, call.ResponseTime = r.frame, r.at
	c.report(call, Answered)
}

// reportUnanswered reports a pending call without a response. The outcome is why, or
// Missing if the response may be in a gap.
func (c *conversation) reportUnanswered(call *Call, why Outcome) {
	// A request that was held back gets a later number, but keeps its time.
	sentBeforeGap := call.number <= c.requestsAtResponseGap || call.Time.Before(c.server().gapEnd)
	if sentBeforeGap || c.server().endsInGap {
		why = Missing
	}
	c.report(call, why)
}

// endCalls reports all pending calls and SASL tokens as unanswered, oldest first.
func (c *conversation) endCalls(why Outcome) {
	for len(c.pending) > 0 {
		c.reportUnanswered(c.oldestPending(), why)
	}

	for len(c.tokens) > 0 {
		c.tokens[0].Outcome = why
		c.completeToken(nil, time.Time{})
	}
}
