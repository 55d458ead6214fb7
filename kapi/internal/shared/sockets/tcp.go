package sockets

import "net"

// ResetOnClose makes Close reset a TCP connection, so that the broker's next response fails. After an
// orderly close, the broker would go on to execute requests until that response had provoked a reset,
// which takes a round trip. It reports whether the connection supports that.
func ResetOnClose(nc net.Conn) bool {
	tcp, isTCP := withoutTLS(nc).(interface{ SetLinger(seconds int) error })
	return isTCP && tcp.SetLinger(0) == nil
}

// withoutTLS returns the connection that carries nc, or nc itself if that does not use TLS.
func withoutTLS(nc net.Conn) net.Conn {
	if secure, isTLS := nc.(interface{ NetConn() net.Conn }); isTLS {
		return secure.NetConn()
	}
	return nc
}

// FitsSendBuffer reports whether a write to nc returns at once if all earlier ones were answered.
func FitsSendBuffer(nc net.Conn, size int) bool {
	_, isTCP := withoutTLS(nc).(*net.TCPConn)
	return isTCP && size <= 16<<10
}
