package main

import (
	"bytes"
	"encoding/hex"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/packet"
	"github.com/kgen-go/kgen/internal/inspect/pcap"
	"github.com/kgen-go/kgen/kwire/records"
)

// runHere runs the tool within the test and returns its output and exit code.
func runHere(args ...string) (stdout, stderr string, code int) {
	var out, err strings.Builder
	code = run(args, strings.NewReader(""), &out, &err)
	return out.String(), err.String(), code
}

// offsetsSegment writes a log segment of __consumer_offsets with a committed offset,
// its removal, and a record that does not belong to that topic.
func offsetsSegment(t *testing.T) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "__consumer_offsets-7")
	if err := os.Mkdir(dir, 0o755); err != nil {
		t.Fatal(err)
	}

	b, err := records.NewBuilder(nil, &records.BuilderOptions{Codec: records.Gzip, BaseOffset: 40})
	if err != nil {
		t.Fatal(err)
	}
	key := "\x00\x01\x00\x01g\x00\x01t\x00\x00\x00\x03"
	value := "\x00\x01\x00\x00\x00\x00\x00\x00\x00\x05\x00\x01m" +
		"\x00\x00\x00\x00\x00\x00\x00\x01\x00\x00\x00\x00\x00\x00\x00\x02"
	for _, rec := range []records.Record{
		{Timestamp: 1_700_000_000_000, Key: []byte(key), Value: []byte(value)},
		{Timestamp: 1_700_000_000_001, Key: []byte(key)},
		{
			Timestamp: 1_700_000_000_002,
			Key:       []byte("\xff\xff?"),
			Value:     []byte("text"),
			Headers:   []records.Header{{Key: "h", Value: []byte{1}}},
		},
	} {
		if err := b.Append(rec); err != nil {
			t.Fatal(err)
		}
	}
	segment, err := b.Finish()
	if err != nil {
		t.Fatal(err)
	}

	path := filepath.Join(dir, "00000000000000000040.log")
	if err := os.WriteFile(path, segment, 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestDecodeLog(t *testing.T) {
	path := offsetsSegment(t)

	stdout, stderr, code := runHere("decode", "-log", path)
	if code != 0 || stderr != "" {
		t.Errorf("exits with %d: %s", code, stderr)
	}

	_, got, _ := strings.Cut(stdout, "\n") // the batch's size depends on the compressor
	want := `  #40 2023-11-14T22:13:20.000Z key OffsetCommitKey v0 {"group":"g","topic":"t","partition":3} value OffsetCommitValue v1 {"offset":5,"metadata":"m","commitTimestamp":1,"expireTimestamp":2}
  #41 2023-11-14T22:13:20.001Z key OffsetCommitKey v0 {"group":"g","topic":"t","partition":3} value null
  #42 2023-11-14T22:13:20.002Z key 0xffff3f (not decoded: unknown record type -1) value "text" h=0x01
`
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
	if !strings.HasPrefix(stdout, "batch at 0: offsets 40-42, magic 2, ") || !strings.Contains(stdout, "3 records, gzip\n") {
		t.Errorf("unexpected line for the batch: %s", stdout)
	}

	trees, _, code := runHere("decode", "-log", path, "-v")
	if code != 0 || !strings.Contains(trees, `group string = "g" (int16 len=1)`) || !strings.Contains(trees, "RecordBatch[0] v2") {
		t.Errorf("with -v it exits with %d and prints:\n%s", code, trees)
	}

	// The records of other topics must not be opened.
	segment, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	elsewhere := filepath.Join(t.TempDir(), "0.log")
	if err := os.WriteFile(elsewhere, segment[:len(segment)-1], 0o644); err != nil {
		t.Fatal(err)
	}

	stdout, stderr, code = runHere("decode", "-log", elsewhere)
	if code != 1 || stdout != "" || !strings.Contains(stderr, "at byte 0: the segment ends within a batch") {
		t.Errorf("a cut segment exits with %d, %s%s", code, stdout, stderr)
	}

	if err := os.WriteFile(elsewhere, segment, 0o644); err != nil {
		t.Fatal(err)
	}
	if stdout, _, _ = runHere("decode", "-log", elsewhere); strings.Contains(stdout, "OffsetCommit") {
		t.Errorf("records of an unknown topic are opened:\n%s", stdout)
	}

	stdout, _, _ = runHere("decode", "-log", elsewhere, "-topic", "__consumer_offsets")
	if !strings.Contains(stdout, "OffsetCommit") {
		t.Errorf("-topic has no effect:\n%s", stdout)
	}
}

// captureOf writes a capture of one connection. Each line of packets has the bytes
// that the client (">") or the server ("<") sends, in hexadecimal digits.
func captureOf(t *testing.T, packets string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "test.pcap")
	var file bytes.Buffer
	w := pcap.NewWriter(&file)
	client, server := netip.MustParseAddrPort("127.0.0.1:5000"), netip.MustParseAddrPort("127.0.0.1:9092")
	seq := map[string]uint32{}
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

	for line := range strings.Lines(strings.TrimSpace(packets)) {
		way, digits, _ := strings.Cut(strings.TrimSpace(line), " ")
		data, err := hex.DecodeString(strings.ReplaceAll(digits, " ", ""))
		if err != nil {
			t.Fatal(err)
		}

		tcp := packet.Segment{From: client, To: server, Seq: seq[way], ACK: true, Data: data}
		if way == "<" {
			tcp.From, tcp.To = server, client
		}

		seq[way] += uint32(len(data))
		at = at.Add(250 * time.Microsecond)
		whole := packet.Append(nil, tcp)
		w.Write(pcap.Packet{Link: pcap.RawIP, Time: at, Data: whole, Size: len(whole)})
	}

	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, file.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestDecodeCapture(t *testing.T) {
	// ApiVersions v99, which the broker does not know and rejects in version 0, then
	// Heartbeat v0 twice, the second time without a response.
	path := captureOf(t, `
		> 0000000d 0012 0063 00000001 0001 63 0000
		< 0000000a 00000001 0023 00000000
		> 00000016 000c 0000 00000002 0002 6d65 0001 67 00000007 0001 6d
		< 00000006 00000002 0000
		> 00000016 000c 0000 00000003 0002 6d65 0001 67 00000007 0001 6d`)

	stdout, stderr, code := runHere("decode", "-pcap", path)
	want := `03:04:05.000250 127.0.0.1:5000 -> 127.0.0.1:9092 #1 ApiVersions v99, 17 bytes, answered after 250µs with 14 bytes: UNSUPPORTED_VERSION
03:04:05.000750 127.0.0.1:5000 -> 127.0.0.1:9092 #2 Heartbeat v0, 26 bytes, answered after 250µs with 10 bytes
03:04:05.001250 127.0.0.1:5000 -> 127.0.0.1:9092 #3 Heartbeat v0, 26 bytes, no response
`
	if d := cmp.Diff(want, stdout); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
	if code != 1 || !strings.Contains(stderr, "unknown version 99 of ApiVersionsRequest (known: 0-") {
		t.Errorf("exits with %d: %s", code, stderr)
	}

	for _, flag := range []string{"-v", "-summary"} {
		_, stderr, code = runHere("decode", flag, "-pcap", path)
		if code != 1 || strings.Count(stderr, "-schemas") != 1 {
			t.Errorf("%s exits with %d and prints %q, want 1 and the advice to pass -schemas", flag, code, stderr)
		}
	}

	_, stderr, code = runHere("decode", "-pcap", "-v", path)
	if code != 2 || !strings.Contains(stderr, "-pcap needs a value, but -v follows it") {
		t.Errorf("-pcap -v exits with %d: %s", code, stderr)
	}

	trees, _, _ := runHere("decode", "-pcap", path, "-v")
	for _, want := range []string{
		"ApiVersionsResponse message v0",
		"ErrorCode int16 = 35",
		"GenerationId int32 = 7",
		"HeartbeatResponse message v0",
	} {
		if !strings.Contains(trees, want) {
			t.Errorf("-v does not print %q:\n%s", want, trees)
		}
	}

	calls, _, _ := runHere("decode", "-pcap", path, "-format", "json")
	if strings.Count(calls, "\n") != 3 || !strings.Contains(calls, `"body":{"groupId":"g","generationId":7,"memberId":"m"}`) {
		t.Errorf("as JSON:\n%s", calls)
	}
}

func TestCaptureUnderANameGetsAdvice(t *testing.T) {
	path := captureOf(t, "> 00000016 000c 0000 00000002 0002 6d65 0001 67 00000007 0001 6d")

	_, stderr, code := runHere("decode", "-message", "HeartbeatResponse", "-version", "0", path)

	if want := "to read this packet capture, omit -message and -version"; code != 1 || !strings.Contains(stderr, want) {
		t.Errorf("decode exits with %d and prints %q, want 1 and %q", code, stderr, want)
	}
}
