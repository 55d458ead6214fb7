package packet

import "encoding/binary"

// Append appends an IP packet with the segment. Both addresses must be of the
// same version.
func Append(dst []byte, s Segment) []byte {
	const header, tcpProtocol, hops = 20, 6, 64
	size := header + len(s.Data)

	start := len(dst)
	if s.From.Addr().Is4() {
		dst = append(dst, 0x45, 0)
		dst = binary.BigEndian.AppendUint16(dst, uint16(20+size))
		dst = append(dst, 0, 0, 0, 0, hops, tcpProtocol, 0, 0)
	} else {
		dst = append(dst, 0x60, 0, 0, 0)
		dst = binary.BigEndian.AppendUint16(dst, uint16(size))
		dst = append(dst, tcpProtocol, hops)
	}
	addresses := len(dst)
	dst = append(append(dst, s.From.Addr().AsSlice()...), s.To.Addr().AsSlice()...)
	segment := len(dst)
	if s.From.Addr().Is4() {
		binary.BigEndian.PutUint16(dst[start+10:], checksum(0, dst[start:]))
	}

	dst = binary.BigEndian.AppendUint16(dst, s.From.Port())
	dst = binary.BigEndian.AppendUint16(dst, s.To.Port())
	dst = binary.BigEndian.AppendUint32(dst, s.Seq)
	dst = binary.BigEndian.AppendUint32(dst, s.Ack)
	const window = 1<<16 - 1
	dst = append(dst, header/4<<4, s.flags())
	dst = binary.BigEndian.AppendUint16(dst, window)
	dst = append(append(dst, 0, 0, 0, 0), s.Data...)

	// The checksum includes the addresses, the protocol and the size.
	binary.BigEndian.PutUint16(dst[segment+16:], checksum(tcpProtocol+uint32(size), dst[addresses:]))
	return dst
}

func (s Segment) flags() (flags byte) {
	for i, set := range []bool{s.FIN, s.SYN, s.RST, len(s.Data) > 0, s.ACK} {
		if set {
			flags |= 1 << i
		}
	}
	return flags
}

// checksum returns the checksum of IP and TCP for b.
func checksum(sum uint32, b []byte) uint16 {
	for i := 0; i+1 < len(b); i += 2 {
		sum += uint32(b[i])<<8 | uint32(b[i+1])
	}
	if len(b)%2 != 0 {
		sum += uint32(b[len(b)-1]) << 8
	}
	for sum > 1<<16-1 {
		sum = sum>>16 + sum&(1<<16-1)
	}
	return ^uint16(sum)
}
