package layout_test

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire/records"
)

// fault decodes a message and returns its fault, or nil.
func fault(t *testing.T, name string, version int16, digits string) *layout.Fault {
	t.Helper()
	catalog := embedded(t)
	src := hextest.Bytes(t, digits)
	d, err := catalog.Decode(src, find(t, catalog, name), version, layout.BodyOnly, layout.Options{})
	if err != nil {
		t.Fatal(err)
	}
	checkNodes(t.Errorf, d.Root, len(src))
	return d.Fault
}

// TestLengths decodes lengths of a compact string, the first field of a
// HeartbeatRequest. They must have up to 32 bits in up to 5 bytes, and may have
// unnecessary zeros.
func TestLengths(t *testing.T) {
	for length, want := range map[string]string{
		"02":           "",
		"8280808000":   "",
		"828080808000": "varint is longer than 5 bytes",
		"00":           "GroupId cannot be null in version 4",
		"ffffffff0f":   "invalid length -2",
		"8080808010":   "varint overflows 32 bits",
	} {
		got := ""
		if f := fault(t, "HeartbeatRequest", 4, length+"67 00000001 02 6d 00 00"); f != nil {
			got = f.String()
		}
		if got != want {
			t.Errorf("%s: %q, want %q", length, got, want)
		}
	}

	if f := fault(t, "HeartbeatRequest", 4, "808002"+strings.Repeat("67", 32767)+"00000001 02 6d 00 00"); f != nil {
		t.Errorf("longest string: found the fault %v", f)
	}
}

// rawBatch returns a batch of format 2 with the given attributes and a record
// count of 1. record has the bytes after the count.
func rawBatch(t *testing.T, attributes uint16, record string) []byte {
	t.Helper()
	content := binary.BigEndian.AppendUint16(nil, attributes)
	content = append(content, hextest.Bytes(t,
		"00000000 0000000000000000 0000000000000000 ffffffffffffffff ffff ffffffff 00000001"+record)...)

	batch := binary.BigEndian.AppendUint32(make([]byte, 8), uint32(9+len(content)))
	batch = append(batch, 0, 0, 0, 0, 2)
	batch = binary.BigEndian.AppendUint32(batch, crc32.Checksum(content, crc32.MakeTable(crc32.Castagnoli)))
	return append(batch, content...)
}

// withLength adds the length before a record.
func withLength(t *testing.T, record string) string {
	t.Helper()
	return hex.EncodeToString(binary.AppendVarint(nil, int64(len(hextest.Bytes(t, record))))) + record
}

// TestRecordNumbers: varints in records have 64 or 32 bits. Brokers store excess bits.
func TestRecordNumbers(t *testing.T) {
	for _, test := range []struct{ timestamp, offset, want string }{
		{"feffffffffffffffff01", "00", "timestamp_delta varlong = 9223372036854775807"},
		{"ffffffffffffffffff01", "00", "timestamp_delta varlong = -9223372036854775808"},
		{"ffffffffffffffffff02", "00", "timestamp_delta varlong = -4611686018427387904"}, // without the excess bit
		{"00", "feffffff0f", "offset_delta varint = 2147483647"},
		{"00", "ffffffff0f", "offset_delta varint = -2147483648"},
		{"00", "8280808010", "offset_delta varint = 1"},
		{"00", "808080808000", "varint is longer than 5 bytes"},
	} {
		record := "00" + test.timestamp + test.offset + "01 01 00" // null key, null value, no headers
		tree := embedded(t).Batches(rawBatch(t, 0, withLength(t, record)), "orders", layout.Options{})
		checkNodes(t.Errorf, tree.Root, len(tree.Bytes))

		var text strings.Builder
		if err := tree.WriteText(&text, layout.Palette{}); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(text.String(), test.want) || strings.Contains(test.want, "=") != tree.OK() {
			t.Errorf("want %q in\n%s", test.want, text.String())
		}
	}
}

