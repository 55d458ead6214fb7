package records

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/compresstest"
	"github.com/kgen-go/kgen/kwire"
)

// seal returns a batch of magic 2 with the given attributes, count and payload.
// The rest of the header is valid.
func seal(attributes Attributes, count int32, payload []byte) []byte {
	return compresstest.Seal(int16(attributes), count, payload)
}

// sealMessage returns a message of magic 0 or 1 at offset 5. The body follows
// the attributes.
func sealMessage(magic, attributes byte, body string) []byte {
	b := binary.BigEndian.AppendUint64(nil, 5)
	b = binary.BigEndian.AppendUint32(b, uint32(6+len(body)))
	b = append(b, 0, 0, 0, 0, magic, attributes)
	b = append(b, body...)
	binary.BigEndian.PutUint32(b[12:], crc32.ChecksumIEEE(b[16:]))
	return b
}

// Each error must have the right kind and position, and a detail with the
// invalid value.
func TestFaults(t *testing.T) {
	good := seal(0, 1, []byte("\x0c\x00\x00\x00\x01\x01\x00"))
	if recs := mustCollect(t, good); len(recs) != 1 {
		t.Fatalf("got %d records from the valid batch, want 1", len(recs))
	}

	record := func(s string) []byte { return seal(0, 1, []byte(s)) }
	edit := func(pos int, with string) []byte {
		b := append([]byte(nil), good...)
		copy(b[pos:], with)
		return b
	}
	const ts = "\x00\x00\x00\x00\x00\x00\x00\x07"

	for _, c := range []struct {
		name  string
		src   []byte
		kind  error
		pos   int
		words string
	}{
		// batches
		{"magic", edit(16, "\x03"), ErrMagic, 16, "magic 3, base offset 0"},
		{"negative magic", edit(16, "\xff"), ErrMagic, 16, "magic -1"},
		{"magic of a truncated batch", edit(16, "\x09")[:17], ErrMagic, 16, "magic 9"},
		{"batch length 48", edit(8, "\x00\x00\x00\x30"), kwire.ErrBadLength, 8, "batch length is 48, want at least 49"},
		{"batch length is -1", edit(8, "\xff\xff\xff\xff"), kwire.ErrBadLength, 8, "batch length is -1"},
		{
			"negative length of a truncated batch",
			edit(8, "\x80\x00\x00\x00")[:12],
			kwire.ErrBadLength,
			8,
			"batch length is -2147483648",
		},
		{"record count -1", seal(0, -1, nil), kwire.ErrBadLength, 57, "record count is -1"},
		{
			"more records than bytes for them",
			seal(0, 2, good[61:]),
			kwire.ErrBadLength,
			61,
			"record count is 2, but the records have length 7",
		},
		{
			"extra byte after the last record",
			seal(0, 1, append(good[61:], 9)),
			kwire.ErrTrailingBytes,
			68,
			"the records have length 8, but the last one ends at 7",
		},
		{
			"records although the count is 0",
			seal(0, 0, good[61:]),
			kwire.ErrTrailingBytes,
			61,
			"the records have length 7, but the last one ends at 0",
		},
		{"codec 5", seal(5, 1, good[61:]), ErrCodec, 61, "codec 5 in magic 2"},

		// records
		{"record length -1", record("\x01\x00\x00\x00\x01\x01\x00"), kwire.ErrBadLength, 61, "record length is -1"},
		{"record length 0", record("\x00\x00\x00\x00\x01\x01\x00"), kwire.ErrShortBuffer, 62, "the record is empty"},
		{
			"record longer than the batch",
			record("\x0e\x00\x00\x00\x01\x01\x00"),
			kwire.ErrBadLength,
			61,
			"record length is 7, want 0 to 6",
		},
		{
			"record length of six bytes",
			record("\x80\x80\x80\x80\x80\x00\x00"),
			kwire.ErrBadVarint,
			61,
			"record length has too many bits",
		},
		{
			"header count truncated",
			record("\x0c\x00\x00\x00\x01\x01\x80"),
			kwire.ErrShortBuffer,
			67,
			"header count is truncated",
		},
		{
			"timestamp of eleven bytes",
			record("\x18\x00\x80\x80\x80\x80\x80\x80\x80\x80\x80\x80\x00"),
			kwire.ErrBadVarint,
			63,
			"timestamp delta",
		},
		{
			"timestamp truncated",
			record("\x04\x00\x80\x00\x01\x01\x00"),
			kwire.ErrShortBuffer,
			63,
			"timestamp delta is truncated",
		},
		{
			"offset truncated",
			record("\x06\x00\x00\x80\x01\x01\x00"),
			kwire.ErrShortBuffer,
			64,
			"offset delta is truncated",
		},
		{
			"key length truncated",
			record("\x08\x00\x00\x00\x80\x01\x00"),
			kwire.ErrShortBuffer,
			65,
			"key length is truncated",
		},
		{
			"key longer than the record",
			record("\x0c\x00\x00\x00\x06\x01\x00"),
			kwire.ErrBadLength,
			65,
			"key length is 3, want 0 to 2",
		},
		{"no value", record("\x08\x00\x00\x00\x01\x01\x00"), kwire.ErrShortBuffer, 66, "value length is truncated"},
		{"header count -1", record("\x0c\x00\x00\x00\x01\x01\x01"), kwire.ErrBadLength, 67, "header count is -1"},
		{
			"one header in one byte",
			record("\x0e\x00\x00\x00\x01\x01\x02\x00"),
			kwire.ErrBadLength,
			67,
			"header count is 1, but the headers have length 1",
		},
		{
			"header key longer than the record",
			record("\x10\x00\x00\x00\x01\x01\x02\x04\x00"),
			kwire.ErrBadLength,
			68,
			"header key length is 2, want 0 to 1",
		},
		{
			"null header key",
			record("\x10\x00\x00\x00\x01\x01\x02\x01\x01"),
			kwire.ErrBadLength,
			68,
			"header key is null",
		},
		{
			"extra byte after the headers",
			record("\x0e\x00\x00\x00\x01\x01\x00\x00"),
			kwire.ErrTrailingBytes,
			68,
			"the record has length 7, but its fields end at 6",
		},

		// messages
		{
			"message too short for magic 0",
			sealMessage(0, 0, "\xff\xff\xff\xff\xff\xff\xff"),
			kwire.ErrBadLength,
			8,
			"batch length is 13, want at least 14",
		},
		{
			"message too short for magic 1",
			sealMessage(1, 0, ts+"\xff\xff\xff\xff\xff\xff\xff"),
			kwire.ErrBadLength,
			8,
			"batch length is 21, want at least 22",
		},
		{
			"key longer than the message",
			sealMessage(1, 0, ts+"\x00\x00\x00\x05\xff\xff\xff\xff"),
			kwire.ErrBadLength,
			26,
			"key length is 5, want 0 to 4",
		},
		{
			"value length truncated in a message",
			sealMessage(0, 0, "\x00\x00\x00\x02ab\x00\x00"),
			kwire.ErrShortBuffer,
			24,
			"value length is truncated",
		},
		{
			"value longer than the message",
			sealMessage(0, 0, "\xff\xff\xff\xff\x7f\xff\xff\xff"),
			kwire.ErrBadLength,
			22,
			"value length is 2147483647, want 0 to 0",
		},
		{
			"extra byte after the value",
			sealMessage(0, 0, "\xff\xff\xff\xff\xff\xff\xff\xff!"),
			kwire.ErrTrailingBytes,
			26,
			"key and value have length 9, but the value ends at 8",
		},
		{"zstd in magic 1", sealMessage(1, 4, ts+"\xff\xff\xff\xff\x00\x00\x00\x01z"), ErrCodec, 34, "zstd in magic 1"},
		{
			"compressed null",
			sealMessage(1, 1, ts+"\xff\xff\xff\xff\xff\xff\xff\xff"),
			ErrDecompress,
			34,
			"0 bytes of gzip",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			// The invalid batch is the second one, because positions must start
			// at the beginning of the data.
			src := append(append([]byte(nil), good...), c.src...)
			recs, err := collect(src, &Options{SkipChecksum: c.kind == ErrMagic})

			var e *Error
			if !errors.As(err, &e) || !errors.Is(err, c.kind) {
				t.Fatalf("got error %v, want %v", err, c.kind)
			}
			if e.Batch != len(good) || e.Pos != len(good)+c.pos || e.Decompressed {
				t.Errorf("got batch %d and position %d, want %d and %d: %v",
					e.Batch, e.Pos, len(good), len(good)+c.pos, err)
			}
			if !strings.Contains(err.Error(), c.words) {
				t.Errorf("got error %v, want it to contain %q", err, c.words)
			}

			before := 1
			if c.name == "extra byte after the last record" {
				before = 2
			}
			if len(recs) != before {
				t.Errorf("got %d records before the error, want %d", len(recs), before)
			}
		})
	}
}

