package packet_test

import (
	"bytes"
	"encoding/binary"
	"net/netip"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/packet"
	"github.com/kgen-go/kgen/internal/inspect/pcap"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// inner is an IPv4 packet of 44 bytes: from 10.0.0.1:4000 to 10.0.0.2:9092, with
// the sequence number 7, the flags PSH and ACK, and the data "kgen".
const inner = "4500002c 00000000 40060000 0a000001 0a000002 0fa02384 00000007 00000009 5018ffff 00000000 6b67656e"

func segment() packet.Segment {
	return packet.Segment{
		From: netip.MustParseAddrPort("10.0.0.1:4000"),
		To:   netip.MustParseAddrPort("10.0.0.2:9092"),
		Seq:  7,
		Ack:  9,
		ACK:  true,
		Data: []byte("kgen"),
	}
}

// packets calls f for each line of a file in testdata, with its first column and the
// packet. The packet is the last column, followed by more.
func packets(t testing.TB, file, more string, f func(name string, p pcap.Packet)) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", file))
	if err != nil {
		t.Fatal(err)
	}

	for line := range strings.Lines(string(text)) {
		parts := strings.Split(strings.TrimSpace(line), "|")
		if len(parts) != 3 {
			continue
		}

		link, err := strconv.Atoi(strings.TrimSpace(parts[1]))
		if err != nil {
			t.Fatal(err)
		}
		data := hextest.Bytes(t, parts[2]+more)
		f(strings.TrimSpace(parts[0]), pcap.Packet{
			Link:  pcap.LinkType(link),
			Data:  data,
			Size:  len(data),
			Order: binary.LittleEndian,
		})
	}
}

// headers calls f for each line of testdata/headers.txt, with the headers and
// the inner packet.
func headers(t testing.TB, f func(name string, p pcap.Packet)) { packets(t, "headers.txt", inner, f) }

var compareAddresses = cmp.Comparer(func(a, b netip.AddrPort) bool { return a == b })

// TestHeaders: the segment must be found after all headers, also if Ethernet
// padding follows it. A packet that ends within its headers has no segment.
func TestHeaders(t *testing.T) {
	headers(t, func(name string, p pcap.Packet) {
		whole := p.Data
		p.Data = append(bytes.Clone(whole), 0, 0, 0, 0)
		got, result := packet.Decode(p, &packet.Fragments{})
		if d := cmp.Diff(segment(), got, compareAddresses); d != "" || result != packet.TCP {
			t.Errorf("%s: result %d, -want +got:\n%s", name, result, d)
		}

		for size := range len(whole) - 24 { // up to the header of TCP
			p.Data = whole[:size]
			if got, result := packet.Decode(p, &packet.Fragments{}); result == packet.TCP {
				t.Errorf("%s: got %v from %d bytes", name, got, size)
			}
		}
	})
}

func TestOthers(t *testing.T) {
	tests := []struct {
		name   string
		link   pcap.LinkType
		packet string
		want   packet.Result
	}{
		{"first fragment", 101, strings.Replace(inner, "00000000", "00002000", 1), packet.Fragment},
		{"last fragment", 101, strings.Replace(inner, "00000000", "00000010", 1), packet.Fragment},
		{"fragment beyond the largest packet", 101, strings.Replace(inner, "00000000", "00001fff", 1), packet.Fragment},
		{"IPv6 fragment", 101,
			"60000000 0010 2c 40 " + strings.Repeat("00", 32) + "06 00 0001 00000001 0000000000000000", packet.Fragment},
		{"UDP", 101, "4500 001c 0000 0000 40 11 0000 c0a80001 c0a80002 c350 0035 0008 0000", packet.NotTCP},
		{"size unknown, because the network card splits the packet", 101,
			strings.Replace(inner, "4500002c", "45000000", 1), packet.TCP},
		// tshark does not know Generic UDP Encapsulation.
		{"GUE", 101,
			"4500 004c 0000 0000 40 11 0000 c0a80001 c0a80002 c350 17c0 0038 0000 00 04 0000" + inner, packet.TCP},
		{"GUE with a field", 101,
			"4500 0050 0000 0000 40 11 0000 c0a80001 c0a80002 c350 17c0 003c 0000 01 04 0000 00000000" + inner,
			packet.TCP},
		{"GUE without a header", 101,
			"4500 0048 0000 0000 40 11 0000 c0a80001 c0a80002 c350 17c0 0034 0000" + inner, packet.TCP},
		{"GUE control message", 101,
			"4500 004c 0000 0000 40 11 0000 c0a80001 c0a80002 c350 17c0 0038 0000 20 04 0000" + inner, packet.NotTCP},
		{"ERSPAN III without Ethernet", 101,
			"4500 0050 0000 0000 40 2f 0000 c0a80001 c0a80002 0000 22eb 2001 0001 00000000 0000 0800" + inner,
			packet.TCP},
		{"ARP", 1, "000000000000 000000000000 0806" + strings.Repeat("00", 28), packet.NotTCP},
		{"encrypted wireless", 105,
			"0841 0000 000000000000 000000000000 000000000000 0000 aaaa03 000000 0800" + inner, packet.NotTCP},
		{"unknown link type", 300, inner, packet.UnknownLink},
		{"no data", 101, "", packet.NotTCP},
	}

	for _, test := range tests {
		data := hextest.Bytes(t, test.packet)
		p := pcap.Packet{Link: test.link, Data: data, Size: len(data), Order: binary.LittleEndian}
		got, result := packet.Decode(p, &packet.Fragments{})
		if result != test.want || (result == packet.TCP && !cmp.Equal(got, segment(), compareAddresses)) {
			t.Errorf("%s: got result %d, want %d, with %v", test.name, result, test.want, got)
		}
	}
}