// TestRecordFaults decodes records with one fault each. They begin with the
// attributes, the timestamp and the offset.
func TestRecordFaults(t *testing.T) {
	for digits, want := range map[string]string{
		withLength(t, "000000 01 01 00"):              "",
		withLength(t, "000000 8280808000 6b 01 00"):   "", // unnecessary zeros in the length of the key
		withLength(t, "000000 828080808000 6b 01 00"): "varint is longer than 5 bytes",
		"01":                                    "invalid record length -1",
		"04 00":                                 "record length 2 exceeds the 1 byte remaining",
		"feffffff0f 00":                         "record length 2147483647 exceeds the 1 byte remaining",
		"00":                                    "want 1 byte, have 0",
		withLength(t, "000000 13 01 00"):        "", // Kafka takes any negative length for null
		withLength(t, "000000 04 6b"):           "want 2 bytes, have 1",
		withLength(t, "000000 01 01 01"):        "invalid header count -1",
		withLength(t, "000000 01 01 06 0000"):   "header count 3 exceeds the 2 bytes remaining",
		withLength(t, "000000 01 01 02 01 01"):  "invalid key length -1", // the key of a header cannot be null
		withLength(t, "000000 01 01 02 00 01"):  "",
		withLength(t, "000000 01 01 00 00"):     "1 byte of trailing data in record",
		"":                                      "record count 1 exceeds the 0 bytes remaining",
		withLength(t, "000000 01 01 00") + "00": "1 byte of trailing data in batch",
		withLength(t, "000000 01 01 00 0000000000000000"): "8 bytes of trailing data in record",
	} {
		tree := embedded(t).Batches(rawBatch(t, 0, digits), "orders", layout.Options{})
		checkNodes(t.Errorf, tree.Root, len(tree.Bytes))

		got := ""
		if tree.Fault != nil {
			got = tree.Fault.String()
		}
		if got != want || len(tree.RecordFaults) > 0 {
			t.Errorf("%s: found %q, want %q; corruption: %v", digits, got, want, tree.RecordFaults)
		}
	}
}

// TestFaultyRecordOfKafka: the key of a record must be decoded only if the
// whole record is valid.
func TestFaultyRecordOfKafka(t *testing.T) {
	const key = "18 0001 0001 67 0001 74 00000003" // the key of a committed offset, with its length
	for end, want := range map[string]int{"01 00": 1, "01 00 00": 0} {
		tree := embedded(t).Batches(rawBatch(t, 0, withLength(t, "000000"+key+end)),
			"__consumer_offsets", layout.Options{})
		if got := len(named(tree.Root, "OffsetCommitKey")); got != want {
			t.Errorf("ending with %s: found %d decoded keys, want %d", end, got, want)
		}
	}
}

// legacy returns a message of format 0 or 1. digits has the bytes after the
// attributes.
func legacy(t *testing.T, magic, attributes byte, digits string) []byte {
	t.Helper()
	content := append([]byte{magic, attributes}, hextest.Bytes(t, digits)...)
	message := binary.BigEndian.AppendUint32(make([]byte, 8), uint32(4+len(content)))
	message = binary.BigEndian.AppendUint32(message, crc32.ChecksumIEEE(content))
	return append(message, content...)
}

