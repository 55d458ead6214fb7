package capture

import (
	"bytes"
	"cmp"
	"slices"
	"time"
)

// A buffer is a queue of bytes that remembers the packets in which they arrived. After
// three packets of 10 bytes, and remove(14), it looks like this:
//
//	|-- packet 1 --|-- packet 2 --|-- packet 3 --|
//	|----- removed ------|--------- data --------|
//	               10    14       20                position is 14; starts has 10 and 20
//
// An offset counts from the start of data, and a position from the first byte ever added.
type buffer struct {
	data     []byte
	position int64         // of the first byte in data
	removed  int           // bytes before data that its array may still keep alive
	starts   []packetStart // of the packets with bytes in data, or empty if they are not tracked
	last     time.Time     // when the last packet was captured
}

// A packetStart is the place at which a packet begins in a buffer.
type packetStart struct {
	position int64     // below that of the buffer if the packet's first bytes have been removed
	at       time.Time // when the packet was captured
}

// minCopy is the number of removed bytes above which it pays to copy the rest.
const minCopy = 4 << 10

// cost returns the memory that b counts for in the budget, in bytes.
func (b *buffer) cost() int { return len(b.data) + len(b.starts)*startCost }

// add appends the bytes of a packet. If track is set, it remembers where the packet
// starts, and does so for all later packets until the buffer is empty.
func (b *buffer) add(packet []byte, at time.Time, track bool) {
	if track || len(b.starts) > 0 {
		b.starts = append(b.starts, packetStart{position: b.position + int64(len(b.data)), at: at})
	}
	b.data = append(b.data, packet...)
	b.last = at
}

// remove removes the first n bytes. Slices of them stay valid.
func (b *buffer) remove(n int) {
	b.data = b.data[n:]
	b.position += int64(n)
	b.removed += n
	if b.removed > max(len(b.data), minCopy) {
		b.data = bytes.Clone(b.data) // frees the removed bytes
		b.removed = 0
	}

	if len(b.data) == 0 {
		b.starts = nil
	}
	for len(b.starts) > 1 && b.starts[1].position <= b.position {
		b.starts = b.starts[1:]
	}
}

// capturedAt returns when the byte at the given offset was captured. If its packet is not
// tracked, it returns the time of the last packet.
func (b *buffer) capturedAt(offset int) time.Time {
	switch i, found := b.findStart(offset); {
	case found:
		return b.starts[i].at
	case i > 0:
		return b.starts[i-1].at
	}
	return b.last
}

// startsPacket reports whether a tracked packet begins at the given offset.
func (b *buffer) startsPacket(offset int) bool {
	_, found := b.findStart(offset)
	return found
}

// findStart returns the index of the packet that begins at the given offset, or of the
// next packet if none does.
func (b *buffer) findStart(offset int) (i int, found bool) {
	return slices.BinarySearchFunc(b.starts, b.position+int64(offset), func(p packetStart, position int64) int {
		return cmp.Compare(p.position, position)
	})
}
