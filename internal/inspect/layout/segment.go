package layout

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/kgen-go/kgen/internal/text/phrase"
)

const (
	// maxBatch limits the size of a batch in a log segment. Kafka's own limit is
	// 1 MiB, unless configured otherwise. A larger batch is reported as corrupt.
	maxBatch = 256 << 20
	// segmentBuffer is the number of bytes that are searched for the end of zeros.
	segmentBuffer = 1 << 16
)

// SegmentReader holds the callbacks of [ReadSegment].
type SegmentReader struct {
	// Batch receives each batch and its offset in bytes. If it returns an error,
	// reading ends.
	Batch func(at int64, batch []byte) error
	// Corruption receives a description of each fault in the segment.
	Corruption func(text string)
	// Zeros receives the offset of the trailing zeros in a preallocated
	// segment.
	Zeros func(at int64)
}

// ReadSegment streams a log segment batch by batch. It reports zeros between
// batches as corruption and continues. It returns only errors from src and
// r.Batch.
func ReadSegment(src io.Reader, r *SegmentReader) error {
	b := bufio.NewReaderSize(src, segmentBuffer)
	var previous segmentBatch
	for at := int64(0); ; {
		head, err := b.Peek(lengthEnd)
		switch {
		case len(head) == 0 && errors.Is(err, io.EOF):
			return nil
		case err != nil && !errors.Is(err, io.EOF):
			return err
		case len(bytes.Trim(head, "\x00")) == 0:
			n, found, err := skipZeros(b)
			switch {
			case err != nil:
				return err
			case !found && n > 0:
				r.Corruption(fmt.Sprintf(
					"at byte %d: zeros, followed by bytes that are not a batch; cannot read the rest", at))
				return nil
			case !found:
				r.Zeros(at)
				return nil
			}
			r.Corruption(fmt.Sprintf("at byte %d: %s of zeros before the next batch", at, phrase.Count(int(n), "byte")))
			at += n
			continue
		case err != nil:
			r.Corruption(previous.blameOr(fmt.Sprintf("at byte %d: the segment ends with %s of a batch%s",
				at, phrase.Count(len(head), "byte"), offsetOf(head))))
			return nil
		}

		size, _ := BatchStart(head).Size()
		if size < magicEnd || size > maxBatch {
			r.Corruption(previous.blameOr(invalidSize(at, size)))
			return nil
		}

		// The size may be wrong, so memory grows only with the data that exists.
		batch, err := io.ReadAll(io.LimitReader(b, size))
		if err != nil {
			return err
		}
		isIntact := BatchStart(batch).IsIntact()
		if !isIntact && endsBefore(batch, size) {
			r.Corruption(invalidSize(at, size))
			return nil
		}
		if int64(len(batch)) < size {
			r.Corruption(previous.blameOr(fmt.Sprintf("at byte %d: the segment ends within a batch, with %d of %d bytes%s",
				at, len(batch), size, offsetOf(batch))))
			return nil
		}

		if err := r.Batch(at, batch); err != nil {
			return err
		}
		previous = segmentBatch{at: at, isCorrupt: !isIntact}
		at += size
	}
}

// A segmentBatch is a batch that ReadSegment has passed.
type segmentBatch struct {
	at        int64
	isCorrupt bool
}

// blameOr returns fault, which describes the bytes behind b, unless b is corrupt. Then those bytes may be
// the middle of a batch. They must not pass for a torn write, which an operator would cut off.
func (b segmentBatch) blameOr(fault string) string {
	if b.isCorrupt {
		return fmt.Sprintf("at byte %d: the length of this corrupt batch may be wrong; cannot read the rest", b.at)
	}
	return fault
}

// endsBefore reports whether data starts with a whole batch that is smaller than the size that it claims.
func endsBefore(data BatchStart, size int64) bool {
	return data[:min(int64(len(data)), size-1)].withoutPadding().HasCorruptLength()
}

func invalidSize(at, size int64) string {
	return fmt.Sprintf("at byte %d: invalid batch size %d; cannot read the rest", at, size)
}

// offsetOf returns a remark with the base offset of an incomplete batch, if it has one.
func offsetOf(batch []byte) string {
	if len(batch) < 8 {
		return ""
	}
	return fmt.Sprintf("; its base offset is %d", int64(binary.BigEndian.Uint64(batch)))
}

// skipZeros skips zeros up to the next batch and returns their number. If no
// batch follows, found is false, and n is 0 if the segment ends with the zeros.
func skipZeros(b *bufio.Reader) (n int64, found bool, err error) {
	for {
		buffer, err := b.Peek(segmentBuffer)
		if err != nil && !errors.Is(err, io.EOF) {
			return n, false, err
		}
		rest := bytes.TrimLeft(buffer, "\x00")
		if len(rest) == 0 && err != nil {
			return 0, false, nil
		}

		// The last zeros may belong to the next batch, to its offset and length. Skip
		// the others, so that the buffer holds as much of that batch as possible.
		if zeros := len(buffer) - len(rest); zeros > lengthEnd {
			skipped, _ := b.Discard(zeros - lengthEnd)
			n += int64(skipped)
			continue
		}

		start, found := batchAfterZeros(buffer)
		if !found {
			return n + lengthEnd, false, nil
		}
		skipped, _ := b.Discard(start)
		return n + int64(skipped), true, nil
	}
}

// batchAfterZeros returns where a batch begins in data, which starts with lengthEnd zeros.
// Without a checksum it prefers format 2, because zeros and a part of a header look like format 0.
func batchAfterZeros(data []byte) (start int, found bool) {
	for _, matches := range []func(BatchStart) bool{
		func(b BatchStart) bool { return mayBeLogBatch(b, false) },
		func(b BatchStart) bool { return mayBeLogBatch(b, true) && b.magic() == 2 },
		func(b BatchStart) bool { return mayBeLogBatch(b, true) },
	} {
		for i := range lengthEnd + 1 {
			if matches(data[i:]) {
				return i, true
			}
		}
	}
	return 0, false
}

// mayBeLogBatch reports whether a batch may begin like data: either a whole batch with
// the right checksum or, if cut is set, the start of one that has no end.
func mayBeLogBatch(data BatchStart, cut bool) bool {
	size, _ := data.Size()
	if !data.IsPlausible() || size > maxBatch || cut != (size > int64(len(data))) {
		return false
	}
	return cut || data[:size].checksumMatches()
}
