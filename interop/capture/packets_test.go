package capture_test

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"fmt"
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
)

// tshark must read the capture files that kgen writes, and must find the same
// segments as kgen after all headers in the test data of internal/inspect/packet.
// This shows that the headers there are right. It also checks the checksums of
// the packets that kgen builds.
func TestHeaders(t *testing.T) {
	compareSegments(t, "headers.txt", packet.Append(nil, packet.Segment{
		From: netip.MustParseAddrPort("10.0.0.1:4000"),
		To:   netip.MustParseAddrPort("10.0.0.2:9092"),
		Seq:  7,
		Ack:  9,
		ACK:  true,
		Data: []byte("kgen"),
	}))
}

// tshark must find the segments of fragmented IP packets in the same packets as kgen.
func TestFragments(t *testing.T) { compareSegments(t, "fragments.txt", nil) }

// compareSegments compares the segments that kgen and tshark find in the packets of a
// file in internal/inspect/packet/testdata. Each line has the start of a packet, which
// is followed by more.
func compareSegments(t *testing.T, file string, more []byte) {
	t.Helper()
	needTshark(t)
	text, err := os.ReadFile(filepath.Join("..", "..", "internal", "inspect", "packet", "testdata", file))
	if err != nil {
		t.Fatal(err)
	}

	var content bytes.Buffer
	w := pcap.NewWriter(&content)
	var fragments packet.Fragments
	var want []string
	at := time.Date(2026, 1, 2, 3, 4, 5, 678, time.UTC)
	number := 0
	for line := range strings.Lines(string(text)) {
		parts := strings.Split(strings.TrimSpace(line), "|")
		if len(parts) != 3 {
			continue
		}
		link, err := strconv.Atoi(strings.TrimSpace(parts[1]))
		if err != nil {
			t.Fatal(err)
		}
		data, err := hex.DecodeString(strings.ReplaceAll(parts[2], " ", ""))
		if err != nil {
			t.Fatal(err)
		}

		p := pcap.Packet{Link: pcap.LinkType(link), Time: at, Data: append(data, more...), Order: binary.LittleEndian}
		p.Size = len(p.Data)
		w.Write(p)
		number++

		if s, result := packet.Decode(p, &fragments); result == packet.TCP {
			want = append(want, fmt.Sprintf("%d 1767323045.000000678 %v %d %d %d %x 1",
				number, s.From.Addr(), s.From.Port(), s.Seq, s.Ack, s.Data))
		}
	}

	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "packets.pcapng")
	if err := os.WriteFile(path, content.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}

	found := tshark(t, path, "-Y", "tcp", "-o", "tcp.check_checksum:TRUE",
		"-T", "fields", "-E", "occurrence=l", "-E", "separator=/s",
		"-e", "frame.number", "-e", "frame.time_epoch", "-e", "ip.src", "-e", "tcp.srcport",
		"-e", "tcp.seq_raw", "-e", "tcp.ack_raw", "-e", "tcp.payload", "-e", "tcp.checksum.status")

	if d := cmp.Diff(want, strings.Split(strings.TrimSpace(found), "\n")); d != "" || len(want) == 0 {
		t.Errorf("segments in the packets of %s (-kgen +tshark):\n%s", file, d)
	}
}
