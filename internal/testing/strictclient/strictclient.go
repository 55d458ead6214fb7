// Package strictclient connects examples/client to a server whose responses a test checks.
package strictclient

import (
	"net"
	"testing"

	"github.com/kgen-go/kgen/examples/client"
)

// Dial is like [client.Dial], but the client rejects any malformed response, from ApiVersions on.
// It is closed when the test ends.
func Dial(t testing.TB, addr string) *client.Client {
	t.Helper()
	conn, err := new(net.Dialer).DialContext(t.Context(), "tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })

	c := client.New(conn, "kgen")
	c.Flags = 0
	if _, err := c.APIVersions(); err != nil {
		t.Fatal(err)
	}
	return c
}
