package pcap

import (
	"encoding/binary"
	"fmt"
	"time"
)

// The magic numbers of pcap files.
const (
	microseconds = 0xa1b2c3d4
	nanoseconds  = 0xa1b23c4d
	// modified marks an old Linux variant with longer packet headers.
	modified = 0xa1b2cd34
)

const (
	fileHeaderSize     = 24
	packetHeaderSize   = 16
	modifiedHeaderSize = 24
)

// openClassic reads the header of a pcap file.
func (r *Reader) openClassic() error {
	magic, err := r.r.Peek(4)
	if err != nil {
		return err
	}

	r.headerSize, r.tick = packetHeaderSize, time.Microsecond
	for _, r.order = range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		switch r.order.Uint32(magic) {
		case microseconds:
			return r.readFileHeader()
		case nanoseconds:
			r.tick = time.Nanosecond
			return r.readFileHeader()
		case modified:
			r.headerSize = modifiedHeaderSize
			return r.readFileHeader()
		}
	}
	return fmt.Errorf("unknown magic number % x", magic)
}

func (r *Reader) readFileHeader() error {
	header, err := r.read(fileHeaderSize)
	if err != nil {
		return err
	}
	major, minor := r.order.Uint16(header[4:]), r.order.Uint16(header[6:])
	if major != 2 {
		return fmt.Errorf("unsupported pcap version %d.%d", major, minor)
	}

	r.oldVersion = minor < 4
	r.link = LinkType(r.order.Uint32(header[20:])) // the upper bits describe checksums
	r.next = r.nextClassic
	return nil
}

func (r *Reader) nextClassic() (Packet, error) {
	if _, err := r.r.Peek(1); err != nil {
		return Packet{}, err
	}
	header, err := r.read(r.headerSize)
	if err != nil {
		return Packet{}, err
	}

	seconds, ticks := r.order.Uint32(header), r.order.Uint32(header[4:])
	captured, size := int(r.order.Uint32(header[8:])), int(r.order.Uint32(header[12:]))
	if r.oldVersion && captured > size {
		captured, size = size, captured
	}
	if captured < 0 || captured > maxPacket {
		return Packet{}, tooLarge("packet", uint32(captured))
	}

	data, err := r.read(captured)
	if err != nil {
		return Packet{}, err
	}
	return Packet{
		Link:  r.link,
		Time:  time.Unix(int64(seconds), int64(ticks)*int64(r.tick)).UTC(),
		Data:  data,
		Size:  size,
		Order: r.order,
	}, nil
}
