package capture_test

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/testing/compresstest"
)

// log records calls and notes as lines of text.
type log struct{ lines []string }

func (l *log) Call(c *capture.Call) error {
	name := fmt.Sprintf("key %d", c.APIKey)
	if c.Message != nil {
		name = c.Message.APIName()
	} else if c.APIKey == 0 {
		name = "Produce"
	}
	if c.Token {
		name = "token"
	}

	line := fmt.Sprintf("%s -> %s #%d %s v%d %d", c.Client, c.Server, c.CorrelationID, name, c.Version, c.RequestSize)
	if c.Request == nil {
		line += " not whole"
	}
	switch c.Outcome {
	case capture.Answered:
		line += fmt.Sprintf(", %d after %v", len(c.Response), c.ResponseTime.Sub(c.Time))
	case capture.NotExpected:
		line += ", none expected"
	case capture.Missing:
		line += ", response missing"
	}

	l.lines = append(l.lines, line)
	return nil
}

func (l *log) Note(text string) error {
	l.lines = append(l.lines, "note: "+text)
	return nil
}

// heartbeat returns a Heartbeat v0 request of 26 bytes.
func heartbeat(id uint32) []byte {
	return frame("\x00\x0c\x00\x00"+number(id)+"\x00\x02me", "\x00\x01g\x00\x00\x00\x07\x00\x01m")
}

// heartbeatResponse returns a response of 10 bytes without an error.
func heartbeatResponse(id uint32) []byte { return frame(number(id), "\x00\x00") }

func number(n uint32) string { return string(binary.BigEndian.AppendUint32(nil, n)) }

func frame(header, body string) []byte {
	return []byte(number(uint32(len(header)+len(body))) + header + body)
}

const requestWay = "10.0.0.1:4000 -> 10.0.0.2:9092"

func TestCaptures(t *testing.T) {
	tests := []struct {
		name  string
		build func(n *network)
		want  []string
	}{
		{"pipelined requests, answered in another order", func(n *network) {
			client, server := n.connect(4000)
			client.send(append(heartbeat(1), heartbeat(2)...))
			server.send(heartbeatResponse(2))
			server.send(heartbeatResponse(1))
			client.close()
			server.close()
		}, []string{
			requestWay + " #2 Heartbeat v0 26, 10 after 1ms",
			requestWay + " #1 Heartbeat v0 26, 10 after 2ms",
		}},

		{"a frame in many packets", func(n *network) {
			client, server := n.connect(4000)
			for _, b := range heartbeat(3) {
				client.send([]byte{b})
			}
			server.send(heartbeatResponse(3)[:5])
			server.send(heartbeatResponse(3)[5:])
		}, []string{requestWay + " #3 Heartbeat v0 26, 10 after 2ms"}},

		{"reordered and repeated packets", func(n *network) {
			client, server := n.connect(4000)
			whole := heartbeat(4)
			client.sendAt(10, whole[10:])
			client.send(whole[:10])
			client.send(whole[10:])
			client.sendAt(-16, whole[10:])
			server.send(heartbeatResponse(4))
		}, []string{requestWay + " #4 Heartbeat v0 26, 10 after 3ms"}},

		{"no response", func(n *network) {
			client, _ := n.connect(4000)
			client.send(heartbeat(5))
			client.close()
		}, []string{requestWay + " #5 Heartbeat v0 26"}},

		{"the capture begins within the connection", func(n *network) {
			client := &peer{n: n, port: 4000, seq: 77}
			server := &peer{n: n, port: 9092, seq: 99, opposite: client}
			client.opposite = server
			server.send(heartbeatResponse(1)[6:])
			client.send(heartbeat(6)[20:])
			client.send(heartbeat(7))
			server.send(heartbeatResponse(6))
			server.send(heartbeatResponse(7))
			client.send(heartbeat(8))
			server.send(heartbeatResponse(8))
		}, []string{
			requestWay + " #7 Heartbeat v0 26, 10 after 2ms",
			requestWay + " #8 Heartbeat v0 26, 10 after 1ms",
			"note: 10.0.0.2:9092 -> 10.0.0.1:4000: 14 bytes are not complete frames",
			"note: " + requestWay + ": 6 bytes are not complete frames",
		}},

		{"a missing packet", func(n *network) {
			client, server := n.connect(4000)
			client.send(heartbeat(1))
			server.send(heartbeatResponse(1))
			client.seq += 26 // a request that was not captured
			server.send(heartbeatResponse(2))
			client.send(heartbeat(3))
			server.send(heartbeatResponse(3))
		}, []string{
			requestWay + " #1 Heartbeat v0 26, 10 after 1ms",
			requestWay + " #3 Heartbeat v0 26, 10 after 1ms",
			"note: " + requestWay +
				": 26 bytes missing in the capture before 03:04:05.007000, including the request of a response",
		}},

		{"foreign traffic", func(n *network) {
			client, server := n.connect(4000)
			client.send([]byte("GET / HTTP/1.1\r\nHost: example.org\r\n\r\n"))
			server.send([]byte("HTTP/1.1 200 OK\r\n\r\n"))
			n.write(append(ethernet(0x0806), "no ARP"...))
		}, []string{
			"note: " + requestWay + ": 37 bytes of HTTP, not Kafka",
			"note: 10.0.0.2:9092 -> 10.0.0.1:4000: 19 bytes of HTTP, not Kafka",
			"note: 1 packet skipped: not TCP over IP",
		}},

		{"incomplete frames at the end", func(n *network) {
			client, server := n.connect(4000)
			client.send(heartbeat(1))
			server.send(heartbeatResponse(1)[:7])
			client.send(heartbeat(2)[:9])
		}, []string{
			requestWay + " #1 Heartbeat v0 26",
			"note: " + requestWay + ": the last frame is incomplete: it has only 9 bytes",
			"note: 10.0.0.2:9092 -> 10.0.0.1:4000: the last frame is incomplete: it has only 7 bytes",
		}},

		{"an invalid size", func(n *network) {
			client, server := n.connect(4000)
			client.send(heartbeat(1))
			server.send(heartbeatResponse(1))
			client.send([]byte("\xff\xff\xff\xff and so on"))
			client.send(heartbeat(2))
			server.send(heartbeatResponse(2))
		}, []string{
			requestWay + " #1 Heartbeat v0 26, 10 after 1ms",
			"note: " + requestWay + ": invalid frame size -1; skipping to the next valid frame",
			requestWay + " #2 Heartbeat v0 26, 10 after 1ms",
			"note: " + requestWay + ": 14 bytes are not complete frames",
		}},

		{"an unknown API", func(n *network) {
			client, server := n.connect(4000)
			client.send(heartbeat(1))
			server.send(heartbeatResponse(1))
			client.send(frame("\x7f\xf0\x00\x09"+number(2)+"\x00\x00", "?"))
			server.send(heartbeatResponse(2))
		}, []string{
			requestWay + " #1 Heartbeat v0 26, 10 after 1ms",
			"note: " + requestWay + ": unknown request with API key 32752, version 9",
			requestWay + " #2 key 32752 v9 15, 10 after 1ms",
		}},
	}

	known := catalog(t)
	for _, test := range tests {
		for _, ng := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s/ng=%v", test.name, ng), func(t *testing.T) {
				n := newNetwork(t, ng)
				test.build(n)

				l := &log{}
				if err := capture.Read(bytes.NewReader(n.bytes()), known, l); err != nil {
					t.Fatal(err)
				}
				if d := cmp.Diff(test.want, l.lines); d != "" {
					t.Errorf("-want +got:\n%s", d)
				}
			})
		}
	}
}

