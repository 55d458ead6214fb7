package kapi

import (
	"crypto/tls"
	"net"
	"runtime"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
)

func TestOnlyPlainTCPWithoutLockSendsTheHandlersBytes(t *testing.T) {
	for name, test := range map[string]struct {
		conn net.Conn
		lock sync.Locker
		want bool
	}{
		"TCP":     {conn: new(net.TCPConn), want: !raceDetector},
		"Lock":    {conn: new(net.TCPConn), lock: new(sync.Mutex)},
		"TLS":     {conn: new(tls.Conn)},
		"wrapped": {conn: struct{ *net.TCPConn }{}},
	} {
		t.Run(name, func(t *testing.T) {
			c := &serverConn{server: &Server{Lock: test.lock}, conn: test.conn}
			data := make([]byte, 64<<10)

			r, err := newReply(c, 1, &kafka.SaslAuthenticateResponse{AuthBytes: data}, 1)

			isAlias := len(r.parts) > 1 && &r.parts[1][0] == &data[0]
			if err != nil || isAlias != test.want {
				t.Errorf("the reply aliases the data: %t (%v), want %t", isAlias, err, test.want)
			}
		})
	}
}

func TestHugeCopyIsNotReused(t *testing.T) {
	c := new(serverConn)
	c.join([][]byte{make([]byte, maxReused), {1}}, maxReused+1)
	defer runtime.KeepAlive(c.lastCopy.Value())

	small := c.join([][]byte{{1}, {2}}, 2)

	if cap(small) > maxReused {
		t.Errorf("a copy of 2 bytes holds %d", cap(small))
	}
}
