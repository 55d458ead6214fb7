//go:build !unix

package kapi

import "net"

// isQuiet reports false, because there is no way to tell without waiting.
func isQuiet(net.Conn) bool { return false }
