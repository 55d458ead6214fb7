package proxy

import (
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// After SaslHandshake v0, frames are SASL tokens without a header until authentication
// ends. The proxy does not pipeline them: only the broker's reply tells whether another
// token follows, and a response that is mistaken for a reply would be forwarded unread.
//
// Only old clients, such as kafka-python 2.0.2, send such tokens. The proxy recognizes those of
// PLAIN, SCRAM, OAUTHBEARER and Kerberos with AES keys. With SaslHandshake v1, any mechanism works.

// isToken reports whether a frame from the client is a token. It first waits for the
// reply to the previous frame, if that was a handshake or a token.
//
// What could be a request is never a token, even if the end of an unknown mechanism went
// unnoticed: where a request has its version, a token has text or a large number.
func (s *session) isToken(content []byte) (bool, error) {
	if s.tokenFollows == nil {
		return false, nil
	}

	_, version, err := kwire.PeekRequest(content)
	couldBeRequest := err == nil && uint16(version) < ' '
	select {
	case follows := <-s.tokenFollows:
		s.tokenFollows = nil
		return follows && !couldBeRequest, nil
	case <-s.closed:
		return false, net.ErrClosed
	}
}

// awaitsReply reports whether isToken would block.
func (s *session) awaitsReply() bool { return s.tokenFollows != nil && len(s.tokenFollows) == 0 }

// endsGSSAPI reports whether token is a Kerberos wrap token, the only kind without a reply.
func endsGSSAPI(token []byte) bool { return bytes.HasPrefix(token, []byte{5, 4}) }

// expectsToken reports whether authentication goes on after the reply to a handshake or token.
func expectsToken(c call, reply []byte) bool {
	if c.isToken {
		// PLAIN and OAUTHBEARER end with an empty reply, and SCRAM with the server's signature.
		return len(reply) > 0 && !bytes.HasPrefix(reply, []byte("v="))
	}

	var handshake kafka.SaslHandshakeResponse
	_, err := kafka.DecodeResponse(reply, &handshake, 0)
	return err == nil && handshake.ErrorCode == kerror.None
}

// A clientReader reads from a client, and can notice that it leaves while isToken blocks.
type clientReader struct {
	conn  net.Conn
	early bytes.Buffer // what watch has read
}

func (r *clientReader) Read(b []byte) (int, error) {
	if r.early.Len() > 0 {
		return r.early.Read(b)
	}
	return r.conn.Read(b)
}

// watch reads up to limit bytes ahead, and calls onLeave if the connection ends.
// Call stop before the next Read.
func (r *clientReader) watch(limit int, onLeave func()) (stop func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		_, err := io.CopyN(&r.early, r.conn, int64(limit-r.early.Len()))
		if err != nil && !errors.Is(err, os.ErrDeadlineExceeded) {
			onLeave()
		}
	}()

	return func() {
		r.conn.SetReadDeadline(time.Now()) // interrupts CopyN
		<-done
		r.conn.SetReadDeadline(time.Time{})
	}
}
