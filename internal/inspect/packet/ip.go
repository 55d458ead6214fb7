package packet

import (
	"encoding/binary"
	"net/netip"
)

// ip reads IPv4 or IPv6, which begin with their version.
func ip(_ *decoder, b []byte) (layer, []byte) {
	if len(b) > 0 {
		switch b[0] >> 4 {
		case 4:
			return ipv4, b
		case 6:
			return ipv6, b
		}
	}
	return nil, nil
}

func ipv4(d *decoder, b []byte) (layer, []byte) {
	if len(b) < 20 {
		return nil, nil
	}
	header, size := int(b[0]&15)*4, uint16At(b, 2)
	if size == 0 {
		size = len(b) // TCP segmentation offload
	}
	if header < 20 || size < header || len(b) < header {
		return nil, nil
	}

	d.recordSize(uint16At(b, 2), len(b))
	b = b[:min(size, len(b))]
	d.from, d.to = netip.AddrFrom4([4]byte(b[12:])), netip.AddrFrom4([4]byte(b[16:]))

	const moreFollow, offset = 0x2000, 0x1fff
	if part := uint16At(b, 6); part&(moreFollow|offset) != 0 {
		id := packetID{protocol: b[9], number: uint32(uint16At(b, 4))}
		return d.fragment(id, part&offset*unit, part&moreFollow == 0, b[header:])
	}
	return protocol(b[9]), b[header:]
}

func ipv6(d *decoder, b []byte) (layer, []byte) {
	const header = 40
	if len(b) < header {
		return nil, nil
	}
	d.recordSize(header+uint16At(b, 4), len(b))
	// Jumbograms declare size 0.
	if size := uint16At(b, 4); size > 0 {
		b = b[:min(header+size, len(b))]
	}

	d.from, d.to = netip.AddrFrom16([16]byte(b[8:])).Unmap(), netip.AddrFrom16([16]byte(b[24:])).Unmap()
	return protocol(b[6]), b[header:]
}

// protocol returns the layer for an IP protocol number.
func protocol(number byte) layer {
	switch number {
	case 6:
		return tcp
	case 17:
		return udp
	case 4, 94:
		return ipv4
	case 41:
		return ipv6
	case 47:
		return gre
	case 97: // Ethernet over IP
		return skip(2, ethernet)
	case 137:
		return mpls
	case 0, 43, 60, 135, 139, 140: // extension headers of IPv6
		return extension(8, 8)
	case 51: // authentication header
		return extension(4, 8)
	case 44:
		return fragmentHeader
	}
	return nil
}

// extension returns the layer for an extension header whose size is first plus
// its length field times unit.
func extension(unit, first int) layer {
	return func(_ *decoder, b []byte) (layer, []byte) {
		if len(b) < 2 {
			return nil, nil
		}
		return protocol(b[0]), after(b, first+int(b[1])*unit)
	}
}

func fragmentHeader(d *decoder, b []byte) (layer, []byte) {
	if len(b) < 8 {
		return nil, nil
	}

	const moreFollow, offset = 1, 0xfff8
	if part := uint16At(b, 2); part&(moreFollow|offset) != 0 {
		id := packetID{protocol: b[0], number: binary.BigEndian.Uint32(b[4:])}
		return d.fragment(id, part&offset, part&moreFollow == 0, b[8:])
	}
	return protocol(b[0]), b[8:]
}

func tcp(d *decoder, b []byte) (layer, []byte) {
	const minHeader = 20
	if len(b) < minHeader {
		return nil, nil
	}
	header := int(b[12]>>4) * 4
	if header < minHeader {
		return nil, nil
	}

	const fin, syn, rst, ack = 1, 2, 4, 16
	flags := b[13]
	d.result = TCP
	d.segment = Segment{
		From: netip.AddrPortFrom(d.from, binary.BigEndian.Uint16(b)),
		To:   netip.AddrPortFrom(d.to, binary.BigEndian.Uint16(b[2:])),
		Seq:  binary.BigEndian.Uint32(b[4:]),
		Ack:  binary.BigEndian.Uint32(b[8:]),
		SYN:  flags&syn != 0,
		ACK:  flags&ack != 0,
		FIN:  flags&fin != 0,
		RST:  flags&rst != 0,
		Data: after(b, header),
	}
	return nil, nil
}
