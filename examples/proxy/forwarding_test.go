package proxy

import (
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/kgen-go/kgen/kwire"
)

// A dialog is a list of frames. Those that start with '>' go to the broker, and those
// with '<' to the client.
type dialog []string

const (
	id     = "\x00\x00\x00\x01" // a correlation ID
	header = id + "\x00\x01c"   // with a client ID
)

const illegalSASLState = "<" + id + "\x00\x22\x00\x00\x00\x00" // a response to SaslHandshake

var (
	handshake = dialog{">\x00\x11\x00\x00" + header + "\x00\x01M", "<" + id + "\x00\x00\x00\x00\x00\x00"}
	plain     = dialog{">\x00ann\x00secret", "<"}
	vendor    = dialog{">\x27\x11\x00\x00" + header + "?", "<" + id + "!"}
)

var tokens = map[string]dialog{
	"PLAIN":             plain,
	"PLAIN, short user": {">\x00a\x00password", "<"},
	"SCRAM":             {">n,,n=ann,r=a", "<r=ab,s=c2FsdA==,i=4096", ">c=biws,r=ab,p=cA==", "<v=dg=="},
	"OAUTHBEARER":       {">n,,\x01auth=Bearer t\x01\x01", "<"},
	"GSSAPI": {
		">\x60\x82\x02\x40ticket", "<\x60\x68reply", ">", "<\x05\x04\x01\xffoffer", ">\x05\x04\x00\xffchoice",
	},
}

var unreadable = map[string]dialog{
	"vendor API":         vendor,
	"removed API":        {">\x00\x04\x00\x00" + header, "<" + id},
	"Fetch v3":           {">\x00\x01\x00\x03" + header, "<" + id},
	"Produce v2":         {">\x00\x00\x00\x02" + header + "\x00\x01\x00\x00\x03\xe8\x00\x00\x00\x00", "<" + id},
	"Produce v2, acks=0": {">\x00\x00\x00\x02" + header + "\x00\x00\x00\x00\x03\xe8\x00\x00\x00\x00"},
}

func TestForwarding(t *testing.T) {
	for _, prefix := range []string{"", "p-"} {
		p := &Proxy{Prefix: prefix}
		defer p.Close()
		testForwarding(t, p, prefix != "")
	}
}

// testForwarding tests a proxy with frames that the schemas do not describe. Every proxy
// must forward raw SASL tokens. One that rewrites names must reject the other frames, even
// directly after a token.
func testForwarding(t *testing.T, p *Proxy, rewritesNames bool) {
	run := func(name string, test func(l link)) {
		t.Run(fmt.Sprintf("rewritesNames=%v/%s", rewritesNames, name), func(t *testing.T) { test(connect(t, p)) })
	}

	for name, d := range tokens {
		run(name, func(l link) {
			l.forwards(handshake, d)
			l.isInSync()
		})
	}

	for name, d := range unreadable {
		run(name, func(l link) {
			l.forwards(handshake, plain)
			if rewritesNames {
				l.rejects(d[0])
				return
			}
			l.forwards(d)
			l.isInSync()
		})
	}

	run("token sent before the handshake is answered", func(l link) {
		l.forwards(handshake[:1])
		l.sendEarly(plain[0])
		l.forwards(handshake[1:])
		if got, err := kwire.ReadFrame(l.broker, nil, maxFrame); err != nil || string(got) != plain[0][1:] {
			l.t.Fatalf("the token arrives as %q, %v", got, err)
		}
	})

	run("newer ApiVersions", func(l link) {
		l.turns(">\x00\x12\x00\x63"+header, "\x00\x12\x7f\xff"+header)
		l.forwards(dialog{"<" + id + "\x00\x23\x00\x00\x00\x01\x00\x12\x00\x00\x00\x03"})
	})

	if !rewritesNames {
		return
	}

	run("token without a handshake", func(l link) { l.rejects(plain[0]) })
	run("token after a failed handshake", func(l link) {
		l.forwards(dialog{handshake[0], illegalSASLState})
		l.rejects(plain[0])
	})

	run("token sent before the handshake fails", func(l link) {
		l.forwards(handshake[:1])
		l.sendEarly(plain[0])
		if err := kwire.WriteFrame(l.broker, []byte(illegalSASLState[1:])); err != nil {
			l.t.Fatal(err)
		}
		if got, err := kwire.ReadFrame(l.broker, nil, maxFrame); !errors.Is(err, io.EOF) {
			l.t.Fatalf("the token arrives as %q, %v, want a closed connection", got, err)
		}
	})

	run("request instead of a token", func(l link) {
		l.forwards(handshake)
		l.rejects(vendor[0])
	})

	for name, d := range tokens {
		run("Metadata v99 after "+name, func(l link) {
			l.forwards(handshake, d)
			l.rejects(">\x00\x03\x00\x63" + header)
		})
	}
}

// A link holds the connections on both sides of a proxy.
type link struct {
	t              *testing.T
	client, broker net.Conn
}

func connect(t *testing.T, p *Proxy) link {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()

	opened := func(c net.Conn, err error) net.Conn {
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
		c.SetDeadline(time.Now().Add(time.Minute))
		return c
	}

	addr, err := p.Listen(listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	client := opened(net.Dial("tcp", addr.String()))
	return link{t, client, opened(listener.Accept())}
}

// send sends a frame of a dialog and returns what arrives on the other side.
func (l link) send(frame string) ([]byte, error) {
	from, to := l.client, l.broker
	if frame[0] == '<' {
		from, to = to, from
	}
	if err := kwire.WriteFrame(from, []byte(frame[1:])); err != nil {
		return nil, err
	}
	return kwire.ReadFrame(to, nil, maxFrame)
}

// sendEarly sends a frame to the broker without waiting for it to arrive.
func (l link) sendEarly(frame string) {
	if err := kwire.WriteFrame(l.client, []byte(frame[1:])); err != nil {
		l.t.Fatal(err)
	}
}

func (l link) turns(frame, want string) {
	if got, err := l.send(frame); err != nil || string(got) != want {
		l.t.Fatalf("%q arrives as %q, %v, want %q", frame, got, err, want)
	}
}

func (l link) forwards(dialogs ...dialog) {
	for _, frame := range slices.Concat(dialogs...) {
		l.turns(frame, frame[1:])
	}
}

func (l link) rejects(frame string) {
	if got, err := l.send(frame); !errors.Is(err, io.EOF) {
		l.t.Fatalf("%q arrives as %q, %v, want a closed connection", frame, got, err)
	}
}

// isInSync checks that the proxy rewrites the next response: it must keep Produce at
// v0-9 and cap SaslHandshake at v1.
func (l link) isInSync() {
	const start = id + "\x00\x00\x00\x00\x00\x02" + "\x00\x00\x00\x00\x00\x09" + "\x00\x11\x00\x00"
	l.forwards(dialog{">\x00\x12\x00\x00" + header})
	l.turns("<"+start+"\x00\x63", start+"\x00\x01")
}