// In compressed batches, positions must refer to the decompressed records.
func TestFaultsInside(t *testing.T) {
	gzipped := func(s string) string {
		t.Helper()
		c, err := newCompressor(Gzip, 0)
		if err != nil {
			t.Fatal(err)
		}
		out, err := c.compress(nil, []byte(s))
		if err != nil {
			t.Fatal(err)
		}
		return string(out)
	}
	wrap := func(magic byte, set string) []byte {
		value := gzipped(set)
		head := "\xff\xff\xff\xff" + string(binary.BigEndian.AppendUint32(nil, uint32(len(value))))
		if magic == 1 {
			head = "\x00\x00\x00\x00\x00\x00\x00\x07" + head
		}
		return sealMessage(magic, 1, head+value)
	}

	plain0 := string(sealMessage(0, 0, "\xff\xff\xff\xff\xff\xff\xff\xff"))
	corrupt := []byte(plain0)
	corrupt[len(corrupt)-1]--

	for _, c := range []struct {
		name  string
		src   []byte
		kind  error
		pos   int
		words string
	}{
		{
			"record",
			seal(1, 1, []byte(gzipped("\x0c\x00\x00\x00\x06\x01\x00"))),
			kwire.ErrBadLength,
			4,
			"key length is 3, want 0 to 2",
		},
		{
			"count",
			seal(1, 2, []byte(gzipped("\x0c\x00\x00\x00\x01\x01\x00"))),
			kwire.ErrBadLength,
			0,
			"record count is 2, but the records have length 7",
		},
		{"empty set", wrap(0, ""), kwire.ErrShortBuffer, 0, "compressed message is empty"},
		{
			"magic 2",
			wrap(1, string(seal(0, 1, []byte("\x0c\x00\x00\x00\x01\x01\x00")))),
			ErrMagic,
			16,
			"magic 2 inside a message of magic 1",
		},
		{"unknown magic", wrap(0, plain0+strings.Repeat("\x08", 60)), ErrMagic, 42, "magic 8"},
		{"truncated message", wrap(0, plain0+plain0[:20]), kwire.ErrShortBuffer, 26, "20 bytes of a batch of 26"},
		{
			"compressed twice",
			wrap(0, string(wrap(0, plain0))),
			ErrCodec,
			17,
			"a compressed message contains another one",
		},
		{"checksum", wrap(0, plain0+string(corrupt)), ErrChecksum, 38, "base offset 5"},
		{
			"key too long",
			wrap(0, string(sealMessage(0, 0, "\x00\x00\x00\x05\xff\xff\xff\xff"))),
			kwire.ErrBadLength,
			18,
			"key length is 5",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := collect(c.src, nil)
			var e *Error
			if !errors.As(err, &e) || !errors.Is(err, c.kind) {
				t.Fatalf("got error %v, want %v", err, c.kind)
			}
			if e.Pos != c.pos || !e.Decompressed {
				t.Errorf("got position %d, decompressed: %v, want %d in the decompressed records: %v",
					e.Pos, e.Decompressed, c.pos, err)
			}
			if !strings.Contains(err.Error(), c.words) ||
				!strings.Contains(err.Error(), "of the decompressed records") {
				t.Errorf("got error %v, want it to contain %q", err, c.words)
			}
		})
	}
}