// TestAppend: the built packet must be the one in the test data, apart from the
// checksums. tshark accepts these.
func TestAppend(t *testing.T) {
	want := strings.NewReplacer("40060000", "400666ca", "5018ffff 00000000", "5018ffff 97bc0000").Replace(inner)
	if d := cmp.Diff(hextest.Bytes(t, want), packet.Append(nil, segment())); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}

	v6 := segment()
	v6.From, v6.To = netip.MustParseAddrPort("[fd00::1]:1"), netip.MustParseAddrPort("[fd00::2]:9092")
	v6.ACK = false
	v6.SYN, v6.Data = true, []byte{}
	data := packet.Append(nil, v6)
	got, result := packet.Decode(pcap.Packet{Link: pcap.RawIP, Data: data}, &packet.Fragments{})
	if d := cmp.Diff(v6, got, compareAddresses); d != "" || result != packet.TCP {
		t.Errorf("IPv6: result %d, -want +got:\n%s", result, d)
	}
}

// TestFragments: the segment must be found with the last missing fragment of its IP
// packet. interop/capture compares the same packets with tshark.
func TestFragments(t *testing.T) {
	var fragments packet.Fragments
	number := 0
	packets(t, "fragments.txt", "", func(want string, p pcap.Packet) {
		number++
		got, result := packet.Decode(p, &fragments)
		switch {
		case want == "fragment" && result != packet.Fragment:
			t.Errorf("packet %d: got result %d with %v, want a fragment", number, result, got)
		case want == "segment":
			if d := cmp.Diff(segment(), got, compareAddresses); d != "" || result != packet.TCP {
				t.Errorf("packet %d: result %d, -want +got:\n%s", number, result, d)
			}
		}
	})

	if fragments.Unused != 2 {
		t.Errorf("%d fragments are unused, want the two of other packets", fragments.Unused)
	}
}

// TestIncomplete: fragments must not be combined if the capture has only the start of
// one, if much time is between them, or if there were many others since.
func TestIncomplete(t *testing.T) {
	first := hextest.Bytes(t, "45000024 00012000 40060000 0a000001 0a000002 0fa0238400000007000000095018ffff")
	last := hextest.Bytes(t, "4500001c 00010002 40060000 0a000001 0a000002 97bc00006b67656e")
	decode := func(fragments *packet.Fragments, data []byte, after time.Duration) packet.Result {
		_, result := packet.Decode(pcap.Packet{
			Link: pcap.RawIP,
			Time: time.Unix(0, 0).Add(after),
			Data: data,
			Size: len(data),
		}, fragments)
		return result
	}

	for _, test := range []struct {
		name     string
		captured int // bytes of the first fragment
		pause    time.Duration
		others   int // fragments of other packets in between
		want     packet.Result
	}{
		{"complete", len(first), 29 * time.Second, 63, packet.TCP},
		{"start of a fragment", len(first) - 1, 0, 0, packet.Fragment},
		{"late", len(first), 30 * time.Second, 0, packet.Fragment},
		{"many others", len(first), 0, 64, packet.Fragment},
	} {
		var fragments packet.Fragments
		decode(&fragments, first[:test.captured], 0)
		for i := range test.others {
			other := bytes.Clone(first)
			other[4] = byte(1 + i)
			decode(&fragments, other, 0)
		}

		if got := decode(&fragments, last, test.pause); got != test.want {
			t.Errorf("%s: got result %d, want %d", test.name, got, test.want)
		}
	}
}

// FuzzFragments: Decode must return for any sequence of fragments. Each byte of
// order selects a packet in testdata/fragments.txt. The byte at the given position
// in each packet is replaced by value.
func FuzzFragments(f *testing.F) {
	var list []pcap.Packet
	packets(f, "fragments.txt", "", func(_ string, p pcap.Packet) { list = append(list, p) })
	f.Add([]byte{0, 1, 2}, uint16(0), byte(0x45))
	f.Add([]byte{12, 13, 0, 2, 1}, uint16(6), byte(0x3f))

	f.Fuzz(func(t *testing.T, order []byte, at uint16, value byte) {
		var fragments packet.Fragments
		for _, i := range order {
			p := list[int(i)%len(list)]
			p.Data = bytes.Clone(p.Data)
			p.Data[int(at)%len(p.Data)] = value
			if s, result := packet.Decode(p, &fragments); result != packet.TCP && s.Data != nil {
				t.Errorf("got result %d with %d bytes", result, len(s.Data))
			}
		}

		if fragments.Unused < 0 || fragments.Unused > len(order) {
			t.Errorf("%d of %d fragments are unused", fragments.Unused, len(order))
		}
	})
}

// FuzzDecode: Decode must return for all data, and the segment must be a part of
// the packet.
func FuzzDecode(f *testing.F) {
	headers(f, func(_ string, p pcap.Packet) { f.Add(uint16(p.Link), p.Data) })
	f.Fuzz(func(t *testing.T, link uint16, data []byte) {
		if guess := packet.Sniff(data); !bytes.Contains(data, guess.Payload) {
			t.Errorf("Sniff returned the payload %x, which is not in the packet", guess.Payload)
		}

		s, result := packet.Decode(pcap.Packet{
			Link:  pcap.LinkType(link),
			Data:  data,
			Size:  len(data),
			Order: binary.BigEndian,
		}, &packet.Fragments{})
		if len(s.Data) > len(data) || (result != packet.TCP && s.Data != nil) {
			t.Errorf("got result %d with %d bytes", result, len(s.Data))
		}
	})
}
