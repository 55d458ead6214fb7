package capture_test

import (
	"bytes"
	"encoding/binary"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/pcap"
)

// recode writes the packets of n to a pcapng file. change receives each packet
// as an Ethernet frame, and returns its new content and link type.
func recode(n *network, change func(frame []byte, number int) (pcap.LinkType, []byte)) []byte {
	recoded := &network{t: n.t, ng: true}
	for number, p := range n.frames {
		p.Link, p.Data = change(p.Data, number)
		p.Size = len(p.Data)
		recoded.frames = append(recoded.frames, p)
	}
	return recoded.bytes()
}

func linesOf(t *testing.T, file []byte) []string {
	t.Helper()
	l := &log{}
	if err := capture.Read(bytes.NewReader(file), catalog(t), l); err != nil {
		t.Fatal(err)
	}
	return l.lines
}

// TestLinkTypes: a file may contain packets from several types of interfaces,
// as it does when all interfaces of a machine are captured.
func TestLinkTypes(t *testing.T) {
	n := newNetwork(t, false)
	client, server := n.connect(4000)
	for id := uint32(1); id <= 4; id++ {
		client.send(heartbeat(id))
		server.send(heartbeatResponse(id))
	}

	file := recode(n, func(frame []byte, number int) (pcap.LinkType, []byte) {
		ip := frame[ethernetHeader:]
		switch number % 4 {
		case 0:
			return 0, append([]byte{2, 0, 0, 0}, ip...)
		case 1:
			return pcap.RawIP, ip
		case 2:
			return 228, ip
		}
		return pcap.Ethernet, frame
	})

	if d := cmp.Diff(heartbeats(1, 5), linesOf(t, file)); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// TestUnknownLinks: packets with an unknown link type must be reported.
func TestUnknownLinks(t *testing.T) {
	n := newNetwork(t, false)
	n.connect(4000)
	file := recode(n, func(frame []byte, number int) (pcap.LinkType, []byte) {
		return []pcap.LinkType{299, 300, 299}[number], frame
	})

	want := []string{
		"note: 2 packets skipped: unknown link type 299",
		"note: 1 packet skipped: unknown link type 300",
	}
	if d := cmp.Diff(want, linesOf(t, file)); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// TestNoTimes: the simple packets of pcapng files have no time, so the calls have
// no latency.
func TestNoTimes(t *testing.T) {
	n := newNetwork(t, false)
	client, server := n.connect(4000)
	client.send(heartbeat(1))
	server.send(heartbeatResponse(1))

	file := (&network{t: t, ng: true, frames: n.frames[:1]}).bytes()
	const descriptions = 28 + 32 // of the section and the interface
	file = file[:descriptions]
	for _, p := range n.frames {
		padding := -len(p.Data) & 3
		size := uint32(16 + len(p.Data) + padding)
		for _, number := range []uint32{3, size, uint32(len(p.Data))} {
			file = binary.LittleEndian.AppendUint32(file, number)
		}
		file = append(append(file, p.Data...), make([]byte, padding)...)
		file = binary.LittleEndian.AppendUint32(file, size)
	}

	known := catalog(t)
	calls := &summaries{known, nil}
	if err := capture.Read(bytes.NewReader(file), known, calls); err != nil {
		t.Fatal(err)
	}
	want := []string{"no time " + requestWay + " #1 Heartbeat v0, 26 bytes, answered with 10 bytes"}
	if d := cmp.Diff(want, calls.lines); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// summaries has a line for each call and note.
type summaries struct {
	catalog *layout.Catalog
	lines   []string
}

func (s *summaries) Call(c *capture.Call) error {
	if _, known := c.Latency(); known {
		s.lines = append(s.lines, "the latency is known")
	}
	s.lines = append(s.lines, c.Summary(s.catalog))
	return nil
}

func (s *summaries) Note(text string) error {
	s.lines = append(s.lines, text)
	return nil
}

// TestTunnel: the addresses of a call must be those of the connection, not
// those of the tunnel around it.
func TestTunnel(t *testing.T) {
	n := newNetwork(t, false)
	client, server := n.connect(4000)
	client.send(heartbeat(1))
	server.send(heartbeatResponse(1))

	file := recode(n, func(frame []byte, _ int) (pcap.LinkType, []byte) {
		const vxlan = "\xc3\x50\x12\xb5\x00\x00\x00\x00" + "\x08\x00\x00\x00\x00\x00\x01\x00" // with the header of UDP
		outer := "\x45\x00" + string(binary.BigEndian.AppendUint16(nil, uint16(20+len(vxlan)+len(frame)))) +
			"\x00\x00\x00\x00\x40\x11\x00\x00\xc0\xa8\x00\x01\xc0\xa8\x00\x02"
		return pcap.RawIP, append([]byte(outer+vxlan), frame...)
	})

	if d := cmp.Diff(heartbeats(1, 2), linesOf(t, file)); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// TestFragments: a request must be found if its IP packet was sent in fragments. If
// one is missing, the data must count as missing, and the others must be reported.
func TestFragments(t *testing.T) {
	n := newNetwork(t, false)
	client, server := n.connect(4000)
	for id := uint32(1); id <= 3; id++ {
		client.send(heartbeat(id))
		server.send(heartbeatResponse(id))
	}

	const firstRequest, thirdRequest = 3, 7
	var sent []pcap.Packet
	for number, p := range n.frames {
		if number != firstRequest && number != thirdRequest {
			sent = append(sent, p)
			continue
		}
		first, second := fragments(p, number)
		sent = append(sent, first)
		if number == firstRequest {
			sent = append(sent, second)
		}
	}

	want := []string{
		requestWay + " #1 Heartbeat v0 26, 10 after 1ms",
		requestWay + " #2 Heartbeat v0 26, 10 after 1ms",
		"note: " + requestWay + ": 26 bytes missing in the capture, including the request of a response",
		"note: 1 IP fragment skipped: other fragments of the same packets are missing",
	}
	if d := cmp.Diff(want, linesOf(t, classic(sent))); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// fragments returns an Ethernet frame with IPv4 as two, with 24 bytes of TCP in the
// first.
func fragments(p pcap.Packet, number int) (first, second pcap.Packet) {
	const header, start = ethernetHeader + 20, 24
	first, second = p, p
	first.Data = bytes.Clone(p.Data[:header+start])
	second.Data = append(bytes.Clone(p.Data[:header]), p.Data[header+start:]...)

	for i, part := range []*pcap.Packet{&first, &second} {
		part.Size = len(part.Data)
		ip := part.Data[ethernetHeader:]
		binary.BigEndian.PutUint16(ip[2:], uint16(len(ip)))
		binary.BigEndian.PutUint16(ip[4:], uint16(number))
		binary.BigEndian.PutUint16(ip[6:], []uint16{0x2000, start / 8}[i])
	}
	return first, second
}
