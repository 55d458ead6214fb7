package records

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"io"
	"sync"

	"github.com/klauspost/compress/flate"
	"github.com/klauspost/compress/gzip"
)

// gzip data is a series of members. Each has a header, deflate data, and a trailer with
// the checksum and the size of its content. This file parses headers itself, because
// gzip.Reader rejects some that Java accepts.
const (
	gzipMagic         = "\x1f\x8b\x08" // includes the compression method, deflate
	gzipMinHeaderSize = 10
	gzipTrailerSize   = 8
	gzipMinMemberSize = gzipMinHeaderSize + 2 + gzipTrailerSize
	maxGzipText       = 511 // the longest name or comment that Go clients read
)

// The flags in a header.
const (
	gzipHeaderChecksum = 1 << 1
	gzipExtra          = 1 << 2
	gzipName           = 1 << 3
	gzipComment        = 1 << 4
	gzipReserved       = 7 << 5
)

// A gzipReader contains a deflate decoder and its input. They are pooled together.
type gzipReader struct {
	decoder io.Reader
	src     bytes.Reader
}

var gzipReaders = sync.Pool{New: func() any {
	r := new(gzipReader)
	r.decoder = flate.NewReader(&r.src)
	return r
}}

// gunzip decompresses the members in src. Like Java, it ignores later bytes that do not
// start another member.
func (d *decompressor) gunzip(src []byte) ([]byte, error) {
	r := gzipReaders.Get().(*gzipReader)
	defer gzipReaders.Put(r)
	defer r.src.Reset(nil) // do not keep src in memory

	s := d.output()
	defer s.release()

	for isFirst := true; len(src) > 0; isFirst = false {
		data, err := skipGzipHeader(src, d.strict)
		isPadding := !isFirst && (err != nil || len(src) < gzipMinMemberSize)
		if isPadding && !d.strict {
			break
		}
		if err != nil {
			return nil, err
		}
		if src, err = r.appendMember(s, data, d.limit); err != nil {
			return nil, err
		}
	}
	return s.result(), nil
}

// skipGzipHeader returns the bytes after the header at the start of src.
func skipGzipHeader(src []byte, strict bool) (rest []byte, err error) {
	if len(src) < gzipMinHeaderSize {
		return nil, io.ErrUnexpectedEOF
	}
	flags, rest := src[len(gzipMagic)], src[gzipMinHeaderSize:]
	if string(src[:len(gzipMagic)]) != gzipMagic || strict && flags&gzipReserved != 0 {
		return nil, gzip.ErrHeader
	}

	if flags&gzipExtra != 0 {
		if len(rest) < 2 || len(rest)-2 < int(binary.LittleEndian.Uint16(rest)) {
			return nil, io.ErrUnexpectedEOF
		}
		rest = rest[2+int(binary.LittleEndian.Uint16(rest)):]
	}

	for _, text := range [...]byte{gzipName, gzipComment} {
		if flags&text == 0 {
			continue
		}
		length := bytes.IndexByte(rest, 0)
		if length < 0 || strict && length > maxGzipText {
			return nil, gzip.ErrHeader
		}
		rest = rest[length+1:]
	}

	if flags&gzipHeaderChecksum == 0 {
		return rest, nil
	}
	if len(rest) < 2 || binary.LittleEndian.Uint16(rest) != uint16(crc32.ChecksumIEEE(src[:len(src)-len(rest)])) {
		return nil, gzip.ErrHeader
	}
	return rest[2:], nil
}

// appendMember appends the content of the deflate data at the start of src to s, and
// returns the bytes after its trailer. It returns ErrSizeLimit if s exceeds limit bytes.
func (r *gzipReader) appendMember(s *scratch, src []byte, limit int) (rest []byte, err error) {
	const window = 32 << 10 // the most that one Read returns
	r.src.Reset(src)
	start := len(s.buf)
	for err = r.decoder.(flate.Resetter).Reset(&r.src, nil); err == nil; {
		var n int
		n, err = r.decoder.Read(s.reserve(window))
		s.commit(n)
		if len(s.buf) > limit {
			return nil, ErrSizeLimit
		}
	}

	content, trailer := s.buf[start:], src[len(src)-r.src.Len():]
	switch {
	case err != io.EOF:
		return nil, err
	case len(trailer) < gzipTrailerSize:
		return nil, io.ErrUnexpectedEOF
	case binary.LittleEndian.Uint32(trailer) != crc32.ChecksumIEEE(content),
		binary.LittleEndian.Uint32(trailer[4:]) != uint32(len(content)):
		return nil, gzip.ErrChecksum
	}
	return trailer[gzipTrailerSize:], nil
}