// TestBatchFaults decodes batches with one fault each. They follow a valid
// batch of 26 bytes.
func TestBatchFaults(t *testing.T) {
	good := legacy(t, 0, 0, "ffffffff ffffffff")
	for _, test := range []struct {
		batch []byte
		at    int
		want  string
	}{
		{legacy(t, 3, 0, "ffffffff ffffffff"), 42, "unknown magic byte 3"},
		{legacy(t, 0xff, 0, "ffffffff ffffffff"), 42, "unknown magic byte -1"},
		{hextest.Bytes(t, "0000000000000000 00000004 00000000 00"), 34, "invalid batch length 4"},
		{hextest.Bytes(t, "0000000000000000 ffffffec 00000000 00"), 34, "invalid batch length -20"},
		{hextest.Bytes(t, "0000000000000000 00000005 00000000 02"), 43, "want 4 bytes, have 0"},
		{hextest.Bytes(t, "0000000000000000 00000007 00000000 02 aabb"), 43, "want 4 bytes, have 2"},
		{legacy(t, 0, 0, "fffffff6 fffffff6 00"), 52, "1 byte of trailing data in message"}, // after two nulls
		{legacy(t, 0, 0, "ffffffff ffffffff 00"), 52, "1 byte of trailing data in message"},
		{legacy(t, 0, 1, "ffffffff 0000000a 00"), 48, "invalid value length 10"},
		{legacy(t, 0, 1, "ffffffff"), 48, "want 4 bytes, have 0"},
	} {
		tree := embedded(t).Batches(slices.Concat(good, test.batch), "orders", layout.Options{})
		checkNodes(t.Errorf, tree.Root, len(tree.Bytes))
		if f := tree.Fault; f == nil || f.Offset != test.at || f.String() != test.want || len(tree.RecordFaults) > 0 {
			t.Errorf("%x: found %+v, want at %d: %s; corruption: %v",
				test.batch, f, test.at, test.want, tree.RecordFaults)
		}
	}
}

// TestShortBatch: a batch that ends within its header must have a fault, even
// if its records are compressed.
func TestShortBatch(t *testing.T) {
	batch := rawBatch(t, 1, "")[:30]
	batch[11] = 30 - 12
	tree := embedded(t).Batches(batch, "orders", layout.Options{})
	checkNodes(t.Errorf, tree.Root, len(batch))
	if tree.Fault == nil || tree.Fault.String() != "want 8 bytes, have 3" ||
		len(named(tree.Root, "max_timestamp")) > 0 {
		t.Errorf("found the fault %v and the next field %v", tree.Fault, values(named(tree.Root, "max_timestamp")))
	}
}

// gzipped returns a batch with compressed records. record has their bytes.
func gzipped(t *testing.T, record string) []byte {
	t.Helper()
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	w.Write(hextest.Bytes(t, record))
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return rawBatch(t, 1, hex.EncodeToString(packed.Bytes()))
}

// TestCompressed: faults within compressed records must be reported. Records
// must be decoded even if the checksum is wrong.
func TestCompressed(t *testing.T) {
	good := gzipped(t, withLength(t, "000000 01 01 00"))
	good[17] ^= 1

	for want, batch := range map[string][]byte{
		"checksum mismatch":                            good,
		"invalid record length -1":                     gzipped(t, "01"),
		"record count 1 exceeds the 0 bytes remaining": gzipped(t, ""),
	} {
		tree := embedded(t).Batches(batch, "orders", layout.Options{})
		checkNodes(t.Errorf, tree.Root, len(batch))
		if len(tree.RecordFaults) != 1 || !strings.HasPrefix(tree.RecordFaults[0].String(), want) ||
			named(tree.Root, "records")[0].Inner == nil {
			t.Errorf("found the corruption %v, want %s", tree.RecordFaults, want)
		}
	}
}

// TestTimestamps: only times that people live in have a date.
func TestTimestamps(t *testing.T) {
	for ms, want := range map[int64]string{
		0:         "0",
		1:         "1 (1970-01-01T00:00:00.001Z)",
		1<<43 - 1: "8796093022207 (2248-09-26T15:10:22.207Z)",
		1 << 43:   "8796093022208",
	} {
		batch := rawBatch(t, 0x40, "")
		binary.BigEndian.PutUint64(batch[27:], uint64(ms))
		base := named(embedded(t).Batches(batch, "orders", layout.Options{}).Root, "base_timestamp")[0]
		if base.Value != want || base.About != "time from which compaction may drop tombstones" {
			t.Errorf("%d: %s, %s", ms, base.Value, base.About)
		}
	}
}

