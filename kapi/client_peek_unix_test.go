//go:build unix

package kapi

import (
	"crypto/tls"
	"io"
	"net"
	"testing"
)

func TestIsQuiet(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}

	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(err)
	defer l.Close()
	client, err := net.Dial("tcp", l.Addr().String())
	check(err)
	defer client.Close()
	broker, err := l.Accept()
	check(err)
	defer broker.Close()

	if !isQuiet(client) || !isQuiet(tls.Client(client, &tls.Config{})) {
		t.Error("an idle connection is not quiet")
	}

	_, err = broker.Write([]byte("ab"))
	check(err)
	_, err = client.Read(make([]byte, 1)) // both bytes have arrived
	check(err)
	if isQuiet(client) {
		t.Error("a connection with unread data is quiet")
	}

	broker.Close()
	if rest, err := io.ReadAll(client); string(rest) != "b" || err != nil {
		t.Errorf("after isQuiet, ReadAll = %q, %v, want b", rest, err)
	}
	if isQuiet(client) {
		t.Error("a connection that the broker closed is quiet")
	}
}