// Positions must refer to the compressed data.
func TestUncompressedFaults(t *testing.T) {
	for _, c := range []struct {
		name string
		src  []byte
		kind error
		pos  int
	}{
		{"batch", seal(1, 1, []byte("no gzip")), ErrDecompress, 61},
		{"message", sealMessage(0, 1, "\xff\xff\xff\xff\x00\x00\x00\x07no gzip"), ErrDecompress, 26},
		{"key of a message", sealMessage(0, 1, "\x00\x00\x00\x09\xff\xff\xff\xff"), kwire.ErrBadLength, 18},
	} {
		b, _, err := ReadBatch(c.src, nil)
		if err != nil {
			t.Fatal(err)
		}

		_, err = b.Uncompressed()
		var e *Error
		if !errors.As(err, &e) || !errors.Is(err, c.kind) || e.Pos != c.pos {
			t.Errorf("%s: got error %v, want %v at byte %d", c.name, err, c.kind, c.pos)
		}
	}
}

func TestErrorText(t *testing.T) {
	e := Error{Err: ErrMagic, Detail: "magic 3", Batch: 70, Pos: 86}
	if got, want := e.Error(), "records: batch at byte 70: byte 86: unsupported magic: magic 3"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}

	e.Decompressed = true
	if got, want := e.Error(),
		"records: batch at byte 70: byte 86 of the decompressed records: unsupported magic: magic 3"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A partition without new data has empty Records.
