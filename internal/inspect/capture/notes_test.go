package capture_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/capture"
)

// Read must report what it cannot read in a capture.
func TestNotes(t *testing.T) {
	section := []byte("\x0a\x0d\x0d\x0a\x1c\x00\x00\x00\x4d\x3c\x2b\x1a\x09\x00\x00\x00" +
		"\xff\xff\xff\xff\xff\xff\xff\xff\x1c\x00\x00\x00") // of version 9.0
	for want, corruption := range map[string]func(n *network) []byte{
		"note: stopped reading after 6 packets: block of 33554432 bytes exceeds": func(n *network) []byte {
			return append(n.bytes(), 6, 0, 0, 0, 0, 0, 0, 2, 0, 0, 0, 0)
		},
		"4001 -> 10.0.0.2:9092: 26 bytes skipped: sequence numbers out of range": func(n *network) []byte {
			client, _ := n.connect(4001)
			client.sendAt(1<<30+1, heartbeat(3))
			return n.bytes()
		},
		"4002 -> 10.0.0.2:9092: 26 bytes skipped: sequence numbers out of range": func(n *network) []byte {
			client := &peer{n: n, port: 4002, opposite: &peer{port: 9092}} // no handshake
			client.sendAt(26, heartbeat(4))
			client.sendAt(0, heartbeat(3))
			return n.bytes()
		},
		"note: the capture is truncated after 5 packets": func(n *network) []byte {
			whole := n.bytes()
			return whole[:len(whole)-3]
		},
		"note: 1 packet truncated by the snapshot length": func(n *network) []byte {
			last := &n.frames[len(n.frames)-1]
			last.Data = last.Data[:len(last.Data)-3]
			return n.bytes()
		},
		"note: 1 section skipped: unknown pcapng version": func(n *network) []byte {
			return append(n.bytes(), section...)
		},
	} {
		n := newNetwork(t, true)
		client, server := n.connect(4000)
		client.send(heartbeat(1))
		server.send(heartbeatResponse(1))
		client.send(heartbeat(2))

		l := &log{}
		if err := capture.Read(bytes.NewReader(corruption(n)), catalog(t), l); err != nil {
			t.Fatal(err)
		}
		if found := strings.Join(l.lines, "\n"); !strings.HasPrefix(found, heartbeats(1, 2)[0]) ||
			!strings.Contains(found, want) {
			t.Errorf("got\n%s\nwant one call and %q", found, want)
		}
	}

	if lines := linesOf(t, newNetwork(t, true).bytes()); len(lines) > 0 {
		t.Errorf("an empty capture has the notes %q", lines)
	}
}

// failing returns an error for the call or note with the given number.
type failing struct {
	log
	at int
}

var errHandler = errors.New("the disk is full")

func (f *failing) result() error {
	if len(f.lines) == f.at {
		return errHandler
	}
	return nil
}

func (f *failing) Call(c *capture.Call) error { return errors.Join(f.log.Call(c), f.result()) }

func (f *failing) Note(text string) error { return errors.Join(f.log.Note(text), f.result()) }

// After an error of the handler, Read must return it and stop.
func TestHandlerError(t *testing.T) {
	n := newNetwork(t, false)
	client, server := n.connect(4000)
	for id := range uint32(2) {
		client.send(heartbeat(id))
		server.send(heartbeatResponse(id))
		client.send(frame("\x7f\xf0\x00\x09"+number(id+10)+"\x00\x00", "?")) // a note and a call
		server.send(heartbeatResponse(id + 10))
	}

	whole := len(linesOf(t, n.bytes()))
	for at := 1; at <= whole; at++ {
		f := &failing{at: at}
		if err := capture.Read(bytes.NewReader(n.bytes()), catalog(t), f); !errors.Is(err, errHandler) ||
			len(f.lines) != at {
			t.Errorf("error at line %d of %d: got %v after %d lines", at, whole, err, len(f.lines))
		}
	}
}

// After SaslHandshake v0, the SASL frames have no header.
func TestTokens(t *testing.T) {
	n := newNetwork(t, false)
	client, server := n.connect(4000)
	client.send(frame("\x00\x11\x00\x00"+number(1)+"\x00\x02me", "\x00\x05PLAIN"))
	server.send(frame(number(1), "\x00\x00\x00\x00\x00\x01\x00\x05PLAIN"))
	client.send(frame("", "\x00u\x00password"))
	server.send(binary.BigEndian.AppendUint32(nil, 0))
	client.send(heartbeat(2))
	server.send(heartbeatResponse(2))

	lines := linesOf(t, n.bytes())
	if len(lines) != 3 || !strings.Contains(lines[1], "token v0 15") || !strings.Contains(lines[2], "Heartbeat") {
		t.Errorf("got %q, want a handshake, a token and a heartbeat", lines)
	}
}

