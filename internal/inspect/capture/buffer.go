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
	last     time.Time     // when the packet that was added last was captured
	latest   time.Time     // the latest time of the packets in data; after a retransmission, not that of the last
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
	if len(b.data) == 0 || at.After(b.latest) {
		b.latest = at
	}
	b.data = append(b.data, packet...)
	b.last = at
}

// remove removes the first n bytes. Slices of them stay valid.
func (b *buffer) remove(n int) {
	b.data = b.data[n:]
	b.position += int64(n)
	b.removed += n
	b.latest = b.last // a frame is removed as soon as it is complete, so the rest is from the last packet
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

// completeAt returns when the first n bytes had all been captured, which is the latest time of their packets.
func (b *buffer) completeAt(n int) time.Time {
	count, _ := b.findStart(n)
	if count == 0 { // they are not tracked
		return b.latest
	}
	byTime := func(p, q packetStart) int { return p.at.Compare(q.at) }
	return slices.MaxFunc(b.starts[:count], byTime).at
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
