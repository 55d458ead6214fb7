package records

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/klauspost/compress/gzip"
)

// decompress returns the records in src, which is at the given location and
// compressed with the codec of b.
func (b *Batch) decompress(src []byte, at location) ([]byte, error) {
	limit := b.maxSize
	if limit <= 0 {
		limit = DefaultMaxDecompressedSize
	}
	var out []byte
	var err error
	switch codec := b.Attributes.Codec(); {
	case codec == None:
		return src, nil
	case len(src) == 0 && b.Count == 0:
		return src, nil // compaction has removed all records but has left the codec
	case len(src) == 0:
		err = io.ErrUnexpectedEOF // some decoders accept this
	case codec == Gzip:
		out, err = gunzip(src, limit)
	case codec == Snappy:
		out, err = unsnappy(src, limit)
	case codec == LZ4:
		out, err = unlz4(src, limit, b.Magic == 0)
	case codec == Zstd && b.Magic == 2:
		out, err = unzstd(src, limit)
	default:
		return nil, at.errorf(0, ErrCodec, "%v in magic %d", codec, b.Magic)
	}
	switch {
	case err == nil:
		return out, nil
	case errors.Is(err, ErrSizeLimit):
		return nil, at.errorf(0, ErrSizeLimit, "%d bytes of %v decompress to more than %d", len(src), b.Attributes.Codec(), limit)
	}
	return nil, at.errorf(0, fmt.Errorf("%w: %w", ErrDecompress, err), "%d bytes of %v", len(src), b.Attributes.Codec())
}

// readAll returns all data of r. It returns ErrSizeLimit if there are more than
// limit bytes.
func readAll(r io.Reader, limit int) ([]byte, error) {
	const chunk = 32 << 10 // gzip's window, the most that one Read returns
	s := newScratch()
	defer s.release()
	for {
		n, err := r.Read(s.reserve(chunk))
		s.commit(n)
		switch {
		case len(s.buf) > limit:
			return nil, ErrSizeLimit
		case err == io.EOF:
			return s.result(), nil
		case err != nil:
			return nil, err
		}
	}
}

// A gzipReader contains a decoder and its input. They are pooled together.
type gzipReader struct {
	gzip.Reader
	src bytes.Reader
}

var gzipReaders = sync.Pool{New: func() any { return new(gzipReader) }}

func gunzip(src []byte, limit int) ([]byte, error) {
	r := gzipReaders.Get().(*gzipReader)
	defer gzipReaders.Put(r)
	r.src.Reset(src)
	defer r.src.Reset(nil) // do not keep src in memory
	if err := r.Reset(&r.src); err != nil {
		return nil, err
	}
	return readAll(r, limit)
}
