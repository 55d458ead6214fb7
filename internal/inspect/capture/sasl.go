package capture

import (
	"bytes"
	"fmt"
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

// IsTLS reports whether data begins with a TLS record: a handshake, an alert or
// application data in SSL 3.0 to TLS 1.3.
func IsTLS(first []byte) bool {
	if len(first) < 3 {
		return false
	}
	knownType := 0x14 <= first[0] && first[0] <= 0x17
	knownVersion := first[1] == 3 && first[2] <= 4
	return knownType && knownVersion
}

// protocol returns the name of another protocol, if the first bytes of a
// connection show one.
func protocol(first []byte) string {
	if IsTLS(first) {
		return "TLS"
	}

	httpPrefixes := []string{
		"GET ", "POST ", "PUT ", "HEAD ", "DELETE ", "OPTIONS ", "CONNECT ", "PATCH ", "HTTP/", "PRI * HTTP/2",
	}
	for _, start := range httpPrefixes {
		if bytes.HasPrefix(first, []byte(start)) {
			return "HTTP"
		}
	}
	return ""
}

// foreign describes n bytes of another protocol.
func foreign(kind string, n int) string {
	switch kind {
	case "TLS":
		return fmt.Sprintf("%d bytes of TLS, which is encrypted", n)
	case "":
		return fmt.Sprintf("%d bytes without a Kafka request", n)
	}
	return fmt.Sprintf("%d bytes of %s, not Kafka", n, kind)
}
