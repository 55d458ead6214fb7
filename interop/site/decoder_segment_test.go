package site_test

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// Each of these segments has one fault, which the page must report once, in the words of decode -log.
func TestDecoderReportsFaultOfSegment(t *testing.T) {
	first, second := batchOf(t, 1, 100), batchOf(t, 1, 100)
	binary.BigEndian.PutUint64(second, 1) // the base offset
	flipped := func(batch []byte, at int, bit byte) []byte {
		batch = slices.Clone(batch)
		batch[at] ^= bit
		return batch
	}
	const inLength, checksum, inCount, inValue = 9, 17, 60, 100 // positions in a batch
	size := len(first)
	miscounted := flipped(second, inCount, 2)
	binary.BigEndian.PutUint32(miscounted[checksum:], crc32.Checksum(miscounted[checksum+4:], crc32.MakeTable(crc32.Castagnoli)))

	b := open(t)
	b.decoder(t, "")

	for _, c := range []struct {
		name    string
		segment [][]byte
		want    string
	}{
		{
			name:    "torn write",
			segment: [][]byte{first, second[:size-40]},
			want:    fmt.Sprintf("at byte %d: the segment ends within a batch, with %d of %d bytes", size, size-40, size),
		},
		{
			name:    "wrong length before preallocated zeros",
			segment: [][]byte{first, flipped(second, inLength, 0x20), make([]byte, 1000)},
			want:    fmt.Sprintf("at byte %d: invalid batch size %d", size, size+0x20<<16),
		},
		{
			name:    "wrong length before another batch",
			segment: [][]byte{flipped(first, inLength, 0x20), second},
			want:    fmt.Sprintf("at byte 0: invalid batch size %d", size+0x20<<16),
		},
		{
			name:    "zeros between batches",
			segment: [][]byte{first, make([]byte, 64), second},
			want:    fmt.Sprintf("at byte %d: 64 bytes of zeros before the next batch", size),
		},
		{
			name:    "wrong checksum",
			segment: [][]byte{first, flipped(second, inValue, 1)},
			want:    "checksum",
		},
		{
			name:    "wrong number of records",
			segment: [][]byte{first, miscounted},
			want:    fmt.Sprintf("batch at byte %d: at byte 0x%04x: want 1 byte, have 0", size, 2*size),
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "00000000000000000000.log")
			if err := os.WriteFile(path, slices.Concat(c.segment...), 0o644); err != nil {
				t.Fatal(err)
			}

			b.run(t,
				chromedp.Evaluate[chromedp.Void](`document.getElementById("answer").replaceChildren()`),
				chromedp.SetUploadFiles(chromedp.CSS("#file"), []string{path}),
				chromedp.WaitReady(chromedp.CSS("#answer > *")))

			if got := b.remarks(t); !strings.Contains(got, c.want) || strings.Contains(got, "\n") {
				t.Errorf("the page says %q, want one problem, with %q", got, c.want)
			}
		})
	}
	b.checkPages(t)
}
