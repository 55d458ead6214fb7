package packet_test

import (
	"encoding/binary"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/packet"
	"github.com/kgen-go/kgen/internal/inspect/pcap"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// fragment returns part 0, 1 or 2 of an IPv4 packet with a 24-byte payload.
func fragment(whole []byte, id, part int) pcap.Packet {
	data := slices.Concat(whole[:20], whole[20+8*part:][:8])
	binary.BigEndian.PutUint16(data[2:], 28)
	binary.BigEndian.PutUint16(data[4:], uint16(id))
	binary.BigEndian.PutUint16(data[6:], []uint16{0x2000, 0x2001, 0x0002}[part])
	return pcap.Packet{Link: pcap.RawIP, Data: data, Size: len(data)}
}

func TestInterleavedFragmentsLoseOnlyTheExcess(t *testing.T) {
	whole := hextest.Bytes(t, inner)
	for _, packets := range []int{64, 65, 200} {
		var fragments packet.Fragments
		complete := 0
		for part := range 3 {
			for id := range packets {
				if s, _ := packet.Decode(fragment(whole, id, part), &fragments); string(s.Data) == "kgen" {
					complete++
				}
			}
		}

		if lost := 3 * (packets - 64); complete != 64 || fragments.Unused != lost {
			t.Errorf("%d packets: %d complete, %d fragments lost, want 64 and %d",
				packets, complete, fragments.Unused, lost)
		}
	}
}

func TestReusedFragmentID(t *testing.T) {
	whole := hextest.Bytes(t, inner)
	var fragments packet.Fragments
	for _, seq := range []uint32{7, 11} {
		binary.BigEndian.PutUint32(whole[24:], seq)
		var got packet.Segment
		for part := range 3 {
			got, _ = packet.Decode(fragment(whole, 1, part), &fragments)
		}
		if got.Seq != seq {
			t.Errorf("got %+v, want sequence number %d", got, seq)
		}
	}
}

func TestLoneFragmentsReuseBuffers(t *testing.T) {
	const n = 20_000
	whole := hextest.Bytes(t, inner)
	var fragments packet.Fragments
	allocated := alloc.Bytes(func() {
		for id := range n {
			packet.Decode(fragment(whole, id, 1), &fragments)
		}
	})

	if allocated > 32<<20 || fragments.Unused != n {
		t.Errorf("allocated %d bytes and lost %d fragments, want under 32 MiB and %d", allocated, fragments.Unused, n)
	}
}