// Brokers do not answer a Produce request with acks 0. Before version 3, acks comes after
// the client ID, where a corrupt request can end.
func TestOldProduce(t *testing.T) {
	for body, want := range map[string]string{"\x00\x00": ", none expected", "\xff\xff": "", "\x00": "", "": ""} {
		n := newNetwork(t, false)
		client, _ := n.connect(4000)
		client.send(frame("\x00\x00\x00\x02"+number(1)+"\x00\x02me", body))
		lines := linesOf(t, n.bytes())
		if last := lines[len(lines)-1]; !strings.Contains(last, "#1 Produce v2") ||
			strings.HasSuffix(last, ", none expected") != (want != "") {
			t.Errorf("acks %x: got %q, want %q at the end", body, lines, want)
		}
	}
}

// The calls of closed connections must not wait for the end of a long capture.
func TestManyClosedConnections(t *testing.T) {
	n := newNetwork(t, false)
	for i := range 300 {
		client, server := n.connect(uint16(4000 + i))
		client.send(heartbeat(uint32(i)))
		client.close()
		server.close()
	}
	client, server := n.connect(9000)
	client.send(heartbeat(1000))
	server.send(heartbeatResponse(1000))

	lines := linesOf(t, n.bytes())
	// 256 connections are kept.
	if len(lines) != 301 || !strings.Contains(lines[0], "#0 ") || !strings.Contains(lines[44], "#1000 ") {
		t.Errorf("got %d lines, the first ones %q", len(lines), lines[:min(len(lines), 50)])
	}
}

// Only an answered call with both times has a latency.
func TestLatency(t *testing.T) {
	at := time.Unix(5, 0)
	for _, test := range []struct {
		call  capture.Call
		known bool
	}{
		{capture.Call{Outcome: capture.Answered, Time: at, ResponseTime: at.Add(time.Second)}, true},
		{capture.Call{Outcome: capture.Missing, Time: at, ResponseTime: at.Add(time.Second)}, false},
		{capture.Call{Outcome: capture.Answered, Time: at}, false},
		{capture.Call{Outcome: capture.Answered, ResponseTime: at}, false},
	} {
		if latency, known := test.call.Latency(); known != test.known || (known && latency != time.Second) {
			t.Errorf("%+v: got %v, %v", test.call, latency, known)
		}
	}
}

