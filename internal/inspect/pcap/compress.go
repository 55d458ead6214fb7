package pcap

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"
)

// decompress returns the plain content of r. Wireshark and tcpdump's users
// compress captures with gzip, Zstandard and LZ4.
func decompress(r *bufio.Reader) (*bufio.Reader, error) {
	magic, _ := r.Peek(4) // a short file is reported later
	var plain io.Reader
	switch {
	case bytes.HasPrefix(magic, []byte("\x1f\x8b")):
		z, err := gzip.NewReader(r)
		if err != nil {
			return nil, fmt.Errorf("invalid gzip data: %w", err)
		}
		plain = z
	case string(magic) == "\x28\xb5\x2f\xfd":
		z, err := zstd.NewReader(r, zstd.WithDecoderConcurrency(1))
		if err != nil {
			return nil, fmt.Errorf("invalid Zstandard data: %w", err)
		}
		plain = z
	case string(magic) == "\x04\x22\x4d\x18":
		plain = lz4.NewReader(r)
	default:
		return r, nil
	}
	return bufio.NewReaderSize(plain, 1<<16), nil
}
