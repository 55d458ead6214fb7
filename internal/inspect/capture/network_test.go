package capture_test

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"net/netip"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/packet"
	"github.com/kgen-go/kgen/internal/inspect/pcap"
	"github.com/kgen-go/kgen/schemas"
)

var loadCatalog = sync.OnceValues(func() (*layout.Catalog, error) {
	return layout.LoadWithHistory(schemas.FS(), "kafka")
})

// catalog returns the messages of the client protocol.
func catalog(t testing.TB) *layout.Catalog {
	t.Helper()
	c, err := loadCatalog()
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// network writes packets to a capture file.
type network struct {
	t      testing.TB
	ng     bool // write a pcapng file
	frames []pcap.Packet
	now    time.Time
	// drop reports whether to omit the packet with the given number, from 0.
	// If it is nil, all packets are written.
	drop    func(number int) bool
	packets int
}

func newNetwork(t testing.TB, ng bool) *network {
	return &network{t: t, ng: ng, now: time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)}
}

// bytes returns the content of the capture file.
func (n *network) bytes() []byte {
	if !n.ng {
		return classic(n.frames)
	}

	var file bytes.Buffer
	w := pcap.NewWriter(&file)
	for _, p := range n.frames {
		w.Write(p)
	}
	if err := w.Flush(); err != nil {
		n.t.Fatal(err)
	}
	return file.Bytes()
}

// classic returns a pcap file with Ethernet frames.
func classic(frames []pcap.Packet) []byte {
	file := []byte("\xd4\xc3\xb2\xa1\x02\x00\x04\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x04\x00\x01\x00\x00\x00")
	for _, p := range frames {
		for _, n := range []int{int(p.Time.Unix()), p.Time.Nanosecond() / 1000, len(p.Data), p.Size} {
			file = binary.LittleEndian.AppendUint32(file, uint32(n))
		}
		file = append(file, p.Data...)
	}
	return file
}

// peer is one end of a TCP connection.
type peer struct {
	n        *network
	port     uint16
	first    uint32 // sequence number of its SYN
	seq      uint32 // of the next byte that it sends
	opposite *peer
}

// connect opens a connection from a client at the given port to a broker.
func (n *network) connect(port uint16) (client, server *peer) {
	return n.connectAt(port, 1000, 5000)
}

// connectAt is like connect with the given first sequence numbers.
func (n *network) connectAt(port uint16, clientSeq, serverSeq uint32) (client, server *peer) {
	client = &peer{n: n, port: port, seq: clientSeq, first: clientSeq}
	server = &peer{n: n, port: 9092, seq: serverSeq, opposite: client}
	client.opposite = server

	client.packet(packet.Segment{SYN: true}, nil)
	client.seq++
	server.packet(packet.Segment{SYN: true, ACK: true}, nil)
	server.seq++
	client.packet(packet.Segment{ACK: true}, nil)
	return client, server
}

// send sends data in one packet.
func (p *peer) send(data []byte) {
	p.sendAt(0, data)
	p.seq += uint32(len(data))
}

// sendAt sends data with a sequence number that is skip bytes ahead. The next
// call of send is not affected.
func (p *peer) sendAt(skip int, data []byte) {
	seq := p.seq
	p.seq += uint32(skip)
	p.packet(packet.Segment{ACK: true}, data)
	p.seq = seq
}

// inPieces sends data in packets of random sizes.
func (p *peer) inPieces(rnd *rand.Rand, data []byte) {
	for len(data) > 0 {
		n := min(1+rnd.IntN(40), len(data))
		p.send(data[:n])
		data = data[n:]
	}
}

// repeatSYN sends the first packet again.
func (p *peer) repeatSYN() {
	seq := p.seq
	p.seq = p.first
	p.packet(packet.Segment{SYN: true}, nil)
	p.seq = seq
}

func (p *peer) close() { p.packet(packet.Segment{FIN: true, ACK: true}, nil) }

func (p *peer) packet(tcp packet.Segment, data []byte) {
	p.n.now = p.n.now.Add(time.Millisecond)
	from, to := netip.MustParseAddr("10.0.0.1"), netip.MustParseAddr("10.0.0.2")
	if p.port == 9092 {
		from, to = to, from
	}
	tcp.From, tcp.To = netip.AddrPortFrom(from, p.port), netip.AddrPortFrom(to, p.opposite.port)
	tcp.Seq, tcp.Data = p.seq, data
	if tcp.ACK {
		tcp.Ack = p.opposite.seq
	}

	p.n.write(packet.Append(ethernet(0x0800), tcp))
}

// ethernet returns the header of an Ethernet frame.
func ethernet(etherType uint16) []byte {
	return binary.BigEndian.AppendUint16(make([]byte, ethernetHeader-2), etherType)
}

const ethernetHeader = 14

func (n *network) write(frame []byte) {
	n.packets++
	if n.drop == nil || !n.drop(n.packets-1) {
		n.frames = append(n.frames, pcap.Packet{Link: pcap.Ethernet, Time: n.now, Data: frame, Size: len(frame)})
	}
}
