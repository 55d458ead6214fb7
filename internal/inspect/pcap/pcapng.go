package pcap

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/bits"
	"time"
)

// The types of pcapng blocks that matter here.
const (
	sectionHeader        = 0x0a0d0d0a // the same in both byte orders
	interfaceDescription = 1
	oldPacket            = 2
	simplePacket         = 3
	enhancedPacket       = 6
)

const (
	// blockFraming is the size of a block's type and its two lengths.
	blockFraming = 12
	// maxBlock leaves room for the header and options of the largest packet.
	maxBlock = maxPacket + 128<<10
	// maxInterfaces limits the interfaces of a section, which stay in memory.
	maxInterfaces = 1 << 16
)

// byteOrderMagic follows the length of a section header.
const byteOrderMagic = 0x1a2b3c4d

// The options of an interface description that matter here.
const (
	timestampResolution = 9
	timestampOffset     = 14
)

// A networkInterface describes how to read the packets of an interface.
type networkInterface struct {
	link    LinkType
	maxSize int // of captured packets; 0 if unlimited
	// resolution is a negative exponent for the unit of timestamps, in seconds. The
	// base is 2 if the highest bit is set, otherwise 10.
	resolution byte
	offset     int64 // seconds to add to timestamps
}

// openNG reads the first section header with a known version.
func (r *Reader) openNG() error {
	r.next = r.nextNG
	for {
		kind, body, err := r.block()
		if errors.Is(err, io.EOF) && r.Skipped > 0 {
			return errors.New("unsupported pcapng version")
		}
		if err != nil {
			return noEOF(err)
		}
		if kind == sectionHeader && r.startSection(body) {
			return nil
		}
	}
}

func (r *Reader) nextNG() (Packet, error) {
	for known := true; ; {
		kind, body, err := r.block()
		switch {
		case err != nil:
			return Packet{}, err
		case kind == sectionHeader:
			known = r.startSection(body)
		case !known:
		case kind == interfaceDescription:
			if len(body) < 8 {
				return Packet{}, errors.New("invalid interface description")
			}
			if len(r.interfaces) == maxInterfaces {
				return Packet{}, fmt.Errorf("section exceeds the limit of %d interfaces", maxInterfaces)
			}
			r.interfaces = append(r.interfaces, r.describe(body))
		case kind == simplePacket || kind == oldPacket || kind == enhancedPacket:
			return r.packet(kind, body)
		}
	}
}

// block returns the next block without its type and lengths. The body is nil
// for types that do not matter.
func (r *Reader) block() (kind uint32, body []byte, err error) {
	start, err := r.r.Peek(blockFraming)
	if err != nil && len(start) == 0 {
		return 0, nil, err
	}
	if err != nil {
		return 0, nil, noEOF(err)
	}

	if binary.BigEndian.Uint32(start) == sectionHeader {
		r.order = binary.LittleEndian
		if binary.BigEndian.Uint32(start[8:]) == byteOrderMagic {
			r.order = binary.BigEndian
		} else if binary.LittleEndian.Uint32(start[8:]) != byteOrderMagic {
			return 0, nil, errors.New("invalid byte order in a section header")
		}
	}

	kind = r.order.Uint32(start)
	length := r.order.Uint32(start[4:])
	if length < blockFraming {
		return 0, nil, fmt.Errorf("invalid block length %d", length)
	}

	if _, err := r.r.Discard(8); err != nil {
		return 0, nil, err
	}
	body, err = r.blockBody(kind, length)
	if err != nil {
		return 0, nil, err
	}
	return kind, body, r.blockTrailer(length)
}

// blockBody reads the body of a block, or skips it if its type is irrelevant.
func (r *Reader) blockBody(kind, length uint32) ([]byte, error) {
	switch kind {
	case sectionHeader, interfaceDescription, oldPacket, simplePacket, enhancedPacket:
		if length > maxBlock {
			return nil, tooLarge("block", length)
		}
		return r.read(int(length - blockFraming))
	}
	_, err := io.CopyN(io.Discard, r.r, int64(length-blockFraming))
	return nil, noEOF(err)
}