func TestReadBatchSaysThatInputIsEmpty(t *testing.T) {
	for name, src := range map[string][]byte{"nil": nil, "empty": {}} {
		t.Run(name, func(t *testing.T) {
			_, _, err := ReadBatch(src, nil)
			if _, isError := err.(*Error); !isError || !errors.Is(err, kwire.ErrShortBuffer) {
				t.Fatalf("ReadBatch returned %v (%T), want an *Error that wraps ErrShortBuffer", err, err)
			}
			if want := "records: batch at byte 0: byte 0: input too short: the input is empty"; err.Error() != want {
				t.Errorf("ReadBatch returned the error %q, want %q", err, want)
			}
		})
	}
}

// ReadBatch must return an error for an incomplete batch, unlike a Reader.
func TestReadBatchShort(t *testing.T) {
	src := seal(0, 1, []byte("\x0c\x00\x00\x00\x01\x01\x00"))
	for n := range src {
		if _, rest, err := ReadBatch(src[:n], nil); !errors.Is(err, kwire.ErrShortBuffer) || len(rest) != n {
			t.Errorf("%d of %d bytes: got error %v, %d remaining bytes", n, len(src), err, len(rest))
		}
	}

	if _, rest, err := ReadBatch(append(src, 1, 2, 3), nil); err != nil || len(rest) != 3 {
		t.Errorf("with 3 extra bytes: %v, %d remaining bytes", err, len(rest))
	}

	src[20]++
	if _, rest, err := ReadBatch(src, nil); !errors.Is(err, ErrChecksum) || len(rest) != len(src) {
		t.Errorf("wrong checksum: got error %v, %d remaining bytes", err, len(rest))
	}

	src[16] = 4
	if _, rest, err := ReadBatch(src, nil); !errors.Is(err, ErrMagic) || len(rest) != len(src) {
		t.Errorf("wrong magic: got error %v, %d remaining bytes", err, len(rest))
	}
}

func TestChangeInPlaceRefuses(t *testing.T) {
	for name, change := range map[string]func([]byte) error{
		"base offset":  func(b []byte) error { return SetBaseOffset(b, 1) },
		"leader epoch": func(b []byte) error { return SetLeaderEpoch(b, 1) },
	} {
		if err := change(make([]byte, 16)); !errors.Is(err, kwire.ErrShortBuffer) {
			t.Errorf("%s, 16 bytes: got error %v, want ErrShortBuffer", name, err)
		}
		if err := change(sealMessage(1, 0, "")); !errors.Is(err, ErrMagic) {
			t.Errorf("%s, magic 1: got error %v, want ErrMagic", name, err)
		}
	}

	b := Batch{Magic: 1}
	if _, err := b.AppendTo(nil); !errors.Is(err, ErrMagic) {
		t.Errorf("AppendTo with magic 1: got error %v, want ErrMagic", err)
	}
}
