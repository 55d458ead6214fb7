// Package strictclient makes the client in examples/client fail on a malformed response.
// By itself, that client decodes leniently, which would hide a field that is missing at
// the end of a schema.
package strictclient

import (
	"bytes"
	"net"
	"testing"

	"github.com/kgen-go/kgen/examples/client"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// Dial is like [client.Dial], for a broker that supports ApiVersions 3. The client is
// closed at the end of the test.
func Dial(t *testing.T, addr string) *client.Client {
	t.Helper()
	raw, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { raw.Close() })

	c := client.New(&conn{Conn: raw}, "kgen")
	if _, err := c.APIVersions(); err != nil {
		t.Fatal(err)
	}
	return c
}

// A conn decodes each response before the client gets it.
type conn struct {
	net.Conn
	checked bytes.Buffer
}

func (c *conn) Read(p []byte) (int, error) { return c.checked.Read(p) }

// Write sends one whole request, and waits for its response.
func (c *conn) Write(request []byte) (int, error) {
	header, _, err := kafka.DecodeRequestHeader(request[4:])
	if err != nil {
		return 0, err
	}
	resp, err := kafka.NewResponse(kafka.Key(header.RequestApiKey))
	if err != nil {
		return 0, err
	}

	n, err := c.Conn.Write(request)
	if err != nil {
		return n, err
	}

	frame, err := kwire.ReadFrame(c.Conn, nil, 64<<20)
	if err != nil {
		return n, err
	}
	if _, err := kafka.DecodeResponse(frame, resp, header.RequestApiVersion); err != nil {
		return n, err
	}
	return n, kwire.WriteFrame(&c.checked, frame)
}