// TestCutBatches: an incomplete batch must not be a fault. The tree must show
// its size, if that is known.
func TestCutBatches(t *testing.T) {
	whole := legacy(t, 0, 0, "ffffffff ffffffff")
	for size, want := range map[int]string{
		1:  "1 byte of a batch",
		11: "11 bytes of a batch",
		12: "12 bytes of a batch of 26",
		25: "25 bytes of a batch of 26",
	} {
		tree := embedded(t).Batches(whole[:size], "orders", layout.Options{})
		if got := tree.Root.Children[0]; !tree.OK() || got.Value != "truncated" || got.About != want {
			t.Errorf("first %d bytes: found %s, %s, want %s", size, got.Heading(), got.About, want)
		}
	}
}

// TestNestedMessages: compressed messages must be decoded up to four levels
// deep.
func TestNestedMessages(t *testing.T) {
	message := legacy(t, 0, 0, "ffffffff 00000001 61")
	for range 5 {
		var packed bytes.Buffer
		w := gzip.NewWriter(&packed)
		w.Write(message)
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
		message = legacy(t, 0, 1, fmt.Sprintf("ffffffff %08x %x", packed.Len(), packed.Bytes()))
	}

	for name, tree := range map[string]*layout.Tree{
		"batches":      embedded(t).Batches(message, "orders", layout.Options{}),
		"in a request": &produce(t, message, layout.Options{}).Tree,
	} {
		opened, closed := len(named(tree.Root, "messages")), len(named(tree.Root, "value"))
		if !tree.OK() || opened != 4 || closed != 1 {
			t.Errorf("%s: found %d decoded messages and %d values, want 4 and 1; corruption: %v",
				name, opened, closed, tree.RecordFaults)
		}
	}
}

// TestInflated: compressed records must not be decompressed if the total size
// in a message would exceed 256 MiB. The size is read before decompressing.
func TestInflated(t *testing.T) {
	const snappy = 2
	b, err := records.NewBuilder(nil, &records.BuilderOptions{Codec: records.Snappy})
	if err != nil {
		t.Fatal(err)
	}
	if err := b.Append(records.Record{}); err != nil {
		t.Fatal(err)
	}
	small, err := b.Finish()
	if err != nil {
		t.Fatal(err)
	}
	// These claim 2^28 bytes, and one more.
	most, more := rawBatch(t, snappy, "8080808001 00"), rawBatch(t, snappy, "8180808001 00")

	for _, test := range []struct {
		partitions [][]byte
		closed     bool
	}{
		{[][]byte{more}, true},
		{[][]byte{most}, false},
		{[][]byte{slices.Concat(small, most)}, true},
		{[][]byte{small, most}, true},
	} {
		// ProduceRequest v3 with one topic
		src := binary.BigEndian.AppendUint32(
			hextest.Bytes(t, "ffff 0001 00000001 00000001 0000"),
			uint32(len(test.partitions)),
		)
		for _, p := range test.partitions {
			src = append(binary.BigEndian.AppendUint32(append(src, 0, 0, 0, 0), uint32(len(p))), p...)
		}

		d, err := embedded(t).Decode(src, find(t, embedded(t), "ProduceRequest"), 3, layout.BodyOnly, layout.Options{})
		if err != nil {
			t.Fatal(err)
		}

		packed := slices.DeleteFunc(named(d.Root, "records"), func(n *layout.Node) bool { return n.Type != "snappy" })
		last := packed[len(packed)-1]
		// The records are not valid snappy, so decompressing them is reported.
		closed := last.About == "compressed; not shown, because the limit for decompressed records is 256 MiB"
		rightFaults := d.OK() == closed && (closed || len(d.RecordFaults) == 1)
		rightNode := last.Value == "6 bytes" && last.Category == layout.Record
		if closed != test.closed || !rightFaults || !rightNode {
			t.Errorf("%d partitions: found %s, corruption %v, want compressed: %v",
				len(test.partitions), last.About, d.RecordFaults, test.closed)
		}
	}
}

