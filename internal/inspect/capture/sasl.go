package capture

import (
	"slices"
	"time"
)

// isHandshake reports whether the call is SaslHandshake v0, which is followed
// by raw tokens: frames that have no header and may be empty.
func isHandshake(call *Call) bool {
	const saslHandshake = 17
	return call.APIKey == saslHandshake && call.Version == 0
}

// isToken reports whether a frame from the client is a raw SASL token.
func (c *conversation) isToken(frame []byte) bool {
	if !c.sasl {
		return false
	}
	return !c.looksLikeRequest(frame) || (c.isDroppedByKafka4(frame) && clientID(frame) != c.client.clientID)
}

// isTokenReply reports whether a frame from the server answers a raw SASL token.
func (c *conversation) isTokenReply(frame []byte) bool {
	return len(c.tokens) > 0 && c.callAnsweredBy(frame) == nil
}

// token stores a token until it is answered.
func (c *conversation) token(frame []byte, at time.Time) {
	c.tokens = append(c.tokens, &Call{
		Client:      c.client.address,
		Server:      c.server().address,
		Time:        at,
		APIKey:      -1,
		Request:     frame,
		RequestSize: len(frame),
		Token:       true,
	})
	c.addHeld(len(frame) + callCost)
	if len(c.tokens) > maxPending {
		c.tokens[0].Outcome = GivenUp
		c.completeToken(nil, time.Time{})
	}
}

// completeToken completes the oldest token. reply is nil if the token was not
// answered.
func (c *conversation) completeToken(reply []byte, at time.Time) {
	call := c.tokens[0]
	c.tokens = slices.Delete(c.tokens, 0, 1)
	c.addHeld(-len(call.Request) - callCost)
	if reply != nil {
		call.Response, call.ResponseTime, call.Outcome = reply, at, Answered
	}
	c.out.call(call)
}
