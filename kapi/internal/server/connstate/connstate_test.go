package connstate

import (
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
)

// A fakeConn notes what is done to it. Its client has sent nothing.
type fakeConn struct {
	net.Conn
	started     time.Time
	addr        net.Addr
	deadlineErr error

	mu    sync.Mutex
	calls []string
}

// A tcpConn also has CloseWrite.
type tcpConn struct{ *fakeConn }

func (c tcpConn) CloseWrite() error { return c.note("CloseWrite") }

func (c *fakeConn) note(call string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.calls = append(c.calls, call)
	return nil
}

func (c *fakeConn) noteDeadline(direction string, t time.Time) error {
	switch {
	case t.IsZero():
		c.note(direction + " never")
	case t.Before(c.started):
		c.note(fmt.Sprint(direction, " interrupted at ", time.Since(c.started)))
	default:
		c.note(fmt.Sprint(direction, " until ", t.Sub(c.started)))
	}
	return c.deadlineErr
}

func (c *fakeConn) SetDeadline(t time.Time) error      { return c.noteDeadline("both", t) }
func (c *fakeConn) SetReadDeadline(t time.Time) error  { return c.noteDeadline("read", t) }
func (c *fakeConn) SetWriteDeadline(t time.Time) error { return c.noteDeadline("write", t) }
func (c *fakeConn) Close() error                       { return c.note("Close") }
func (c *fakeConn) RemoteAddr() net.Addr               { return c.addr }
func (c *fakeConn) Read([]byte) (int, error)           { c.note("Read"); return 0, io.EOF }

// steps are what a server can do. Those that report false add that to the calls.
var steps = map[string]func(*Conn) bool{
	"idle":          (*Conn).SetIdle,
	"active":        (*Conn).SetActive,
	"isActive":      (*Conn).IsActive,
	"admitted":      func(c *Conn) bool { return !c.IsRejected() },
	"restart":       func(c *Conn) bool { return c.RestartIdleTimeout(time.Now().Add(-time.Second)) },
	"restartNever":  func(c *Conn) bool { return c.RestartIdleTimeout(time.Time{}) },
	"drain":         always((*Conn).Drain),
	"abort":         always((*Conn).Abort),
	"close":         always((*Conn).Close),
	"read":          always((*Conn).StartRead),
	"endRead":       always((*Conn).EndRead),
	"write":         always(func(c *Conn) { c.StartWrite(false) }),
	"writeOverlap":  always(func(c *Conn) { c.StartWrite(true) }),
	"endWrite":      always((*Conn).EndWrite),
	"release":       always((*Conn).ReleaseTimers),
	"linger":        always(func(c *Conn) { c.Linger(false) }),
	"lingerAcks0":   always(func(c *Conn) { c.Linger(true) }),
	"quarterSecond": always(func(*Conn) { time.Sleep(time.Second / 4) }),
}

func always(f func(*Conn)) func(*Conn) bool {
	return func(c *Conn) bool { f(c); return true }
}

