package auth

import (
	"encoding/binary"

	"github.com/kgen-go/kgen/kwire"
)

// After version 0 of SaslHandshake, both sides send bare tokens until the exchange ends. The server turns
// each into a SaslAuthenticate request, so that gates, sessions, handlers and gateways see no difference.

// BareHeader is the start of SaslAuthenticate 1, with correlation ID 0 and no client ID. In version 0,
// a gateway would not learn when the session ends, and would have to ask its broker before each handler.
const BareHeader = "\x00\x24" + "\x00\x01" + "\x00\x00\x00\x00" + "\xff\xff"

// ExpectsBareToken reports whether the next frame has no header.
func (g *Gate) ExpectsBareToken() bool { return g.isBare && g.stage == awaitsToken }

// WithHeader returns the frame of the request that carries a token.
func WithHeader(token []byte) []byte { return appendSized([]byte(BareHeader), token) }

// BareReply returns the frame, with its size, for a successful response to such a request, or nil if there is none.
func (g *Gate) BareReply(resp kwire.Message) []byte {
	if g.mechanism == "GSSAPI" && g.stage == succeeded { // the client has the last word, and reads no reply
		return nil
	}
	return appendSized(nil, tokenOf(resp))
}

func appendSized(dst, data []byte) []byte {
	return append(binary.BigEndian.AppendUint32(dst, uint32(len(data))), data...)
}
