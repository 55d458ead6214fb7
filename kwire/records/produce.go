package records

import (
	"errors"
	"fmt"
	"time"

	"github.com/kgen-go/kgen/kerror"
)

// maxFuture is how far timestamps may be in the future. It is the default of the
// broker's configuration message.timestamp.after.max.ms.
const maxFuture = time.Hour

// CheckProduce returns the error code with which a broker answers a Produce
// request that has data as the records of a partition. The error is the reason.
// If a broker accepts the records, the results are [kerror.None] and nil.
//
// Use it in test brokers, so that they reject what Kafka rejects. It checks the
// data alone, for a topic with default settings, and not the state of producers
// and transactions. It also rejects a few damaged batches that Kafka accepts, such
// as those with bytes after the compressed records.
func CheckProduce(data []byte) (kerror.Code, error) {
	size, err := batchSize(data, location{})
	switch {
	case err != nil:
		return kerror.CorruptMessage, err
	case size == 0 || size > int64(len(data)):
		return refuse("want one complete record batch")
	case data[posMagic] != 2:
		return refuse("want magic 2, not %d", data[posMagic])
	}
	if next, err := batchSize(data[size:], location{batch: int(size), origin: int(size)}); err != nil {
		return kerror.CorruptMessage, err
	} else if next != 0 && next <= int64(len(data))-size {
		return refuse("want only one record batch")
	}
	if offset := baseOffset(data); offset != 0 {
		return refuse("want base offset 0, not %d", offset)
	}
	if size > DefaultMaxBytes {
		return kerror.MessageTooLarge, fmt.Errorf("records: batch of %d bytes, want at most %d", size, DefaultMaxBytes)
	}
	codec := Attributes(data[posAttributes+1]).Codec()
	b, err := readBatch(data[:size], location{}, nil)
	switch {
	case errors.Is(err, ErrChecksum):
		return kerror.CorruptMessage, err
	case codec > Zstd:
		return kerror.UnknownServerError, fmt.Errorf("records: %w: %v", ErrCodec, codec)
	case b.Count == 0: // or the count is negative, which readBatch rejects
		return refuse("want at least one record")
	case b.LastOffsetDelta != b.Count-1:
		return refuse("last offset delta %d with %d records", b.LastOffsetDelta, b.Count)
	case b.Attributes.IsControl():
		return refuse("only brokers write control records")
	case b.ProducerID > NoProducerID && b.BaseSequence < 0:
		return refuse("base sequence %d of producer %d", b.BaseSequence, b.ProducerID)
	}
	return b.checkProduced(time.Now().Add(maxFuture).UnixMilli())
}

// checkProduced checks the records. latest is the largest valid timestamp.
func (b *Batch) checkProduced(latest int64) (kerror.Code, error) {
	code, reason := kerror.None, error(nil)
	for rec, err := range b.Records() {
		switch {
		case errors.Is(err, ErrDecompress):
			return kerror.UnknownServerError, err
		case err != nil:
			return kerror.InvalidRecord, err
		case rec.Timestamp > latest:
			code, reason = kerror.InvalidTimestamp, fmt.Errorf("records: timestamp %d is in the future", rec.Timestamp)
		}
	}
	codec := b.Attributes.Codec()
	switch err := checkDialect(codec, b.Payload); {
	case errors.Is(err, errAfterEmptyBlock):
		return refuse("%v: %w", codec, err)
	case err != nil:
		return kerror.UnknownServerError, fmt.Errorf("records: %w: %v: %w", ErrDecompress, codec, err)
	}
	return code, reason
}

// refuse returns the code for most kinds of invalid records.
func refuse(format string, args ...any) (kerror.Code, error) {
	return kerror.InvalidRecord, fmt.Errorf("records: "+format, args...)
}
