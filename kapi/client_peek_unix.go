//go:build unix

package kapi

import (
	"net"
	"syscall"
)

// isQuiet reports, without waiting, whether conn is known to be open with nothing to read.
func isQuiet(conn net.Conn) bool {
	if tlsConn, ok := conn.(interface{ NetConn() net.Conn }); ok {
		conn = tlsConn.NetConn()
	}
	tcp, ok := conn.(*net.TCPConn)
	if !ok {
		return false
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return false
	}

	var peekErr error
	err = raw.Control(func(fd uintptr) {
		_, _, peekErr = syscall.Recvfrom(int(fd), make([]byte, 1), syscall.MSG_PEEK)
	})
	return err == nil && peekErr == syscall.EAGAIN
}