func TestCallsOnTheConnection(t *testing.T) {
	const interrupted = "read interrupted at 0s"
	for name, test := range map[string]struct {
		timeout     time.Duration
		overlapping bool
		isWrapped   bool // so that it lacks CloseWrite
		isPipe      bool
		deadlineErr error
		steps       string
		want        []string
	}{
		"serve":              {steps: "idle active isActive idle isActive linger", want: []string{"not isActive"}},
		"close_twice":        {steps: "close close", want: []string{"Close"}},
		"drain_new":          {steps: "idle drain active", want: []string{"Close", "not active"}},
		"drain_active":       {steps: "active drain idle", want: []string{"not idle"}},
		"drain_idle_twice":   {steps: "active idle drain drain", want: []string{interrupted}},
		"drain_no_deadlines": {deadlineErr: os.ErrNoDeadline, steps: "active idle drain", want: []string{interrupted, "Close"}},
		"abort":              {timeout: time.Minute, steps: "active abort restart active", want: []string{"both interrupted at 0s", "not restart", "not active"}},

		"admitted":      {steps: "admitted", want: []string{"write never"}},
		"rejected":      {deadlineErr: net.ErrClosed, steps: "admitted", want: []string{"write never", "not admitted"}},
		"no_deadlines":  {deadlineErr: os.ErrNoDeadline, steps: "admitted", want: []string{"write never"}},
		"closed_in_use": {deadlineErr: net.ErrClosed, steps: "active idle admitted"},

		"stalled_read":    {steps: "read write endWrite", want: []string{"both interrupted at 10m0s"}},
		"stalled_write":   {steps: "read write endRead", want: []string{"both interrupted at 10m0s"}},
		"no_stall":        {steps: "read endRead write endWrite restart", want: []string{"not restart"}},
		"released":        {steps: "read write release"},
		"no_limits":       {timeout: -1, steps: "idle read write restart", want: []string{"not restart"}},
		"timeout":         {timeout: time.Minute, steps: "idle read quarterSecond write", want: []string{"both until 1m0s", "both until 1m0.25s"}},
		"timeout_overlap": {timeout: time.Minute, steps: "writeOverlap", want: []string{"write until 1m0s"}},
		"timeout_drained": {timeout: time.Minute, steps: "active drain write", want: []string{"write until 1m0s"}},
		"timeout_restart": {timeout: time.Minute, steps: "quarterSecond restart restartNever", want: []string{"both until 59.25s", "not restartNever"}},

		"linger":             {steps: "active drain linger", want: []string{"CloseWrite", "read until 500ms", "Read"}},
		"linger_Acks_0":      {steps: "active drain lingerAcks0", want: []string{"CloseWrite"}},
		"linger_Acks_0_soon": {steps: "active endWrite quarterSecond drain lingerAcks0", want: []string{"CloseWrite", "read until 500ms", "Read"}},
		"linger_Acks_0_late": {steps: "active endWrite quarterSecond quarterSecond drain lingerAcks0", want: []string{"CloseWrite"}},
		"linger_forever":     {deadlineErr: os.ErrNoDeadline, steps: "active drain linger", want: []string{"CloseWrite", "read until 500ms"}},
		"wrapped_idle":       {isWrapped: true, steps: "active idle drain linger", want: []string{interrupted}},
		"wrapped_cut_short":  {isWrapped: true, steps: "active drain idle drain linger", want: []string{"not idle", "read until 5ms", "Read"}},
		"wrapped_late":       {isWrapped: true, steps: "active idle drain active linger", want: []string{interrupted, "not active", "read until 5ms", "Read"}},
		"wrapped_overlap":    {isWrapped: true, overlapping: true, steps: "active idle drain linger", want: []string{interrupted, "read until 5ms", "Read"}},
		"pipe":               {isWrapped: true, isPipe: true, steps: "active drain linger"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				fake := &fakeConn{started: time.Now(), addr: new(net.TCPAddr), deadlineErr: test.deadlineErr}
				if test.isPipe {
					fake.addr = nil
				}
				var conn net.Conn = tcpConn{fake}
				if test.isWrapped {
					conn = fake
				}
				c := New(conn, test.timeout, func() bool { return test.overlapping })

				for step := range strings.FieldsSeq(test.steps) {
					if !steps[step](c) {
						fake.note("not " + step)
					}
				}
				time.Sleep(time.Hour)

				fake.mu.Lock()
				defer fake.mu.Unlock()
				if diff := cmp.Diff(test.want, fake.calls); diff != "" {
					t.Errorf("calls (-want +got):\n%s", diff)
				}
			})
		})
	}
}

func TestTransferHasALimitOnlyWithoutIdleTimeout(t *testing.T) {
	for timeout, want := range map[time.Duration]time.Duration{0: 10 * time.Minute, time.Minute: 0, -1: 0} {
		c := New(new(fakeConn), timeout, nil)

		read, write := c.Reading(nil), c.Writing(true)

		if read.Limit != want || write.Limit != want || read.Timer != c.readStall || write.Timer != c.writeStall || !write.Overlaps {
			t.Errorf("with a timeout of %v, got the transfers %+v and %+v, want a limit of %v", timeout, read, write, want)
		}
	}
}
