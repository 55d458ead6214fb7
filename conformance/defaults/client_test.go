package defaults

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

const (
	// ampleMs is a timeout for requests that does not expire before the test gives up.
	ampleMs = int32(2 * cluster.Patience / time.Millisecond)

	maxFrame = 16 << 20
)

// A client is the connection of one run of a trial. It uses kapi only to authenticate,
// because kapi corrects or refuses some of the requests that trials send.
type client struct {
	t    *testing.T
	addr string
	conn *kapi.Conn
	name string // unique, for the run's topic, group, principal and so on
	sent int32  // the last correlation ID

	ceilings ceilings // nil unless the run is about older versions
}

// ceilings has the highest version that a client may send, for some API keys.
type ceilings map[int16]int16

func newClient(t *testing.T, addr string) *client {
	t.Helper()
	return connect(t, addr, kapi.Config{SASL: kapi.SASL{Mechanism: "PLAIN", User: "alice", Password: "secret"}})
}

func connect(t *testing.T, addr string, config kapi.Config) *client {
	t.Helper()
	c := &client{t: t, addr: addr, name: "n" + rand.Text()}
	c.await(func() (err error) {
		c.conn, err = config.Open(t.Context(), addr)
		return err
	})
	t.Cleanup(func() { c.conn.Close() })
	return c
}

// connectWithoutSASL returns a client with the same ceilings that has only negotiated versions.
func (c *client) connectWithoutSASL(addr string) *client {
	c.t.Helper()
	other := connect(c.t, addr, kapi.Config{})
	other.ceilings = c.ceilings
	return other
}

// unauthenticated returns a client that has sent nothing yet, so it knows no versions.
func (c *client) unauthenticated() *client {
	c.t.Helper()
	conn, err := net.Dial("tcp", c.addr)
	check(c.t, err)
	c.t.Cleanup(func() { conn.Close() })
	return &client{t: c.t, addr: c.addr, conn: &kapi.Conn{Conn: conn}, name: c.name}
}

// newest returns the newest version of req that both sides support, up to the client's ceiling.
func (c *client) newest(req kwire.Message) int16 {
	info := req.Info()
	version := min(info.HighestStable(), c.conn.Versions()[kafka.Key(info.APIKey)].Highest)
	if ceiling, found := c.ceilings[info.APIKey]; found {
		return min(version, ceiling)
	}
	return version
}

func (c *client) write(req kwire.Message, version int16) {
	c.t.Helper()
	c.sent++
	frame, err := kafka.AppendRequest(nil, c.sent, "test", req, version)
	check(c.t, err)
	check(c.t, c.conn.SetWriteDeadline(time.Now().Add(cluster.Patience)))
	_, err = c.conn.Write(frame)
	check(c.t, err)
}

func (c *client) read(wait time.Duration) (frame []byte, err error) {
	c.t.Helper()
	check(c.t, c.conn.SetReadDeadline(time.Now().Add(wait)))
	return kwire.ReadFrame(c.conn, nil, maxFrame)
}

// sendVersion returns the response to req, which may contain error codes.
func sendVersion[R kwire.Message](c *client, req kapi.Request[R], version int16) R {
	c.t.Helper()
	c.write(req, version)
	frame, err := c.read(cluster.Patience)
	check(c.t, err)

	resp := req.NewResponse()
	_, err = kafka.DecodeResponse(frame, resp, version)
	check(c.t, err)
	return resp
}

func send[R kwire.Message](c *client, req kapi.Request[R]) R {
	c.t.Helper()
	return sendVersion(c, req, c.newest(req))
}

// sendUntilFinal repeats req after errors that pass, such as those of a coordinator that
// is still loading. The response may contain other error codes.
func sendUntilFinal[R kwire.Message](c *client, req kapi.Request[R], version int16) (resp R) {
	c.t.Helper()
	c.await(func() error {
		resp = sendVersion(c, req, version)
		if code := firstCode(resp); code.Retriable() {
			return code.Err()
		}
		return nil
	})
	return resp
}

// finalCode returns the first error code that repeating req does not cure.
func finalCode[R kwire.Message](c *client, req kapi.Request[R]) kerror.Code {
	c.t.Helper()
	return firstCode(sendUntilFinal(c, req, c.newest(req)))
}

// callVersion is like sendUntilFinal, but returns a response without error codes.
func callVersion[R kwire.Message](c *client, req kapi.Request[R], version int16) R {
	c.t.Helper()
	resp := sendUntilFinal(c, req, version)
	check(c.t, kapi.Err(resp))
	return resp
}

func call[R kwire.Message](c *client, req kapi.Request[R]) R {
	c.t.Helper()
	return callVersion(c, req, c.newest(req))
}

func firstCode(resp kwire.Message) kerror.Code {
	for failure := range kreflect.Errors(resp) {
		return failure.Code
	}
	return kerror.None
}

// await calls try until it succeeds.
func (c *client) await(try func() error) {
	c.t.Helper()
	check(c.t, cluster.Within(try))
}

// until waits for a condition, which what describes.
func (c *client) until(what string, holds func() bool) {
	c.t.Helper()
	c.await(func() error {
		if !holds() {
			return fmt.Errorf("gave up waiting until %s", what)
		}
		return nil
	})
}

// What the broker does with a request.
const (
	responds = "the broker responds"
	waits    = "the broker waits"
	hangsUp  = "the broker closes the connection"
)

// respondsOrWaits sends a request that the broker may hold for [ampleMs]. The test waits long
// for a response that it expects and briefly for one that it does not, so a slow machine
// cannot make it fail.
func (c *client) respondsOrWaits(req kwire.Message, version int16, expectResponse bool) string {
	c.t.Helper()
	wait := 500 * time.Millisecond
	if expectResponse {
		wait = cluster.Patience
	}

	c.write(req, version)
	_, err := c.read(wait)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return waits
	}
	check(c.t, err)
	return responds
}

// codeOrHangUp sends req, and returns hangsUp or the first error code of the response.
func codeOrHangUp[R kwire.Message](c *client, req kapi.Request[R]) string {
	c.t.Helper()
	version := c.newest(req)
	c.write(req, version)
	frame, err := c.read(cluster.Patience)
	if errors.Is(err, io.EOF) {
		return hangsUp
	}
	check(c.t, err)

	resp := req.NewResponse()
	_, err = kafka.DecodeResponse(frame, resp, version)
	check(c.t, err)
	return firstCode(resp).String()
}

// The outcomes of trials that ask about something that exists.
const (
	omitted = "the response omits it"
	covered = "the response covers it"
)

func coverage(isCovered bool) string {
	if isCovered {
		return covered
	}
	return omitted
}

// omits returns a trial in which the default hides something from a successful response.
func omits(isCovered func(c *client, set bool) bool) trial {
	run := func(c *client, set bool) string { return coverage(isCovered(c, set)) }
	return trial{run: run, harmful: omitted, control: covered}
}

// fails returns a trial in which the default causes an error code.
func fails(code kerror.Code, response func(c *client, set bool) kwire.Message) trial {
	run := func(c *client, set bool) string { return firstCode(response(c, set)).String() }
	return trial{run: run, harmful: code.String(), control: kerror.None.String()}
}

// quoted returns s in quotes, or null without them.
func quoted(s kwire.NullString) string {
	if !s.Valid {
		return "null"
	}
	return fmt.Sprintf("%q", s.Value)
}
