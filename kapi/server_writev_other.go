//go:build !linux

package kapi

import "net"

// tryWritev leaves all parts to net.Buffers.
func tryWritev(*net.TCPConn, [][]byte) (written int, err error) { return 0, nil }
