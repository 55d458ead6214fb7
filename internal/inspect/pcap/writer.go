package pcap

import (
	"bufio"
	"encoding/binary"
	"io"
)

// A Writer writes a pcapng file.
type Writer struct {
	w          *bufio.Writer
	interfaces map[LinkType]int // the number of the interface for each link type
	block      []byte
	err        error
}

// NewWriter returns a Writer for w. Call [Writer.Flush] at the end.
func NewWriter(w io.Writer) *Writer {
	ng := &Writer{w: bufio.NewWriter(w), interfaces: map[LinkType]int{}}
	header := binary.LittleEndian.AppendUint32(nil, byteOrderMagic)
	header = binary.LittleEndian.AppendUint16(header, 1)       // major version
	header = binary.LittleEndian.AppendUint16(header, 0)       // minor version
	header = binary.LittleEndian.AppendUint64(header, 1<<64-1) // the length of the section is unknown
	ng.writeBlock(sectionHeader, header)
	return ng
}

// Write writes a packet, ignoring p.Order. Errors are deferred to Flush.
func (w *Writer) Write(p Packet) {
	number, found := w.interfaces[p.Link]
	if !found {
		number = len(w.interfaces)
		w.interfaces[p.Link] = number
		w.describe(p.Link)
	}

	nanoseconds := uint64(p.Time.UnixNano())
	body := binary.LittleEndian.AppendUint32(w.block[:0], uint32(number))
	body = binary.LittleEndian.AppendUint32(body, uint32(nanoseconds>>32))
	body = binary.LittleEndian.AppendUint32(body, uint32(nanoseconds))
	body = binary.LittleEndian.AppendUint32(body, uint32(len(p.Data)))
	body = binary.LittleEndian.AppendUint32(body, uint32(p.Size))
	w.block = append(body, p.Data...)
	w.writeBlock(enhancedPacket, w.block)
}

// describe writes an interface description with nanosecond resolution.
func (w *Writer) describe(link LinkType) {
	body := binary.LittleEndian.AppendUint32(nil, uint32(link))
	body = binary.LittleEndian.AppendUint32(body, 0) // packets of any size
	body = binary.LittleEndian.AppendUint16(body, timestampResolution)
	body = binary.LittleEndian.AppendUint16(body, 1)
	body = append(body, 9, 0, 0, 0)
	body = binary.LittleEndian.AppendUint32(body, 0) // end of the options
	w.writeBlock(interfaceDescription, body)
}

// writeBlock writes a block with its type and lengths.
func (w *Writer) writeBlock(kind uint32, body []byte) {
	padding := -len(body) & 3
	size := uint32(12 + len(body) + padding)
	start := binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(nil, kind), size)
	end := binary.LittleEndian.AppendUint32(make([]byte, padding, 8), size)

	for _, part := range [][]byte{start, body, end} {
		if _, err := w.w.Write(part); err != nil && w.err == nil {
			w.err = err
		}
	}
}

// Flush writes the buffered data. It returns the first error of all writes.
func (w *Writer) Flush() error {
	if err := w.w.Flush(); w.err == nil {
		w.err = err
	}
	return w.err
}
