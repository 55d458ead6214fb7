package packet

import (
	"encoding/binary"
	"math/bits"

	"github.com/kgen-go/kgen/internal/inspect/pcap"
)

// A Guess is the most plausible reading of a packet of unknown link type.
type Guess struct {
	Result  Result
	Payload []byte // of the TCP segment
	// Declared is the size of the outermost IP packet according to its header.
	// Captured is the number of bytes from the start of that header, or 0 if
	// there is none.
	Declared, Captured int
}

// Certain reports whether the data is exactly one TCP packet. Other data is
// very unlikely to have both valid headers and a matching length.
func (g Guess) Certain() bool { return g.Result == TCP && g.Declared == g.Captured }

// plausibility ranks the readings of one packet.
func (g Guess) plausibility() int {
	switch {
	case g.Certain():
		return 3
	case g.Result == TCP:
		return 2
	case g.Captured > 0:
		return 1
	}
	return 0
}

// Sniff decodes a packet whose link type is unknown, such as a pasted one, by
// trying the common link types. The payload aliases data.
func Sniff(data []byte) Guess {
	links := []pcap.LinkType{pcap.Ethernet, pcap.RawIP, linuxSLL, linuxSLL2}
	if hasLoopbackHeader(data) {
		links = append(links, bsdLoopback)
	}

	var best Guess
	for _, link := range links {
		d := decoder{fragments: new(Fragments)}
		d.run(linkLayer(link), data)
		guess := Guess{Result: d.result, Payload: d.segment.Data, Declared: d.declared, Captured: d.captured}
		if guess.plausibility() > best.plausibility() {
			best = guess
		}
	}
	return best
}

// hasLoopbackHeader reports whether data starts with an IP address family in
// either byte order. This tells the header from the size of a Kafka frame.
func hasLoopbackHeader(data []byte) bool {
	if len(data) < 4 {
		return false
	}
	family := binary.BigEndian.Uint32(data)
	switch min(family, bits.ReverseBytes32(family)) {
	case 2, 24, 28, 30: // AF_INET, and AF_INET6 on OpenBSD, FreeBSD and macOS
		return true
	}
	return false
}
