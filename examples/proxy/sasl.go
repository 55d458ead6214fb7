package proxy

import (
	"bytes"
	"sync/atomic"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// rawSASL tracks the authentication that follows SaslHandshake v0, during which frames
// are SASL tokens without a header. It is safe for concurrent use.
type rawSASL struct{ active atomic.Bool }

// isToken reports whether a frame from the client is a token. What could be a request
// never is, even if the end of an unknown mechanism went unnoticed: where a request has
// its version, a token has text or a large number.
func (r *rawSASL) isToken(content []byte) bool {
	_, version, err := kwire.PeekRequest(content)
	couldBeRequest := err == nil && uint16(version) < ' '
	return r.active.Load() && !couldBeRequest
}

func (r *rawSASL) onRequest(c call) { r.active.Store(startsRawSASL(c)) }

// onToken reports whether the broker replies to token. It does to all but the Kerberos
// wrap token that ends GSSAPI.
func (r *rawSASL) onToken(token []byte) (hasReply bool) {
	endsGSSAPI := bytes.HasPrefix(token, []byte{5, 4})
	if endsGSSAPI {
		r.active.Store(false)
	}
	return !endsGSSAPI
}

func (r *rawSASL) onResponse(c call, content []byte) {
	if (c.isToken && isFinalReply(content)) || (startsRawSASL(c) && !acceptsHandshake(content)) {
		r.active.Store(false)
	}
}

func startsRawSASL(c call) bool { return c.key == kafka.KeySaslHandshake && c.version == 0 }

func acceptsHandshake(response []byte) bool {
	var handshake kafka.SaslHandshakeResponse
	_, err := kafka.DecodeResponse(response, &handshake, 0)
	return err == nil && handshake.ErrorCode == kerror.None
}

// isFinalReply reports whether reply completes authentication. PLAIN and OAUTHBEARER end
// with an empty reply, and SCRAM with the server's signature.
func isFinalReply(reply []byte) bool { return len(reply) == 0 || bytes.HasPrefix(reply, []byte("v=")) }
