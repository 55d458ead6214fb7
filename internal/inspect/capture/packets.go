package capture

import (
	"errors"
	"io"
	"net/netip"
	"slices"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/packet"
	"github.com/kgen-go/kgen/internal/inspect/pcap"
)

const (
	// maxConnections limits the tracked connections. At the limit, the least
	// recently active half is closed.
	maxConnections = 1 << 16
	// maxEnded is the number of closed connections that are kept for late packets.
	maxEnded = 256
)

// connectionKey identifies a connection by its addresses, in one of both
// directions.
type connectionKey struct{ from, to netip.AddrPort }

func (k connectionKey) reverse() connectionKey { return connectionKey{k.to, k.from} }

// packets assigns TCP segments to their connections.
type packets struct {
	out          *output
	connections  map[connectionKey]*tcpConnection // by the direction of the first packet
	ended        []*tcpConnection                 // oldest first
	created      int                              // number of connections so far
	number       int                              // number of packets so far
	notTCP       int
	truncated    int
	fragments    packet.Fragments
	unknownLinks map[pcap.LinkType]int
}

// readAll processes packets until the end of the capture or the first error.
func (p *packets) readAll(source *pcap.Reader) error {
	for p.out.err == nil {
		found, err := source.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		}

		p.number++
		if len(found.Data) < found.Size {
			p.truncated++
		}

		switch segment, result := packet.Decode(found, &p.fragments); result {
		case packet.TCP:
			p.addSegment(&segment, found.Time)
			p.out.enforceLimit()
		case packet.UnknownLink:
			p.unknownLinks[found.Link]++
		case packet.NotTCP:
			p.notTCP++
		}
	}
	return nil
}

// addSegment passes a segment to its connection. It creates a new one if the
// segment cannot belong to the previous connection between the same ports.
func (p *packets) addSegment(tcp *packet.Segment, at time.Time) {
	key, from := connectionKey{tcp.From, tcp.To}, 0
	c := p.connections[key]
	if c == nil {
		c = p.connections[key.reverse()]
		if c != nil {
			from = 1
		}
	}

	if c != nil && c.isNewConnection(from, tcp) {
		p.end(c)
		c = nil
	}
	if c == nil {
		c, from = p.connect(key), 0
	}

	c.lastPacket = p.number
	c.addSegment(from, tcp, at)

	if c.ended && !c.listed {
		c.listed = true
		p.ended = append(p.ended, c)
		if len(p.ended) > maxEnded {
			p.end(p.ended[0])
		}
	}
}

// connect creates a connection.
func (p *packets) connect(key connectionKey) *tcpConnection {
	if len(p.connections) >= maxConnections {
		p.endIdle()
	}
	c := &tcpConnection{
		key:          key,
		number:       p.created,
		conversation: newConversation(p.out, key.from.String(), key.to.String()),
	}
	c.flushPackets = c.flush
	p.created++
	p.connections[key] = c
	return c
}

// end ends a connection and removes it.
func (p *packets) end(c *tcpConnection) {
	c.finish()
	delete(p.connections, c.key)
	if i := slices.Index(p.ended, c); i >= 0 {
		p.ended = slices.Delete(p.ended, i, i+1)
	}
}

// endIdle closes the least recently active half of the connections.
func (p *packets) endIdle() {
	list := p.list(func(c *tcpConnection) int { return c.lastPacket })
	for _, c := range list[:len(list)/2] {
		p.end(c)
	}
}

// finish ends all connections, in the order in which they were created.
func (p *packets) finish() {
	for _, c := range p.list(func(c *tcpConnection) int { return c.number }) {
		p.end(c)
	}
}

// list returns the connections, sorted by a number.
func (p *packets) list(by func(*tcpConnection) int) []*tcpConnection {
	list := make([]*tcpConnection, 0, len(p.connections))
	for _, c := range p.connections {
		list = append(list, c)
	}
	slices.SortFunc(list, func(a, b *tcpConnection) int { return by(a) - by(b) })
	return list
}
