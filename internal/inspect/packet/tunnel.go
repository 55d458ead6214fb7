package packet

import "encoding/binary"

// udp recognizes tunnels by their destination port, or else their source port.
func udp(_ *decoder, b []byte) (layer, []byte) {
	if len(b) < 8 {
		return nil, nil
	}
	if size := uint16At(b, 4); size >= 8 {
		b = b[:min(size, len(b))]
	}

	next := tunnel(uint16At(b, 2))
	if next == nil {
		next = tunnel(uint16At(b, 0))
	}
	return next, b[8:]
}

// tunnel returns the layer for a UDP port, or nil.
func tunnel(port int) layer {
	switch port {
	case 4789, 8472: // VXLAN; Linux and many container clusters use 8472
		return skip(8, ethernet)
	case 6081:
		return geneve
	case 2152:
		return gtp
	case 666, 6080:
		return gue
	}
	return nil
}

func geneve(_ *decoder, b []byte) (layer, []byte) {
	if len(b) < 8 {
		return nil, nil
	}
	options := int(b[0]&0x3f) * 4
	return etherType(uint16At(b, 2), after(b, 8+options))
}

// gtp parses a GTP-U header and its extensions.
func gtp(_ *decoder, b []byte) (layer, []byte) {
	const userData = 255
	if len(b) < 8 || b[1] != userData {
		return nil, nil
	}

	flags := b[0]
	b = b[8:]
	if flags&7 == 0 {
		return ipOrPPP(b)
	}

	// The last byte of each header is the type of the next one, or 0.
	for size := 4; size > 0 && size <= len(b); {
		next := b[size-1]
		b = b[size:]
		if next == 0 || flags&4 == 0 {
			return ipOrPPP(b)
		}
		if len(b) == 0 {
			break
		}
		size = int(b[0]) * 4
	}
	return nil, nil
}

func ipOrPPP(b []byte) (layer, []byte) {
	if next, rest := ip(nil, b); next != nil {
		return next, rest
	}
	return ppp, b
}

// gue reads Generic UDP Encapsulation. Variant 1 has no header.
func gue(_ *decoder, b []byte) (layer, []byte) {
	if len(b) < 4 {
		return nil, nil
	}

	const control = 0x20
	switch {
	case b[0]>>6 == 1:
		return ip, b
	case b[0]>>6 != 0 || b[0]&control != 0:
		return nil, nil
	}
	return protocol(b[1]), after(b, 4+int(b[0]&0x1f)*4)
}

func gre(_ *decoder, b []byte) (layer, []byte) {
	if len(b) < 4 {
		return nil, nil
	}
	const checksum, routing, key, sequence, acknowledgement = 0x8000, 0x4000, 0x2000, 0x1000, 0x80
	flags, next := uint16At(b, 0), uint16At(b, 2)

	size := 4
	if flags&(checksum|routing) != 0 {
		size += 4
	}
	for _, field := range []int{key, sequence} {
		if flags&field != 0 {
			size += 4
		}
	}
	if flags&7 == 1 && flags&acknowledgement != 0 {
		size += 4
	}
	b = after(b, size)

	for flags&routing != 0 && len(b) >= 4 {
		family, length := uint16At(b, 0), int(b[3])
		b = after(b, 4+length)
		if family == 0 && length == 0 {
			break
		}
	}

	if next == erspan2Type && flags&sequence == 0 {
		return ethernet, b // ERSPAN type I has neither a sequence number nor a header
	}
	return etherType(next, b)
}

// The EtherTypes of ERSPAN, which carries mirrored traffic.
const (
	erspan2Type = 0x88be // also type I
	erspan3Type = 0x22eb
)

func erspan3(_ *decoder, b []byte) (layer, []byte) {
	size := 12
	if len(b) < size {
		return nil, nil
	}
	if hasSubheader := b[11]&1 != 0; hasSubheader {
		size += 8
	}

	switch frameType := b[10] >> 2 & 0x1f; frameType {
	case 0:
		return ethernet, after(b, size)
	case 2:
		return ip, after(b, size)
	}
	return nil, nil
}

// mpls skips a label stack. MPLS does not identify its payload, so IP is
// assumed.
func mpls(_ *decoder, b []byte) (layer, []byte) {
	for len(b) >= 4 {
		isLast := b[2]&1 != 0
		b = b[4:]
		if isLast {
			return ip, b
		}
	}
	return nil, nil
}

func pppoe(_ *decoder, b []byte) (layer, []byte) {
	if len(b) < 6 || b[1] != 0 { // other codes are for opening a session
		return nil, nil
	}
	size := uint16At(b, 4)
	return ppp, b[6:min(6+size, len(b))]
}

func ppp(_ *decoder, b []byte) (layer, []byte) {
	if len(b) >= 2 && b[0] == 0xff && b[1] == 3 {
		b = b[2:] // address and control
	}
	if len(b) < 2 {
		return nil, nil
	}

	number, size := binary.BigEndian.Uint16(b), 2
	if b[0]&1 != 0 { // numbers may be shortened to one byte, which is odd
		number, size = uint16(b[0]), 1
	}
	switch b = b[size:]; number {
	case 0x21:
		return ipv4, b
	case 0x57:
		return ipv6, b
	case 0x281, 0x283:
		return mpls, b
	}
	return nil, nil
}
