// Package pcap reads and writes packet captures in the formats pcap and pcapng.
package pcap

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"
)

// A LinkType identifies a link-layer header, as registered at tcpdump.org.
type LinkType uint16

// The most common link types. kgen-inspect tap writes RawIP.
const (
	Ethernet LinkType = 1
	RawIP    LinkType = 101
)

// A Packet is a packet of a capture.
type Packet struct {
	Link LinkType
	Time time.Time // in UTC; zero if the file does not have it
	Data []byte
	Size int // on the wire; exceeds len(Data) if the packet is truncated
	// Order is the byte order of the machine that wrote the file. Some link types
	// have numbers in this order.
	Order binary.ByteOrder
}

// A Reader reads the packets of a capture.
type Reader struct {
	// Skipped is the number of pcapng sections so far with an unknown version.
	Skipped int

	r     *bufio.Reader
	order binary.ByteOrder
	next  func() (Packet, error)
	data  bytes.Buffer // the last packet or block

	// The following fields are for pcap.
	link       LinkType
	tick       time.Duration // timestamp resolution
	headerSize int           // of each packet
	oldVersion bool          // the two sizes of a packet may be swapped

	interfaces []networkInterface // of the current pcapng section
}

// maxPacket limits the size of a packet in bytes, because a corrupt file may
// claim any size. Packets on the loopback interface can be larger than the
// 64 KiB of IP.
const maxPacket = 16 << 20

// tooLarge returns the error for a packet or block that exceeds maxPacket.
func tooLarge(what string, size uint32) error {
	return fmt.Errorf("%s of %d bytes exceeds the packet size limit of %d MiB", what, size, maxPacket>>20)
}

// NewReader returns a Reader for a file in either format, which may be
// compressed.
func NewReader(r io.Reader) (*Reader, error) {
	plain, err := decompress(r)
	if err != nil {
		return nil, err
	}

	reader := &Reader{r: plain}
	magic, err := plain.Peek(4)
	switch {
	case err != nil && !errors.Is(err, io.EOF):
		return nil, err
	case err != nil:
		return nil, errors.New("file too short for a pcap header")
	case binary.BigEndian.Uint32(magic) == sectionHeader:
		return reader, reader.openNG()
	}

	if program := unsupportedFormat(plain); program != "" {
		return nil, fmt.Errorf("unsupported %s format; convert it with Wireshark: editcap FILE new.pcapng", program)
	}
	return reader, reader.openClassic()
}

// unsupportedFormat returns the program that wrote a capture in another format, or "".
func unsupportedFormat(r *bufio.Reader) string {
	head, _ := r.Peek(8)
	if !bytes.Contains(head, []byte{0}) {
		return "" // this is text, such as base64
	}
	return unsupportedFormats[string(head[:min(4, len(head))])]
}

// unsupportedFormats maps magic numbers to program names.
var unsupportedFormats = map[string]string{
	"GMBU":    "Microsoft Network Monitor",
	"RTSS":    "Microsoft Network Monitor",
	"snoo":    "snoop",
	"XCP\x00": "NetXRay",
}

// IsCapture reports whether a file that begins with head is a capture. For a
// compressed one, head must contain the whole first block.
func IsCapture(head []byte) bool {
	plain, err := decompress(bytes.NewReader(head))
	if err != nil {
		return false
	}
	magic, err := plain.Peek(4)
	if err != nil {
		return errors.Is(err, ErrDecompressionLimit) // let NewReader report it
	}

	known := []uint32{sectionHeader, microseconds, nanoseconds, modified}
	return slices.Contains(known, binary.LittleEndian.Uint32(magic)) ||
		slices.Contains(known, binary.BigEndian.Uint32(magic)) ||
		unsupportedFormat(plain) != ""
}

// Next returns the next packet, whose data is valid until the following call.
// It returns [io.EOF] at the end of the file and [io.ErrUnexpectedEOF] if the
// file is truncated.
func (r *Reader) Next() (Packet, error) { return r.next() }

// read returns the next n bytes of the file. They are valid until the next
// call.
func (r *Reader) read(n int) ([]byte, error) {
	r.data.Reset()
	if n <= r.data.Available() {
		b := r.data.AvailableBuffer()[:n:n]
		_, err := io.ReadFull(r.r, b)
		return b, noEOF(err)
	}

	// Grow the buffer as data arrives, so that a corrupt size allocates
	// nothing.
	if _, err := io.CopyN(&r.data, r.r, int64(n)); err != nil {
		return nil, noEOF(err)
	}
	return r.data.Bytes(), nil
}

// noEOF converts io.EOF to io.ErrUnexpectedEOF.
func noEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}
