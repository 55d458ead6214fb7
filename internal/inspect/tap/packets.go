package tap

import (
	"io"
	"net"
	"net/netip"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/packet"
	"github.com/kgen-go/kgen/internal/inspect/pcap"
)

// maxPayload is the largest number of data bytes in a packet. An IP packet can
// hold up to 64 KiB.
const maxPayload = 32 << 10

// PacketWriter is a [Watcher] that writes a pcapng file. It synthesizes the IP
// and TCP headers, which the tap never sees.
//
// It writes nothing before the first connection or Flush. Sent and Close flush their
// packets, so the file is usable even if the process is killed.
type PacketWriter struct {
	w           *pcap.Writer
	connections map[int]*[2]end // the client comes first
	buffer      []byte
}

// end is one end of a connection.
type end struct {
	address netip.AddrPort
	next    uint32 // sequence number of the next byte
}

// NewPacketWriter returns a PacketWriter for w. Call [PacketWriter.Flush] at
// the end.
func NewPacketWriter(w io.Writer) *PacketWriter {
	return &PacketWriter{w: pcap.NewWriter(w), connections: map[int]*[2]end{}}
}

// Flush writes the buffered data. It returns the first error of all writes.
func (p *PacketWriter) Flush() error { return p.w.Flush() }

// Connect implements [Watcher].
func (p *PacketWriter) Connect(connection int, client, server net.Addr) {
	from, to := sameVersion(client.(*net.TCPAddr).AddrPort(), server.(*net.TCPAddr).AddrPort())

	// If a client reuses a port, only the first sequence number tells the new connection from a retransmission.
	first := uint32(connection)
	c := &[2]end{{from, first}, {to, first}}
	p.connections[connection] = c

	now := time.Now()
	p.packet(&c[0], &c[1], packet.Segment{SYN: true}, now)
	c[0].next++
	p.packet(&c[1], &c[0], packet.Segment{SYN: true, ACK: true}, now)
	c[1].next++
}

// sameVersion returns both addresses as IPv4, or as IPv6 if one of them is. A
// packet cannot have one of each.
func sameVersion(a, b netip.AddrPort) (netip.AddrPort, netip.AddrPort) {
	x, y := a.Addr().Unmap(), b.Addr().Unmap()
	if !x.Is4() || !y.Is4() {
		x, y = netip.AddrFrom16(x.As16()), netip.AddrFrom16(y.As16())
	}
	return netip.AddrPortFrom(x, a.Port()), netip.AddrPortFrom(y, b.Port())
}

// Close implements [Watcher].
func (p *PacketWriter) Close(connection int) {
	if c := p.connections[connection]; c != nil {
		now := time.Now()
		p.packet(&c[0], &c[1], packet.Segment{FIN: true, ACK: true}, now)
		p.packet(&c[1], &c[0], packet.Segment{FIN: true, ACK: true}, now)
		delete(p.connections, connection)
		p.w.Flush() // the final Flush repeats any error
	}
}

// Sent implements [Watcher].
func (p *PacketWriter) Sent(connection int, byClient bool, data []byte, at time.Time) {
	from, to := p.ends(connection, byClient)
	for len(data) > 0 && from != nil {
		part := data[:min(len(data), maxPayload)]
		p.packet(from, to, packet.Segment{ACK: true, Data: part}, at)
		from.next += uint32(len(part))
		data = data[len(part):]
	}
	p.w.Flush() // the final Flush repeats any error
}

// Lost implements [Watcher]. It skips sequence numbers, so that readers of the
// file notice the gap.
func (p *PacketWriter) Lost(connection int, byClient bool, n int, _ time.Time) {
	if from, _ := p.ends(connection, byClient); from != nil {
		from.next += uint32(n)
	}
}

func (p *PacketWriter) ends(connection int, byClient bool) (from, to *end) {
	c := p.connections[connection]
	switch {
	case c == nil:
		return nil, nil
	case byClient:
		return &c[0], &c[1]
	}
	return &c[1], &c[0]
}

// packet writes a packet with the segment.
func (p *PacketWriter) packet(from, to *end, s packet.Segment, at time.Time) {
	s.From, s.To, s.Seq = from.address, to.address, from.next
	if s.ACK {
		s.Ack = to.next
	}
	p.buffer = packet.Append(p.buffer[:0], s)
	p.w.Write(pcap.Packet{Link: pcap.RawIP, Time: at, Data: p.buffer, Size: len(p.buffer)})
}
