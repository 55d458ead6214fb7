package pcap_test

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/pcap"
	"github.com/kgen-go/kgen/internal/testing/compresstest"
)

// file returns the bytes of a file in testdata, which has hexadecimal digits and
// comments. tshark reads these files too, see interop/capture.
func file(t testing.TB, name string) []byte {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}

	var b []byte
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		part, err := hex.DecodeString(strings.Join(strings.Fields(line), ""))
		if err != nil {
			t.Fatal(err)
		}
		b = append(b, part...)
	}
	return b
}

// list returns a line for each packet, and one for an error.
func list(src []byte) []string {
	r, err := pcap.NewReader(bytes.NewReader(src))
	if err != nil {
		return []string{err.Error()}
	}

	var lines []string
	for {
		p, err := r.Next()
		if errors.Is(err, io.EOF) {
			return lines
		}
		if err != nil {
			return append(lines, err.Error())
		}

		at := "no time"
		if !p.Time.IsZero() {
			at = p.Time.UTC().Format("15:04:05.999999999")
		}
		lines = append(lines, fmt.Sprintf("%s link %d, %d of %d", at, p.Link, len(p.Data), p.Size))
	}
}

// The times that tshark prints for blocks.hex.
var blocks = []string{
	"03:04:05.123456 link 101, 20 of 20",
	"03:04:05 link 101, 20 of 20",
	"03:04:05.123 link 101, 20 of 20",
	"03:04:05.123456789 link 101, 20 of 20",
	"03:04:05 link 101, 20 of 20",
	"03:04:05.5 link 101, 20 of 20",
	"03:04:05.25 link 101, 20 of 20",
	"03:04:05.000007 link 101, 20 of 20",
	"03:04:06 link 101, 20 of 20",
	"no time link 101, 20 of 20",
	"03:04:07 link 101, 20 of 1500",
}

func TestFormats(t *testing.T) {
	for name, want := range map[string][]string{
		"blocks.hex":       append(blocks[:len(blocks):len(blocks)], blocks...),
		"microseconds.hex": {"03:04:05.123456 link 101, 20 of 20", "03:04:06.999999 link 101, 20 of 1500"},
		"nanoseconds.hex":  {"03:04:05.000123456 link 101, 20 of 20", "03:04:06.000999999 link 101, 20 of 1500"},
		"modified.hex":     {"03:04:05.123456 link 101, 20 of 20"},
		"version2.3.hex":   {"03:04:05.123456 link 101, 20 of 1500"},
	} {
		if d := cmp.Diff(want, list(file(t, name))); d != "" {
			t.Errorf("%s: -want +got:\n%s", name, d)
		}
	}
}

// TestVersions: sections of an unknown version must be skipped and counted.
func TestVersions(t *testing.T) {
	known := file(t, "blocks.hex")
	unknown := bytes.Clone(known[:len(known)/2]) // the first section
	unknown[12] = 2                              // major version
	if got := list(unknown); len(got) != 1 || got[0] != "unsupported pcapng version" {
		t.Errorf("an unknown version: got %q", got)
	}

	r, err := pcap.NewReader(bytes.NewReader(append(unknown, known...)))
	if err != nil || r.Skipped != 1 {
		t.Fatalf("skipped %d sections, %v", r.Skipped, err)
	}
	if p, err := r.Next(); err != nil || p.Time.UTC().Format("15:04:05.000000") != "03:04:05.123456" {
		t.Errorf("got %v, %v", p, err)
	}
}

// TestCorruptFiles: a file that claims too much or ends too early must return the
// packets before that place and an error.
func TestCorruptFiles(t *testing.T) {
	src := file(t, "microseconds.hex")
	first := list(src)[:1]
	large := bytes.Clone(src)
	copy(large[24+36+8:], "\xff\xff\xff\xff")

	for name, test := range map[string]struct {
		src  []byte
		want string
	}{
		"large":    {large, "packet of 4294967295 bytes exceeds the packet size limit of 16 MiB"},
		"cut":      {src[:len(src)-1], "unexpected EOF"},
		"cut head": {src[:24+36+3], "unexpected EOF"},
	} {
		if d := cmp.Diff(append(first[:1:1], test.want), list(test.src)); d != "" {
			t.Errorf("%s: -want +got:\n%s", name, d)
		}
	}

	for text, want := range map[string]string{
		"":                  "file too short",
		"abc":               "file too short",
		"text":              "unknown magic",
		"snoop\x00\x00\x00": "unsupported snoop",
	} {
		if got := list([]byte(text)); len(got) != 1 || !strings.HasPrefix(got[0], want) {
			t.Errorf("%q: got %q", text, got)
		}
	}
}

