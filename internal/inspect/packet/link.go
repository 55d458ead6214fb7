package packet

import (
	"encoding/binary"

	"github.com/kgen-go/kgen/internal/inspect/pcap"
)

// Link types that [Sniff] tries besides Ethernet and raw IP.
const (
	bsdLoopback pcap.LinkType = 0
	linuxSLL    pcap.LinkType = 113 // tcpdump -i any
	linuxSLL2   pcap.LinkType = 276
)

// linkLayer returns the layer for a link type, or nil if the type is unknown.
func linkLayer(link pcap.LinkType) layer {
	switch link {
	case pcap.Ethernet:
		return ethernet
	case pcap.RawIP, 12, 14, 228, 229: // the others are raw IP on some systems, IPv4 and IPv6
		return ip
	case bsdLoopback, 108: // 108 is OpenBSD; the header is the address family
		return skip(4, ip)
	case 9, 50: // PPP, also over serial lines
		return ppp
	case 51:
		return pppoe
	case 10:
		return fddi
	case 104: // Cisco HDLC
		return cooked(4, 2)
	case linuxSLL:
		return cooked(16, 14)
	case linuxSLL2:
		return cooked(20, 0)
	case 109: // IPsec interfaces of OpenBSD
		return skip(12, ip)
	case 117:
		return firewallLog
	case 239:
		return netfilterLog
	case 149, 258: // 149 was used before 258 was assigned
		return pktap
	case 105:
		return wifi
	case 119:
		return prism
	case 127:
		return radiotap
	}
	return nil
}

// skip returns a layer for a header of n bytes that does not matter.
func skip(n int, next layer) layer {
	return func(_ *decoder, b []byte) (layer, []byte) { return next, after(b, n) }
}

// cooked returns a layer for a header of n bytes that has an EtherType at the
// given offset.
func cooked(n, offset int) layer {
	return func(_ *decoder, b []byte) (layer, []byte) {
		if len(b) < n {
			return nil, nil
		}

		const novell, logicalLink = 1, 4 // instead of an EtherType
		switch t := uint16At(b, offset); t {
		case novell:
			return nil, nil
		case logicalLink:
			return llc, b[n:]
		default:
			return etherType(t, b[n:])
		}
	}
}

func ethernet(_ *decoder, b []byte) (layer, []byte) {
	if len(b) < 14 {
		return nil, nil
	}
	return etherType(uint16At(b, 12), b[14:])
}

// etherType returns the layer for an EtherType. Numbers below 0x600 are the
// length of the data instead.
func etherType(t int, b []byte) (layer, []byte) {
	switch t {
	case 0x0800:
		return ipv4, b
	case 0x86dd:
		return ipv6, b
	case 0x8100, 0x88a8, 0x9100:
		return vlan, b
	case 0x8847, 0x8848:
		return mpls, b
	case 0x8864:
		return pppoe, b
	case 0x880b:
		return ppp, b
	case 0x6558:
		return ethernet, b
	case erspan2Type:
		return ethernet, after(b, 8)
	case erspan3Type:
		return erspan3, b
	}
	if t < 0x600 {
		return llc, b[:min(t, len(b))]
	}
	return nil, nil
}

func vlan(_ *decoder, b []byte) (layer, []byte) {
	if len(b) < 4 {
		return nil, nil
	}
	return etherType(uint16At(b, 2), b[4:])
}

// llc parses an LLC header with the SNAP extension, which carries the
// EtherType.
func llc(_ *decoder, b []byte) (layer, []byte) {
	if !isSNAP(b) {
		return nil, nil
	}
	return etherType(uint16At(b, 6), b[8:])
}

// isSNAP reports whether b begins with a whole LLC header with the SNAP extension.
func isSNAP(b []byte) bool {
	const snapAddress, unnumberedInformation = 0xaa, 3
	if len(b) < 8 {
		return false
	}
	destination, source := b[0]&^1, b[1]&^1 // the lowest bit of each is a flag
	return destination == snapAddress && source == snapAddress && b[2] == unnumberedInformation
}

func fddi(_ *decoder, b []byte) (layer, []byte) {
	if len(b) < 13 || b[0]&0xf8 != 0x50 {
		return nil, nil
	}
	return llc, b[13:]
}

// firewallLog skips a pflog header, whose length field excludes padding.
func firewallLog(_ *decoder, b []byte) (layer, []byte) {
	if len(b) == 0 {
		return nil, nil
	}
	return ip, after(b, (int(b[0])+3)&^3)
}

// netfilterLog finds the payload among the attributes of an NFLOG message.
func netfilterLog(d *decoder, b []byte) (layer, []byte) {
	const payload = 9
	for b = after(b, 4); len(b) >= 4; {
		size, kind := int(d.order.Uint16(b)), d.order.Uint16(b[2:])
		if size < 4 || size > len(b) {
			return nil, nil
		}
		if kind == payload {
			return ip, b[4:size]
		}
		b = after(b, (size+3)&^3)
	}
	return nil, nil
}

// pktap reads the header that macOS adds to packets of all interfaces. It
// contains the link type of the packet after it.
func pktap(d *decoder, b []byte) (layer, []byte) {
	if len(b) < 12 {
		return nil, nil
	}

	size, link := d.order.Uint32(b), d.order.Uint32(b[8:])
	if size < 12 || uint64(size) > uint64(len(b)) || link > 1<<16-1 {
		return nil, nil
	}
	return linkLayer(pcap.LinkType(link)), b[size:]
}

// radiotap reads the header that wireless cards add to frames.
func radiotap(_ *decoder, b []byte) (layer, []byte) {
	if len(b) < 4 {
		return nil, nil
	}
	return wifi, after(b, int(binary.LittleEndian.Uint16(b[2:])))
}

// prism is an older header than radiotap.
func prism(d *decoder, b []byte) (layer, []byte) {
	if len(b) < 8 {
		return nil, nil
	}
	size := d.order.Uint32(b[4:])
	return wifi, b[min(uint64(size), uint64(len(b))):]
}

// wifi reads the header of an IEEE 802.11 frame.
func wifi(_ *decoder, b []byte) (layer, []byte) {
	const (
		frameType, data             = 0x0c, 0x08 // bits of the first byte
		noData, qualityOfService    = 0x40, 0x80
		betweenAccessPoints         = 0x03 // bits of the second byte
		encrypted, throughputFields = 0x40, 0x80
	)

	if len(b) < 2 {
		return nil, nil
	}
	hasData := b[0]&frameType == data && b[0]&noData == 0
	if !hasData || b[1]&encrypted != 0 {
		return nil, nil
	}

	size := 24
	if b[1]&betweenAccessPoints == betweenAccessPoints {
		size += 6 // a fourth address
	}
	if b[0]&qualityOfService != 0 {
		size += 2
		if b[1]&throughputFields != 0 {
			size += 4
		}
	}

	b = after(b, size)
	// Some drivers pad the header to a multiple of 4 bytes.
	if size%4 != 0 && !isSNAP(b) {
		b = after(b, 2)
	}
	return llc, b
}