// Responses without a request must be reported: each one when 1024 others wait, and the
// rest in one note. Four bytes are the smallest response.
func TestResponsesWithoutRequest(t *testing.T) {
	n := newNetwork(t, false)
	client, server := n.connect(4000)
	client.send(heartbeat(0))
	server.send(heartbeatResponse(0))
	for id := range uint32(1026) {
		server.send(heartbeatResponse(id + 1))
	}
	server.send([]byte("\x00\x00\x00\x03abc"))

	const way = "note: 10.0.0.2:9092 -> 10.0.0.1:4000: "
	want := []string{
		requestWay + " #0 Heartbeat v0 26, 10 after 1ms",
		way + "response with correlation ID 1: its request is not in the capture",
		way + "response with correlation ID 2: its request is not in the capture",
		way + "invalid frame size 3; skipping to the next valid frame",
		way + "responses with correlation IDs 3, 4, 5, 6, 7, ...: their requests are not in the capture",
		way + "7 bytes are not complete frames",
	}
	if d := cmp.Diff(want, linesOf(t, n.bytes())); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// The record types of TLS are 20 to 23 (RFC 8446), in versions 3.0 to 3.4.
func TestIsTLS(t *testing.T) {
	for kind := range 256 {
		for major := range 6 {
			for minor := range 8 {
				want := kind >= 20 && kind <= 23 && major == 3 && minor <= 4
				if got := capture.IsTLS([]byte{byte(kind), byte(major), byte(minor)}); got != want {
					t.Errorf("type %d, version %d.%d: got %v", kind, major, minor, got)
				}
			}
		}
	}

	if capture.IsTLS([]byte{22, 3}) {
		t.Error("two bytes are enough")
	}
}

// Each outcome must have its own summary.
func TestSummary(t *testing.T) {
	known := catalog(t)
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	const start = "03:04:05.000000 c -> s #7 Heartbeat v4, 26 bytes"
	for want, call := range map[string]capture.Call{
		start + ", no response": {Outcome: capture.NoResponse},
		start + ", answered after 1.5ms with 10 bytes": {
			Outcome:      capture.Answered,
			ResponseTime: at.Add(1500 * time.Microsecond),
			Response:     make([]byte, 10),
		},
		start + ", answered with 1 byte": {
			Outcome:  capture.Answered,
			Response: make([]byte, 1),
		},
		start + ", acks=0, so no response is expected":                      {Outcome: capture.NotExpected},
		start + ", the response is missing in the capture":                  {Outcome: capture.Missing},
		start + ", no response found before too many requests were pending": {Outcome: capture.GivenUp},
	} {
		call.Client, call.Server, call.Time, call.CorrelationID, call.APIKey, call.Version = "c", "s", at, 7, 12, 4
		call.Request, call.RequestSize = make([]byte, 26), 26
		if got := call.Summary(known); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}

	incomplete := capture.Call{Client: "c", Server: "s", APIKey: -1, Token: true, RequestSize: 5}
	want := "no time c -> s SASL token, 5 bytes (incomplete in the capture), no response"
	if got := incomplete.Summary(known); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// Whole responses that no request waits for must be called that, and only those.
func TestUnmatchedResponses(t *testing.T) {
	const way = "note: " + responseWay + ": "
	answered := requestWay + " #9 Heartbeat v0 26, 10 after 1ms"
	exchange := func(client, server *peer) {
		client.send(heartbeat(9))
		server.send(heartbeatResponse(9))
	}
	acks0 := func(id uint32) []byte {
		return frame("\x00\x00\x00\x03"+number(id)+"\x00\x02me", "\xff\xff\x00\x00"+number(1)+number(0))
	}

	for name, test := range map[string]struct {
		build func(client, server *peer)
		want  []string
	}{
		"before the first call": {func(client, server *peer) {
			server.send(append(heartbeatResponse(7), heartbeatResponse(8)...))
			exchange(client, server)
		}, []string{answered, way + "responses with correlation IDs 7, 8: their requests are not in the capture"}},
		"too large to keep": {func(client, server *peer) {
			for packet := range slices.Chunk(fetchResponse(8, 300_000), 1400) {
				server.send(packet)
			}
			exchange(client, server)
		}, []string{answered, way + "response with correlation ID 8: its request is not in the capture"}},
		"without a later response": {func(client, server *peer) {
			server.send(heartbeatResponse(8))
			client.send(heartbeat(9))
		}, []string{
			requestWay + " #9 Heartbeat v0 26",
			way + "response with correlation ID 8: its request is not in the capture",
		}},
		"only the end of a response": {func(client, server *peer) {
			server.send(fetchResponse(8, 100)[12:])
			exchange(client, server)
		}, []string{answered, way + "141 bytes are not complete frames"}},
		"to acks=0": {func(client, server *peer) {
			exchange(client, server)
			client.send(acks0(10))
			server.send(frame(number(10), number(0)+number(0)))
			server.send(heartbeatResponse(3))
		}, []string{
			answered, requestWay + " #10 Produce v3 28, none expected",
			way + "response with correlation ID 3: its request is not in the capture",
			way + "response with correlation ID 10: unexpected, because its request has acks=0",
		}},
		"only to acks=0": {func(client, server *peer) {
			for id := range uint32(2) {
				client.send(acks0(id))
				server.send(frame(number(id), number(0)+number(0)))
			}
		}, []string{
			requestWay + " #0 Produce v3 28, none expected", requestWay + " #1 Produce v3 28, none expected",
			way + "responses with correlation IDs 0, 1: unexpected, because their requests have acks=0",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork(t, false)
			client := &peer{n: n, port: 4000, seq: 77} // no handshake
			client.opposite = &peer{n: n, port: 9092, seq: 99, opposite: client}
			test.build(client, client.opposite)

			if d := cmp.Diff(test.want, linesOf(t, n.bytes())); d != "" {
				t.Errorf("Read: -want +got:\n%s", d)
			}
		})
	}
}
