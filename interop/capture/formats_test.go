package capture_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/pcap"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// packetsOf returns a line for each packet of a capture: the time, the size and
// the captured size.
func packetsOf(t *testing.T, src []byte) (lines []string) {
	t.Helper()
	r, err := pcap.NewReader(bytes.NewReader(src))
	if err != nil {
		t.Fatal(err)
	}

	for {
		p, err := r.Next()
		if errors.Is(err, io.EOF) {
			return lines
		}
		if err != nil {
			t.Fatal(err)
		}

		at := ""
		if !p.Time.IsZero() {
			at = fmt.Sprintf("%d.%09d", p.Time.Unix(), p.Time.Nanosecond())
		}
		lines = append(lines, fmt.Sprintf("%s %d %d", at, p.Size, len(p.Data)))
	}
}

// tsharkPackets returns the same lines with tshark.
func tsharkPackets(t *testing.T, path string) []string {
	t.Helper()
	out := tshark(t, path, "-T", "fields", "-E", "separator=/s",
		"-e", "frame.time_epoch", "-e", "frame.len", "-e", "frame.cap_len")
	return strings.Split(strings.TrimRight(out, "\n"), "\n")
}

// kgen must read the same packets as tshark from the test data of
// internal/inspect/pcap.
func TestFormats(t *testing.T) {
	needTshark(t)
	files, err := filepath.Glob(filepath.Join("..", "..", "internal", "inspect", "pcap", "testdata", "*.hex"))
	if err != nil || len(files) < 5 {
		t.Fatalf("found the files %q, %v", files, err)
	}

	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		var src []byte
		for line := range strings.Lines(string(text)) {
			if !strings.HasPrefix(line, "#") {
				src = append(src, hextest.Bytes(t, line)...)
			}
		}

		path := filepath.Join(t.TempDir(), "capture")
		if err := os.WriteFile(path, src, 0o644); err != nil {
			t.Fatal(err)
		}

		if d := cmp.Diff(tsharkPackets(t, path), packetsOf(t, src)); d != "" {
			t.Errorf("%s (-tshark +kgen):\n%s", filepath.Base(name), d)
		}
	}
}

// kgen must read a capture in all forms of pcap and pcapng that Wireshark's
// editcap writes.
func TestEditcap(t *testing.T) {
	if _, err := exec.LookPath("editcap"); err != nil {
		t.Skip("needs editcap")
	}

	original := filepath.Join("testdata", "kafka-4.4.0-port-41649.pcap")
	src, err := os.ReadFile(original)
	if err != nil {
		t.Fatal(err)
	}
	want := packetsOf(t, src)

	for _, format := range []string{"pcap", "nsecpcap", "modpcap", "pcapng"} {
		path := filepath.Join(t.TempDir(), "capture")
		if out, err := exec.Command("editcap", "-F", format, original, path).CombinedOutput(); err != nil {
			t.Fatalf("editcap -F %s: %v\n%s", format, err, out)
		}

		src, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if d := cmp.Diff(want, packetsOf(t, src)); d != "" {
			t.Errorf("%s (-original +%[1]s):\n%s", format, d)
		}
	}
}