// blockTrailer verifies the copy of the length that ends a block. Otherwise a
// corrupt length could swallow the following packets.
func (r *Reader) blockTrailer(length uint32) error {
	trailer, err := r.r.Peek(4)
	if err != nil {
		return noEOF(err)
	}
	if repeated := r.order.Uint32(trailer); repeated != length {
		return fmt.Errorf("block length is %d in the header but %d in the trailer", length, repeated)
	}
	_, err = r.r.Discard(4)
	return err
}

// startSection reads a section header. It returns false if the version
// is unknown, and then the section must be skipped.
func (r *Reader) startSection(header []byte) bool {
	r.interfaces = nil
	// Version 1.2 has the same blocks as 1.0.
	if len(header) >= 8 && r.order.Uint16(header[4:]) == 1 {
		return true
	}
	r.Skipped++
	return false
}

func (r *Reader) describe(body []byte) networkInterface {
	i := networkInterface{link: LinkType(r.order.Uint16(body)), maxSize: int(r.order.Uint32(body[4:])), resolution: 6}
	for options := body[8:]; len(options) >= 4; {
		code, size := r.order.Uint16(options), int(r.order.Uint16(options[2:]))
		padded := (size + 3) &^ 3
		options = options[4:]
		if code == 0 || len(options) < size {
			break
		}

		switch {
		case code == timestampResolution && size >= 1:
			i.resolution = options[0]
		case code == timestampOffset && size >= 8:
			i.offset = int64(r.order.Uint64(options))
		}
		options = options[min(padded, len(options)):]
	}
	return i
}

// packet reads a packet from its block.
func (r *Reader) packet(kind uint32, body []byte) (Packet, error) {
	headerSize := 20
	if kind == simplePacket {
		headerSize = 4
	}
	if len(body) < headerSize {
		return Packet{}, errors.New("truncated packet header")
	}
	header, data := body[:headerSize], body[headerSize:]

	number := 0
	switch kind {
	case oldPacket:
		number = int(r.order.Uint16(header))
	case enhancedPacket:
		number = int(r.order.Uint32(header))
	}
	if number < 0 || number >= len(r.interfaces) {
		return Packet{}, fmt.Errorf("a packet belongs to interface %d, which is not described", number)
	}

	i := r.interfaces[number]
	p := Packet{Link: i.link, Order: r.order}
	captured := 0
	if kind == simplePacket {
		p.Size = int(r.order.Uint32(header))
		captured = min(p.Size, len(data))
		if i.maxSize > 0 {
			captured = min(captured, i.maxSize)
		}
	} else {
		p.Time = i.time(uint64(r.order.Uint32(header[4:]))<<32 | uint64(r.order.Uint32(header[8:])))
		captured, p.Size = int(r.order.Uint32(header[12:])), int(r.order.Uint32(header[16:]))
	}

	if captured < 0 || captured > len(data) {
		return Packet{}, fmt.Errorf("a packet claims to have %d bytes, but its block has %d", captured, len(data))
	}
	if captured > maxPacket {
		return Packet{}, tooLarge("packet", uint32(captured))
	}
	p.Data = data[:captured]
	return p, nil
}

// time converts a timestamp in the units of the interface.
func (i networkInterface) time(units uint64) time.Time {
	const binaryBase = 0x80
	exponent := int(i.resolution &^ binaryBase)
	if i.resolution&binaryBase != 0 {
		seconds, fraction := uint64(0), units // fraction is in 2^-64 seconds after the shift
		if exponent <= 64 {
			seconds, fraction = units>>exponent, units<<(64-exponent)
		} else {
			fraction >>= exponent - 64
		}
		nanoseconds, _ := bits.Mul64(fraction, 1e9)
		return time.Unix(int64(seconds)+i.offset, int64(nanoseconds)).UTC()
	}

	for ; exponent > 9; exponent-- {
		units /= 10 // to nanoseconds
	}
	perSecond, nanosecondsPerUnit := uint64(1), uint64(1e9)
	for range exponent {
		perSecond, nanosecondsPerUnit = perSecond*10, nanosecondsPerUnit/10
	}
	return time.Unix(int64(units/perSecond)+i.offset, int64(units%perSecond*nanosecondsPerUnit)).UTC()
}