// TestCompressed: captures compressed with gzip must be readable.
func TestCompressed(t *testing.T) {
	for _, ng := range []bool{false, true} {
		n := newNetwork(t, ng)
		client, server := n.connect(4000)
		client.send(heartbeat(1))
		server.send(heartbeatResponse(1))

		var file bytes.Buffer
		w := gzip.NewWriter(&file)
		if _, err := w.Write(n.bytes()); err != nil {
			t.Fatal(err)
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}

		if d := cmp.Diff(heartbeats(1, 2), linesOf(t, file.Bytes())); d != "" {
			t.Errorf("ng=%v: -want +got:\n%s", ng, d)
		}
	}
}

// TestCorruptFiles cuts a capture at every byte. Only a capture without a
// complete file header may cause an error.
func TestCorruptFiles(t *testing.T) {
	known := catalog(t)
	for _, ng := range []bool{false, true} {
		n := newNetwork(t, ng)
		client, server := n.connect(4000)
		client.send(heartbeat(1))
		server.send(heartbeatResponse(1))
		whole := n.bytes()

		for size := range whole {
			l := &log{}
			err := capture.Read(bytes.NewReader(whole[:size]), known, l)
			if err != nil && !strings.Contains(err.Error(), "not a packet capture") {
				t.Errorf("%d bytes: unexpected error %v", size, err)
			}
		}
	}

	if err := capture.Read(strings.NewReader("this is a text"), known, &log{}); err == nil {
		t.Error("reading text returned no error")
	}
}

func FuzzRead(f *testing.F) {
	for _, ng := range []bool{false, true} {
		n := newNetwork(f, ng)
		client, server := n.connect(4000)
		client.send(heartbeat(1))
		server.send(heartbeatResponse(1))
		f.Add(n.bytes())
	}
	for _, malformed := range compresstest.MalformedFrames {
		f.Add(malformed.Frame)
	}

	known := catalog(f)
	f.Fuzz(func(t *testing.T, file []byte) {
		// There is no expected result, but Read must return.
		_ = capture.Read(bytes.NewReader(file), known, &log{})
	})
}