// TestBlocks reads a section with the given blocks. Corrupt ones must be reported.
func TestBlocks(t *testing.T) {
	const (
		section  = "0a0d0d0a 1c000000 4d3c2b1a 01000000 ffffffffffffffff 1c000000"
		link     = "01000000 14000000 65000000 00000000 14000000"
		enhanced = "06000000 24000000 00000000 00000000 00000000 04000000 09000000 61626364 24000000"
	)

	for _, test := range []struct{ name, blocks, want string }{
		{"zero time", section + link + enhanced, "00:00:00 link 101, 4 of 9"},
		{"picoseconds", section + "01000000 1c000000 65000000 00000000 09000100 0c000000 1c000000" +
			"06000000 24000000 00000000 90000000 15d35028 04000000 09000000 61626364 24000000",
			"00:00:00.619151676 link 101, 4 of 9"},
		{"limited simple packet",
			section + "01000000 14000000 65000000 04000000 14000000 03000000 18000000 09000000 6162636465666768 18000000",
			"no time link 101, 4 of 9"},
		{"byte order", strings.Replace(section, "4d3c2b1a", "4d3c2b1b", 1), "invalid byte order in a section header"},
		{"short block", section + "06000000 08000000 08000000", "invalid block length 8"},
		{"large block", section + "06000000 00000002 00000000",
			"block of 33554432 bytes exceeds the packet size limit of 16 MiB"},
		{"length swallows a packet", section + link + strings.Replace(enhanced, "24", "48", 1) + enhanced,
			"block length is 72 in the header but 36 in the trailer"},
		{"length of a skipped block swallows a packet", section + link + "05000000 30000000 0c000000" + enhanced,
			"block length is 48 in the header but 36 in the trailer"},
		{"too many interfaces", section + strings.Repeat(link, 65537), "section exceeds the limit of 65536 interfaces"},
		{"cut block", section + "06000000 24000000 0000", "unexpected EOF"},
		{"short interface", section + "01000000 10000000 65000000 10000000", "invalid interface description"},
		{"short packet", section + link + "06000000 10000000 00000000 10000000", "truncated packet header"},
		{"no interface", section + enhanced, "a packet belongs to interface 0, which is not described"},
		{"large packet", section + link + strings.Replace(enhanced, "04000000 09", "05000000 09", 1),
			"a packet claims to have 5 bytes, but its block has 4"},
	} {
		src, err := hex.DecodeString(strings.ReplaceAll(test.blocks, " ", ""))
		if err != nil {
			t.Fatal(err)
		}
		if got := list(src); len(got) != 1 || got[0] != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestPacketSizeLimit(t *testing.T) {
	data := make([]byte, 16<<20+1)
	var out bytes.Buffer
	w := pcap.NewWriter(&out)
	for _, data := range [][]byte{data[1:], data} {
		w.Write(pcap.Packet{Link: pcap.RawIP, Time: time.Unix(0, 0), Data: data, Size: len(data)})
	}
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}

	want := []string{
		"00:00:00 link 101, 16777216 of 16777216",
		"packet of 16777217 bytes exceeds the packet size limit of 16 MiB",
	}
	if d := cmp.Diff(want, list(out.Bytes())); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

func TestIsCapture(t *testing.T) {
	for head, want := range map[string]bool{
		"\xa1\xb2\xc3\xd4":     true,
		"\x4d\x3c\xb2\xa1":     true,
		"\x0a\x0d\x0d\x0a":     true,
		"snoop\x00\x00\x00":    true,
		"GMBU\x00\x02\x01\x00": true,
		"snoopy==":             false,
		"GMBU":                 false,
		"abc":                  false,
		"":                     false,
		"\x1f\x8b":             false,
	} {
		if got := pcap.IsCapture([]byte(head)); got != want {
			t.Errorf("%q: got %v, want %v", head, got, want)
		}
	}
}

// TestWriter: the reader must return what was written, for several link types.
func TestWriter(t *testing.T) {
	var out bytes.Buffer
	w := pcap.NewWriter(&out)
	at := time.Date(2026, 1, 2, 3, 4, 5, 6, time.UTC)
	for i, link := range []pcap.LinkType{pcap.RawIP, pcap.Ethernet, pcap.RawIP} {
		w.Write(pcap.Packet{Link: link, Time: at, Data: make([]byte, 5+i), Size: 9})
	}
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}

	want := []string{
		"03:04:05.000000006 link 101, 5 of 9",
		"03:04:05.000000006 link 1, 6 of 9",
		"03:04:05.000000006 link 101, 7 of 9",
	}
	if d := cmp.Diff(want, list(out.Bytes())); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// FuzzReader: the reader must end for all data, with packets that fit into it unless it is compressed.
func FuzzReader(f *testing.F) {
	for _, name := range []string{
		"blocks.hex",
		"microseconds.hex",
		"nanoseconds.hex",
		"modified.hex",
		"version2.3.hex",
	} {
		f.Add(file(f, name))
	}
	for _, malformed := range compresstest.MalformedFrames {
		f.Add(malformed.Frame)
	}

	f.Fuzz(func(t *testing.T, src []byte) {
		mayBeCompressed := slices.ContainsFunc([]string{"\x1f\x8b", "\x28\xb5", "\x04\x22"}, func(magic string) bool {
			return bytes.Contains(src, []byte(magic))
		})

		r, err := pcap.NewReader(bytes.NewReader(src))
		for err == nil {
			var p pcap.Packet
			if p, err = r.Next(); len(p.Data) > len(src) && !mayBeCompressed {
				t.Errorf("got a packet of %d bytes from %d", len(p.Data), len(src))
			}
		}
	})
}
