package capture

import (
	"bytes"
	"slices"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/packet"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

const (
	// maxWindow is the largest TCP window.
	maxWindow = 1 << 30
	// lateWindow is the sequence distance within which a segment still belongs
	// to a closed connection rather than to its successor.
	lateWindow = 1 << 20
	// maxLatePackets is how many packets to wait for data that has been
	// acknowledged but not captured.
	maxLatePackets = 8
	// maxWaiting and maxSegments limit out-of-order data. Beyond them, the gap
	// counts as lost.
	maxWaiting  = 8 << 20
	maxSegments = 1 << 14
)

// tcpConnection sorts the segments of both directions and passes their data to
// the conversation.
type tcpConnection struct {
	*conversation
	key        connectionKey
	number     int       // in the order of creation
	lastPacket int       // value of packets.number
	streams    [2]stream // the sender of the first packet comes first
	packets    int
	ended      bool // by a reset, or because both streams ended
	listed     bool // in packets.ended
}

// stream is one direction of a connection.
type stream struct {
	known    bool   // next is known
	guessed  bool   // first is only an acknowledged number, so it may be too high
	syn      bool   // the capture has the SYN
	first    uint32 // first known sequence number
	next     uint32 // sequence number of the next byte
	acked    uint32 // the receiver has acknowledged all bytes before it
	hasAck   bool
	waiting  []segment // sorted segments after a gap
	bytes    int       // size of waiting
	gapSince int       // value of tcpConnection.packets when the gap was found
	end      uint32    // sequence number after the last byte
	hasEnd   bool
	position int64 // distance from first to next, without wraparound
	stray    int64 // bytes skipped because they precede first or are far from next
}

// segment is data that waits for earlier segments.
type segment struct {
	seq  uint32
	data []byte
	at   time.Time
}

// distance returns a - b for sequence numbers, which wrap around.
func distance(a, b uint32) int { return int(int32(a - b)) }

// isNewConnection reports whether a segment belongs to a later connection
// between the same ports.
func (c *tcpConnection) isNewConnection(from int, tcp *packet.Segment) bool {
	s := &c.streams[from]
	switch {
	case !s.known:
		return false
	case tcp.SYN:
		return tcp.Seq+1 != s.first && !s.startsBefore(tcp.Seq+1)
	case tcp.RST || len(tcp.Data) == 0:
		return false
	}

	d := distance(tcp.Seq, s.next)
	if d < 0 {
		d = -d
	}
	if c.ended && d > lateWindow {
		return true // too far away for a late segment of the closed connection
	}
	return !s.syn && d > maxWindow
}

// addSegment adds a segment that was sent by the given end.
func (c *tcpConnection) addSegment(from int, tcp *packet.Segment, at time.Time) {
	c.packets++
	s, opposite := &c.streams[from], &c.streams[1-from]

	// Learn where each stream begins, and who opened the connection.
	seq := tcp.Seq
	if tcp.SYN {
		seq++
		if !s.known || s.startsBefore(seq) {
			s.begin(seq)
			c.sides[from].fromStart = true
		}
		s.syn = true
		c.opener = &c.sides[from]
		if tcp.ACK {
			c.opener = &c.sides[1-from]
		}
		if tcp.ACK && !opposite.known {
			opposite.begin(tcp.Ack) // the SYN of the other end is missing
			c.sides[1-from].fromStart = true
		}
	}

	if tcp.ACK && s.syn && !opposite.known {
		opposite.begin(tcp.Ack) // its SYN is missing, and perhaps its first bytes
		opposite.guessed = true
	}
	if tcp.ACK && (!opposite.hasAck || distance(tcp.Ack, opposite.acked) > 0) {
		opposite.acked, opposite.hasAck = tcp.Ack, true
	}

	if len(tcp.Data) > 0 && !tcp.RST {
		if !s.known || s.startsBefore(seq) {
			s.begin(seq)
		}
		c.addData(from, seq, tcp.Data, at)
	}

	if tcp.FIN {
		s.end, s.hasEnd = seq+uint32(len(tcp.Data)), true
	}
	if bothFinished := s.hasEnd && opposite.hasEnd; tcp.RST || bothFinished {
		c.ended = true
	}

	for i := range c.streams {
		c.skipLost(i)
	}
}

func (s *stream) begin(seq uint32) { s.known, s.first, s.next = true, seq, seq }

func (s *stream) advance(n int) {
	s.next += uint32(n)
	s.position += int64(n)
}

// startsBefore reports whether the start of the stream was guessed too high and
// seq is its real start. It returns false if data was already delivered.
func (s *stream) startsBefore(seq uint32) bool {
	if !s.guessed || s.next != s.first {
		return false
	}
	d := distance(s.first, seq)
	return 0 < d && d < lateWindow
}

// addData delivers the data of a segment, or stores it until the data before it
// arrives. It ignores data that was already delivered.
func (c *tcpConnection) addData(from int, seq uint32, data []byte, at time.Time) {
	s := &c.streams[from]
	d := distance(seq, s.next)
	isKeepAlive := len(data) == 1
	if beforeFirst := -int64(d) - s.position; beforeFirst > 0 && d >= -maxWindow && !isKeepAlive {
		s.stray += min(beforeFirst, int64(len(data)))
	}

	switch {
	case d > maxWindow || d < -maxWindow:
		s.stray += int64(len(data))
		return
	case d > 0:
		if len(s.waiting) == 0 {
			s.gapSince = c.packets
		}
		i, _ := slices.BinarySearchFunc(s.waiting, seq, func(w segment, seq uint32) int { return distance(w.seq, seq) })
		s.waiting = slices.Insert(s.waiting, i, segment{seq, bytes.Clone(data), at})
		s.bytes += len(data)
		c.addHeld(len(data) + segmentCost)
		return
	case d < 0 && -d >= len(data):
		return
	}

	data = data[-d:]
	s.advance(len(data))
	c.receive(&c.sides[from], data, at)
	c.deliver(from)
}

// deliver consumes the waiting segments up to the next gap.
func (c *tcpConnection) deliver(from int) {
	s := &c.streams[from]
	n := 0
	for ; n < len(s.waiting); n++ {
		w := s.waiting[n]
		d := distance(w.seq, s.next)
		if d > 0 {
			s.gapSince = c.packets
			break
		}

		s.bytes -= len(w.data)
		c.addHeld(-len(w.data) - segmentCost)
		if -d < len(w.data) {
			s.advance(len(w.data) + d)
			c.receive(&c.sides[from], w.data[-d:], w.at)
		}
	}

	clear(s.waiting[:n])
	s.waiting = s.waiting[n:] // there may be too many to move them
}

// skipLost skips a gap if its data is lost: because the receiver acknowledged
// it some time ago, or because too much data waits for it.
func (c *tcpConnection) skipLost(from int) {
	s := &c.streams[from]
	for len(s.waiting) > 0 {
		received := s.hasAck && distance(s.acked, s.waiting[0].seq) >= 0
		overdue := received && c.packets-s.gapSince >= maxLatePackets
		full := s.bytes > maxWaiting || len(s.waiting) > maxSegments
		if !overdue && !full {
			return
		}
		c.skipTo(from, s.waiting[0].seq, s.waiting[0].at)
	}
}

// skipTo records all bytes before seq as missing and continues there.
func (c *tcpConnection) skipTo(from int, seq uint32, at time.Time) {
	s := &c.streams[from]
	lost := distance(seq, s.next)
	s.advance(lost)
	c.lose(&c.sides[from], lost, at)
	c.deliver(from)
}

// flush delivers all waiting data and skips the gaps.
func (c *tcpConnection) flush() {
	for i := range c.streams {
		s := &c.streams[i]
		for len(s.waiting) > 0 {
			c.skipTo(i, s.waiting[0].seq, s.waiting[0].at)
		}
	}
}

// finish ends the connection. It delivers the waiting data and records what is
// missing at the end.
func (c *tcpConnection) finish() {
	c.flush()

	for i := range c.streams {
		s := &c.streams[i]
		if lost := s.missingEnd(); lost > 0 {
			c.lose(&c.sides[i], lost, time.Time{})
			c.sides[i].endsInGap = true
		}
		if s.stray > 0 {
			c.out.note("%s: %s skipped: sequence numbers out of range",
				c.name(&c.sides[i]), phrase.Count(s.stray, "byte"))
		}
	}

	c.conversation.finish()
}

// missingEnd returns the number of bytes missing at the end of the stream,
// which its last packet or the receiver's acknowledgement shows.
func (s *stream) missingEnd() int {
	if !s.known {
		return 0
	}
	if s.hasEnd {
		return min(max(distance(s.end, s.next), 0), maxWindow)
	}
	// A difference of 1 may be the FIN, which counts as a byte.
	if lost := distance(s.acked, s.next); s.hasAck && lost > 1 && lost < maxWindow {
		return lost
	}
	return 0
}