// TestReadable: text must be shown in quotes, and other bytes as hexadecimal
// digits.
func TestReadable(t *testing.T) {
	for digits, want := range map[string]string{
		"610a": `"a\n"`, "c3a9": `"é"`, "efbfbd": "\"\ufffd\"", "6101": "6101", "ff": "ff", "61ff": "61ff", "": "null",
	} {
		tree := embedded(t).Batches(batchOf(t, nil, nil, unhexOrNil(t, digits)), "orders", layout.Options{})
		if got := named(tree.Root, "value")[0].Value; got != want {
			t.Errorf("%s: %s, want %s", digits, got, want)
		}
	}
}

// TestShortened: values of more than 64 bytes must be shortened, unless Full is
// set.
func TestShortened(t *testing.T) {
	for _, test := range []struct {
		value string
		full  bool
		want  string
	}{
		{strings.Repeat("a", 64), false, `"` + strings.Repeat("a", 64) + `"`},
		{strings.Repeat("a", 65), false, `"` + strings.Repeat("a", 64) + `"... (65 bytes)`},
		{strings.Repeat("a", 65), true, `"` + strings.Repeat("a", 65) + `"`},
		{strings.Repeat("\xff", 64), false, strings.Repeat("ff", 64)},
		{strings.Repeat("\xff", 65), false, strings.Repeat("ff", 64) + "... (65 bytes)"},
		{strings.Repeat("\xff", 65), true, strings.Repeat("ff", 65)},
	} {
		tree := embedded(t).Batches(batchOf(t, nil, nil, []byte(test.value)), "orders", layout.Options{Full: test.full})
		if got := named(tree.Root, "value")[0].Value; got != test.want {
			t.Errorf("%q, full: %v: found %s", test.value, test.full, got)
		}
	}
}

// TestShort: Fault.Short must be set only if more bytes could make the message
// valid.
func TestShort(t *testing.T) {
	for digits, want := range map[string]bool{
		"0001": true, "0001 67 00000001 0001": true, "ffff": false, "fffe": false,
	} {
		if f := fault(t, "HeartbeatRequest", 0, digits); f == nil || f.Short != want {
			t.Errorf("%s: found %+v, want short: %v", digits, f, want)
		}
	}

	const want = "array length 5 exceeds the 1 byte remaining"
	if f := fault(t, "OffsetDeleteRequest", 0, "0001 67 00000005 00"); f == nil || f.String() != want || !f.Short {
		t.Errorf("found %+v, want %s", f, want)
	}
}

// The message of a fault is independent of Want and Have, which scripts read from JSON.
func TestOversizedCountNamesRemainingBytes(t *testing.T) {
	f := fault(t, "OffsetDeleteRequest", 0, "0001 67 00007530 000000")
	if got, want := f.String(), "array length 30000 exceeds the 3 bytes remaining"; got != want {
		t.Errorf("String() = %q, want %q", got, want)
	}
	if f.Want != "a valid number of elements" || f.Have != "30000, with 3 bytes left" {
		t.Errorf("Want, Have = %q, %q", f.Want, f.Have)
	}
}

// The tree of a truncated array has the elements that are present, however many it claims.
func TestTruncatedArrayShowsItsElements(t *testing.T) {
	catalog := embedded(t)
	src := []byte("\x7f\xff\xff\xff" + strings.Repeat("\x00\x01g", 150) + "\x00")
	for full, want := range map[bool]int{false: 100, true: 150} {
		d, err := catalog.Decode(src, find(t, catalog, "DeleteGroupsRequest"), 0, layout.BodyOnly,
			layout.Options{Full: full, Values: true})
		if err != nil {
			t.Fatal(err)
		}
		checkNodes(t.Errorf, d.Root, len(src))

		var text strings.Builder
		outline(&text, "", d.Root)
		if got := strings.Count(text.String(), `"g"`); got != want {
			t.Errorf("Decode with Full=%v shows %d elements, want %d", full, got, want)
		}
		got, want := d.Problem(), "at byte 0x0000: array length 2147483647 exceeds the 451 bytes remaining"
		if got != want {
			t.Errorf("Decode with Full=%v: Problem() = %q, want %q", full, got, want)
		}
	}
}
