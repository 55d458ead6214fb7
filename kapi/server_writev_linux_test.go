package kapi

import (
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
)

func connectedSockets(t *testing.T) (server *net.TCPConn, client net.Conn) {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()

	if client, err = net.Dial("tcp", l.Addr().String()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	if server, err = l.AcceptTCP(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	return server, client
}

func TestMorePartsThanTheKernelTakesArriveInOrder(t *testing.T) {
	server, client := connectedSockets(t)
	want := bytes.Repeat([]byte("abcdefg"), 500)

	err := writeParts(server, slices.Collect(slices.Chunk(want, 3)))
	server.Close()

	if got, _ := io.ReadAll(client); err != nil || !bytes.Equal(got, want) {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

func TestFullSocketIsNoError(t *testing.T) {
	server, _ := connectedSockets(t)
	parts := [][]byte{make([]byte, 1<<20)}

	for isFull := false; !isFull; {
		written, err := tryWritev(server, parts)
		if err != nil || written < 0 {
			t.Fatalf("tryWritev() = %d, %v", written, err)
		}
		isFull = written == 0
	}
}

func TestManyPartsFailLikeWrite(t *testing.T) {
	for want, breakConn := range map[error]func(*net.TCPConn) error{
		net.ErrClosed:          (*net.TCPConn).Close,
		syscall.EPIPE:          (*net.TCPConn).CloseWrite,
		os.ErrDeadlineExceeded: func(c *net.TCPConn) error { return c.SetDeadline(longAgo) },
	} {
		t.Run(strings.ReplaceAll(want.Error(), "/", ""), func(t *testing.T) {
			server, _ := connectedSockets(t)
			breakConn(server)
			_, ofWrite := server.Write([]byte{1})

			err := reply{parts: slices.Repeat([][]byte{{1}}, maxParts+1)}.send(server)

			if !errors.Is(err, want) || err.Error() != ofWrite.Error() {
				t.Errorf("got error %v, want %v", err, ofWrite)
			}
		})
	}
}
