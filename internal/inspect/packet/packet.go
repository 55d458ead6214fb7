// Package packet extracts TCP segments from captured packets, and wraps
// segments in IP packets.
package packet

import (
	"encoding/binary"
	"net/netip"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/pcap"
)

// A Segment is a TCP segment.
type Segment struct {
	From, To           netip.AddrPort
	Seq, Ack           uint32
	SYN, ACK, FIN, RST bool
	Data               []byte
}

// Result is the kind of content that Decode finds in a packet.
type Result uint8

// The results.
const (
	NotTCP Result = iota
	TCP
	Fragment    // a part of an IP packet that is not complete yet
	UnknownLink // the link type is unknown, so the packet cannot be read
)

// A decoder holds what the layers of a packet have in common.
type decoder struct {
	order     binary.ByteOrder // of the machine that captured the packet
	time      time.Time        // of the packet
	fragments *Fragments
	from, to  netip.Addr // of the innermost IP header so far
	segment   Segment
	result    Result

	declared, captured int // see Guess
}

// A layer parses one header. It returns the next layer and its data, or nil to
// stop.
type layer func(d *decoder, b []byte) (layer, []byte)

// Decode returns the innermost TCP segment of a packet. It adds IP fragments to
// f and returns their segment once it is complete. The segment's data aliases
// p.Data or f, and is valid until the next call.
func Decode(p pcap.Packet, f *Fragments) (Segment, Result) {
	d := &f.decoder
	*d = decoder{order: p.Order, time: p.Time, fragments: f}
	next := linkLayer(p.Link)
	if next == nil {
		return Segment{}, UnknownLink
	}
	d.run(next, p.Data)
	return d.segment, d.result
}

// run decodes b, starting with the given layer.
func (d *decoder) run(next layer, b []byte) {
	for next != nil {
		next, b = next(d, b)
	}
}

// recordSize keeps the sizes of an IP packet if it is the outermost one.
func (d *decoder) recordSize(declared, captured int) {
	if d.captured == 0 {
		d.declared, d.captured = declared, captured
	}
}

// after returns the data after the first n bytes, or nothing if there are fewer.
func after(b []byte, n int) []byte { return b[min(n, len(b)):] }

func uint16At(b []byte, i int) int { return int(binary.BigEndian.Uint16(b[i:])) }
